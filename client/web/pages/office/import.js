// Imports lots or people from a spreadsheet. The server plans the import again after each change to a column or a row.
import { el } from '../all/dom.js';
import { confirmed, explain, notice } from '../all/site.js';
import { t } from '../all/words.js';
import { encodingChoice } from './encodings.js';
import { amount, choice, count, edit, text, tick } from './forms.js';
import { dropTarget, pickFiles, uploadByName } from './photos.js';
import { ListState, action, h, heading, report, runTask, screen, section, status, table } from './view.js';

/** @import { Body, SalePath } from '../all/api.js' */
/** @import { Sale } from './data.js' @import { Draw } from './view.js' @import { Api } from '../all/words.js' */

/** @param {string[]} names */
const oldAccess = names =>
  t('The old address of each of these guests still has access to their record: {0}', names.join(', '));

/** @param {Api['ImportPlan']} plan */
const keptLogins = ({ changed_addresses: names, changed_accounts: accounts }) =>
  t(
    'While an account stays linked, neither address logs in or gets a login link. The guest must log in with their user name and password, and then verify the new address. User names: {0}',
    names.map((name, i) => `${accounts[i]} (${name})`).join(', '),
  );

/** @returns {Record<string, string>} */
const fieldNames = () => ({
  lot: t('Lot number'),
  title: t('Title'),
  description: t('Description'),
  estimate: t('Estimate range'),
  estimate_low: t('Low estimate'),
  estimate_high: t('High estimate'),
  start: t('Start price'),
  reserve: t('Reserve'),
  buy_now: t('Buy-now price'),
  currency: t('Currency'),
  seller: t('Consignor'),
  donor: t('Donor'),
  quantity: t('Quantity'),
  picture: t('Pictures'),
  steps: t('Bid increments'),
  maker: t('Maker'),
  category: t('Category'),
  condition: t('Condition report'),
  fair_value: t('Fair market value'),
  premium: t('Buyer’s premium'),
  commission: t('Seller’s commission'),
  tax_treatment: t('Tax treatment'),
  kind: t('Type of auction'),
  tax_on: t('What is taxed'),
  floor: t('Dutch auction: lowest price'),
  fall: t('Dutch auction: price step'),
  every: t('Dutch auction: time between steps'),
  marks: t('Symbols beside the lot number'),
  ownership: t('Consigned, own or donated'),
  resale_right: t('Resale royalty'),
  live: t('Live or silent'),
  lot_suffix: t('Letter after the lot number'),
  no_buy_now: t('No buy-now price'),
  name: t('Name'),
  company: t('Company'),
  email: t('E-mail address'),
  phone: t('Phone'),
  paddle: t('Paddle'),
  reference: t('Customer number'),
  person: t('Person ID'),
  bank_account: t('Bank account'),
  bank_code: t('BIC or bank code'),
  account_holder: t('Account holder'),
  notes: t('Staff notes'),
});

/** @param {File} file @returns {Promise<string>} */
export const base64Of = file =>
  new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result).split(',')[1] ?? '');
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(file);
  });

const emptyRequest = () => ({
  file: '',
  sheet: '',
  encoding: '',
  decimal_mark: '',
  columns: /** @type {Api['ColumnMapping'][]} */ ([]),
  fixes: /** @type {Api['CellFix'][]} */ ([]),
  skipped: /** @type {number[]} */ ([]),
  number_from: /** @type {number | null} */ (null),
  default_start: /** @type {number | null} */ (null),
  reason: '',
  no_header: false,
  skip_bad_rows: false,
  join_rows: false,
  replace: false,
  unlink_changed: false,
});

/** @param {Api['PlannedRow']} row */
const changesOf = row =>
  row.changes.length > 0 &&
  table(t('Row {0}', row.row), row.changes, [
    [t('Field'), ({ field }) => fieldNames()[field] ?? field.replaceAll('_', ' ')],
    [t('Old value'), change => change.before],
    [t('New value'), change => change.after],
  ]);

