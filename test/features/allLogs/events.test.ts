import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { describe, it } from 'node:test';
import { parsePattern } from '../../../client/src/views/allLogs/filters.ts';
import { originalPosition } from '../../../client/src/views/allLogs/originalPosition.ts';
import { messageTemplate } from '../../../server/src/facts/routine/template.ts';
import { allLogs } from '../../../server/src/features/allLogs/allLogs.ts';
import { familyTemplate } from '../../../server/src/features/allLogs/familyTemplate.ts';
import { locateRecord } from '../../../server/src/features/allLogs/logLine.ts';
import { keyOf, Shape } from '../../../server/src/log/templates/shape.ts';
import { floodPrefix, type LogFilter, type MergedLog } from '../../../server/src/protocol/index.ts';
import { ensemble } from '../../support/diagnosis.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { runCli } from '../../support/terminal.ts';
import { snapshotIn } from './support.ts';

const START = Date.parse('2026-03-02T10:00:00Z');
const ROUTINE_HIDDEN = { hidesRoutine: true };

const many = (count: number, text: (name: string, index: number) => string): string[] =>
  Array.from({ length: count }, (_, index) =>
    text(`svc${String(index).replace(/\d/g, (digit) => 'klmnopqrst'.charAt(Number(digit)))}`, index),
  );

/** Writes some messages in quick succession, after 30 steady ones. */
function folderWith(messages: readonly string[]): LogFolder {
  const line = (ms: number, text: string): string => `${new Date(START + ms).toISOString()} zk-1 ${text}\n`;
  const steady = many(30, (_, index) => line(10_000 * index, 'probe[3]: tick'));
  const others = messages.map((text, index) => line(300_000 + 10 * index, text));
  return new LogFolder({ ...ensemble(), 'zk-1/syslog': steady.concat(others).join('') });
}

async function merge(messages: readonly string[], filter: LogFilter): Promise<MergedLog> {
  const folder = folderWith(messages);
  const ofSyslog = { logs: [folder.uri('zk-1/syslog')], hide: [{ text: 'tick' }] };
  return allLogs(await snapshotIn(folder), { filter: { ...filter, ...ofSyslog } });
}

const rowsOf = async (messages: readonly string[], filter: LogFilter = ROUTINE_HIDDEN): Promise<string[]> =>
  (await merge(messages, filter)).rows.map(({ text, flood }) => floodPrefix(flood) + text);

const sudo = (command: string): string =>
  `sudo:      ops : TTY=pts/0 ; PWD=/home/ops ; USER=root ; COMMAND=/usr/bin/${command}`;

describe('the same message', () => {
  const refusals = many(40, (name, index) => `gate[7]: Refused account ${name} at 10.0.9.${index % 2}`);
  const family = 'gate: Refused account <*> at …';

  it('is one flood for each peer, and has one count', async () => {
    assert.deepEqual(await rowsOf(refusals), [
      '[20x] gate: Refused account svck at 10.0.9.0',
      '[20x] gate: Refused account svcl at 10.0.9.1',
    ]);
    for (const filter of [{}, ROUTINE_HIDDEN])
      assert.deepEqual((await merge(refusals, filter)).messages, [{ template: family, count: 40 }]);
  });

  it('is found from one of its lines, also in a log that is only sampled', async () => {
    for (const count of [0, 9_000]) {
      const filler = many(count, () => `probe[3]: ${'tick '.repeat(40)}`);
      const folder = folderWith([...filler, ...refusals, ...filler]);
      const line = { uri: folder.uri('zk-1/syslog'), line: count + 35 };
      assert.equal(await familyTemplate(await locateRecord(await snapshotIn(folder), line, {})), family);
    }
  });

  it('is hidden or shown as a whole, also where it is rare', async () => {
    const messages = [...refusals.slice(0, 2), 'gate[7]: Locked account ops at 10.0.9.1'];
    assert.deepEqual(await rowsOf(messages, { unlike: [family] }), ['gate: Locked account ops at 10.0.9.1']);
    assert.equal((await rowsOf(messages, { like: [family] })).length, 2);
  });

  it('leaves a stored filter its meaning', async () =>
    assert.equal((await rowsOf(refusals, { like: ['gate[…]: Refused account svcl at …'] })).length, 1));

  for (const text of [
    (name: string) => sudo(`systemctl stop ${name}`),
    (_: string, index: number) => sudo(`kill ${100 + index}`),
    (name: string) => `systemd[1]: Stopping ${name}.service now`,
    (name: string) => `tuner[5]: now using net.ipv4.${name} = 1`,
  ])
    it(`is never another command or setting: ${text('x', 0)}`, async () => {
      const { rows, messages } = await merge(many(60, text), ROUTINE_HIDDEN);
      assert.deepEqual([rows.length, messages.length], [60, 60]);
    });

  const distinct = (messages: readonly string[]): number[] => [
    new Set(messages.map((message) => messageTemplate({ message, fields: {} }))).size,
    new Set(messages.map((message) => keyOf(new Shape().readText(message)))).size,
  ];

  for (const encoding of ['base64', 'hex'] as const)
    it(`may have any payload in ${encoding}`, () => {
      const payload = (name: string): string => createHash('sha512').update(name).digest(encoding);
      assert.deepEqual(distinct(many(100, (name) => `Got data: ${payload(name)} in time`)), [1, 1]);
    });

  it('does not take paths and names for payloads', () => {
    for (const name of [
      '/store/WALs/RS1/MasterProcWALs',
      '/PROD/ORDERS/EU1/app/LOCK',
      'getZKHAServiceURLFromDNS',
    ])
      assert.deepEqual(distinct([`Lost ${name}`, `Lost ${name}x`]), [2, 2]);
  });
});

