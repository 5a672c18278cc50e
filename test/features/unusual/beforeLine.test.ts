import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import {
  type AskAnswer,
  commands,
  type Correlation,
  requests,
  type Unusual,
} from '../../../server/src/protocol/index.ts';
import { blockedClientLogs, COMMAND, COMPLAINT, loginThatRuns } from '../../support/blockedClient.mjs';
import { type AnyFiles, ensemble } from '../../support/diagnosis.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { connectClient } from '../../support/lspClient.ts';
import { randomFrom, type TimedText, wordFrom } from '../../support/noisyLogs.mjs';
import { syslog, timeAt } from '../../support/recurringDropouts.ts';
import { runCli } from '../../support/terminal.ts';
import { unknownCauseLogs } from '../../support/unknownCause.mjs';

const LOGS = blockedClientLogs();
const LINE = LOGS['shop-1/catalogue.log']?.split('\n').findIndex((line) => line.includes(COMPLAINT)) ?? -1;
const AT = `shop-1/catalogue.log:${LINE + 1}`;

const textAt = async (files: AnyFiles, at: string, ...options: string[]): Promise<string> =>
  (
    await runCli(['correlate', '.', '--zone', 'UTC', '--at', at, ...options], {
      cwd: new LogFolder(files).path,
    })
  ).out;

const answerAt = async (files: AnyFiles, at: string, ...options: string[]): Promise<Correlation> =>
  JSON.parse(await textAt(files, at, '--json', ...options)) as Correlation;

const every = (seconds: number, text: (at: number) => string): TimedText[] =>
  Array.from({ length: 3_600 / seconds }, (_, index) => [index * seconds, text(index * seconds)]);

/** Returns the rows before a second of an hour's syslog. */
async function rowsAt(second: number, events: readonly TimedText[], ...options: string[]): Promise<string[]> {
  const messages = syslog([...every(10, () => 'probe[3]: all is well'), ...events]);
  const { before } = await answerAt({ ...ensemble(), 'zk-1/messages': messages }, timeAt(second), ...options);
  return before?.rows.map(({ text }) => text) ?? [];
}