class Import {
  request = emptyRequest();
  name = '';
  /** @type {Api['ImportPlan'] | undefined} */
  plan;
  /** Why there is no plan. */
  problem = '';
  /** @type {File[]} */
  photos = [];
  list = new ListState();
  isBusy = false;
  isDone = false;
  #plans = 0;

  /**
   * @param {'/api/people/import' | `${SalePath}/import`} path
   * @param {Body<'/api/people/import'>} fixed fields of every request
   * @param {string} back
   * @param {Sale} [sale] for an import of lots
   */
  constructor(path, fixed, back, sale) {
    this.path = path;
    this.fixed = fixed;
    this.back = back;
    this.sale = sale;
  }

  /**
   * Returns false, because the screen must not be loaded again.
   * @param {Partial<ReturnType<typeof emptyRequest>>} change
   */
  async update(change) {
    const own = ++this.#plans;
    Object.assign(this.request, change);
    this.isBusy = true;
    screen.draw();
    const outcome = await runTask(this.path, { ...this.request, ...this.fixed }).then(
      plan => ({ plan, problem: '' }),
      error => ({ plan: undefined, problem: explain(error) }),
    );
    if (own === this.#plans) Object.assign(this, { ...outcome, isBusy: false });
    screen.draw();
    return false;
  }

  /** @param {File} file */
  async open(file) {
    this.name = file.name;
    return this.update({ ...emptyRequest(), file: await base64Of(file) });
  }

  async editOptions() {
    const { request, sale } = this;
    await edit(
      t('Import options'),
      {
        decimal_mark: choice(
          t('Read amounts as'),
          [
            ['', t('Detect')],
            ['.', '1,200.50'],
            [',', '1.200,50'],
          ],
          request.decimal_mark,
        ),
        sheet: text(t('Sheet of the workbook'), request.sheet),
        encoding: encodingChoice(request.encoding),
        no_header: tick(t('The file has no header row'), request.no_header),
        skip_bad_rows: tick(t('Skip rows that have errors'), request.skip_bad_rows),
        replace: tick(t('Allow rows to replace a different lot or person'), request.replace),
        ...(sale && {
          join_rows: tick(t('Join rows with the same lot number'), request.join_rows),
          number_from: count(t('Number the lots, starting at'), request.number_from ?? 0),
          default_start: amount(t('Start price for lots without one'), request.default_start ?? 0, sale.currency),
          reason: text(t('Reason, if the lot is open or has bids (bidders can see it)'), request.reason),
        }),
      },
      values =>
        this.update(
          /** @type {object} */ ({
            ...values,
            number_from: values.number_from || null,
            default_start: values.default_start || null,
          }),
        ),
    );
    return false;
  }

  /** @param {Api['ImportPlan']} plan @param {Api['PlannedRow']} row */
  async fix(plan, row) {
    const used = plan.columns.flatMap((column, i) => (column.field ? [i] : []));
    const fields = Object.fromEntries(
      used.map(i => [i, text(plan.columns[i].header || String(i + 1), row.cells[i] ?? '')]),
    );
    await edit(
      t('Row {0}', row.row),
      fields,
      values =>
        this.update({
          fixes: [
            ...this.request.fixes,
            ...used
              .filter(i => values[i] !== (row.cells[i] ?? ''))
              .map(column => ({ row: row.row, column, text: values[column] })),
          ],
        }),
      { about: el('p.wrong', row.remark) },
    );
    return false;
  }

  /** The checkbox can be off the screen, and a later import no longer offers it. @param {Api['ImportPlan']} plan */
  async confirmOldAccess(plan) {
    const names = plan.changed_addresses;
    if (!names.length || this.request.unlink_changed) return true;
    const content = [
      el('p', oldAccess(names)),
      el('p', keptLogins(plan)),
      el('p', t('If an address was wrong, or a guest has no password, cancel and tick “Unlink their accounts”.')),
    ];
    if (await confirmed(t('Keep the old accounts linked?'), content, t('Import anyway'))) return true;
    document.querySelector('[name=unlink_changed]')?.scrollIntoView({ block: 'center' });
    return false;
  }

  /** @param {Api['ImportPlan']} plan */
  async commit(plan) {
    if (!(await this.confirmOldAccess(plan))) return false;
    this.isBusy = true;
    screen.draw();
    try {
      const done = await runTask(this.path, { ...this.request, ...this.fixed, edition: plan.edition, commit: true });
      const rows = done.rows.filter(row => row.finding !== 'bad');
      if (this.sale && this.photos.length) await uploadByName(this.sale, this.photos, rows);
      addEventListener('hashchange', () => notice('lead', t('Done'), t('Rows imported: {0}', rows.length)), {
        once: true,
      });
      this.isDone = true;
      screen.draw();
      location.hash = this.back;
    } catch (error) {
      report(error);
      await this.update({});
    }
    return false;
  }

  /** @param {Api['ImportPlan']} plan */
  columns(plan) {
    const names = fieldNames();
    const map = (/** @type {number} */ column, /** @type {string} */ field) =>
      this.update({ columns: [...this.request.columns.filter(one => one.column !== column), { column, field }] });
    const questionOn = (/** @type {number} */ index) => plan.questions.find(question => question.column === index);
    return table(
      t('Columns'),
      plan.columns.map((column, index) => ({ ...column, index })),
      [
        [t('Your column'), column => column.header || column.index + 1],
        [t('Samples'), column => h('span.sample', null, column.samples.join(' · '))],
        [
          t('Import as'),
          ({ header, index, field }) =>
            h(
              'select',
              {
                value: field,
                'aria-label': t('Field for column {0}', header || index + 1),
                onChange: (/** @type {{currentTarget: HTMLSelectElement}} */ event) =>
                  map(index, event.currentTarget.value),
              },
              h('option', { value: '' }, t('Do not import')),
              plan.known_fields.map(key => h('option', { value: key }, names[key] ?? key.replaceAll('_', ' '))),
            ),
        ],
        [
          t('Status'),
          ({ index, field }) => [
            questionOn(index)?.blocks
              ? [status('out', t('Decide')), ' ', action(t('Leave out'), () => map(index, ''), 'button.link')]
              : field
                ? status('lead', t('Mapped'))
                : status('done', t('Left out')),
            h('span.cap', null, questionOn(index)?.problem),
          ],
        ],
      ],
    );
  }

  /** @param {Api['ImportPlan']} plan */
  rows(plan) {
    /** @type {Record<string, import('./view.js').View>} */
    const findings = {
      added: status('lead', t('New')),
      changed: status('move', t('Changed')),
      same: status('done', t('Unchanged')),
      bad: status('out', this.request.skip_bad_rows ? t('Skipped') : t('To fix')),
    };
    const rows = plan.rows.toSorted((a, b) => Number(b.finding === 'bad') - Number(a.finding === 'bad'));
    return this.list.paged(rows, some =>
      table(
        t('Rows'),
        some,
        [
          [t('Row'), row => row.row, 'fig'],
          [
            this.sale ? t('Lot') : t('Name'),
            row => [
              `${row.lot} ${row.title}`,
              h(
                'span.cap',
                null,
                row.replaces && !this.request.replace
                  ? t(
                      'This row would replace a different lot or person. Fix its number, skip it, or allow this in the import options.',
                    )
                  : row.remark,
              ),
              changesOf(row),
            ],
          ],
          [t('Status'), row => findings[row.finding]],
          [
            '',
            row =>
              h(
                'div.line',
                null,
                row.cells.length > 0 && action(t('Fix'), () => this.fix(plan, row), 'button.link'),
                action(t('Skip'), () => this.update({ skipped: [...this.request.skipped, row.row] }), 'button.link'),
              ),
          ],
        ],
        { props: row => ({ key: row.row }) },
      ),
    );
  }

  /** @param {Api['ImportPlan']} plan */
  changedAddresses(plan) {
    const names = plan.changed_addresses;
    const onChange = (/** @type {{currentTarget: HTMLInputElement}} */ event) =>
      this.update({ unlink_changed: event.currentTarget.checked });
    return (
      (names.length > 0 || this.request.unlink_changed) &&
      section(
        t('Changed addresses: {0}', names.length),
        null,
        h('p', null, oldAccess(names)),
        h('p', null, keptLogins(plan)),
        h('p', null, t('If the guest has no password, unlink the account.')),
        h(
          'label.check',
          null,
          h('input', { type: 'checkbox', name: 'unlink_changed', checked: this.request.unlink_changed, onChange }),
          t('Unlink their accounts'),
        ),
        h('p.cap', null, t('The guests keep their paddles, bids and invoices. Invite them again after the import.')),
      )
    );
  }

  draw() {
    const { plan, request } = this;
    const open = (/** @type {File[]} */ [file]) => this.open(file);
    const bad = plan?.rows.filter(row => row.finding === 'bad').length ?? 0;
    const toFix = request.skip_bad_rows ? 0 : bad;
    const keepPhotos = (/** @type {File[]} */ files) => {
      this.photos = files;
      screen.draw();
      return false;
    };
    return [
      h(
        'div.drop',
        dropTarget(open),
        pickFiles(t('Drop a spreadsheet here, or choose a file'), open, { accept: '.xlsx,.ods,.csv,.tsv,.txt' }),
        h('p.cap', null, this.name || t('An xlsx, ods or CSV file. Nothing changes until you confirm.')),
      ),
      this.name &&
        section(
          t('Columns'),
          action(t('Import options'), () => this.editOptions()),
          this.problem && h('p.wrong', { role: 'alert' }, this.problem),
          plan && [
            plan.questions
              .filter(question => question.column === null)
              .map(question =>
                h('p.wrong', null, question.problem, '. ', t('Map a column, or use the import options.')),
              ),
            this.columns(plan),
            plan.remarks.map(remark => h('p.cap', null, remark)),
          ],
        ),
      plan &&
        this.sale &&
        h(
          'div.drop',
          dropTarget(keepPhotos),
          pickFiles(t('Drop photographs here, or choose files'), keepPhotos, { multiple: true }),
          h('p.cap', null, t('Photographs to upload with the lots: {0}', this.photos.length)),
        ),
      plan && this.changedAddresses(plan),
      plan &&
        section(
          t('Rows'),
          request.skipped.length > 0 && action(t('Include the skipped rows again'), () => this.update({ skipped: [] })),
          this.rows(plan),
        ),
      plan &&
        h(
          'div.commit.spread',
          { 'data-unsaved': !this.isDone && request.fixes.length + request.columns.length > 0 },
          h(
            'p',
            { role: 'status' },
            t(
              '{0} ready, {1} to fix, {2} skipped',
              plan.rows.length - bad,
              toFix,
              request.skipped.length + bad - toFix,
            ),
          ),
          h(
            'div.line',
            null,
            h('a.button', { href: this.back }, t('Cancel')),
            h(
              'button.main',
              { type: 'button', disabled: !plan.ready || this.isBusy, onClick: () => this.commit(plan) },
              t('Import'),
            ),
          ),
        ),
    ];
  }
}

/** @param {Sale} sale @returns {Draw} */
export function lotImport(sale) {
  const state = new Import(`${sale.api}/import`, {}, `#/sales/${sale.id}/lots`, sale);
  return () => state.draw();
}

/** @param {string} [sale] also registers the people for this sale @returns {Draw} */
export function peopleImport(sale) {
  const state = new Import('/api/people/import', { sale }, sale ? `#/sales/${sale}/bidders` : '#/people');
  return () => [heading(t('Import people'), h('a', { href: '#/people' }, t('People'))), state.draw()];
}
