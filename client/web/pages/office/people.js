// Bidders and consignors: the list, and one person's record and history.
import { gavel, isStaff, notice } from '../all/site.js';
import { day, money, t } from '../all/words.js';
import { Sale, listAccounts, listPeople, listSales, nameOf, personFinder, saleNameOf } from './data.js';
import { edit, lines, merged, required, text } from './forms.js';
import { documentTable } from './money.js';
import { duplicates } from './parties.js';
import { personActions } from './person_actions.js';
import { consignorSections } from './terms.js';
import { ListState, action, facts, h, heading, rowAction, section, status, table } from './view.js';

/** @import { Draw } from './view.js' @import { Api } from '../all/words.js' */

const list = new ListState();
const taxList = new ListState();

/**
 * @param {string} title @param {Api['Person']} [person] absent for a new one
 * @param {(id: number) => unknown} [then] runs in the same dialog, after the record is saved
 * @param {import('./forms.js').Field<unknown>} [further] a field that `then` reads
 */
export function editPerson(title, person, then, further) {
  const details = person?.details;
  let id = person?.id ?? 0;
  return edit(
    title,
    {
      name: (details?.company ? text : required)(t('Name'), details?.name),
      ...(further && { further: { ...further, read: () => undefined } }),
      company: text(t('Company'), details?.company),
      email: text(t('E-mail address'), details?.email, { inputmode: 'email' }),
      phone: text(t('Phone'), details?.phone, { type: 'tel' }),
      street: text(t('Street'), details?.billing.street, { rows: 2 }),
      postcode: text(t('Postcode'), details?.billing.postcode),
      city: text(t('City'), details?.billing.city),
      region: text(t('State or region'), details?.billing.region),
      country: text(t('Country code, such as DE'), details?.billing.country, { maxlength: 2 }),
      language: text(t('Language code, such as de'), details?.language),
      vat_number: text(t('VAT number'), details?.vat_number),
      tax_exemption: text(t('Tax exemption'), details?.tax_exemption),
      reference: text(t('Customer number'), person?.staff.reference),
      notes: lines(t('Staff notes'), person?.staff.notes),
    },
    async ({ street, postcode, city, region, country, reference, notes, ...rest }) => {
      const billing = { street, postcode, city, region, country: country.toUpperCase().replace('UK', 'GB') };
      const now = person && (await listPeople()).find(one => one.id === id);
      const put =
        person && now
          ? {
              id,
              revision: now.revision,
              details: merged(person.details, { ...rest, billing }, now.details),
              staff: merged(person.staff, { reference, notes }, now.staff),
            }
          : { id, details: { ...rest, billing }, staff: { reference, notes } };
      // If `then` fails, the next attempt must not add a second record.
      [id] = (await gavel.command('/api/people', { people: [put] })).ids;
      await then?.(id);
    },
  );
}

/** An account that has entered no details has no record yet. @param {string} name @param {boolean} approved */
export const approve = (name, approved = true) => gavel.command('/api/people/approve', { person: { name }, approved });

/** Returns the names of the accounts that cannot bid until staff approve them. @param {Api['Person'][]} people */
export async function waitingAccounts(people) {
  const { rules } = await gavel.get('/api/settings');
  if (!rules.bidders_approved) return [];
  const findPerson = personFinder(people);
  return (await listAccounts())
    .filter(({ name, profile }) => profile.role === 'usual' && !findPerson(name)?.approved)
    .map(({ name }) => name);
}

/** @param {string[]} names @param {Api['Person'][]} people */
export function approvals(names, people) {
  const findPerson = personFinder(people);
  return (
    names.length > 0 &&
    section(
      t('Waiting for approval: {0}', names.length),
      null,
      table(t('Waiting for approval: {0}', names.length), names, [
        [t('Bidder'), name => personLink(findPerson(name), name)],
        [
          t('E-mail address'),
          name =>
            findPerson(name)?.email_verified ? status('lead', t('Verified')) : status('watch', t('Not verified')),
        ],
        ['', name => rowAction(t('Approve'), name, () => approve(name)), 'num'],
      ]),
    )
  );
}

/** @param {Api['Person'] | undefined} person @param {string} otherwise */
export const personLink = (person, otherwise = '') =>
  person
    ? [h('a', { href: `#/people/${person.id}` }, nameOf(person)), h('span.cap', null, person.details.email)]
    : otherwise;

/**
 * Lists those of the people whose VAT number or tax exemption is a word such as "no".
 * @param {Api['Person'][]} people
 */
async function invalidTaxValues(people) {
  // The server reads every record, so it is asked only if some value has no number in it.
  if (!people.some(({ details }) => [details.vat_number, details.tax_exemption].some(value => /^[^1-9]+$/.test(value))))
    return () => null;
  const byId = new Map(people.map(person => [person.id, person]));
  /** @type {Api['IgnoredTaxValues']} */
  const { values } = await gavel.get('/api/people/invalid-tax');
  const rows = values.filter(one => byId.has(one.person));
  const title = t('Invalid tax details: {0}', rows.length);
  return () =>
    rows.length > 0 &&
    section(title, null, [
      h(
        'p',
        null,
        t('New documents ignore these values. Check the tax on earlier documents, then clear or correct the values.'),
      ),
      taxList.paged(rows, some =>
        table(title, some, [
          [t('Name'), row => personLink(byId.get(row.person))],
          [t('Field'), row => `${row.field === 'vat_number' ? t('VAT number') : t('Tax exemption')}: ${row.text}`],
        ]),
      ),
    ]);
}

