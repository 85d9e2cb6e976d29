// Bidders and consignors: the list, and one person's record and history.
import { addressParts } from '../all/address.js';
import { gavel, isStaff, notice } from '../all/site.js';
import { isGenerated } from '../all/user_names.js';
import { day, t } from '../all/words.js';
import { balanceFigures, readBalance } from './balances.js';
import { savePerson } from './changed_address.js';
import { currentPerson, nameOf, personFinder, readPeople, saleNameOf, searchPeople, shownName } from './data.js';
import { edit, editRecord, lines, rare, required, text } from './forms.js';
import { offerToInviteAgain, pendingInvitations } from './invitations.js';
import { documentTable } from './money.js';
import { duplicates } from './parties.js';
import { personActions } from './person_actions.js';
import { personLots } from './person_lots.js';
import { RemoteList } from './remote.js';
import { consignorSections } from './terms.js';
import { ListState, action, facts, h, heading, report, rowAction, section, status, table } from './view.js';

/** @import { Draw } from './view.js' @import { Api } from '../all/words.js' */

const list = new RemoteList(async (q, after) => {
  const { people, next } = await searchPeople(q, Number(after));
  return { rows: people, next };
});
const taxList = new ListState();

/** @param {Api['Person']} [person] */
export function personFields(person) {
  const details = person?.details;
  return {
    name: (details?.company ? text : required)(t('Name'), details?.name),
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
    ...rare({
      delivery_street: text(t('Delivery: street'), details?.delivery.street, { rows: 2 }),
      delivery_postcode: text(t('Delivery: postcode'), details?.delivery.postcode),
      delivery_city: text(t('Delivery: city'), details?.delivery.city),
      delivery_region: text(t('Delivery: state or region'), details?.delivery.region),
      delivery_country: text(t('Delivery: country code'), details?.delivery.country, { maxlength: 2 }),
    }),
  };
}

/** @param {Record<string, string>} values */
export function recordIn(values) {
  const address = (/** @type {string} */ prefix) => ({
    ...Object.fromEntries(addressParts.map(part => [part, values[prefix + part]])),
    country: String(values[`${prefix}country`]).toUpperCase().replace('UK', 'GB'),
  });
  const { name, company, email, phone, language, vat_number, tax_exemption, reference, notes } = values;
  const [billing, delivery] = [address(''), address('delivery_')];
  return {
    details: { name, company, email, phone, billing, delivery, language, vat_number, tax_exemption },
    staff: { reference, notes },
  };
}

/** @param {string} title @param {Api['Person']} [person] absent for a new one */
async function editPerson(title, person) {
  /** @type {import('./invitations.js').Invitation[]} */
  let invitations = [];
  /** @param {Record<string, string>} values @param {Api['Person']} [current] */
  const save = async (values, current) => {
    // A sale that does not respond must not prevent the correction.
    if (current?.details.email && values.email !== current.details.email)
      invitations = await pendingInvitations(current).catch(() => []);
    await savePerson({ id: person?.id ?? 0, revision: current?.revision, ...recordIn(values) }, current);
  };
  if (!person) return edit(title, personFields(), save);
  const wasSubmitted = await editRecord(title, person, () => currentPerson(person), personFields, save, {
    together: [RegExp(`^(${addressParts.join('|')})$`), /^delivery_/],
  });
  await offerToInviteAgain(invitations).catch(report);
  return wasSubmitted;
}

/** An address that staff have edited is not verified, which locks out a guest. @param {Api['Person']} person */
const loginWarning = ({ account, details, email_verified }) =>
  Boolean(account && details.email && !email_verified) &&
  h(
    'p',
    null,
    status('watch', t('Address not verified')),
    ' ',
    t(
      'It gets no login links, and an address that it replaced may still have access. If this person has no password, clear the user name under “Link an account”, and invite them again.',
    ),
  );

/** An account that has entered no details has no record yet. @param {string} name @param {boolean} approved */
export const approve = (name, approved = true) => gavel.command('/api/people/approve', { person: { name }, approved });

