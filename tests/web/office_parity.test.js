// Staff can send each of their requests from a page, apart from the listed exceptions.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { browserFor, logIn, press } from './browser.js';
import { inHouse, programs, root } from './house.js';

/** The requests that the pages send only through a task. @type {Record<string, string[]>} */
const sentByTasks = {
  '/api/sales': ['directory::AddSale'],
  '/api/sales/{sale}/publish': ['directory::PublishSale'],
  '/api/sales/{sale}/import': ['sale::Import', 'handover::AskMatchingLots'],
  '/api/sales/{sale}/bill': ['sale::IssueInvoices', 'sale::PassResults'],
  '/api/sales/{sale}/currency': ['sale::SetCurrency'],
  '/api/sales/{sale}/invitations': ['people::InviteGuests', 'people::AskInvitees', 'ledger::AskSettledPeople'],
  '/api/sales/{sale}/pledges': ['ledger::AddPledge'],
  '/api/sales/{sale}/owners': ['sale::RecordOwner'],
  '/api/sales/{sale}/settle': ['sale::IssueSettlements'],
  '/api/sales/{sale}/documents': ['ledger::AskDocuments'],
  '/api/sales/{sale}/archive': ['sale::Archive', 'filing::AskUnfiled', 'filing::AttachFile'],
  '/api/sales/{sale}/exports/{file}': ['people::AskListedPeople', 'sale::AskBookPage'],
  '/api/sales/{sale}/parties/confirm': ['sale::ConfirmParty', 'ledger::ConfirmRecipient'],
  '/api/sales/{sale}/parties/review': ['ledger::AskRecipients'],
  '/api/sales/{sale}/moves': ['handover::AskMoves'],
  '/api/sales/{sale}/lots/{lot}/move': ['handover::MoveLots'],
  '/api/sales/{sale}/lots/{lot}/recall': ['handover::RecallLot'],
  '/api/sales/{sale}/lots/{lot}/shop': ['products::ListLot'],
  '/api/sales/{sale}/lots/{lot}/photos': ['files::PutPiece', 'files::FinishPut'],
  '/api/sales/{sale}/cashier/{paddle}': ['ledger::AskBuyerAccount', 'ledger::AskBuyerSales'],
  '/api/people/search': ['people::AskChangedPeople'],
  '/api/people/accounts-without-role': ['customers::AskAccountsWithoutRole'],
  '/api/ledger/reports/{report}': ['ledger::AskDatedPayments'],
  '/api/people/import': ['people::FillBankAccounts', 'people::LinkAccounts', 'ledger::ImportStandingTerms', 'sale::RegisterBidders'],
  '/api/people/{person}/export': ['ledger::AskReassignedPaddles'],
  '/api/settings/readiness': ['directory::AskDeployment'],
  '/api/ledger/cards/search': ['cards::AskLatestCardPayments'],
  '/api/ledger/summary': ['ledger::AskChangedSales'],
  '/api/ledger/bank/import': ['ledger::BookBankLines', 'ledger::AskBankLines', 'ledger::AskBankLayouts', 'ledger::StoreBankLayout', 'ledger::AskTransfers',
    'ledger::KeepBankLines'],
  '/api/ledger/bank/lines/review': ['ledger::AskStatementLines'],
  '/api/ledger/bank/lines/book': ['ledger::ReconcileBankLine'],
  '/api/ledger/bank/lines/dismiss': ['ledger::DismissBankLines'],
  '/api/ledger/bank/lines/advance': ['ledger::MarkAdvance'],
  '/api/ledger/default-terms': ['ledger::AskDefaultTerms'],
  '/api/ledger/due-payouts': ['payouts::AskDueSettlements', 'payouts::AskPayoutChecks', 'payouts::AskConsignorStatements', 'people::AskBankAccounts'],
  '/api/ledger/payout-runs': ['payouts::CreatePayoutRun'],
  '/api/ledger/house-account': ['payouts::SetHouseAccount'],
  '/api/ledger/closing-date': ['ledger::SetClosingDate', 'ledger::AskClosingDate'],
  '/api/ledger/standing-terms': ['ledger::SetStandingTerms'],
  '/api/ledger/shop/settle': ['consigned::SettleShop'],
  '/api/ledger/shop/proceeds': ['consigned::AskShopProceeds'],
};

