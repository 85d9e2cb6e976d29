// Results that staff type from paper, or import from a spreadsheet.
import { PaddleNames } from '../all/paddles.js';
import { correctResult, overrideLabel } from '../all/result_dialog.js';
import { explain, gavel, isStaff, notice } from '../all/site.js';
import { priceIn, t } from '../all/words.js';
import { sum } from './data.js';
import { encodingChoice } from './encodings.js';
import { choice, edit, required, text, tick } from './forms.js';
import { base64Of } from './import.js';
import { pickFiles } from './chosen_files.js';
import { importError, importWords } from './import_words.js';
import { ListState, action, h, rowAction, runTask, screen, section, status, table } from './view.js';

/** @import { Body, SalePath } from '../all/api.js' */
/** @import { Sale } from './data.js' @import { Draw, View } from './view.js' @import { Api } from '../all/words.js' */

/** Enter moves from field to field, and saves in the last one, so that a number pad is enough. */
class TypedResults {
  typed = { lot: '', price: '', paddle: '', reason: t('Bid sheet') };
  force = false;
  problem = '';
  isSaving = false;
  list = new ListState();

  /** @param {Sale} sale @param {PaddleNames} paddles */
  constructor(sale, paddles) {
    this.sale = sale;
    this.paddles = paddles;
  }

  get lot() {
    return this.sale.lots.find(one => one.terms.number.toLowerCase() === this.typed.lot.trim().toLowerCase());
  }

  /** @param {SubmitEvent} event */
  async save(event) {
    event.preventDefault();
    const form = /** @type {HTMLFormElement} */ (event.target);
    const missing = Object.entries(this.typed).find(([, value]) => !value.trim());
    if (missing) return form[missing[0]].focus();
    if (this.isSaving)
      return this.stop(form, t('The server was still busy with the previous key. Press the key again.'));
    const { sale, lot: seen, typed, force } = this;
    // The next sheet can be typed while this one is saved. A refusal brings this one back.
    Object.assign(this, {
      typed: { ...typed, lot: '', price: '', paddle: '' },
      force: false,
      problem: '',
      isSaving: true,
    });
    screen.draw();
    form.lot.focus();
    try {
      const result = {
        lot: typed.lot.trim(),
        paddle: Number(typed.paddle),
        price: priceIn(typed.price, sale.currency).minor,
      };
      const enter = (/** @type {NonNullable<Body<`${SalePath}/results`>['results']>[number]} */ entered) =>
        gavel.command(`${sale.api}/results`, { results: [entered], reason: typed.reason.trim(), force });
      const done =
        seen && sale.isDraft
          ? await sale.changeLot(seen, (now, lot_id) => enter({ ...result, lot: now.terms.number, lot_id }))
          : await enter(result);
      for (const lot of sale.lots) if (lot.terms.number === done.lot?.number) lot.view = done.lot;
      if (!this.paddles.names.has(result.paddle)) void this.paddles.refresh().then(screen.draw);
    } catch (error) {
      this.typed = typed;
      this.stop(form, explain(error));
    }
    this.isSaving = false;
    screen.draw();
  }

  /**
   * Takes the focus away, so that keys for the next sheet do not change the unsaved one.
   * @param {HTMLFormElement} form @param {string} problem
   */
  stop(form, problem) {
    this.problem = problem;
    screen.draw();
    /** @type {HTMLElement} */ (form.querySelector('.wrong')).focus();
  }

  /** @param {keyof TypedResults['typed']} name @param {string} label @param {View} [hint] @param {object} [more] */
  input(name, label, hint, more = {}) {
    const onInput = (/** @type {{currentTarget: HTMLInputElement}} */ event) => {
      this.typed[name] = event.currentTarget.value;
      screen.draw();
    };
    return h(
      'div',
      null,
      h('label', null, label, h('input', { name, value: this.typed[name], autocomplete: 'off', onInput, ...more })),
      h('output.cap', null, hint),
    );
  }