describe('with routine hidden', () => {
  it('a login is one row and its commands, and a failure stays', async () =>
    assert.deepEqual(
      await rowsOf([
        'sshd[8]: Accepted password for ops from 10.0.9.1',
        'sshd[8]: pam_unix(sshd:session): session opened for user ops by (uid=0)',
        'systemd[1]: Started Session 4 of user ops.',
        sudo('systemctl stop zookeeper'),
        'systemd[1]: Failed to start user@1000.service.',
        'systemd-logind[2]: Removed session 4.',
      ]),
      [
        'sshd: Accepted password for ops from 10.0.9.1',
        'sudo ops: systemctl stop zookeeper',
        'systemd: Failed to start user@1000.service.',
      ],
    ));

  it('a unique deletion stays, also among steady ones below the same parent', async () => {
    const lines = many(60, (_, index) => {
      const operation =
        { 30: 'delete /jobs/config', 40: 'multi delete /old' }[index] ?? `delete /jobs/job-${index}`;
      const ids = `session 0x100000000010000 cxid 0x1 zxid 0x${(2 ** 32 + index).toString(16)}`;
      return `${new Date(START + 5_000 * index).toISOString()} ${ids} ${operation}, 80 bytes\n`;
    });
    const { path: cwd } = new LogFolder({ ...ensemble(), 'zk-1/transactions.log': lines.join('') });
    const { out } = await runCli(['merge', '.', '--hide-routine'], { cwd });
    assert.deepEqual(out.match(/delete [^,]+/g), ['delete /jobs/config', 'delete /old']);
  });

  const ofShop = (...lines: string[]): string[] => lines.map((line) => `shop[9]: ${line}`);
  const frames = ['Traceback (most recent call last):', '  File "cart.py", line 3, in save', '    db.put()'];
  const link = 'During handling of the above exception, another exception occurred:';
  const python = ofShop(...frames, 'db.Gone', link, ...frames, 'OSError: not saved', '  3 items left');

  it('a Python traceback is its exceptions, although another program writes in between', async () =>
    assert.deepEqual(await rowsOf(python.toSpliced(2, 0, 'other[4]:   indented')), [
      'other:   indented',
      'shop: db.Gone | OSError: not saved',
      'shop:   3 items left',
    ]));

  it('a traceback without its end keeps its heading', async () =>
    assert.deepEqual(await rowsOf(ofShop(...frames, 'Starting up')), [
      `shop: ${frames[0]}`,
      'shop: Starting up',
    ]));

  it('a Java stack trace is its exception and causes', async () =>
    assert.deepEqual(
      await rowsOf(
        ofShop('a.CartException: lost', '#011at a.B.c(B.java:1)', 'Caused by: a.Full', '    ... 2 more'),
      ),
      ['shop: a.CartException: lost | Caused by: a.Full'],
    ));

  it('JSON has each exception as it was logged, and a search finds frames', async () => {
    const { out } = await runCli(['merge', '.', '--hide-routine', '--json'], {
      cwd: folderWith(python).path,
    });
    assert.match(
      out,
      /"message":"zk-1 shop\[9\]: db.Gone".*\n.*"message":"zk-1 shop\[9\]: OSError: not saved"/,
    );
    assert.equal((await rowsOf(python, { ...ROUTINE_HIDDEN, grep: [{ text: 'cart.py' }] })).length, 2);
  });
});

describe('a shortened row', () => {
  it('is found by its text as shown', async () => {
    const messages = [sudo('kill 7'), 'shop[9]: 2026-03-02 10:05:00,010 INFO: giving up'];
    for (const text of ['sudo ops: kill 7', 'shop: giving up'])
      assert.deepEqual(await rowsOf(messages, { grep: [{ text }] }), [text]);
  });

  it('has a late match in view, which leads back to its place in the log', async () => {
    for (const words of [20, 200])
      for (const input of ['needle', '/ne+dle/']) {
        const message = `shop[9]: request failed ${'and so '.repeat(words)}at needle, needle`;
        const [row = ''] = await rowsOf([message], { grep: [parsePattern(input)] });
        assert.match(row, /^\[and so at needle\] shop: request failed (?:and so ){20}/);
        assert.equal(
          originalPosition(row, row.indexOf('needle'), [message])?.character,
          message.indexOf('needle'),
        );
      }
  });
});
