// The house's settings: branding, rules, staff, tax, mail, payment and the state of the cluster.
import { config } from '../all/config.js';
import { account, gavel } from '../all/site.js';
import { date, t } from '../all/words.js';
import { currentAccount, listAccounts, readPersonFinder, shownName } from './data.js';
import {
  amount,
  choice,
  count,
  edit,
  editRecord,
  lines,
  onlyChanged,
  requireUnchanged,
  required,
  searchable,
  text,
  tick,
} from './forms.js';
import { pickFiles } from './chosen_files.js';
import { houseAccountSection, readHouseAccount } from './house_account.js';
import { problemsSection, readFindings, readinessSection } from './readiness.js';
import { editRights, roleChoice } from './rights.js';
import { issuerSection, readLedgerSettings, taxSection } from './tax.js';
import { taxRulesSection } from './tax_rules.js';
import { defaultTermsSection } from './terms.js';
import { describe } from './merge.js';
import { personLink } from './people.js';
import { action, facts, h, heading, orEmpty, rowAction, section, status, table } from './view.js';

/** @import { Draw } from './view.js' @import { Api } from '../all/words.js' */

/** @returns {Promise<Api['SettingsHouseProfile']>} */
const readProfile = async () => (await gavel.get('/api/settings/profile')).profile;
/** @returns {Promise<Api['HouseRules']>} */
const readRules = async () => (await gavel.get('/api/settings')).rules;
const settingsVersion = async () => (await gavel.get('/api/settings/version')).version;

/** @param {Api['SettingsHouseProfile']} profile */
const editProfile = profile =>
  editRecord(
    t('Branding'),
    profile,
    readProfile,
    profile => ({
      name: required(t('Name'), profile.name),
      tagline: text(t('Tagline'), profile.tagline),
      colour: text(t('Colour'), profile.colour || '#1c3236', { type: 'color' }),
      address: lines(t('Address'), profile.address),
      email: text(t('E-mail address'), profile.email),
      phone: text(t('Phone'), profile.phone),
      legal: lines(t('Legal notice'), profile.legal),
      privacy: lines(t('Privacy policy'), profile.privacy),
    }),
    (values, current, seen) => gavel.command('/api/settings/profile', { ...onlyChanged(current, values), seen }),
    { version: settingsVersion },
  );

/** @param {Api['HouseRules']} rules @param {Api['RegistrationRules']} registration */
const editRules = (rules, registration) =>
  editRecord(
    t('Rules'),
    { rules, registration },
    async () => ({ rules: await readRules(), registration: await gavel.get('/api/registration') }),
    ({ rules, registration }) => ({
      zone: choice(
        t('Time zone'),
        [...new Set([rules.zone, ...Intl.supportedValuesOf('timeZone')])].map(zone => [zone, zone || '–']),
        rules.zone,
      ),
      currency: text(t('Currency'), rules.limit.currency, {
        required: '',
        maxlength: 3,
        readonly: rules.limit.minor > 0 && '',
      }),
      accounts_required: tick(t('Every bidder needs an account'), rules.accounts_required),
      bidders_approved: tick(t('Staff approve each bidder'), rules.bidders_approved),
      email_required: tick(t('Bidders need a verified e-mail address'), registration.email),
      address_required: tick(t('Bidders need a name and a postal address'), registration.address),
    }),
    async ({ email_required, address_required, currency, ...values }, { rules, registration }, seen) => {
      const limit =
        currency.toUpperCase() === rules.limit.currency ? null : { minor: 0, currency: currency.toUpperCase() };
      await gavel.command('/api/settings', { ...onlyChanged(rules, values), limit, seen });
      await gavel.command(
        '/api/accounts/rules',
        onlyChanged(
          { email_required: registration.email, address_required: registration.address },
          { email_required, address_required },
        ),
      );
    },
    { version: settingsVersion },
  );

