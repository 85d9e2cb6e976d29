// Imports lots or people from a spreadsheet. The server plans the import again after each change to a column or a row.
import { el } from '../all/dom.js';
import { explain, notice } from '../all/site.js';
import { t } from '../all/words.js';
import { dropTarget, pathOf, photoChooser, pickFiles, withFiles } from './chosen_files.js';
import { Sale } from './data.js';
import { encodingChoice } from './encodings.js';
import { amount, choice, count, edit, text, tick } from './forms.js';
import { fieldNames, importError, importWords } from './import_words.js';
import { filesByLot, upload } from './uploads.js';
import { ListState, action, h, heading, report, runTask, screen, section, status, table } from './view.js';

/** @import { Body, SalePath } from '../all/api.js' */
/** @import { Draw } from './view.js' @import { Api } from '../all/words.js' */

const MOST_UNUSED_LISTED = 10;

/** @param {string[]} names */
const oldAccess = names =>
  t('The old address of each of these guests still has access to their record: {0}', names.join(', '));

/** @param {Api['ImportPlan']} plan */
const keptLogins = ({ changed_addresses: names, changed_accounts: accounts }) =>
  t(
    'While an account stays linked, neither address logs in or gets a login link. The guest must log in with their user name and password, and then verify the new address. User names: {0}',
    names.map((name, i) => `${accounts[i]} (${name})`).join(', '),
  );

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
  unlink_changed: /** @type {boolean | null} */ (null),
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
  /** Stops the upload that is running. @type {AbortController | undefined} */
  uploading;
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

  get fields() {
    return { ...this.request, ...this.fixed, pictures: this.photos.map(pathOf) };
  }

  /**
   * Returns false, because the screen must not be loaded again.
   * @param {Partial<ReturnType<typeof emptyRequest>>} change
   */
  async update(change) {
    if (this.isDone) return false;
    const own = ++this.#plans;
    Object.assign(this.request, change);
    this.isBusy = true;
    screen.draw();
    const outcome = await runTask(this.path, this.fields).then(
      plan => ({ plan, problem: '' }),
      error => ({ plan: undefined, problem: importError(error) }),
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
      { about: el('p.wrong', importWords(row.remark_phrase)) },
    );
    return false;
  }

  /** Leaving the screen stops the upload. @param {Sale} sale @param {Api['LotPhotoNames'][]} uploads @param {File[]} files */
  async uploadPhotos(sale, uploads, files) {
    const lots = filesByLot(uploads, files);
    const replacedPictures = new Map(uploads.map(one => [one.lot, one.replaced_picture]));
    const uploading = (this.uploading = new AbortController());
    screen.onLeave.push(() => uploading.abort());
    screen.draw();
    const reason = this.request.reason || 'the catalogue was imported again';
    try {
      // Only a draft's lots can be renumbered, so only they need their IDs.
      const current = sale.isDraft ? await Sale.load(sale.id) : sale;
      return await upload(current, lots, { replaces: true, replacedPictures, reason, signal: uploading.signal });
    } catch (error) {
      return { isComplete: false, summary: explain(error) };
    } finally {
      this.uploading = undefined;
    }
  }

  /** @param {Api['ImportPlan']} plan */
  async commit(plan) {
    const [address, { photos, sale }] = [location.hash, this];
    this.isBusy = true;
    screen.draw();
    /** @type {Api['ImportPlan']} */
    let done;
    try {
      done = await runTask(this.path, { ...this.fields, edition: plan.edition, commit: true });
    } catch (error) {
      report(error);
      return this.update({});
    }
    this.isDone = true;
    const uploaded = sale && done.uploads.length > 0 && (await this.uploadPhotos(sale, done.uploads, photos));
    const rows = t('Rows imported: {0}', done.rows.filter(row => row.finding !== 'bad').length);
    const summary = uploaded ? `${rows}. ${uploaded.summary}` : rows;
    const tell = () =>
      !uploaded || uploaded.isComplete
        ? notice('lead', t('Done'), summary)
        : notice('out', t('Incomplete'), `${summary}. ${t('To add the rest, import the same files again.')}`);
    // Staff may be at work on another screen by now.
    if (location.hash !== address) return tell();
    addEventListener('hashchange', tell, { once: true });
    screen.draw();
    location.hash = this.back;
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
            h('span.cap', null, importWords(questionOn(index)?.problem_phrase ?? '')),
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
    const pictures = new Map(plan.uploads.map(one => [one.lot, one.names.join(', ')]));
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
                  : importWords(row.remark_phrase),
              ),
              pictures.has(row.lot) &&
                row.finding !== 'bad' &&
                h('span.cap', null, t('Pictures: {0}', pictures.get(row.lot))),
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
    const option = (/** @type {string} */ label, /** @type {boolean} */ unlink_changed) =>
      h(
        'label.check',
        null,
        h('input', {
          type: 'radio',
          name: 'unlink_changed',
          checked: this.request.unlink_changed === unlink_changed,
          onChange: () => this.update({ unlink_changed }),
        }),
        label,
      );
    return (
      (names.length > 0 || this.request.unlink_changed) &&
      section(
        t('Changed addresses: {0}', names.length),
        null,
        h('p', null, oldAccess(names)),
        h('p', null, keptLogins(plan)),
        h('p', null, t('If the guest has no password, unlink the account.')),
        option(t('Unlink their accounts'), true),
        option(t('Keep their accounts linked'), false),
        h('p.cap', null, t('The guests keep their paddles, bids and invoices. Invite them again after the import.')),
      )
    );
  }

  /** @param {Api['ImportPlan']} plan @param {number} naming how many rows name pictures that staff have not chosen */
  photographs({ uploads, unused_pictures: unused }, naming) {
    const choose = (/** @type {File[]} */ photos) => {
      this.photos = photos;
      return this.update({});
    };
    const more = unused.length > MOST_UNUSED_LISTED ? [t('and {0} more', unused.length - MOST_UNUSED_LISTED)] : [];
    return photoChooser(
      files => choose(withFiles(this.photos, files)),
      naming > 0
        ? h('p', null, t('Rows that name pictures: {0}. Choose the files now, or add them later under Lots.', naming))
        : h('p', null, t('Photographs to upload with the lots: {0}', uploads.flatMap(one => one.files).length)),
      unused.length > 0 &&
        h(
          'p.wrong',
          null,
          t('No lot gets these files: {0}', [...unused.slice(0, MOST_UNUSED_LISTED), ...more].join(', ')),
        ),
      this.photos.length > 0 && action(t('Remove the chosen files'), () => choose([]), 'button.link'),
    );
  }

  draw() {
    const { plan, request } = this;
    const open = (/** @type {File[]} */ [file]) => this.open(file);
    const bad = plan?.rows.filter(row => row.finding === 'bad').length ?? 0;
    const toFix = request.skip_bad_rows ? 0 : bad;
    const naming = this.photos.length ? 0 : (plan?.rows.filter(row => row.photos.length).length ?? 0);
    const isUndecided = Boolean(plan?.changed_addresses.length) && request.unlink_changed === null;
    return [
      h(
        'div.drop',
        dropTarget(open),
        pickFiles(t('Drop a spreadsheet here, or choose a file'), open, { accept: '.xlsx,.ods,.csv,.tsv,.txt' }),
        h('p.cap', null, this.name || t('An xlsx, ods or CSV file. Nothing changes until you confirm.')),
      ),
      plan && this.sale && this.photographs(plan, naming),
      plan && this.changedAddresses(plan),
      this.name &&
        section(
          t('Columns'),
          action(t('Import options'), () => this.editOptions()),
          this.problem && h('p.wrong', { role: 'alert' }, this.problem),
          plan && [
            plan.questions
              .filter(question => question.column === null)
              .map(question =>
                h(
                  'p.wrong',
                  null,
                  importWords(question.problem_phrase),
                  '. ',
                  t('Map a column, or use the import options.'),
                ),
              ),
            this.columns(plan),
            plan.remark_phrases.map(remark => h('p.cap', null, importWords(remark))),
          ],
        ),
      plan &&
        section(
          t('Rows'),
          request.skipped.length > 0 && action(t('Include the skipped rows again'), () => this.update({ skipped: [] })),
          this.rows(plan),
        ),
      plan &&
        h(
          'div.commit.spread',
          { 'data-unsaved': this.isDone ? Boolean(this.uploading) : request.fixes.length + request.columns.length > 0 },
          h(
            'p',
            { role: 'status' },
            t(
              '{0} ready, {1} to fix, {2} skipped',
              plan.rows.length - bad,
              toFix,
              request.skipped.length + bad - toFix,
            ),
            isUndecided && ['. ', h('b', null, t('Decide about the changed addresses.'))],
          ),
          h(
            'div.line',
            null,
            this.uploading
              ? h('button', { type: 'button', onClick: () => this.uploading?.abort() }, t('Stop the upload'))
              : h('a.button', { href: this.back }, t('Cancel')),
            h(
              'button.main',
              { type: 'button', disabled: !plan.ready || this.isBusy, onClick: () => this.commit(plan) },
              naming > 0 ? t('Import without pictures') : t('Import'),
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
