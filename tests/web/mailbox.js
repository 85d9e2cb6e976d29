// A real SMTP server on loopback, with gavel-mail sending to it.
import { readdirSync, readFileSync } from 'node:fs';
import { root, until } from './house.js';

/**
 * Returns a function that waits for the next message to an address whose subject matches. Its member `unread` lists the
 * subjects of the messages to an address that it has not returned.
 * @param {import('./house.js').House} house @param {string} site
 */
export async function mailboxFor(house, site) {
  const folder = `${house.directory}/inbox`;
  const server = house.start('/usr/bin/python3', `${root}tests/cluster/smtp_server.py`, folder);
  const port = await until(() => server.said.match(/^(\d+)\n/m)?.[1]);
  house.start('gavel-mail', '--site', site, '--from', 'bids@example.org', '--smtp', `smtp://127.0.0.1:${port}`, '--no-tls', ...house.key('ops.key'));
  const taken = new Set();
  const unreadBy = (/** @type {string} */ to) => readdirSync(folder).filter(name => name.endsWith('.json'))
    .map(name => JSON.parse(readFileSync(`${folder}/${name}`))).filter(one => !taken.has(one.message_id) && one.to === to);
  const next = (/** @type {string} */ to, /** @type {RegExp} */ subject) => until(() => {
    const found = unreadBy(to).find(one => subject.test(one.subject));
    taken.add(found?.message_id);
    return found;
  });
  return Object.assign(next, { unread: (/** @type {string} */ to) => unreadBy(to).map(one => one.subject) });
}

/** @param {{links: string[]}} message @param {string} path */
export const linkIn = (message, path) => message.links.find(link => link.includes(path));

/**
 * Returns the name of the guest whom this link invites, or '' if the link does not work.
 * @param {import('../../client/js/src/gavel.js').Gavel} client @param {string} link
 */
export const invitedWith = async (client, link) =>
  (await client.get('/api/person/invitation', { token: new URL(link).searchParams.get('token') })).name;