describe("Correlate from an application's line", () => {
  it('says that ZooKeeper served, and then what came before', async () => {
    const sections = (await textAt(LOGS, AT))
      .split('\n\n')
      .map((text) => text.replaceAll(/ +\(\S+\)$/gm, ''));
    assert.deepEqual(sections.slice(1, 3), [
      'What happened\n  ZooKeeper kept its quorum. 3 servers were available. The leader was server 3.',
      `In time order\n  −20.0 s  shop-1  sudo ops: ${COMMAND}\n  … 1 more line (--all lists them)\n  … Changes on all hosts (2) (--all lists them)`,
    ]);
  });

  it('lists an error with which a syslog begins, but no ordinary first line', async () => {
    for (const [text, count] of [
      ['kernel: sdb: I/O timeout', 1],
      ['kernel: sdb: cache is on', 0],
    ] as const) {
      const messages = syslog([
        [100, text],
        [200, 'kernel: sdb: ready'],
      ]);
      const { before } = await answerAt({ ...ensemble(), 'zk-1/messages': messages }, timeAt(130));
      assert.equal(before?.rows.length, count, text);
    }
  });

  it("folds a service's start that came minutes before the line", async () => {
    const start = 'systemd[1]: Started metad.';
    assert.deepEqual(await rowsAt(1_800, [[1_790, start]]), ['systemd: Started metad']);
    assert.deepEqual(await rowsAt(1_800, [[1_670, start]]), []);
  });

  it('covers all of a typed minute', async () => {
    assert.match(
      await textAt(LOGS, '10:05', '--all'),
      /^Around 2026-03-02 10:05 UTC.*10:05:00 .*nft add.*10:05:20 .*Giving up/s,
    );
  });

  it('gives the editor and assistants the same rows, and no jump waits for them', async (context) => {
    const folder = new LogFolder(LOGS);
    const client = await connectClient({ folders: [folder] });
    context.after(() => client.dispose());
    const { connection } = client;
    const correlate = (options: object): Promise<Correlation> =>
      connection.sendRequest('workspace/executeCommand', {
        command: commands.correlate,
        arguments: [{ uri: folder.uri('shop-1/catalogue.log'), line: LINE, ...options }],
      });
    const { before } = await correlate({ provisional: false });
    assert.equal(before?.rows.at(-1)?.text, `sudo ops: ${COMMAND}`);
    assert.deepEqual((await correlate({ before: 'ifQuick' })).before, before);
    const quick = await correlate({});
    assert.equal(quick.before, undefined);
    assert.deepEqual(await connection.sendRequest<Unusual>(requests.before, quick), before);
    const { text } = await connection.sendRequest<AskAnswer>(requests.ask, {
      tool: 'correlate',
      input: { at: AT },
    });
    assert.match(text, /kept its quorum.*\nIn time order\n.*shop-1\/syslog:\d+\) {2}│ sudo ops: nft add/);
  });

  it('masks secrets in the rows themselves, and in their labels', async () => {
    const messages = syslog([
      ...every(10, (at) => `app[7]: connecting with password=${at === 1_790 ? 55_443_322 : 1_000}`),
      [1_750, 'confd[8]: db.password changed from tulip to daisy'],
    ]);
    const { before } = await answerAt({ ...ensemble(), 'zk-1/messages': messages }, timeAt(1_800));
    assert.deepEqual(
      before?.rows.map(({ label, text }) => `${label} · ${text}`),
      ['new · confd: db.password changed from *** to ***', 'other value · app: connecting with password=***'],
    );
    assert.doesNotMatch(JSON.stringify(before), /tulip|daisy|55,?443/);
  });

  it('masks secrets', async () => {
    const text = await textAt(
      { ...LOGS, 'mail-1/syslog': LOGS['mail-1/syslog']?.replace('reload', 'password=hunter22') ?? '' },
      AT,
      '--all',
    );
    assert.match(text, /postfix password=\*\*\*/);
  });
});

describe("ZooKeeper's state", () => {
  it('is unknown outside the server logs, and without any', async () => {
    assert.match(
      await textAt(LOGS, '12:00:00'),
      /state is unknown\. The server logs end 1 h \d+ min earlier/,
    );
    const alone = { 'shop-1/catalogue.log': LOGS['shop-1/catalogue.log'] ?? '' };
    assert.equal((await answerAt(alone, AT)).state?.writes, 'unknown');
  });

  it('is no all-clear for a day of which the logs cover minutes', async () => {
    assert.notEqual((await answerAt(LOGS, '2026-03-02')).state?.writes, 'yes');
  });

  it('names a server that was out, and later links to that finding', async () => {
    const logs = unknownCauseLogs([130]);
    assert.match(
      await textAt(logs, '10:02:22'),
      /Server 1 stopped responding[^]*\n +Impact +ZooKeeper kept its quorum\.[^]*\n {2}The leader was server 3\./,
    );
    assert.match(
      await textAt(logs, '10:05:00'),
      /3 servers were available.*\n {2}Nearest finding: Dropped out · server 1/,
    );
  });
});