  form() {
    const { sale, lot, typed } = this;
    return h(
      'form.stack',
      {
        'data-unsaved': Boolean(typed.price || typed.paddle),
        onSubmit: (/** @type {SubmitEvent} */ event) => this.save(event),
      },
      h('p.wrong', { role: 'alert', tabIndex: -1 }, this.problem),
      h(
        'div.entry',
        null,
        this.input('lot', t('Lot number'), lot?.terms.title),
        this.input(
          'price',
          `${t('Hammer price')}, ${sale.currency}`,
          lot?.terms.reserve ? `${t('Reserve')} ${sale.money(lot.terms.reserve)}` : '',
          { inputmode: 'decimal' },
        ),
        this.input('paddle', t('Paddle number'), this.paddles.names.get(Number(typed.paddle)), {
          inputmode: 'numeric',
          pattern: '[0-9]{1,9}',
        }),
        this.input('reason', t('Source (bidders can see it)')),
      ),
      h(
        'div.line',
        null,
        h('button.main', null, t('Record the result')),
        isStaff() &&
          h(
            'label.check',
            null,
            h('input', { type: 'checkbox', checked: this.force, onChange: () => (this.force = !this.force) }),
            overrideLabel(),
          ),
      ),
    );
  }

  sold() {
    const { sale } = this;
    const lots = sale.lots.filter(lot => lot.view.state === 'sold').sort((a, b) => b.view.end - a.view.end);
    return this.list.paged(lots, some =>
      table(t('Sold'), some, [
        [t('Lot'), lot => lot.terms.number, 'fig'],
        [t('Title'), lot => lot.terms.title, 'serif'],
        [t('Buyer'), ({ view }) => [h('span.paddle', null, view.leader), ' ', this.paddles.names.get(view.leader)]],
        [t('Hammer price'), ({ view }) => sale.money(view.price.minor), 'num fig'],
        [
          '',
          ({ view }) => rowAction(t('Change result'), t('Lot {0}', view.number), () => correctResult(sale.api, view)),
          'num',
        ],
      ]),
    );
  }
}

/** @returns {Record<string, string>} */
const resultFields = () => ({
  none: t('Do not import'),
  lot: t('Lot number'),
  lot_suffix: t('Letter after the lot number'),
  title: t('Title'),
  price: t('Hammer price'),
  currency: t('Currency'),
  quantity: t('Quantity'),
  paddle: t('Paddle number'),
  email: t('E-mail address'),
  name: t('Name'),
  first_name: t('First name'),
  status: t('Status'),
  not_sold: t('Not sold'),
});

class ImportedResults {
  /** @type {Api['ResultImportPlan'] | undefined} */
  plan;
  isDone = false;
  list = new ListState();
  request = {
    file: '',
    map: /** @type {string[]} */ ([]),
    skipped: /** @type {number[]} */ ([]),
    sheet: '',
    decimal_mark: '',
    encoding: '',
    no_header: false,
    skip_bad_rows: false,
    reason: t('Imported results'),
    replace: false,
    force: false,
  };

  /** @param {Sale} sale */
  constructor(sale) {
    this.sale = sale;
  }

  /** Checks the file again. It returns false, because nothing is recorded. @param {Partial<ImportedResults['request']>} change */
  async check(change) {
    const request = (this.request = { ...this.request, ...change });
    this.plan = undefined;
    screen.draw();
    const plan = await runTask(`${this.sale.api}/results/import`, request).catch(error => ({
      columns: [],
      rows: [],
      remarks: [],
      remark_phrases: [],
      unclear: [],
      doubts: [],
      problem: error.message,
      problem_phrase: { code: '', values: [importError(error)] },
    }));
    if (request === this.request) this.plan = plan;
    screen.draw();
    return false;
  }

  /** @param {Api['ResultImportPlan']} plan */
  async chooseColumns({ columns, unclear }) {
    const fields = Object.entries(resultFields());
    // A choice turns off the checks of its column, so only changes and answers are sent.
    const choicesIn = (/** @type {Record<string, string>} */ chosen) =>
      columns.flatMap(({ field }, i) =>
        chosen[i + 1] !== (unclear.includes(i) ? '' : field) ? `${i + 1}=${chosen[i + 1]}` : [],
      );
    await edit(
      t('Choose columns'),
      Object.fromEntries(
        columns.map((one, i) => [
          i + 1,
          choice(
            `${one.header} (${one.samples.join(', ')})`,
            unclear.includes(i) ? [['', t('Decide')], ...fields] : fields,
            unclear.includes(i) ? '' : one.field,
          ),
        ]),
      ),
      chosen => this.check({ map: [...this.request.map, ...choicesIn(chosen)] }),
    );
    return false;
  }

  async editOptions() {
    const { request } = this;
    await edit(
      t('Import options'),
      {
        reason: required(t('Source (bidders can see it)'), request.reason),
        sheet: text(t('Sheet'), request.sheet),
        decimal_mark: choice(
          t('Decimal mark'),
          [
            ['', t('Automatic')],
            ['.', '1,200.50'],
            [',', '1.200,50'],
          ],
          request.decimal_mark,
        ),
        encoding: encodingChoice(request.encoding),
        no_header: tick(t('The file has no header row'), request.no_header),
        skip_bad_rows: tick(t('Skip rows that have errors'), request.skip_bad_rows),
        replace: tick(t('Correct lots that are already sold'), request.replace),
        ...(isStaff() && { force: tick(overrideLabel(), request.force) }),
      },
      values => this.check(values),
    );
    return false;
  }

