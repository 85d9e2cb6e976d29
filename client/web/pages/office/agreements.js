// What staff agree with one buyer or consignor in a sale: extra charges, a tax status and a commission.
import { changeWarning } from '../all/changes.js';
import { gavel, whole } from '../all/site.js';
import { checkAmount } from '../all/slips.js';
import { rate, t } from '../all/words.js';
import { retryOnConflict } from '../all/conflicts.js';
import { nameOf, personFinder, readPeople, sum } from './data.js';
import { amount, choice, count, doubleCheck, edit, editMoney, editRecord, required, tick, tiers } from './forms.js';
import { readLedgerSettings, termsVersion, treatmentOptions } from './tax.js';
import { h, orEmpty, rowAction, section, table } from './view.js';

/** @import { Sale } from './data.js' @import { Api } from '../all/words.js' */
/** @typedef {Api['SaleParty'] & {person?: Api['Person']}} Consignor with the record that remains after merges */

/** @param {Sale} sale @returns {Promise<Api['Agreement'][]>} */
export const readAgreements = async sale =>
  (await orEmpty(whole('/api/ledger/entries', 'agreements', 'from', { sale: sale.id }), { agreements: [] })).agreements;

/** A charge without a description is named after its kind. @param {{kind: string, description: string}} line */
export function titleOf({ kind, description }) {
  /** @type {Record<string, string>} */
  const kinds = {
    donation: t('Donation'),
    shipping: t('Shipping'),
    discount: t('Discount'),
    royalty: t('Resale royalty'),
  };
  return description || (kinds[kind] ?? t('Fee'));
}

/** @param {Sale} sale @param {number} paddle */
async function buyerWith(sale, paddle) {
  const bidder = (await sale.bidders()).find(one => one.paddle === paddle);
  if (!bidder) throw new Error(t('Paddle {0} is not registered for this sale.', paddle));
  return { person: bidder.person, account: bidder.name, key: bidder.party };
}

/** @param {Api['SaleParty']} seller */
const consignorOf = ({ name, key }) => ({ person: Number(name.match(/^person:(\d+)$/)?.[1] ?? 0), account: name, key });

/** @param {Sale} sale @param {Api['SaleParty']} [seller] absent for a buyer's charge */
export async function addExtra(sale, seller) {
  const { tax } = await readLedgerSettings();
  return editMoney(
    t('Add a charge'),
    {
      ...(!seller && { paddle: count(t('Paddle'), 0) }),
      kind: choice(
        t('Kind'),
        [
          ['shipping', t('Shipping')],
          ['fee', t('Fee')],
          ['discount', t('Discount')],
          ['donation', t('Donation')],
          ['royalty', t('Resale royalty')],
        ],
        seller && 'fee',
      ),
      description: required(t('Description')),
      amount: amount(t('Amount before tax'), 0, sale.currency),
      treatment: choice(t('Tax treatment'), treatmentOptions(tax, t('The usual one'))),
    },
    async (extra, book) => {
      const party = seller ? consignorOf(seller) : await buyerWith(sale, Number(extra.paddle));
      const sold = sale.lots.filter(
        ({ terms, view }) =>
          view.state === 'sold' && (seller ? terms.seller === seller.name : view.leader === extra.paddle),
      );
      const hammer = sum(sold, lot => lot.view.price.minor);
      if (extra.kind === 'discount' && extra.amount > hammer)
        await doubleCheck(
          t('The discount of {0} is more than the hammer total of {1}.', sale.money(extra.amount), sale.money(hammer)),
        );
      else
        await checkAmount(
          extra.description,
          { minor: extra.amount, currency: sale.currency },
          hammer || sale.view.hammer,
        );
      await book('/api/ledger/extras', { extra: { ...extra, sale: sale.id, party } });
    },
    {
      about: seller
        ? t('The consignor’s next settlement includes this line.')
        : t('The buyer’s next invoice includes this line.'),
    },
  );
}

/** @param {Sale} sale @param {Api['Agreement']} [old] */
export async function setTaxStatus(sale, old) {
  const { tax } = await readLedgerSettings();
  /** @type {[string, string][]} */
  const statuses = [...new Set(['', 'domestic', ...tax.rules.map(rule => rule.buyer)])].map(name => [
    name,
    name || t('The usual one'),
  ]);
  const warn = changeWarning();
  return edit(
    t('Set a tax status'),
    { paddle: count(t('Paddle'), old?.paddle ?? 0), tax_status: choice(t('Tax status'), statuses, old?.tax_status) },
    values =>
      retryOnConflict(async () => {
        const version = await termsVersion(sale.id);
        const stored = (await readAgreements(sale)).find(one => one.paddle === values.paddle)?.tax_status ?? '';
        const seen = old?.paddle === values.paddle ? old.tax_status : '';
        warn([seen, values.tax_status].includes(stored) ? [] : [`${t('Tax status')}: ${stored || t('The usual one')}`]);
        await gavel.command('/api/ledger/agreements', {
          agreement: { ...values, sale: sale.id, party: await buyerWith(sale, values.paddle) },
          seen: version,
        });
      }),
    { about: t('It applies when you next issue invoices. The tax rules under Settings define the statuses.') },
  );
}

