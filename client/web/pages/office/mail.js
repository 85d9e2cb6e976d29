// The messages that have not been sent yet.
import { el } from '../all/dom.js';
import { confirmed, gavel } from '../all/site.js';
import { date, t } from '../all/words.js';
import { choice, edit } from './forms.js';
import { countHeldMail, heldMailSection } from './holds.js';
import { ListState, action, h, heading, orEmpty, rowAction, status, table } from './view.js';

/** @import { Draw } from './view.js' @import { Api } from '../all/words.js' */

const list = new ListState();
/** The job 0 stands for all jobs. */
const retry = (job = 0) => gavel.command('/api/people/mail/retry', { job });

/** @param {Api['ListedJob']} listed */
const discard = async ({ job, email }) =>
  (await confirmed(email, [el('p', t('This message will not be sent.'))], t('Remove'))) &&
  gavel.command('/api/people/mail/discard', { job: job.id });

const chooseAutomatic = () =>
  edit(
    t('Sending of documents'),
    {
      when: choice(t('From now on, e-mail documents'), [
        ['issued', t('When they are issued')],
        ['asked', t('Only when staff select Send')],
      ]),
    },
    ({ when }) => gavel.command('/api/ledger/automatic-mail', { on: when === 'issued' }),
  );

/** @returns {Promise<Draw>} */
export async function mailScreen() {
  /** @type {Api['ListedJob'][]} */
  const jobs = [];
  for (let more = true; more;) {
    const page = await orEmpty(gavel.get('/api/people/mail/jobs', { after: jobs.at(-1)?.job.id }), {
      jobs: [],
      more: false,
    });
    jobs.push(...page.jobs);
    more = page.more;
  }
  const held = await countHeldMail();
  return () => [
    heading(
      t('Unsent e-mail'),
      h('a', { href: '#/settings' }, t('Settings')),
      list.search(t('Search')),
      action(t('Sending of documents'), chooseAutomatic),
      jobs.length > 0 && action(t('Retry all'), () => retry(), 'button.main'),
    ),
    heldMailSection(held),
    list.paged(
      jobs.filter(one => list.matches(one.email, one.job.document)),
      some =>
        table(
          t('Unsent e-mail'),
          some,
          [
            [t('E-mail address'), ({ email, job }) => [email, h('span.cap', null, date(job.queued))]],
            [t('Kind'), ({ job }) => job.document || job.kind.replaceAll('_', ' ')],
            [
              t('Status'),
              ({ job, reason }) => [
                job.state === 'failed' ? status('out', t('Failed')) : status('watch', t('Waiting')),
                h('span.cap', null, reason),
              ],
            ],
            [
              '',
              one =>
                h(
                  'div.line',
                  null,
                  rowAction(t('Try again'), one.email, () => retry(one.job.id)),
                  rowAction(t('Remove'), one.email, () => discard(one)),
                ),
            ],
          ],
          { props: one => ({ key: one.job.id }) },
        ),
    ),
  ];
}
