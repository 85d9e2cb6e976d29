// A stateful mock of the part of Stripe's API that gavel-payment uses. It listens on loopback and prints its address.
// The official package signs its webhooks. A test plays the buyer and the bank with POST /mock/ACTION and a JSON body.
//
//   node stripe_mock.js API_KEY WEBHOOK_SECRET
//
// If STRIPE_MOCK_LOG names a file, each request and its response are appended to it as a line of JSON.
import fs from 'node:fs';
import http from 'node:http';
import Stripe from 'stripe';

const [apiKey, secret] = process.argv.slice(2);
const VERSION = '2026-12-16.endive';

/** @typedef {Record<string, any>} Data */
/** @typedef {{status: number, body: Data}} Reply */

/** @type {Record<string, Data[]>} The objects in the order of their creation. */
const state = { sessions: [], intents: [], refunds: [], disputes: [], events: [] };
/** @type {Map<string, {request: string, reply: Reply}>} */
const idempotent = new Map();
/** @type {Map<string, string>} The product name of each session and payment. Tests name a payment by it. */
const names = new Map();
/** @type {Data[]} Each has a route, a name, a kind, and the number of requests that it has hit. */
let faults = [];
/** @type {string | undefined} Where webhooks go. While it is not set, none is sent. */
let webhook;
let serial = 0;
/** Why the account refuses every checkout, if it does. */
let refusal = '';
let isKeyRevoked = false;
/** @type {(() => void)[] | undefined} While it is set, requests to the API wait in it. */
let hanging;

const now = () => Math.floor(Date.now() / 1000);
const ok = (/** @type {Data} */ body) => ({ status: 200, body: structuredClone(body) });
const failure = (/** @type {number} */ status, /** @type {string} */ message, type = 'invalid_request_error', code = '') =>
  ({ status, body: { error: { type, message, ...code && { code } } } });
const byId = (/** @type {string} */ list, /** @type {string} */ id) => state[list].find(one => one.id === id);

/** @param {string} list @param {string} prefix @param {Data} fields @returns {Data} */
function create(list, prefix, fields) {
  const object = { id: `${prefix}_${++serial}`, created: now(), ...fields };
  state[list].push(object);
  return object;
}

/** Returns the status of the response, or 0 if there was none. @param {Data} event @param {Data} [wrong] */
async function deliver(event, wrong = {}) {
  const payload = JSON.stringify(event, null, 2);
  const signature = Stripe.webhooks.generateTestHeaderString({ payload, secret, ...wrong });
  const request = { method: 'POST', body: payload + (wrong.suffix ?? ''), headers: { 'content-type': 'application/json; charset=utf-8', 'stripe-signature': signature } };
  return fetch(wrong.url ?? webhook ?? '', request).then(response => response.status, () => 0);
}

/** @param {string} type @param {Data} object */
function emit(type, object) {
  const event = create('events', 'evt', { object: 'event', api_version: VERSION, type, data: { object: structuredClone(object) } });
  if (webhook) deliver(event);
}

/** @param {Data} intent @param {number} amount @param {Data} metadata @returns {Reply} */
function refund(intent, amount, metadata) {
  const live = state.refunds.filter(one => one.payment_intent === intent.id && one.status !== 'failed');
  if (intent.status !== 'succeeded') return failure(400, 'This PaymentIntent does not have a successful charge to refund.');
  if (state.disputes.some(one => one.payment_intent === intent.id && !one.is_charge_refundable))
    return failure(400, 'The charge has been charged back; cannot issue a refund.');
  if (!(amount > 0) || live.reduce((sum, one) => sum + one.amount, amount) > intent.amount)
    return failure(400, 'Refund amount is greater than unrefunded amount on charge.');
  const made = create('refunds', 're', {
    object: 'refund', amount, currency: intent.currency, payment_intent: intent.id, metadata, status: 'succeeded' });
  emit('refund.created', made);
  return ok(made);
}

/** Lists the newest first. Pages are short, so that the caller must follow them. @param {Data[]} all @param {URLSearchParams} query */
function page(all, query) {
  const newest = [...all].reverse();
  const rest = newest.slice(newest.findIndex(one => one.id === query.get('starting_after')) + 1);
  return ok({ object: 'list', url: '', data: rest.slice(0, 2), has_more: rest.length > 2 });
}

/** @param {Data} session @param {string} status */
function close(session, status) {
  Object.assign(session, { status, url: null });
  emit(status === 'expired' ? 'checkout.session.expired' : 'checkout.session.completed', session);
}

