// Bids up to a limit, and tells how it stands until the lot ends.
//   PASSWORD=… node bid.js http://127.0.0.1:7480 ann winter 12A 40000
import { Gavel } from 'gavel-client';

const [server, name, id, lot, most] = process.argv.slice(2);
const gavel = new Gavel(server);
await gavel.logIn(name, process.env.PASSWORD ?? '');

const sale = await gavel.watch(`/api/sales/${id}`);
const { paddle } = await gavel.command(`/api/sales/${id}/register`, { revision: sale.board.sale.revision });
sale.onchange = (/** @type {Partial<typeof sale.board>} */ { views }) => {
  const view = views?.[lot];
  if (!view) return;
  console.log(view.state, view.price.minor, view.leader === paddle ? 'yours' : `paddle ${view.leader}`);
  if (['sold', 'passed', 'withdrawn'].includes(view.state)) sale.close();
};

const amount = { ...sale.board.views[lot].price, minor: Number(most) };
await gavel.command(`/api/sales/${id}/lots/${lot}/bids`, { amount, maximum: true, meant: true });
