// The same scenario leaves the same state, whether staff use the CLI or HTTP.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { eur, inHouse, password, programs, root, until } from './house.js';
import { invitedWith, linkIn, mailboxFor } from './mailbox.js';

await inHouse({ nodes: 1 }, async (house, claim) => {
  const { url } = await house.web();
  const nextMail = await mailboxFor(house, url);
  for (const line of ['login office', 'cluster settings --accounts required --limit 700', 'account add cleo --role clerk']) await house.gavel(line);
  const http = { office: await house.client(url, 'office'), cleo: await house.client(url, 'cleo') };
  const { office } = http;

  /** Each user has a home directory, and so a login, of their own. @param {string} user @param {string} line */
  function terminal(user, line) {
    const HOME = `${house.directory}/${user}`;
    mkdirSync(HOME, { recursive: true });
    return spawnSync(`${programs}/gavel`, ['--timeout', '15', '--key', 'ops.key', ...line.split(' ')],
      { cwd: house.directory, env: { ...house.env, HOME }, input: `${password}\n`, encoding: 'utf8' });
  }
  for (const user of Object.keys(http)) assert.equal(terminal(user, `login ${user}`).status, 0);

  /** @param {string[]} lines */
  const prepare = async (...lines) => { for (const line of lines) await house.gavel(line); };
  /** @param {string} sale */
  const api = sale => `/api/sales/${sale}`;
  /** @param {string} sale */
  const limits = async sale => (await office.get(`${api(sale)}/bidders`)).bidders.filter(one => one.name).map(one => one.limit / 100);
  /** @param {string} sale */
  const isArchived = async sale => Boolean((await office.get(`${api(sale)}/terms`)).archived);
  /** @param {string} sale */
  const withAccount = sale => office.command('/api/accounts', { name: sale, password, role: 'bidder' })
    .then(() => prepare(`account set ${sale} --limit 500`));
  /** @param {string} sale */
  const withGuest = sale => prepare(`person add --name Guest --email ${sale}@example.org --sale ${sale} --paddle 5`);
  /** @param {string} sale */
  const withPledge = sale => withGuest(sale).then(() => prepare(`sale raise ${sale} 50 5 --yes`, `sale end ${sale} --reason over --yes`));
  /** @param {string} sale */
  async function withPaidLot(sale) {
    await withGuest(sale);
    await prepare(`bid ${sale}/1 100 --bidder ${(await office.get(`${api(sale)}/bidders`)).bidders.at(-1).name}`,
      `sale end ${sale} --reason over --yes`, `sale bill ${sale}`, `sale paid ${sale}-0001 --by cash`);
  }
  /** @type {Record<string, string>} */
  const links = {};

  /**
   * Each scenario gets a new open sale with one lot, whose ID replaces SALE. `cli` and `http` are the same action.
   * @type {{name: string, user?: 'office' | 'cleo', terms?: string, before: (sale: string) => Promise<unknown>, cli: string, http: [string, object],
   *   refusal?: string, warning?: RegExp, state: (sale: string) => Promise<unknown>, expected: unknown}[]}
   */
  const scenarios = [
    { name: 'a registration by an admin keeps the account’s limit', before: withAccount,
      cli: 'sale register SALE --bidder SALE', http: ['/api/sales/SALE/bidders', { bidder: 'SALE' }], state: limits, expected: [500] },
    { name: 'a new paddle from a clerk keeps the account’s limit', user: 'cleo',
      before: sale => withAccount(sale).then(() => prepare(`sale register ${sale} --bidder ${sale}`)),
      cli: 'sale register SALE --bidder SALE --paddle 44', http: ['/api/sales/SALE/bidders', { bidder: 'SALE', paddle: 44 }], state: limits, expected: [500] },
    { name: 'a bidder without an account gets the default limit', before: async () => {},
      cli: 'sale register SALE --bidder Walker', http: ['/api/sales/SALE/bidders', { bidder: 'Walker' }], state: limits, expected: [700] },
    { name: 'an absentee bid obeys a limit that fell after the registration', user: 'cleo',
      before: sale => withAccount(sale).then(() => prepare(`sale register ${sale} --bidder ${sale}`, `account set ${sale} --limit 200`)),
      cli: 'bid SALE/1 --max 300 --bidder SALE', http: ['/api/sales/SALE/lots/1/bids', { bidder: 'SALE', amount: eur(300), maximum: true }],
      refusal: 'bidding_limit_exceeded', state: limits, expected: [200] },
    { name: 'a block cancels the guest’s invitation',
      async before(sale) {
        await withGuest(sale).then(() => prepare(`sale invite ${sale} --yes`));
        links[sale] = linkIn(await nextMail(`${sale}@example.org`, /invitation/), '/account/invitation');
        assert.equal(await invitedWith(office, links[sale]), 'Guest');
      },
      cli: 'sale block SALE 5', http: ['/api/sales/SALE/block', { paddle: 5, blocked: true }],
      state: sale => until(async () => !(await invitedWith(office, links[sale]))), expected: true },
    { name: 'a blocked paddle cannot pledge', before: sale => withGuest(sale).then(() => prepare(`sale block ${sale} 5`)),
      cli: 'sale raise SALE 50 5 --yes', http: ['/api/sales/SALE/pledges', { amount: 5000, paddles: [5] }], refusal: 'bidder_blocked',
      state: sale => house.gavel(`sale pledges ${sale}`), expected: [] },
    { name: 'a deleted guest gets no extra line',
      async before(sale) {
        await withGuest(sale);
        const guest = async () => (await office.get(`${api(sale)}/bidders`)).bidders.at(-1);
        await prepare(`person delete ${(await guest()).person} --yes`);
        await until(async () => (await guest()).blocked);
      },
      cli: 'ledger extra add SALE shipping 9 --paddle 5 --text Parcel',
      http: ['/api/ledger/extras', { extra: { sale: 'SALE', paddle: 5, kind: 'shipping', description: 'Parcel', amount: 900 } }],
      refusal: 'bidder_blocked', state: async sale => (await office.get('/api/ledger/entries', { sale })).extras, expected: [] },
    { name: 'a voided bid holds the release of its lot immediately',
      before: sale => withPaidLot(sale).then(() => office.command(`${api(sale)}/lots/1/void`, { ordinal: 1, reason: 'Mistake' })),
      cli: 'ledger collected SALE 1', http: ['/api/ledger/deliveries', { sale: 'SALE', lots: ['1'], state: 'collected' }],
      refusal: 'lot_held', state: async sale => (await office.get('/api/ledger/entries', { sale })).deliveries, expected: [] },
    { name: 'an unbilled pledge keeps the sale open', before: withPledge,
      cli: 'sale archive SALE --yes', http: ['/api/sales/SALE/archive', {}], refusal: 'sale_not_billed', state: isArchived, expected: false },
    { name: 'an unbilled extra line keeps the sale open',
      before: sale => withGuest(sale).then(() => prepare(`ledger extra add ${sale} shipping 9 --paddle 5 --text Parcel`, `sale end ${sale} --reason over --yes`)),
      cli: 'sale archive SALE --yes', http: ['/api/sales/SALE/archive', {}], refusal: 'sale_not_billed', state: isArchived, expected: false },
    { name: 'an archived sale refuses an extra line',
      async before(sale) {
        await prepare(`sale register ${sale} --bidder Walker`, `sale end ${sale} --reason over --yes`, `sale archive ${sale} --yes`);
        // The gateway refuses once the metadata group knows of the archive. Only then does this list omit the sale.
        await until(async () => !(await house.gavel('sale list')).some(one => one.sale === sale));
      },
      cli: 'ledger extra add SALE shipping 9 --paddle 1 --text Parcel',
      http: ['/api/ledger/extras', { extra: { sale: 'SALE', paddle: 1, party: { account: 'Walker' }, kind: 'shipping', description: 'Parcel', amount: 900 } }],
      refusal: 'sale_archived', state: async sale => (await office.get('/api/ledger/entries', { sale })).extras, expected: [] },
    { name: 'a paid sale without sellers and commission is archived with a warning', before: withPaidLot,
      cli: 'sale archive SALE --yes', http: ['/api/sales/SALE/archive', {}], warning: /100\.00 EUR of hammer prices stays unsettled/, state: isArchived, expected: true },
    { name: 'a sale with a commission needs its sellers', terms: '--commission 10', before: withPaidLot,
      cli: 'sale archive SALE --yes', http: ['/api/sales/SALE/archive', {}], refusal: 'seller_missing', state: isArchived, expected: false },
  ];

  let sales = 0;
  /** @param {string} [terms] */
  async function newSale(terms) {
    const sale = `sale${++sales}`;
    await prepare(`sale add ${sale} Gala${terms ? ` ${terms}` : ''}`, `lot add ${sale}/1 --title Basket --start 100`, `sale start ${sale} --duration 1h`);
    return sale;
  }

  /** Each returns the refusal's code or '', and the warning. @type {Record<string, (scenario: (typeof scenarios)[0], sale: string) => Promise<string[]>>} */
  const interfaces = {
    async cli({ user = 'office', cli }, sale) {
      const { status, stderr } = terminal(user, `-o json ${cli.replaceAll('SALE', sale)}`);
      return [status === 0 ? '' : stderr.match(/"code": ?"(\w+)"/)?.[1] ?? stderr, stderr];
    },
    async http({ user = 'office', http: request }, sale) {
      const [path, fields] = JSON.parse(JSON.stringify(request).replaceAll('SALE', sale));
      const reply = await http[user].post(path, fields).catch(error => error);
      return [reply.code ?? '', reply.message];
    },
  };

  for (const scenario of scenarios) await claim(scenario.name, async () => {
    const outcomes = {};
    for (const [name, act] of Object.entries(interfaces)) {
      const sale = await newSale(scenario.terms);
      await scenario.before(sale);
      const [refusal, said] = await act(scenario, sale);
      outcomes[name] = { refusal, state: await scenario.state(sale) };
      if (scenario.warning) assert.match(said, scenario.warning);
    }
    const expected = { refusal: scenario.refusal ?? '', state: scenario.expected };
    assert.deepEqual(outcomes, { cli: expected, http: expected });
  });

  await claim('a clerk’s absentee bid succeeds without a warning about its receipt', async () => {
    const sale = await newSale();
    await prepare(`sale register ${sale} --bidder Walker`);
    const { status, stderr } = terminal('cleo', `bid ${sale}/1 100 --bidder Walker`);
    assert.deepEqual([status, stderr], [0, '']);
  });

  await claim('a live lot stays live in the sale that it moves to', async () => {
    const [first, second] = [await newSale(), await newSale()];
    await prepare(`lot add ${first}/2 --title Cabin --start 100 --live yes`, `lot move ${first}/2 ${second}`);
    assert.equal((await office.get(`${api(second)}/catalogue`)).lots.at(-1).terms.live, true);
  });

  await claim('either paddle of a merged guest finds their one invoice', async () => {
    const sale = await newSale();
    await withGuest(sale);
    await prepare(`person add --name Guest --sale ${sale} --paddle 6`, `sale raise ${sale} 50 5 --yes`, `sale raise ${sale} 20 6 --yes`);
    const people = (await office.get(`${api(sale)}/bidders`)).bidders.filter(one => one.name).map(one => one.person);
    await prepare(`person merge ${people.join(' ')}`);
    await until(async () => (await house.gavel(`sale bill ${sale} --preview`)).length === 1);
    await prepare(`sale bill ${sale}`);
    for (const paddle of [5, 6])
      assert.deepEqual((await house.gavel(`ledger list ${sale} --paddle ${paddle}`)).map(one => one.document), [`${sale}-0001`]);
    await prepare(`sale paid ${sale}-0001 --by cash`, `sale raise ${sale} 30 6 --yes`, `sale bill ${sale}`);
    for (const paddle of [5, 6]) assert.equal((await house.gavel(`ledger list ${sale} --paddle ${paddle}`)).length, 2);
    const { id } = await house.gavel('person add --name Stranger');
    assert.match(terminal('office', `person confirm ${sale} --paddle 5 --person ${id}`).stderr, /also covers paddle 6/);
  });

  await claim('a first price, a far lower correction and an imported price are doubts, but a small correction is none', async () => {
    const sale = await newSale();
    await prepare(`sale register ${sale} --bidder Walker --limit 99000`, `lot add ${sale}/2 --title Vase --start 100`,
      `sale end ${sale} --reason over --yes`);
    writeFileSync(`${house.directory}/results.csv`, 'lot,price,paddle\n2,4500,1\n');
    for (const [line, doubt] of [
      [`lot sell ${sale}/1 --paddle 1 --price 45000`, /lot 1: 45000\.00 EUR is 450 times as much as 100\.00 EUR/],
      [`lot change-result ${sale}/1 --price 450`, /lot 1: 450\.00 EUR is far below 45000\.00 EUR/],
      [`sale import-results ${sale} results.csv`, /lot 2: 4500\.00 EUR is 45 times/],
    ]) {
      const { status, stderr } = terminal('office', `${line} --reason Sheet`);
      assert.equal(status, 3, stderr);
      assert.match(stderr, doubt);
      await prepare(`${line} --reason Sheet --despite unusual_amount`);
    }
    await prepare(`lot change-result ${sale}/1 --price 460 --reason Sheet`);
    assert.deepEqual((await office.get(`${api(sale)}/catalogue`)).lots.map(lot => lot.view.price.minor), [46000, 450000]);
  });

  await claim('a request that staff send for a bidder never defaults to their own name', async () => {
    const sale = await newSale();
    await withGuest(sale);
    const [{ person }] = (await office.get(`${api(sale)}/bidders`)).bidders.slice(-1);
    for (const fields of [{ paddle: 12 }, { person, limit: 50000 }])
      await assert.rejects(office.post(`${api(sale)}/bidders`, fields), { code: 'bad_name' });
    assert.deepEqual(await limits(sale), [700]);
    await office.post(`${api(sale)}/register`, {});
    await assert.rejects(office.post(`${api(sale)}/lots/1/bids`, { via: 'absentee', amount: eur(100) }), { status: 400, message: /bidder/ });
  });

  await claim('an outdated edit changes nothing, and one without a condition still works', async () => {
    const sale = await newSale();
    await prepare(`sale end ${sale} --reason over --yes`);
    const [lot_id] = (await office.get(`${api(sale)}/catalogue`)).ids;
    /** @param {string} path @param {object} fields @param {object} outdated @param {object} current */
    async function refusesOutdated(path, fields, outdated, current) {
      await assert.rejects(office.post(path, { ...fields, ...outdated }), { code: 'edit_conflict', status: 409 });
      return office.post(path, { ...fields, ...current });
    }
    const { item } = await refusesOutdated(`${api(sale)}/lots/1/shop`, {}, { lot_id: '1' }, { lot_id });
    await house.gavel(`shop photos ${item.id}`, `${root}tools/docs/sample/clock.jpg`);
    const seen = (await office.get('/api/shop/photos', { items: [item.id] })).items[0].photos.map(({ hash }) => ({ hash }));
    await refusesOutdated(`/api/shop/items/${item.id}/photo-order`, { photos: [] }, { seen: [] }, { seen });
    await refusesOutdated(`${api(sale)}/lots/1/recall`, {}, { lot_id: '1' }, { lot_id });
    await office.post(`${api(sale)}/lots/1/shop`, {});
    await office.post(`${api(sale)}/lots/1/recall`, {});

    await office.post('/api/person', { details: { name: 'Olive' } });
    await refusesOutdated('/api/person', { details: { name: 'Olga' } }, { seen: {} }, { seen: { name: 'Olive' } });
    assert.equal((await house.gavel('account details --phone 555')).name, 'Olga');
  });

  await claim('automatic archiving waits for unbilled pledges and for missing sellers', async () => {
    const [pledged, sellerless, settled] = [await newSale(), await newSale(), await newSale()];
    await withPledge(pledged);
    await withPaidLot(sellerless);
    await prepare('cluster settings --archive-after 1s', `sale end ${settled} --reason over --yes`);
    await until(() => isArchived(settled));
    await prepare(`sale bill ${pledged}`, `sale paid ${pledged}-0001 --by cash`);
    await until(() => isArchived(pledged));
    assert.equal(await isArchived(sellerless), false);
  });
});