describe('the rows before a time', () => {
  it('have a changed setting from long before, but not a stray line, nor what came later', async () => {
    const events: TimedText[] = [
      [300, 'tuner[4]: set ttl=4'],
      [400, 'door[5]: the rack was opened'],
      [3_010, 'raid[9]: check begins'],
    ];
    assert.deepEqual(await rowsAt(3_000, events), ['tuner: set ttl=4']);
  });

  it('have a regular job only just after it ran, and never one of every minute', async () => {
    const jobs = [
      ...every(300, () => 'CRON[8]: (root) CMD (/opt/dump)'),
      ...every(60, () => 'CRON[9]: (root) CMD (/opt/poll)'),
    ];
    assert.deepEqual(await rowsAt(3_002, jobs), ['cron: /opt/dump']);
    assert.deepEqual(await rowsAt(3_100, jobs), []);
  });

  it('have a command that was run before with another number', async () => {
    const runs = [...loginThatRuns(100, 'ufw deny 23'), ...loginThatRuns(2_990, 'ufw deny 5432')];
    assert.deepEqual(await rowsAt(3_000, runs), ['sudo ops: ufw deny 5432']);
  });

  it('show a stop by its command, but keep another program apart', async () => {
    const events: TimedText[] = [
      ...loginThatRuns(2_990, 'service ledger stop'),
      [2_990, 'systemd[1]: Stopping ledger.service - Ledger...'],
      [2_991, 'ledger[40]: shutting down'],
      [2_991, 'kernel: eth1 has no carrier'],
    ];
    assert.deepEqual(await rowsAt(3_000, events, '--all'), [
      'sudo ops: service ledger stop',
      'kernel: eth1 has no carrier',
    ]);
  });

  it('show a traceback by its exception', async () => {
    const lines = [
      'Traceback (most recent call last):',
      '  File "/opt/a.py", line 4, in run',
      '    store.set(key)',
      'KeyError: shelf',
    ];
    assert.deepEqual(
      await rowsAt(
        3_000,
        lines.map((line) => [2_995, `ledger[40]: ${line}`]),
      ),
      ['ledger: KeyError: shelf'],
    );
  });

  it('have a number that measures, but none that identifies', async () => {
    const withField = (name: string): Promise<string[]> =>
      rowsAt(
        3_000,
        every(10, (at) => `queue[6]: read ${name}=${at === 2_990 ? 90_000 : 4}`),
      );
    assert.deepEqual(await withField('depth'), ['queue: read depth=90000']);
    assert.deepEqual(await withField('lastOffset'), []);
  });

  it('are at most four, the nearest', async () => {
    const random = randomFrom(3);
    const events = Array.from({ length: 20 }, (_, index): TimedText => [
      2_940 + 3 * index,
      `${wordFrom(random)}[1]: ${wordFrom(random)} ${wordFrom(random)}`,
    ]);
    assert.deepEqual(
      await rowsAt(3_000, events),
      events.slice(-4).map(([, text]) => text.replace('[1]', '')),
    );
  });

  it('fold what came minutes before, and INFO lines, which --all adds', async () => {
    const messages = syslog([
      ...every(10, () => 'probe[3]: all is well'),
      ...loginThatRuns(2_790, 'service ledger stop'),
      [2_990, 'kernel: eth1 has no carrier'],
      [2_995, 'shop[7]: INFO the shelf was counted'],
    ]);
    const textsWith = async (...options: string[]): Promise<unknown> => {
      const json = await textAt(
        { ...ensemble(), 'zk-1/messages': messages },
        timeAt(3_000),
        '--json',
        ...options,
      );
      return (JSON.parse(json) as Correlation).before?.rows.map(({ text }) => text.split(':', 1).join());
    };
    assert.deepEqual(await textsWith(), ['kernel']);
    assert.deepEqual(await textsWith('--all'), ['sudo ops', 'kernel', 'shop']);
  });

  it('come from a part of a large log, which is said, and then nothing is called new', async () => {
    const messages = syslog([
      ...every(1, () => `dump[1]: ${'x '.repeat(3_000)}`),
      [3_490, 'raid[9]: check begins'],
    ]);
    const { before } = await answerAt({ ...ensemble(), 'zk-1/messages': messages }, timeAt(3_500));
    assert.deepEqual(
      before?.rows.map(({ kind, text }) => [kind, text]),
      [['rare', 'raid: check begins']],
    );
    assert.match(before.notes.join(), /compared only in part: 1, for at least 4\d min/);
  });
});
