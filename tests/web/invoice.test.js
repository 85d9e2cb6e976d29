// An invoice keeps its name and its heading through restores and changes of the sale's terms.
import assert from 'node:assert/strict';
import { headOf, nameOf } from '../../client/web/pages/results/invoice.js';

const terms = { sale: 'winter', title: 'Renamed sale', letterhead: 'New Ltd', zone: '' };
const names = (restores, numbers) => numbers.map(number => nameOf({ terms, restores }, number));

assert.deepEqual(names(undefined, [1, 12345]), ['winter-0001', 'winter-12345']);
assert.deepEqual(names([], [7]), ['winter-0007']);
assert.deepEqual(names([{ series: 'R7K2', invoices: 0 }], [1]), ['winter-R7K2-0001']);
assert.deepEqual(names([{ series: 'R7K2', invoices: 2 }, { series: 'AAAA', invoices: 4 }, { series: 'BBBB', invoices: 4 }], [2, 3, 4, 5]),
  ['winter-0002', 'winter-R7K2-0001', 'winter-R7K2-0002', 'winter-BBBB-0001']);

const head = { letterhead: '', title: 'Winter sale', zone: 'Europe/Berlin' };
assert.equal(headOf({ terms }, { head }), head);
assert.equal(headOf({ terms }, { head: null }), terms);