/** @returns {Promise<Draw>} */
export async function peopleScreen() {
  const [people, similar] = await Promise.all([listPeople(), gavel.get('/api/people/duplicates')]);
  const waiting = await waitingAccounts(people);
  const taxWarning = await invalidTaxValues(people);
  const matches = (/** @type {Api['Person']} */ { details, account, staff }) =>
    list.matches(
      details.name,
      details.company,
      details.email,
      details.phone,
      details.billing.city,
      account,
      staff.reference,
    );
  return () => [
    heading(
      t('People'),
      t('Bidders and consignors'),
      list.search(t('Search people')),
      h('a.button', { href: '#/people/import' }, t('Import a spreadsheet')),
      action(t('Add a person'), () => editPerson(t('Add a person')), 'button.main'),
    ),
    approvals(waiting, people),
    duplicates(similar.duplicates, people),
    taxWarning(),
    list.paged(people.filter(matches), some =>
      table(t('People'), some, [
        [t('Name'), person => personLink(person)],
        [t('Company'), person => person.details.company],
        [t('City'), person => person.details.billing.city],
        [t('Phone'), person => person.details.phone],
        [t('Account'), person => person.account],
        [t('Customer number'), person => person.staff.reference],
      ]),
    ),
  ];
}

/** The lots that a person has bid on or consigned, in the sales that are not archived. @param {Api['Person']} person */
async function historyOf(person) {
  const isOwn = personFinder([person]);
  /** @type {Record<string, string>} */
  const fates = {
    waits: t('Bid placed'),
    leads: t('Highest bid'),
    outbid: t('Outbid'),
    won: t('Won'),
    lost: t('Not won'),
    offered: t('Offered'),
  };
  const rows = [];
  const registrations = [];
  for (const listed of await listSales()) {
    const sale = await Sale.load(listed.sale);
    const paddles = (await sale.bidders()).filter(
      one =>
        one.person === person.id || one.party.person === person.id || (one.party.kind !== 'name' && isOwn(one.name)),
    );
    registrations.push(...paddles.map(bidder => ({ sale, bidder })));
    const [bidder] = paddles;
    /** @type {Api['MyLot'][]} */
    const bids = bidder ? (await gavel.get(`${sale.api}/mine`, { bidder: bidder.name })).lots : [];
    rows.push(
      ...bids.map(({ title, view, fate }) => ({ sale, title, view, role: fates[fate] })),
      ...sale.lots
        .filter(lot => isOwn(lot.terms.seller))
        .map(({ terms, view }) => ({ sale, title: terms.title, view, role: t('Consigned') })),
    );
  }
  return { history: rows, registrations };
}

/** @param {number} id @returns {Promise<Draw>} */
export async function personScreen(id) {
  const person = (await listPeople()).find(one => one.id === id || one.merged_ids.includes(id));
  if (!person) throw new Error(t('This person does not exist.'));
  const [{ history, registrations }, { documents }] = isStaff()
    ? await Promise.all([historyOf(person), gavel.get(`/api/people/${person.id}/documents`)])
    : [{ history: [], registrations: [] }, { documents: [] }];
  const asConsignor = isStaff() ? await consignorSections(person) : () => null;
  const taxWarning = await invalidTaxValues([person]);
  const actions = isStaff() && (await personActions(person, registrations));
  const toggleApproval = async () => {
    await approve(saleNameOf(person), !person.approved);
    if (person.approved)
      notice('watch', t('Done'), t('This may not stop their bids. To stop them, an admin selects Block.'));
  };
  const { details, staff } = person;
  const { street, postcode, city, country } = details.billing;
  return () => [
    heading(
      nameOf(person),
      h('a', { href: '#/people' }, t('People')),
      action(person.approved ? t('Withdraw approval') : t('Approve'), toggleApproval),
      action(t('Edit'), () => editPerson(nameOf(person), person), 'button.main'),
    ),
    actions && actions(),
    taxWarning(),
    h(
      'div.columns',
      null,
      facts([
        [t('Company'), details.company],
        [t('E-mail address'), details.email],
        [t('Phone'), details.phone],
        [t('Address'), [street, `${postcode} ${city}`.trim(), country].filter(Boolean).join('\n')],
      ]),
      facts([
        [t('Account'), person.account],
        [t('Customer number'), staff.reference],
        [t('Customer since'), day(person.created)],
        [t('Staff notes'), staff.notes],
      ]),
    ),
    asConsignor(),
    isStaff() &&
      section(
        t('Lots'),
        null,
        table(t('Lots'), history, [
          [t('Sale'), row => h('a', { href: `#/sales/${row.sale.id}` }, row.sale.view.terms.title)],
          [t('Lot'), row => `${row.view.number} ${row.title}`],
          [t('Status'), row => row.role],
          [t('Price'), row => (row.view.bids > 0 || row.view.state === 'sold') && money(row.view.price), 'num fig'],
        ]),
      ),
    isStaff() && section(t('Documents'), null, documentTable(t('Documents'), documents)),
  ];
}