  /** @param {Api['PlannedResult'][]} rows */
  rows(rows) {
    const skip = (/** @type {number} */ row) => this.check({ skipped: [...this.request.skipped, row] });
    return this.list.paged([...rows.filter(one => one.problem), ...rows.filter(one => !one.problem)], some =>
      table(t('Results'), some, [
        [t('Row'), one => one.row, 'fig'],
        [t('Lot'), one => [h('span.fig', null, one.lot), ' ', h('span.serif', null, one.title)]],
        [t('Buyer'), one => [one.paddle > 0 && h('span.paddle', null, one.paddle), ' ', one.buyer]],
        [t('Hammer price'), one => this.sale.money(one.price), 'num fig'],
        [
          t('Status'),
          one =>
            one.problem
              ? [
                  status('out', this.request.skip_bad_rows ? t('Skipped') : t('Error')),
                  h('span.cap', null, importWords(one.problem_phrase)),
                ]
              : one.unchanged
                ? status('done', t('Unchanged'))
                : status('lead', t('Ready')),
        ],
        ['', one => one.problem && rowAction(t('Skip'), `${t('Row')} ${one.row}`, () => skip(one.row)), 'num'],
      ]),
    );
  }

  draw() {
    const { plan, request, sale } = this;
    if (!plan) return h('p', { role: 'status' }, t('Checking the file…'));
    const changes = plan.rows.filter(one => !one.unchanged && !one.problem);
    const bad = plan.rows.filter(one => one.problem).map(one => one.row);
    const skipped = [...request.skipped, ...bad];
    const isBlocked = bad.length > 0 && !request.skip_bad_rows;
    const mapping = plan.columns.flatMap(({ header, field }, i) =>
      field === 'none' ? [] : `${header || i + 1} → ${resultFields()[field]}`,
    );
    const commit = async () => {
      // Exactly the rows that were shown are skipped, even if the sale has changed since.
      await runTask(`${sale.api}/results/import`, { ...request, skipped, skip_bad_rows: false, commit: true });
      this.isDone = true;
      screen.draw();
      notice('lead', t('Done'), t('Results recorded: {0}', changes.length));
    };
    return section(
      t('Import results'),
      [
        plan.columns.length > 0 && action(t('Choose columns'), () => this.chooseColumns(plan)),
        action(t('Import options'), () => this.editOptions()),
      ],
      h(
        'div',
        null,
        [mapping.join(' · '), ...plan.remark_phrases.map(importWords)].map(line => h('p.cap', null, line)),
      ),
      plan.problem ? h('p.wrong', { role: 'alert' }, importWords(plan.problem_phrase)) : this.rows(plan.rows),
      h(
        'div.commit.spread',
        { 'data-unsaved': !this.isDone && request.map.length + request.skipped.length > 0 },
        h(
          'p',
          null,
          isBlocked
            ? t('Correct the file, or skip the rows with errors.')
            : t(
                'Results: {0}, for {1}. Skipped rows: {2}.',
                changes.length,
                sale.money(sum(changes, one => one.price)),
                skipped.length,
              ),
        ),
        h(
          'div.line',
          null,
          action(t('Cancel'), () => true),
          !isBlocked && changes.length > 0 && action(t('Record the results'), commit, 'button.main'),
        ),
      ),
    );
  }
}

/** @param {Sale} sale @returns {Promise<Draw>} */
export async function entryTab(sale) {
  const paddles = new PaddleNames(sale.api);
  await paddles.refresh();
  const [typed, imported] = [new TypedResults(sale, paddles), new ImportedResults(sale)];
  const take = async (/** @type {File[]} */ [file]) => imported.check({ file: await base64Of(file) });
  return () =>
    imported.request.file
      ? imported.draw()
      : [
          section(t('Enter results'), null, typed.form()),
          h(
            'div.drop',
            null,
            pickFiles(t('Import results'), take, { accept: '.csv,.tsv,.txt,.xlsx,.ods' }),
            h(
              'p.cap',
              null,
              t(
                'The file needs the lot, the price, and the buyer’s paddle or e-mail address. Import new buyers under Bidders first.',
              ),
            ),
          ),
          section(t('Sold'), null, typed.sold()),
        ];
}