/** @type {Record<string, (form: URLSearchParams, session: Data) => Reply>} */
const routes = {
  'POST /v1/checkout/sessions'(form) {
    const amount = Number(form.get('line_items[0][price_data][unit_amount]'));
    const expires = Number(form.get('expires_at'));
    if (refusal) return failure(400, refusal);
    if (form.get('managed_payments[enabled]') !== 'false') return failure(400, 'This account uses Managed Payments by default.');
    if (amount < 50) return failure(400, "The Checkout Session's total amount must convert to at least 50 cents.", undefined, 'amount_too_small');
    if (expires < now() + 1800 || expires > now() + 86400) return failure(400, 'Invalid expires_at.');
    const session = create('sessions', 'cs_test', {
      object: 'checkout.session', mode: 'payment', status: 'open', payment_status: 'unpaid', payment_intent: null, amount_total: amount,
      currency: form.get('line_items[0][price_data][currency]'), expires_at: expires, success_url: form.get('success_url'),
      client_reference_id: form.get('client_reference_id'),
      metadata: Object.fromEntries([...form].filter(([name]) => name.startsWith('metadata[')).map(([name, value]) => [name.slice(9, -1), value])) });
    session.url = `${address}/pay/${session.id}`;
    names.set(session.id, form.get('line_items[0][price_data][product_data][name]') ?? '');
    return ok(session);
  },
  'GET /v1/checkout/sessions': query => page(state.sessions.filter(one => one.created >= Number(query.get('created[gte]'))), query),
  'GET /v1/checkout/sessions/ID': (query, session) => ok({
    ...session, ...query.get('expand[0]') === 'payment_intent' && { payment_intent: byId('intents', session.payment_intent) ?? null } }),
  'POST /v1/checkout/sessions/ID/expire'(form, session) {
    if (session.status !== 'open') return failure(400, 'Only Checkout Sessions with a status of open can be expired.');
    close(session, 'expired');
    return ok(session);
  },
  'POST /v1/refunds': form => refund(byId('intents', form.get('payment_intent') ?? '') ?? {}, Number(form.get('amount')),
    { gavel_refund: form.get('metadata[gavel_refund]') }),
  'GET /v1/refunds': query => page(state.refunds.filter(one => one.payment_intent === query.get('payment_intent')), query),
  'GET /v1/disputes': query => page(state.disputes.filter(one => one.payment_intent === query.get('payment_intent')), query),
  'GET /v1/events': query => page(
    state.events.filter(one => one.created >= Number(query.get('created[gte]')) && [...query.values()].includes(one.type)), query),
};

/** Returns nothing if the connection is to be dropped. @param {http.IncomingMessage} request @param {string} body @returns {Reply | undefined} */
function serveApi(request, body) {
  const url = new URL(request.url ?? '', address);
  const form = request.method === 'POST' ? new URLSearchParams(body) : url.searchParams;
  const id = url.pathname.match(/cs_test_\d+/)?.[0] ?? '';
  const route = `${request.method} ${id ? url.pathname.replace(id, 'ID') : url.pathname}`;
  const session = byId('sessions', id);
  const key = request.headers['idempotency-key']?.toString();
  if (isKeyRevoked || request.headers.authorization !== `Bearer ${apiKey}`) return failure(401, 'Invalid API Key provided.');
  if (request.headers['stripe-version'] !== VERSION) return failure(400, 'Invalid Stripe API version.');
  if (!routes[route] || (id && !session)) return failure(404, 'No such object.');
  if (request.method === 'POST' && !key) return failure(400, 'The mock requires an Idempotency-Key.');

  const name = form.get('line_items[0][price_data][product_data][name]') ?? names.get(id || (form.get('payment_intent') ?? ''));
  const fault = faults.find(one => one.route === route && one.name === name);
  if (fault) fault.hits += 1;
  if (fault?.kind === 'lose request') return undefined;
  if (fault?.kind === '403') return failure(403, 'The key lacks a permission.');
  if (fault?.kind === '429' || (fault?.kind === 'every second 429' && fault.hits % 2 === 0)) return failure(429, 'Too many requests.');
  const known = key ? idempotent.get(key) : undefined;
  if (known && known.request !== route + body) return failure(400, 'This key was used with other parameters.', 'idempotency_error');
  let reply = known?.reply ?? routes[route](form, session ?? {});
  if (fault?.kind === '500') reply = failure(500, 'Something went wrong.', 'api_error');  // It happened, and is replayed.
  if (key) idempotent.set(key, { request: route + body, reply });
  return fault?.kind === 'lose response' ? undefined : reply;
}