/** Lists the accounts that cannot bid until staff approve them. */
export async function approvals() {
  const { rules } = await gavel.get('/api/settings');
  const withoutRole = rules.bidders_approved ? (await gavel.get('/api/people/accounts-without-role')).names : [];
  const findPerson = personFinder(await readPeople(withoutRole));
  const names = withoutRole.filter(name => !findPerson(name)?.approved);
  return () =>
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
        ['', name => rowAction(t('Approve'), shownName(name, findPerson), () => approve(name), name), 'num'],
      ]),
    );
}

/** @param {Api['Person'] | undefined} person @param {string} otherwise */
export function personLink(person, otherwise = '') {
  if (!person) return otherwise;
  const [title, { email }] = [nameOf(person), person.details];
  return [h('a', { href: `#/people/${person.id}` }, title), title !== email && h('span.cap', null, email)];
}

/**
 * Lists the people whose VAT number or tax exemption is a word such as "no".
 * @param {Api['Person']} [only]
 */
async function invalidTaxValues(only) {
  // The server reads every record, so for one person it is asked only if a value has no number in it.
  if (only && ![only.details.vat_number, only.details.tax_exemption].some(value => /^[^1-9]+$/.test(value)))
    return () => null;
  const { values } = await gavel.get('/api/people/invalid-tax');
  const rows = values.filter(one => !only || one.person === only.id);
  const byId = new Map((await readPeople(rows.map(one => one.person))).map(person => [person.id, person]));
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
  const [, waiting, similar, taxWarning] = await Promise.all([
    list.reload(),
    approvals(),
    duplicates(),
    invalidTaxValues(),
  ]);
  return () => [
    heading(
      t('People'),
      t('Bidders and consignors'),
      list.search(t('Search people')),
      h('a.button', { href: '#/people/import' }, t('Import a spreadsheet')),
      action(t('Add a person'), () => editPerson(t('Add a person')), 'button.main'),
    ),
    waiting(),
    similar(),
    taxWarning(),
    list.paged(some =>
      table(t('People'), some, [
        [t('Name'), person => personLink(person)],
        [t('Company'), person => person.details.company],
        [t('City'), person => person.details.billing.city],
        [t('Phone'), person => person.details.phone],
        [t('Account'), person => (isGenerated(person.account) ? t('Has a login') : person.account)],
        [t('Customer number'), person => person.staff.reference],
      ]),
    ),
  ];
}

/** @param {number} id @returns {Promise<Draw>} */
export async function personScreen(id) {
  const [person] = await readPeople([id]);
  if (!person) throw new Error(t('This person does not exist.'));
  const [{ lots, registrations }, { documents }] = isStaff()
    ? await Promise.all([personLots(person), gavel.get(`/api/people/${person.id}/documents`)])
    : [{ lots: () => null, registrations: [] }, { documents: [] }];
  const asConsignor = isStaff() ? await consignorSections(person) : () => null;
  const open = isStaff() ? await readBalance({ person: person.id }) : [];
  const taxWarning = await invalidTaxValues(person);
  const actions = isStaff() && (await personActions(person, registrations));
  const toggleApproval = async () => {
    await approve(saleNameOf(await currentPerson(person)), !person.approved);
    if (person.approved)
      notice('watch', t('Done'), t('This may not stop their bids. To stop them, an admin selects Block.'));
  };
  const { details, staff } = person;
  const { street, postcode, city, region, country } = details.billing;
  return () => [
    heading(
      nameOf(person),
      h('a', { href: '#/people' }, t('People')),
      action(person.approved ? t('Withdraw approval') : t('Approve'), toggleApproval),
      action(t('Edit'), () => editPerson(nameOf(person), person), 'button.main'),
    ),
    actions && actions(),
    taxWarning(),
    loginWarning(person),
    h(
      'div.columns',
      null,
      facts([
        [t('Company'), details.company],
        [t('E-mail address'), details.email],
        [t('Phone'), details.phone],
        [t('Address'), [street, `${postcode} ${city}`.trim(), region, country].filter(Boolean).join('\n')],
      ]),
      facts([
        [t('Account'), person.account],
        [t('Customer number'), staff.reference],
        [t('Customer since'), day(person.created)],
        [t('Staff notes'), staff.notes],
      ]),
    ),
    asConsignor(),
    lots(),
    isStaff() && section(t('Documents'), null, balanceFigures(open), documentTable(t('Documents'), documents)),
  ];
}