/** @param {Sale} sale @param {Api['Agreement'][]} agreements */
export function taxStatuses(sale, agreements) {
  const rows = agreements.filter(one => one.tax_status);
  return (
    rows.length > 0 &&
    section(
      t('Tax status'),
      null,
      table(t('Tax status'), rows, [
        [t('Paddle'), one => one.paddle, 'fig'],
        [t('Tax status'), one => one.tax_status],
        ['', one => rowAction(t('Edit'), t('Paddle {0}', one.paddle), () => setTaxStatus(sale, one)), 'num'],
      ]),
    )
  );
}

/** @param {Sale} sale @param {Consignor} seller @param {string} name @param {Api['Band'][] | undefined} agreed */
const setCommission = (sale, seller, name, agreed) =>
  editRecord(
    name,
    agreed,
    async () => commissionsOf(await readAgreements(sale), seller).at(0),
    agreed => ({
      bands: tiers(t('Seller’s commission'), 'rate', agreed ?? sale.view.terms.commission, sale.currency),
      usual: tick(t('Use the usual commission instead')),
    }),
    ({ bands, usual }, _, seen) =>
      gavel.command('/api/ledger/agreements', {
        agreement: { sale: sale.id, party: consignorOf(seller), commission: usual ? null : bands },
        seen,
      }),
    {
      about: t('This applies to the lots of this sale that are not settled and have no commission of their own.'),
      together: true,
      version: () => termsVersion(sale.id),
    },
  );

/** @param {Api['Party']} party @param {Consignor} seller */
const isSeller = (party, seller) =>
  party.key.person
    ? [seller.key.person, seller.person?.id, ...(seller.person?.merged_ids ?? [])].includes(party.key.person)
    : party.account === seller.name;

/**
 * A merged consignor can have one commission from each record, until a new one replaces them all.
 * @param {Api['Agreement'][]} agreements @param {Consignor} seller
 */
const commissionsOf = (agreements, seller) =>
  agreements.flatMap(one => (!one.paddle && one.commission && isSeller(one.party, seller) ? [one.commission] : []));

/** @param {Api['Band'][]} bands */
const ratesOf = bands => bands.map(band => rate(band.rate)).join(', ') || rate(0);

/**
 * A sale remembers every name that a consignor has had. Keep one for each person, preferably one that a lot uses.
 * @param {Sale} sale
 * @param {Api['SaleParty'][]} parties
 */
async function distinctConsignors(sale, parties) {
  const sellers = parties.filter(one => !one.paddle);
  const findPerson = personFinder(await readPeople(sellers.map(seller => seller.key.person)));
  const used = new Set(sale.lots.map(lot => lot.terms.seller));
  /** @type {Map<number | string, Consignor>} */
  const consignors = new Map();
  for (const seller of sellers) {
    const person = findPerson(`person:${seller.key.person}`);
    const id = person?.id || seller.key.person || seller.name;
    if (!consignors.has(id) || used.has(seller.name)) consignors.set(id, { ...seller, person });
  }
  return [...consignors.values()];
}

/** @param {Sale} sale */
export async function consignorsSection(sale) {
  const [{ parties }, agreements] = await Promise.all([
    whole(`${sale.api}/parties`, 'parties', 'from'),
    readAgreements(sale),
  ]);
  const rows = (await distinctConsignors(sale, parties)).map(seller => ({
    seller,
    name: seller.person ? nameOf(seller.person) : seller.name,
    agreed: commissionsOf(agreements, seller),
  }));
  return () =>
    rows.length > 0 &&
    section(
      t('Consignors'),
      null,
      table(
        t('Consignors'),
        rows,
        [
          [t('Name'), row => row.name],
          [
            t('Seller’s commission'),
            ({ agreed }) => [...new Set(agreed.map(ratesOf))].join(' / ') || t('The usual one'),
          ],
          [
            '',
            ({ seller, name, agreed }) =>
              h(
                'div.line',
                null,
                rowAction(t('Set commission'), name, () => setCommission(sale, seller, name, agreed.at(0))),
                rowAction(t('Add a charge'), name, () => addExtra(sale, seller)),
              ),
          ],
        ],
        { props: row => ({ key: row.seller.name }) },
      ),
    );
}