/** @returns {[string, string][]} */
const roles = () => [
  ['clerk', t('Clerk')],
  ['cashier', t('Clerk and cashier')],
  ['admin', t('Admin')],
];
/** @param {string} role @returns {Pick<Api['Profile'], 'role' | 'clerk'>} */
const rightsOf = role => ({
  role: role === 'admin' ? 'house' : 'bidder',
  clerk: role === 'clerk' || role === 'cashier',
});
/** @param {string} name @param {string} role @param {Api['Account']['profile']} [seen] */
const setRole = (name, role, seen) =>
  gavel.command('/api/accounts/rights', { name, ...rightsOf(role), cashier: role === 'cashier', seen });
const roleOf = (/** @type {Api['Account']} */ { profile }) =>
  profile.role === 'house' ? 'admin' : profile.cashier ? 'cashier' : profile.clerk ? 'clerk' : '';

const addStaff = () =>
  edit(
    t('Add a staff member'),
    {
      name: required(t('User name')),
      password: text(t('Password'), '', { type: 'password', required: '', autocomplete: 'new-password' }),
      role: choice(t('Role'), roles()),
    },
    async ({ role, ...login }) => {
      await gavel.command('/api/accounts', { ...login, ...rightsOf(role) });
      if (role === 'cashier') await setRole(login.name, role);
    },
    {
      about: t(
        'A clerk registers bidders and runs the desk. A cashier also takes payments. An admin can do everything.',
      ),
    },
  );

/** @param {Api['Account']} member @param {string} title */
const editStaff = (member, title) =>
  editRecord(
    title,
    member,
    () => currentAccount(member),
    member => ({ role: roleChoice(member, [...roles(), ['', t('No longer staff')]], roleOf(member)) }),
    async ({ role }, { profile }) => setRole(member.name, role, profile),
  );

/** @param {Api['Account'][]} accounts */
async function chooseAccount(accounts) {
  const findPerson = await readPersonFinder(accounts.map(one => one.name));
  // Any visitor can enter a colleague's name, so the list also shows the address, and whether it is verified.
  const labelOf = (/** @type {string} */ name) => {
    const person = findPerson(name);
    return person ? describe(person) : name;
  };
  let chosen = '';
  await edit(
    t('Change any account'),
    {
      name: searchable(
        t('Account'),
        accounts.map(({ name }) => [name, labelOf(name)]),
      ),
    },
    ({ name }) => (chosen = name),
    { action: t('Continue') },
  );
  const found = accounts.find(one => one.name === chosen);
  return found ? editRights(found) : false;
}

/** @param {Api['Money']} limit */
const editLimit = limit =>
  editRecord(
    t('Default limit'),
    limit,
    async () => (await readRules()).limit,
    ({ minor, currency }) => ({ minor: amount(t('Bidding limit'), minor, currency) }),
    (values, { currency }, seen) => gavel.command('/api/settings', { limit: { ...values, currency }, seen }),
    { version: settingsVersion },
  );

const DAY = 86_400_000;

/** @param {number} after */
const editArchiving = after =>
  editRecord(
    t('Archiving'),
    after,
    async () => (await gavel.get('/api/settings/archiving')).after,
    after => ({ after: count(t('Days until a settled sale is archived (empty: never)'), after, DAY) }),
    (values, _, seen) => gavel.command('/api/settings/archiving', { ...values, seen }),
    { version: settingsVersion },
  );

async function editPolicy() {
  const policy = await gavel.get('/api/account/policy');
  return editRecord(
    t('Login rules'),
    policy,
    () => gavel.get('/api/account/policy'),
    policy => ({
      minimum_length: count(t('Minimum length of a password'), policy.minimum_length),
      strong_passwords: tick(t('Apply the password rules to older programs too'), policy.strong_passwords),
      staff_totp: tick(t('Staff need two-step login. Turn on your own first'), policy.staff_totp),
    }),
    async (values, current) =>
      gavel.command('/api/accounts/policy', { ...onlyChanged(current, values), seen: current.minimum_length }),
  );
}