/** @type {Record<string, (args: Data, session: Data, intent: Data) => unknown>} */
const actions = {
  state: () => ({ ...state, faults, names: Object.fromEntries(names) }),
  webhook(args) { webhook = args.url; },
  faults(args) { faults = args.faults.map((/** @type {Data} */ one) => ({ ...one, hits: 0 })); },
  account(args) { [refusal, isKeyRevoked] = [args.refusal ?? '', args.revoked ?? false]; },
  hang(args) {
    for (const resume of hanging ?? []) resume();
    hanging = args.hangs ? [] : undefined;
  },
  'edit session': (args, session) => Object.assign(session, args.fields),
  'forget keys': () => idempotent.clear(),
  pay(args, session) {
    if (session.status !== 'open') return false;
    const intent = create('intents', 'pi', {
      object: 'payment_intent', amount: session.amount_total, currency: session.currency, status: args.delayed ? 'processing' : 'succeeded' });
    names.set(intent.id, names.get(session.id) ?? '');
    Object.assign(session, { payment_intent: intent.id, payment_status: args.delayed ? 'unpaid' : 'paid' });
    close(session, 'complete');
    return true;
  },
  confirm(args, session, intent) {
    intent.status = args.fails ? 'requires_payment_method' : 'succeeded';
    if (!args.fails) session.payment_status = 'paid';
    emit(`checkout.session.async_payment_${args.fails ? 'failed' : 'succeeded'}`, session);
  },
  expire: (args, session) => close(session, 'expired'),
  'refund in dashboard': (args, session, intent) => refund(intent, args.amount, {}),
  'fail refund'(args, session, intent) {
    const last = state.refunds.findLast(one => one.payment_intent === intent.id) ?? {};
    emit('refund.failed', Object.assign(last, { status: 'failed', failure_reason: 'expired_or_canceled_card' }));
  },
  dispute(args, session, intent) {
    const known = state.disputes.find(one => one.payment_intent === intent.id);
    const dispute = known ?? create('disputes', 'du', {
      object: 'dispute', amount: intent.amount, currency: intent.currency, payment_intent: intent.id, reason: 'product_not_received' });
    const caseType = args.case ?? 'chargeback';
    const isTaken = ['chargeback', 'resolution'].includes(caseType) && args.status !== 'won';
    emit(`charge.dispute.${known ? 'closed' : 'created'}`, Object.assign(dispute, {
      status: args.status, is_charge_refundable: !isTaken, balance_transactions: isTaken ? [{ amount: -intent.amount }, ...args.later ?? []] : [],
      payment_method_details: { type: 'card', card: { case_type: caseType } } }));
  },
  /** Sends every event so far, the newest first, and then again under another ID. Returns the statuses. */
  async replay(args) {
    const statuses = [];
    for (const event of [...state.events].reverse())
      for (const id of [event.id, `${event.id}_again`]) statuses.push(await deliver({ ...event, id }, args));
    return statuses;
  },
};

const server = http.createServer(async (request, response) => {
  let body = '';
  for await (const piece of request) body += piece;
  let reply;
  if (request.url?.startsWith('/mock/')) {
    const args = JSON.parse(body);
    const session = state.sessions.find(one => args.checkout === `${address}/pay/${one.id}`) ?? {};
    const result = await actions[decodeURIComponent(request.url.slice('/mock/'.length))](args, session, byId('intents', session.payment_intent) ?? {});
    reply = ok({ result });
  } else {
    if (hanging) await new Promise(resolve => hanging?.push(() => resolve(undefined)));
    reply = serveApi(request, body);
    if (process.env.STRIPE_MOCK_LOG)
      fs.appendFileSync(process.env.STRIPE_MOCK_LOG, JSON.stringify({ method: request.method, url: request.url, body, reply }) + '\n');
  }
  if (reply) response.writeHead(reply.status, { 'Content-Type': 'application/json' }).end(JSON.stringify(reply.body));
  else request.socket.destroy();
});
await new Promise(resolve => server.listen(0, '127.0.0.1', () => resolve(undefined)));
const address = `http://127.0.0.1:${/** @type {import('node:net').AddressInfo} */ (server.address()).port}`;
console.log(address);
process.stdin.on('end', () => process.exit()).resume();  // It does not outlive the test.