/** The requests that no page sends, by the reason. @type {Record<string, string[]>} */
const exceptions = {
  'The web UI has only sales, and no single auctions.': ['directory::AddItem', 'directory::StartAuction', 'auction::Close'],
  'This is about the cluster\'s machines, which an operator manages.': ['directory::SetReplicas', 'directory::SetSaleReplicas'],
  'This repairs the file store, which an operator manages.': ['filing::ReplaceLostFile', 'files::AskLostFiles'],
  'The pages use the request that replaced this one.': ['sale::PutPicture', 'sale::EnterPayment', 'people::FillBankAccount'],
  'A node sends this to maintain a chat room.': ['chat::Sweep', 'chat::Call'],
  'The pages read the documents of an archived sale from the ledger.': ['sale::AskArchivedDocuments'],
  'This is a one-time report for the upgrade to version 1.2.0.': ['products::AskSalesForOthers'],
  'The CLI asks this to report that a key was used before. A page retries in its session instead.': ['ledger::AskLastBooked'],
};

/** @param {string} folder @param {string} ending */
const sourceOf = (folder, ending) => readdirSync(root + folder, { recursive: true }).filter(name => name.endsWith(ending))
  .map(name => String(readFileSync(`${root}${folder}/${name}`))).join('\n');
const pages = sourceOf('client/web/pages', '.js');
const { paths } = JSON.parse(execFileSync(`${programs}/gavel-web`, ['--openapi']));
const rows = sourceOf('common/requests', '.hpp').split('\nGAVEL_REQUEST(').slice(1).map(row => row.split(');\n')[0]);
const ofStaff = rows.filter(row => /Role::(?!everybody|guest|bidder|operators|owners|nodes)/.test(row))
  .map(row => ({ name: row.split(',')[0].trim(), path: row.match(/"(\/api\/[^"]*)"/)?.[1] }));

/** The pages keep the address of a sale or a lot in a variable. @param {string} path */
function isUsedByPage(path) {
  const pattern = path.replace(/^\/api\/sales\/\{sale\}(\/lots\/\{lot\})?/, '}').replace(/\{\w+\}/g, '\\$[^/]+');
  return path in paths && RegExp(`${pattern}['\`?]`).test(pages);
}

test('each staff request in the table is sent by a page, or has a reason why not', () => {
  const taskOf = (/** @type {string} */ name) => Object.keys(sentByTasks).find(path => sentByTasks[path].includes(name));
  assert.ok(ofStaff.length > 80);
  const unreachable = ofStaff.filter(({ name, path }) => !isUsedByPage(taskOf(name) ?? path ?? '')).map(({ name }) => name);
  assert.deepEqual(unreachable.sort(), Object.values(exceptions).flat().sort());
});

test('the list of tasks has only staff requests that no page sends directly', () => {
  assert.deepEqual(Object.values(sentByTasks).flat().filter(name => !ofStaff.some(one => one.name === name && !isUsedByPage(one.path ?? ''))), []);
});

test('no page names a command or an option, not even in an error from the cluster', async () => {
  const commandLine = / --[a-z]|\bgavel [a-z]/;
  assert.deepEqual([...pages.matchAll(/\bt\(\s*'([^']+)'/g)].map(found => found[1]).filter(text => commandLine.test(text)), []);
  globalThis.document = { getElementById: () => ({ textContent: JSON.stringify({ base: '', house: {}, languages: [] }) }) };
  Object.defineProperty(globalThis, 'navigator', { value: { languages: ['en-GB'] }, configurable: true });
  const { wordsFor } = await import(`${root}client/web/pages/all/words.js`);
  for (const [message, shown] of [
    ['lot 1 is unpaid. Record the payment first, or release the lot with --unpaid', 'Lot 1 is unpaid. Record the payment first.'],
    ['12.50 EUR is not flagged; see gavel ledger card list --flagged', '12.50 EUR is not flagged.'],
    ['it is sold. Run gavel lot cancel, or use --force. Then retry', 'It is sold. Then retry.'],
  ]) assert.equal(wordsFor({ message }), shown);
});

const termNames = { 'soft-close': 'window', disclosure: 'full_disclosure' };
/**
 * Each command that edits a record, with the screen and the buttons of its forms. An option needs a field of its own name,
 * unless `names` has another one, or `without` says why it has none. One dialog replaces every `--despite`.
 * @type {{command: string, screen: string, forms: string[], names?: Record<string, string>, without?: Record<string, string>}[]}
 */
const records = [
  { command: 'lot correct', screen: 'sales/winter/lots', forms: ['Edit: Lot 1'], names: { reason: 'why', estimate: 'estimate_low', 'tax-on': 'taxed' },
    without: { picture: 'The table takes the files.' } },
  { command: 'sale set', screen: 'sales/draft/overview', forms: ['Change the currency', 'Edit terms', 'Edit viewing and collection', 'Edit summary'],
    names: { ...termNames, summary: 'description' }, without: { cover: 'The screen takes the file.', replicas: 'An operator sets this.' } },
  { command: 'sale start', screen: 'sales/winter/overview', forms: ['Schedule'], names: { at: 'start', until: 'end', duration: 'end', live: 'kind' } },
  { command: 'person set', screen: 'people/1', forms: ['Edit'], without: { 'unlink-changed': 'The form asks when it saves such an address.' } },
  { command: 'person bank', screen: 'people/1', forms: ['Change the bank account'], without: { remove: 'Staff clear the fields.' } },
  { command: 'person terms', screen: 'people/1', forms: ['Set the commission', 'Set VAT'], without: { currency: 'The form uses the currency of the house.' } },
  { command: 'person requirements', screen: 'settings', forms: ['Edit rules'],
    names: { email: 'email_required', address: 'address_required', approval: 'bidders_approved' } },
  { command: 'sale defaults', screen: 'settings', forms: ['Edit default terms'], names: termNames,
    without: { currency: 'The form uses the currency of the house.', reset: 'Staff clear the fields.' } },
  { command: 'ledger house', screen: 'settings', forms: ['Edit invoice details', 'Edit your bank account'], names: { name: 'company', paper: 'letter_paper' } },
  { command: 'cluster profile', screen: 'settings', forms: ['Edit branding'], without: { logo: 'The screen takes the file.' } },
  { command: 'cluster settings', screen: 'settings', forms: ['Edit rules', 'Default limit', 'Edit archiving'],
    names: { accounts: 'accounts_required', bidders: 'bidders_approved', 'archive-after': 'after', limit: 'minor' }, without: { replicas: 'An operator sets this.' } },
  { command: 'account policy', screen: 'settings', forms: ['Login rules'], names: { 'password-rules': 'strong_passwords', 'min-length': 'minimum_length' } },
];

await inHouse({ nodes: 1, keyed: false }, async (house, claim) => {
  await house.saleWithoutGuests('winter', 1);
  await house.gavel('person add --name Sue');
  await house.gavel('sale add draft Draft --draft');
  const { url } = await house.web();
  const page = await (await browserFor(house))(`${url}/office`);
  await press(page, 'Log in');
  await logIn(page, 'office');
  await page.locator('dialog').waitFor({ state: 'detached' });

  for (const { command, screen, forms, names = {}, without = {} } of records)
    await claim(`the office has a field for each option of gavel ${command}`, async () => {
      const [help] = String(execFileSync(`${programs}/gavel`, [...command.split(' '), '--help'])).split('Global options:');
      const options = [...help.matchAll(/^ {2}--([a-z-]+)/gm)].map(found => found[1]).filter(option => option !== 'despite');
      assert.ok(options.length > 1, help);
      await page.goto(`${url}/office#/${screen}`);
      const fields = [];
      for (const form of forms) {
        await press(page, form);
        await page.locator('dialog[open]').waitFor();
        fields.push(...await page.locator('dialog[open] [data-field]').evaluateAll(all => all.map(one => one.dataset.field)));
        await press(page, 'Cancel');
      }
      assert.deepEqual(options.filter(option => !fields.includes(names[option] ?? option.replaceAll('-', '_'))).sort(), Object.keys(without).sort());
    });
});