/** @returns {Promise<Draw>} */
export async function settingsScreen() {
  const ledger = await readLedgerSettings();
  const [{ profile }, { rules }, registration, accounts, { nodes, up }, mail, pause, { provider }] = await Promise.all([
    gavel.get('/api/settings/profile'),
    gavel.get('/api/settings'),
    gavel.get('/api/registration'),
    listAccounts(),
    gavel.get('/api/settings/nodes'),
    orEmpty(gavel.get('/api/people/mail'), { waiting: 0, failed: 0, sent: 0, last_taken: 0 }),
    gavel.get('/api/people/mail/pause').catch(() => null),
    gavel.get('/api/ledger/provider'),
  ]);
  const { gaps, problems = [] } = await readFindings();
  const archiving = await gavel.get('/api/settings/archiving').catch(() => null);
  const houseAccount = await readHouseAccount();
  config.house.name = profile.name;
  const defaultTerms = await defaultTermsSection(ledger.tax, rules.limit.currency);
  const staff = accounts.filter(roleOf);
  const findPerson = await readPersonFinder(staff.map(one => one.name));
  const editAction = (/** @type {Api['Account']} */ member) => {
    const name = shownName(member.name, findPerson);
    return rowAction(t('Edit'), name, () => editStaff(member, name), member.name);
  };
  const yesOrNo = (/** @type {boolean} */ value) => (value ? t('Yes') : t('No'));
  return () => [
    heading(t('Settings'), null, status(up === nodes ? 'lead' : 'out', t('{0} of {1} nodes are up', up, nodes))),
    problemsSection(problems),
    readinessSection(gaps),
    h(
      'div.columns',
      null,
      section(
        t('Branding'),
        action(t('Edit branding'), () => editProfile(profile)),
        facts([
          [t('Name'), profile.name],
          [t('Tagline'), profile.tagline],
          [t('E-mail address'), profile.email],
          [t('Logo'), profile.logo?.name],
        ]),
        pickFiles(t('Choose a logo'), async ([file]) => {
          requireUnchanged(profile.logo, (await readProfile()).logo);
          await gavel.upload('/api/settings/logo', file);
        }),
      ),
      section(
        t('Rules'),
        [
          action(t('Login rules'), editPolicy),
          action(t('Default limit'), () => editLimit(rules.limit)),
          action(t('Edit rules'), () => editRules(rules, registration)),
        ],
        facts([
          [t('Time zone'), rules.zone],
          [t('Currency'), rules.limit.currency],
          [t('Every bidder needs an account'), yesOrNo(rules.accounts_required)],
          [t('Staff approve each bidder'), yesOrNo(rules.bidders_approved)],
        ]),
      ),
      defaultTerms(),
      archiving &&
        section(
          t('Archiving'),
          action(t('Edit archiving'), () => editArchiving(archiving.after)),
          facts([
            [
              t('Archive settled sales'),
              archiving.after ? t('After {0} days', Math.round(archiving.after / DAY)) : t('No'),
            ],
          ]),
        ),
      issuerSection(ledger),
      houseAccountSection(houseAccount),
      section(
        t('Staff'),
        [action(t('Change any account'), () => chooseAccount(accounts)), action(t('Add a staff member'), addStaff)],
        table(t('Staff'), staff, [
          [t('User name'), member => personLink(findPerson(member.name), member.name)],
          [t('Role'), member => new Map(roles()).get(roleOf(member))],
          ['', member => member.name !== account.me?.account && editAction(member), 'num'],
        ]),
      ),
      section(
        t('E-mail'),
        h('a.button', { href: '#/settings/mail' }, t('Unsent e-mail')),
        facts([
          [t('Sent'), String(mail.sent)],
          [t('Waiting'), String(mail.waiting)],
          [t('Failed'), String(mail.failed)],
          [t('Mail service last seen'), mail.last_taken > 0 && date(mail.last_taken)],
        ]),
        pause?.paused && h('p', null, h('b', null, t('Paused')), ': ', pause.reason),
      ),
      section(
        t('Payment'),
        null,
        facts([[t('Card payment provider'), provider.name]]),
        h('p.cap', null, t('Your server’s operator sets up e-mail and card payments.')),
      ),
    ),
    taxSection(ledger),
    taxRulesSection(ledger, rules.limit.currency),
  ];
}
