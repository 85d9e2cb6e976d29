// Proves that tsc rejects a page's wrong use of the API. This file never runs. tsc fails if an expected error is missing,
// and each group starts with the correct call, so that only the mistake can cause the error.
import { api } from '../../client/web/pages/all/sale.js';
import { gavel, whole } from '../../client/web/pages/all/site.js';
import { Booking } from '../../client/web/pages/office/booking.js';
import { runTask } from '../../client/web/pages/office/view.js';

(await gavel.get('/api/sales', { limit: 1 })).sales;
// @ts-expect-error A misspelled route
gavel.get('/api/salse');
// @ts-expect-error A misspelled query parameter
gavel.get('/api/sales', { limit: 1, form: 1 });
// @ts-expect-error A value of the wrong type
gavel.get('/api/sales', { limit: 'one' });
// @ts-expect-error A misspelled reply field
(await gavel.get('/api/sales')).salse;
// @ts-expect-error A path that is only known to be a string
gavel.get(String('/api/sales'));

gavel.get(`${api}/mine`);
// @ts-expect-error A misspelled route that starts with another route
gavel.get(`${api}/mien`);
// @ts-expect-error One of two routes is misspelled
gavel.get(`${api}/${Math.random() ? 'mine' : 'mien'}`);
// @ts-expect-error The wrong method
gavel.command(`${api}/mine`);

const [right, wrong] = [{ minor: 1 }, { minro: 1 }];
(await gavel.command('/api/settings', { zone: 'UTC', limit: { ...right, currency: 'EUR' } })).rules;
// @ts-expect-error A misspelled request field
gavel.command('/api/settings', { zoen: 'UTC', limit: right });
// @ts-expect-error A misspelled field that is nested and comes from a variable
gavel.command('/api/settings', { limit: { ...wrong, currency: 'EUR' } });
// @ts-expect-error A misspelled reply field
(await gavel.command('/api/settings')).rulse;

gavel.post('/api/people', { people: [{ id: 1, details: {} }] });
// @ts-expect-error A misspelled field in a list
gavel.post('/api/people', { people: [{ id: 1, detials: {} }] });

gavel.upload(`${api}/cover?name=a`, new Blob());
// @ts-expect-error A misspelled route
gavel.upload(`${api}/covre?name=a`, new Blob());

(await gavel.watch(api)).board.views;
// @ts-expect-error A route without a board
gavel.watch(`${api}/mine`);

(await whole('/api/accounts', 'accounts', 'after')).accounts;
// @ts-expect-error A misspelled list
whole('/api/accounts', 'acounts', 'after');
// @ts-expect-error Another route's cursor
whole('/api/accounts', 'accounts', 'from');

(await runTask(`${api}/publish`, {})).sale;
// @ts-expect-error A field for a route that has none
runTask(`${api}/publish`, { force: true });
// @ts-expect-error A misspelled reply field
(await runTask(`${api}/publish`)).slae;

const book = new Booking().begin();
book('/api/ledger/payments', { document: '1', refund: true });
// @ts-expect-error A misspelled request field
book('/api/ledger/payments', { document: '1', refnud: true });
// @ts-expect-error A route without an idempotency key
book('/api/ledger/pay', { document: '1' });
