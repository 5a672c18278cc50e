import assert from 'node:assert/strict';
import { before, describe, it } from 'node:test';
import { explainSessionId, type SessionLookup } from '../../../server/src/features/sessions/session.ts';
import { sessions } from '../../../server/src/features/sessions/sessions.ts';
import { sessionSymbols } from '../../../server/src/features/sessions/sessionSymbols.ts';
import type { SessionInLogs } from '../../../server/src/protocol/session.ts';
import { DEFAULT_SETTINGS } from '../../../server/src/workspace/settings.ts';
import { Workspace } from '../../../server/src/workspace/workspace.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { BOOT_8, ids, sessionId, sessionLogs } from '../../support/sessionLogs.ts';

async function lookupOf(files: Record<string, string>): Promise<SessionLookup> {
  const workspace = new Workspace({ unsaved: () => undefined });
  workspace.update({
    folders: [new LogFolder(files).uri()],
    settings: { ...DEFAULT_SETTINGS, zones: [{ pattern: '*', value: '+08:00' }] },
  });
  return {
    catalogue: await (await workspace.snapshot()).sessions.all(),
    nameOf: (uri) => workspace.shownPath(uri),
  };
}

let fullLookup: SessionLookup;
before(async () => {
  fullLookup = await lookupOf(sessionLogs);
});

function sessionInLogs(id: string, from = fullLookup): SessionInLogs {
  const logs = explainSessionId(id, from)?.logs;
  assert.ok(logs, `${id} is looked up in the logs`);
  return logs;
}

const time = (ms: number): string => new Date(ms + 8 * 3_600_000).toISOString().slice(11, 23);
const historyOf = (id: string, from = fullLookup): string[] =>
  sessionInLogs(id, from).life.map(
    ({ instant, node, words, doubt }) =>
      `${time(instant)} ${node} ${words}${doubt ? ` | ${doubt.certain ? 'certain' : 'perhaps'}: ${doubt.words}` : ''}`,
  );

