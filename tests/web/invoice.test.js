// An invoice keeps its name through restores.
import assert from 'node:assert/strict';
import { nameOf } from '../../client/web/pages/account/invoice.js';

const terms = { sale: 'winter' };
const names = (restores, numbers) => numbers.map(number => nameOf({ terms, restores }, number));

assert.deepEqual(names(undefined, [1, 12345]), ['winter-0001', 'winter-12345']);
assert.deepEqual(names([], [7]), ['winter-0007']);
assert.deepEqual(names([{ series: 'R7K2', invoices: 0 }], [1]), ['winter-R7K2-0001']);
assert.deepEqual(names([{ series: 'R7K2', invoices: 2 }, { series: 'AAAA', invoices: 4 }, { series: 'BBBB', invoices: 4 }], [2, 3, 4, 5]),
  ['winter-0002', 'winter-R7K2-0001', 'winter-R7K2-0002', 'winter-BBBB-0001']);
