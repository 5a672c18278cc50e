/** Checks sessions across the logs: which server created them, where they moved, and the one that expired. */
import assert from 'node:assert/strict';

/**
 * Checks that session ids match the uptime of their server's host, and that the same ids appear in several
 * logs. `mentions` are all occurrences of ids, and `joins` are the two times that server 8 rejoined.
 */
export function checkSessions(mentions, joins, truth) {
  const prefixes = new Map();
  for (const { myid, prefix } of mentions) {
    prefixes.set(myid, (prefixes.get(myid) ?? new Set()).add(prefix));
  }
  assert.deepEqual([...prefixes.keys()].sort(), [2, 3, 7, 8, 9]);
  for (const { id, hostUpSince, tookRoleAt } of truth.nodes) {
    const uptimes = new Set(mentions.filter(({ myid }) => myid === id).map(({ uptime }) => uptime));
    assert.equal(uptimes.size, id === 8 ? 3 : 1, `node ${id} has one prefix for each role it took`);
    for (const uptime of uptimes) {
      assert.ok(
        tookRoleAt.some((at) => Math.abs(at - hostUpSince - uptime) <= 1),
        `node ${id}: the timestamp in a session id is the host's uptime`,
      );
    }
    if (id === 8) {
      const [, ...later] = [...uptimes].sort((a, b) => a - b);
      later.forEach((uptime, index) => {
        const { diff, newLeader } = joins[index];
        const boot = hostUpSince + uptime;
        assert.ok(boot >= diff && boot <= newLeader, 'the uptime was read between DIFF and NEWLEADER');
      });
    }
  }
  checkLifecycles(mentions);
  checkUniqueIds(mentions, truth.sessions);
  const serversBySession = new Map();
  for (const { text, host } of mentions) {
    serversBySession.set(text, (serversBySession.get(text) ?? new Set()).add(host.myid));
  }
  assert.ok(
    [...serversBySession.values()].filter((hosts) => hosts.size > 1).length > 60,
    'the same ids appear in several logs',
  );
}

/** Checks that a session closes only once, and is not active afterwards. */
function checkLifecycles(mentions) {
  const closed = new Map();
  for (const { text, record, instant, host } of mentions) {
    if (record && /^Submitting global closeSession/.test(record.message)) {
      assert.ok(!closed.has(text), `${text} closes once`);
      closed.set(text, { instant, host });
    }
  }
  for (const { text, instant, record } of mentions) {
    const end = closed.get(text);
    const afterwards = record && /^(Revalidating client|Invalid session|Unable to read)/.test(record.message);
    assert.ok(!end || instant <= end.instant || afterwards, `${text} is active after it closed`);
  }
}

/** Checks that no two sessions share an id, and that each id in the logs belongs to one of them. */
function checkUniqueIds(mentions, sessions) {
  const ids = new Set(sessions.map(({ id }) => id));
  assert.equal(ids.size, sessions.length, 'no id is given to two sessions');
  for (const { text } of mentions) {
    assert.ok(ids.has(text), `${text} is a session of the ground truth`);
  }
}

/**
 * Checks that exactly one session expired, on a tick of the leader after its timeout, and was refused later.
 */
export function checkExpiry(hosts, pings, truth, timing) {
  const leader = hosts.get(9);
  const expiries = leader.log.filter(({ message }) => message.startsWith('Expiring session'));
  assert.equal(expiries.length, 1);
  const [, id, timeout] = /session (0x\w+), timeout of (\d+)ms exceeded/.exec(expiries[0].message);
  assert.equal(id, truth.expiry.session);
  assert.equal(expiries[0].thread, 'SessionTracker');
  const upSince = truth.nodes.find((node) => node.id === 9).hostUpSince;
  assert.ok((expiries[0].instant - upSince) % timing.tickTime < 10, 'deadlines fall on ticks of the uptime');
  const silentMs = expiries[0].instant - truth.expiry.touched;
  assert.ok(
    silentMs >= Number(timeout) && silentMs <= Number(timeout) + timing.tickTime + 10,
    `silent for ${silentMs} ms`,
  );
  const lastPing = pings.get(8).find(({ duration }) => duration > 12000);
  assert.ok(
    !lastPing.sessions.some((session) => `0x${session.id.toString(16)}` === id),
    'it was not in the last ping',
  );
  const refused = hosts
    .get(2)
    .log.filter(({ message }) => message.startsWith(`Invalid session ${id} for client`));
  assert.equal(refused.length, 1);
  assert.ok(refused[0].instant > expiries[0].instant);
  const moved = [2, 3, 7].flatMap((node) =>
    hosts
      .get(node)
      .log.filter(
        ({ message, instant }) =>
          /^Revalidating/.test(message) && instant < expiries[0].instant && instant > lastPing.begin,
      ),
  );
  assert.ok(moved.length >= 3, 'others moved in time');
}