describe('a session in the logs', () => {
  it('shows when its creating server took its role, and from which lines', () => {
    const { roleStart, logs } = explainSessionId(ids.second, fullLookup)!;
    assert.ok(roleStart && logs?.boot);
    assert.ok(
      Math.abs(roleStart.instant - Date.parse('2023-10-24T10:40:04.010+08:00')) <= roleStart.plusMinusMs,
    );
    assert.ok(roleStart.plusMinusMs <= 12);
    assert.equal(
      roleStart.reason,
      'between "Have quorum of supporters" and "Configuring CommitProcessor", node8/zookeeper.log:20–21; another role change confirms the host\'s boot time',
    );
    assert.ok(Math.abs(logs.boot.instant - BOOT_8) <= logs.boot.plusMinusMs);
    assert.deepEqual(
      [logs.mintedBy?.myid, logs.mintedBy?.name, logs.mintedBy?.addresses],
      [8, 'node8', ['10.255.0.141']],
    );
  });

  it('has an unknown role start if no log of that server covers it, and says why', () => {
    const { roleStart, logs } = explainSessionId(ids.foreign, fullLookup)!;
    assert.equal(roleStart, undefined);
    assert.equal(
      logs?.noRoleStart,
      'unknown: no log of server 7 covers that time; no later than 2023-10-24 10:30:13.000 +08:00, when the id first appears',
    );
    assert.equal(logs.mintedBy, undefined);
    const earlier = explainSessionId(sessionId(8, BOOT_8, '09:00:00.000'), fullLookup);
    assert.equal(
      earlier?.logs?.noRoleStart,
      'unknown: the timestamp matches no role change in the logs of server 8',
    );
    assert.equal(earlier.logs.seen, undefined);
  });

  it('takes the role start from an id that contains a date', () => {
    const { roleStart, logs } = explainSessionId('0x88b701436270000', fullLookup)!;
    assert.equal(roleStart?.instant, Date.parse('2023-10-27T07:40:54.695Z'));
    assert.deepEqual([logs?.noRoleStart, logs?.boot], [undefined, undefined]);
  });

  it('counts the logs and lines that mention it', () => {
    const { seen } = sessionInLogs(ids.expired);
    assert.deepEqual([seen?.logs, seen?.lines], [2, 5]);
    assert.deepEqual(
      [seen?.first?.node, seen?.first?.line, seen?.last?.node, seen?.last?.line],
      ['8', 12, '9', 15],
    );
  });

  it('lists each step from creation to end once', () => {
    assert.deepEqual(historyOf(ids.closed), [
      '10:30:10.000 8 created on server 8',
      '10:31:00.000 8 closed by the client on server 8',
    ]);
    assert.deepEqual(historyOf(ids.expired), [
      '10:30:11.000 8 created on server 8',
      '10:32:00.000 9 client reconnecting to server 9',
      '10:35:00.000 9 expired by server 9 (timeout 4000 ms)',
    ]);
  });

  it('is not ended by an expiry that a deposed leader logged', () => {
    assert.deepEqual(historyOf(ids.falselyExpired), [
      '10:30:12.000 9 created on server 9',
      '10:40:10.000 9 expired by server 9 (timeout 6000 ms) | certain: server 8 had already been leader of epoch 274 for 6.1 s; this server only stepped down 0.1 s later, so the expiry was never committed',
      '10:41:00.000 8 closed by the client on server 8',
    ]);
  });

  it('has an uncertain expiry if only the log of that leader is available', async () => {
    const alone = await lookupOf({ 'node9/zookeeper.log': sessionLogs['node9/zookeeper.log'] });
    assert.deepEqual(historyOf(ids.falselyExpired, alone).slice(1), [
      '10:40:10.000 9 expired by server 9 (timeout 6000 ms) | perhaps: this server lost leadership 0.1 s later, so the expiry may never have been committed',
    ]);
    assert.deepEqual(
      historyOf(ids.expired, alone).at(-1),
      '10:35:00.000 9 expired by server 9 (timeout 4000 ms)',
    );
  });

  it('has a note if the host rebooted between two role changes of its server', async () => {
    const log = sessionLogs['node8/zookeeper.log'].replaceAll(
      ids.second,
      sessionId(8, Date.parse('2023-10-24T10:35:00.000+08:00'), '10:40:04.010'),
    );
    const restarted = await lookupOf({ ...sessionLogs, 'node8/zookeeper.log': log });
    const { notes, boot } = sessionInLogs(ids.closed, restarted);
    assert.equal(notes.length, 1);
    assert.match(
      notes[0] ?? '',
      /^The host of server 8 rebooted at 2023-10-24 10:3[45]:\d\d\.\d+ \+08:00\. Ids created before and after/,
    );
    assert.equal(boot?.reason, 'based on one role change');
  });

  it('lists other sessions with the same Java hash', async () => {
    const [first, other] = ['0x3008ee1681708b1', '0x3018ee1681608b1'];
    const text = sessionLogs['node9/zookeeper.log']
      .replaceAll(ids.closed, first)
      .replaceAll(ids.falselyExpired, other);
    const colliding = await lookupOf({ 'node9/zookeeper.log': text });
    assert.deepEqual(sessionInLogs(first, colliding).sharesHashWith, [other]);
    assert.deepEqual(sessionInLogs(ids.expired, colliding).sharesHashWith, []);
    assert.deepEqual((await sessions({}, colliding)).collisions, [{ hash: 0x6b178650, ids: [first, other] }]);
    assert.deepEqual((await sessions({}, fullLookup)).collisions, []);
  });
});

describe('the sessions in the logs', () => {
  it('are listed by id, and can be filtered by a prefix', async () => {
    const listed = await sessions({}, fullLookup);
    assert.deepEqual(
      listed.sessions.map(({ id }) => id),
      [ids.foreign, ids.closed, ids.expired, ids.second, ids.falselyExpired],
    );
    const filtered = await sessions({ query: ids.closed.slice(0, 12), limit: 1 }, fullLookup);
    assert.deepEqual(
      [filtered.sessions.map(({ id, lines }) => [id, lines]), filtered.more],
      [[[ids.closed, 3]], 1],
    );
  });

  it('are found by a hex or decimal prefix, at the line where they were established', () => {
    const found = (query: string): [name: string, line: number][] =>
      sessionSymbols(query, fullLookup.catalogue).map(({ name, location }) => [
        name,
        location.range.start.line,
      ]);
    assert.deepEqual(found(ids.falselyExpired.slice(0, 8)), [[ids.falselyExpired, 12]]);
    const decimal = BigInt(ids.second).toString();
    assert.deepEqual(found(decimal.slice(0, 17)), [[`${ids.second} (${decimal})`, 21]]);
    assert.deepEqual(found('error'), []);
    assert.deepEqual(found('0x123456789'), []);
    assert.equal(found('0x').length, 0);
  });
});
