import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { findUnusual } from '../../../server/src/features/unusual/unusual.ts';
import { rowsAndTroubles } from '../../../server/src/features/unusual/unusualBlocks.ts';
import { PERIOD_BUDGET, TableBuilder, type TemplateTable } from '../../../server/src/log/templates/table.ts';
import { templateTable } from '../../../server/src/passes/templateTable.ts';
import { type AskAnswer, requests } from '../../../server/src/protocol/index.ts';
import type { Unusual, UnusualRow } from '../../../server/src/protocol/unusual.ts';
import { chunksOf, eachRecord } from '../../../server/src/reading/records/eachRecord.ts';
import {
  FIRST_SESSION,
  javaConnects,
  kafkaLog,
  SECOND_SESSION,
  serversWithSessions,
} from '../../support/clientLogs.ts';
import { type AnyFiles, ensemble, type Files, follows, serverLog, starts } from '../../support/diagnosis.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { connectClient } from '../../support/lspClient.ts';
import {
  noisyApplication,
  noisyLogs,
  noisySyslog,
  randomFrom,
  ROOT,
  type TimedText,
  wordFrom,
} from '../../support/noisyLogs.mjs';
import { syslog, timeAt } from '../../support/recurringDropouts.ts';
import { runCli } from '../../support/terminal.ts';
import { unknownCauseLogs } from '../../support/unknownCause.mjs';
import { snapshotIn } from '../allLogs/support.ts';

const NO_FINDINGS = { findings: [] };

const cli = (files: AnyFiles, command: string, ...options: string[]): ReturnType<typeof runCli> =>
  runCli([command, '.', '--zone', 'UTC', ...options], { cwd: new LogFolder(files).path });

const asJson = async (files: AnyFiles, ...options: string[]): Promise<Unusual> =>
  JSON.parse((await cli(files, 'unusual', '--json', ...options)).out) as Unusual;

const unusualIn = async (files: AnyFiles): Promise<Unusual> =>
  findUnusual(await snapshotIn(new LogFolder(files)), NO_FINDINGS);

const rowsIn = async (files: AnyFiles): Promise<string[]> =>
  (await unusualIn(files)).rows.map(
    ({ label, lines }) => `${label}: ${lines.map(({ text }) => text.replace(/^zk-\d /, '')).join(' | ')}`,
  );

const amongNoise = (events: readonly TimedText[]): Promise<string[]> =>
  rowsIn({ 'zk-1/messages': noisySyslog('zk-1', 1, events) });

/** Returns a message every few seconds, from 10:00:00 to 10:10:00. */
const every = (seconds: number, textAt: (at: number) => string | undefined): TimedText[] =>
  Array.from({ length: 600 / seconds }, (_, index) => index * seconds).flatMap((at) => {
    const text = textAt(at);
    return text === undefined ? [] : [[at, text] as const];
  });

/** Builds a transaction log from texts that begin with their session id. */
const transactionLog = (transactions: readonly TimedText[]): Files => ({
  'zk-1/transactions.log': transactions
    .toSorted(([a], [b]) => a - b)
    .map(([at, text], index) => {
      const ids = `cxid 0x1 zxid 0x${(2 ** 32 + index).toString(16)}`;
      return `2026-03-02T${timeAt(at)}.000Z session ${text.replace(' ', ` ${ids} `)}, 80 bytes\n`;
    })
    .join(''),
});

describe('noise', () => {
  it('gives no row, whatever its words and levels', async () => {
    for (const seed of [1, 2, 3, 4, 5, 6, 7, 8])
      assert.deepEqual(
        await rowsIn({ 'a/messages': noisySyslog('a', seed), 'b/app.log': noisyApplication(seed) }),
        [],
      );
  });

  it('is hidden as routine', async () => {
    const { out } = await cli(
      { 'a/messages': noisySyslog('a', 1), 'b/app.log': noisyApplication(2) },
      'merge',
      '--hide-routine',
    );
    assert.equal(out, '');
  });

  it('includes short hexadecimal ids, with or without digits', async () => {
    const ids = ['6650', '35ae', 'eacf', '1fcd', '9a01', '4711'];
    assert.deepEqual(
      await amongNoise(
        every(5, (at) => `gate[2]: refused key ${at === 300 ? 'fabe' : ids[Math.floor(at / 100)]}`),
      ),
      [],
    );
  });

  it('includes an id with a prefix, also if it has no digit', async () => {
    const orders = every(5, (at) => `shop[2]: packed order ${at === 300 ? 'Nfabecaad' : `N${at}e0c41d`}`);
    assert.deepEqual(await amongNoise(orders), []);
  });

  it('does not swallow one of many settings', async () => {
    const random = randomFrom(1);
    const changes = every(20, () => `tune[5]: set net.ipv4.${wordFrom(random)} to 1`);
    const rows = await amongNoise([...changes, [310, 'tune[5]: set net.ipv4.forward to 1']]);
    assert.equal(rows.length, 30);
    assert.ok(rows.includes('new: tune[5]: set net.ipv4.forward to 1'));
  });

  it('does not swallow a new job among many', async () => {
    const random = randomFrom(1);
    const jobs = Array.from({ length: 15 }, () => wordFrom(random));
    const runs = every(2, (at) => `cron[5]: ran /opt/${jobs[(at / 2) % jobs.length]}`);
    assert.deepEqual(await amongNoise([...runs, [311, 'cron[5]: ran /opt/reindex']]), [
      'new: cron[5]: ran /opt/reindex',
    ]);
  });
});

describe('a row', () => {
  it('is a new message, also in the first minute', async () => {
    assert.deepEqual(await amongNoise([[20, 'raid[9]: check of md0 begins']]), [
      'new: raid[9]: check of md0 begins',
    ]);
  });

  it('is a message that begins and then keeps coming', async () => {
    const { rows } = await unusualIn({
      messages: noisySyslog(
        'zk-1',
        1,
        every(1, (at) => (at < 300 ? undefined : 'kernel: table is full')),
      ),
    });
    assert.deepEqual(
      rows.map(({ kind, count }) => [kind, count]),
      [['new', 300]],
    );
  });

  it('is a number that jumps once, rises for good, grows or falls', async () => {
    const labelFor = async (valueAt: (at: number) => number): Promise<string[]> =>
      (await amongNoise(every(10, (at) => `mon[3]: depth=${valueAt(at)} of 8`))).map(
        (row) => row.split(':')[0] ?? '',
      );
    assert.deepEqual(await labelFor((at) => (at === 410 ? 14_800 : 4)), ['depth 4 → 14,800']);
    assert.deepEqual(await labelFor((at) => (at < 60 ? 4 : 900)), ['depth 4 → 900']);
    assert.match((await labelFor((at) => Math.round(1.015 ** at))).join(), /^depth \d+ → 6,531$/);
    assert.deepEqual(await labelFor((at) => (at < 300 ? 5_000 : 7)), ['depth 5,000 → 7']);
    assert.deepEqual(await labelFor((at) => 1 + 40 * at), [], 'a counter');
    assert.deepEqual(await labelFor((at) => (at === 410 ? 0 : 500)), [], 'one low value');
  });

  it('is a message that comes much more often, or stops', async () => {
    const opens = every(0.5, (at) =>
      at % 30 === 0 || at > 400 ? 'pool[4]: opened a connection' : undefined,
    );
    assert.deepEqual(await amongNoise(opens), ['more often: pool[4]: opened a connection']);
    assert.deepEqual(await amongNoise(every(5, (at) => (at < 400 ? 'clock[4]: in sync' : undefined))), [
      'not logged again: clock[4]: in sync',
    ]);
  });

  it('joins the lines of one event, and the same event on several hosts', async () => {
    const job = (at: number): TimedText[] => [
      [at, 'init[1]: Starting the scrub'],
      [at + 1, 'scrub[8]: reading all blocks'],
    ];
    const { rows } = await unusualIn({
      'a/messages': noisySyslog('alpha', 1, job(300)),
      'b/messages': noisySyslog('beta', 2, job(320)),
    });
    assert.deepEqual(
      rows.map(({ source, count, lines }) => [source, count, lines.length]),
      [['alpha and beta', 4, 2]],
    );
  });

  it('prefers what was done once on several hosts to a stray line', async () => {
    const tuning: TimedText = [200, 'tuner[3]: queue depth is 4'];
    const stray: TimedText = [100, 'door[5]: the rack was opened'];
    const folder = new LogFolder({
      'a/messages': noisySyslog('alpha', 1, [stray, tuning]),
      'b/messages': noisySyslog('beta', 2, [tuning]),
    });
    const { rows, omitted } = await findUnusual(await snapshotIn(folder), { ...NO_FINDINGS, maxRows: 1 });
    assert.deepEqual([rows.map(({ source }) => source), omitted], [['alpha and beta'], 1]);
  });

  it('is judged against all rotated files', async () => {
    const log = noisySyslog('zk-1', 1, [
      ...every(60, () => 'cron[2]: swept the cache'),
      [590, 'raid[9]: check begins'],
    ]);
    const cut = log.indexOf('Mar  2 10:08');
    assert.deepEqual(
      await rowsIn({ 'messages.1.gz': gzipSync(log.slice(0, cut)), messages: log.slice(cut) }),
      ['new: raid[9]: check begins'],
    );
  });

  it('is a new kind of transaction', async () => {
    const { rows } = await unusualIn(
      transactionLog([
        ...every(2, (at) => `${FIRST_SESSION} setData /queue/item-${at}`),
        [301, `${FIRST_SESSION} setACL /queue/head`],
      ]),
    );
    assert.deepEqual(
      rows.map(({ kind, lines }) => [kind, lines[0]?.text.split(',')[0]]),
      [['znode', 'setACL /queue/head']],
    );
  });

  it('is a usual transaction from another client, but not from the next session of the same one', async () => {
    const writes = (sessionAt: (at: number) => string): Files =>
      transactionLog(every(2, (at) => `${sessionAt(at)} setData /config/limits`));
    const [row, ...others] = await rowsIn(writes((at) => (at === 300 ? SECOND_SESSION : FIRST_SESSION)));
    assert.match(row ?? '', new RegExp(`^rare: setData /config/limits, .*${SECOND_SESSION}`));
    assert.deepEqual(others, []);
    const takesOver = writes((at) => (at >= 300 ? SECOND_SESSION : FIRST_SESSION));
    assert.deepEqual(await rowsIn(takesOver), []);
    assert.deepEqual(await rowsIn(writes((at) => (at % 6 === 0 ? SECOND_SESSION : FIRST_SESSION))), []);
    assert.deepEqual(await rowsIn(writes((at) => `0x100007a1b2c${1_000 + at}`)), []);

    const withClientLogs = async (second: string): Promise<string[]> => {
      const logs = {
        ...serversWithSessions(),
        ...takesOver,
        'billing/app.log': kafkaLog(javaConnects('10:01:00')),
        [second]: kafkaLog(
          ...(second === 'billing/app.log' ? [javaConnects('10:01:00')] : []),
          javaConnects('10:03:00', SECOND_SESSION),
        ),
      };
      return (await unusualIn(logs)).rows.filter(({ kind }) => kind === 'znode').map(({ label }) => label);
    };
    assert.deepEqual(await withClientLogs('cleanup/app.log'), ['rare']);
    assert.deepEqual(await withClientLogs('billing/app.log'), []);
  });

  it('names a few servers, also one with the id 0, and only counts many', async () => {
    const sourceWith = async (count: number): Promise<string | undefined> => {
      const logs = Array.from({ length: count }, (_, myid): [string, string] => [
        `zk-${myid}/zookeeper.log`,
        serverLog(
          myid,
          starts('10:00:00'),
          follows('10:00:02'),
          '10:01:00 WARN Plugin: The keytab was replaced',
        ),
      ]);
      return (await unusualIn(Object.fromEntries(logs))).rows[0]?.source;
    };
    assert.equal(await sourceWith(3), 'servers 0, 1 and 2');
    assert.equal(await sourceWith(7), '7 servers');
  });

  it('is an unknown message of a server, but not its start or its dropout', async () => {
    assert.deepEqual(await rowsIn(ensemble({ 1: ['10:01:00 WARN Plugin: The keytab was replaced'] })), [
      'new: The keytab was replaced',
    ]);
    const { rows } = await asJson(unknownCauseLogs());
    assert.deepEqual(
      rows.map(({ lines }) => /fwreload/.test(lines[0]?.text ?? '')),
      [true],
    );
  });
});

describe('a log in which every line is different', () => {
  const random = randomFrom(1);
  const sentence = (): string => Array.from({ length: 6 }, () => wordFrom(random)).join(' ');

  it('still shows what another program wrote', async () => {
    const chatter = every(0.05, () => `chat[1]: ${sentence()}`);
    assert.deepEqual(await amongNoise([...chatter, [590, 'raid[9]: check begins']]), [
      'new: raid[9]: check begins',
    ]);
  });

  it('is named if its lines do not even begin alike', async () => {
    const { notes, rows } = await unusualIn({ messages: syslog(every(0.1, sentence)) });
    assert.match(
      notes.join(),
      /messages has too many different messages, so \d+ of its records were not compared/,
    );
    assert.ok(rows.length <= 30);
  });
});

it('every finding is marked, and very many share the marks between the rows', () => {
  const marksOf = (count: number): string[] => {
    const troubles = Array.from({ length: count }, (_, from) => ({
      from,
      to: from,
      title: `F${from}`,
      nodes: [],
    }));
    const rows = [{ instant: 0.5, text: 'row', lines: [] } as unknown as UnusualRow];
    return rowsAndTroubles({ rows, troubles, omitted: 0, records: 1, notes: [] }).map((entry) =>
      'lines' in entry ? entry.text : entry.title,
    );
  };
  assert.deepEqual(marksOf(5), ['F0', 'row', 'F1', 'F2', 'F3', 'F4']);
  assert.deepEqual(marksOf(3_000), ['F0', 'row', 'F1 and 2998 more']);
});

describe('log-lens unusual', () => {
  it('lists the root above the trouble, on one screen', async () => {
    const { out, code } = await cli(noisyLogs(), 'unusual');
    assert.deepEqual(
      out.split('\n').map((line) => line.trim().replaceAll(/ {2,}/g, ' | ')),
      [
        'Unusual before and during the trouble · 3,837 records compared · 2026-03-02 · times in UTC',
        '10:03:20 | zk-1, zk-2 and zk-3 | new · 3× | updater: installed tzdata 2026a',
        '10:04:50 | zk-2 | new | sudo ops: df -h',
        '10:05:10 | shop app.log | new | Flag gift.wrap set to true',
        `10:05:44 | zk-1 | new | netpolicy: ${ROOT}`,
        '10:05:52 | zk-1 | queued 4 → 8,248 | linkstat: bond0 queued=7168 carrier=1',
        '10:06:10 | ── Dropped out · server 1 ──',
        '10:06:32 | shop app.log | new | Lock on the catalogue is late',
        '10:07:40 | ── Dropped out · server 1 ──',
        '',
      ],
    );
    assert.equal(code, 0);
  });

  it('keeps the 30 rows nearest to the trouble, and counts the others', async () => {
    const random = randomFrom(2);
    const events = every(8, (at) =>
      at > 0 && at < 380 ? `${wordFrom(random)}[1]: ${wordFrom(random)} ${wordFrom(random)}` : undefined,
    );
    const files = { ...unknownCauseLogs([370]), 'zk-1/messages': noisySyslog('zk-1', 1, events) };
    const { rows, omitted } = await asJson(files);
    assert.deepEqual([rows.length, omitted, rows[0]?.instant], [30, 17, Date.parse('2026-03-02T10:02:16Z')]);
    assert.equal((await asJson(files, '--all')).rows.length, 47);
    assert.match((await cli(files, 'unusual')).out, /left out: 17\. Add --all/);
  });

  it('ends with the chosen incident, or keeps to the chosen time', async () => {
    const textOf = async (...options: string[]): Promise<string> =>
      JSON.stringify((await asJson(noisyLogs(), ...options)).rows);
    const first = await textOf('--incident', '1');
    assert.deepEqual([first.includes(ROOT), first.includes('catalogue')], [true, false]);
    const late = await textOf('--from', '10:06:00', '--to', '10:07:00');
    assert.deepEqual([late.includes(ROOT), late.includes('catalogue')], [false, true]);
  });

  it('refuses a wrong number, and exits with 1 if nothing is unusual', async () => {
    const { err, code } = await cli(ensemble(), 'unusual', '--incident', '3');
    assert.deepEqual([/no such number/.test(err), code], [true, 2]);
    assert.equal((await cli(ensemble(), 'unusual')).code, 1);
  });

  it('masks secrets', async () => {
    const { out } = await cli(
      { messages: noisySyslog('a', 1, [[300, 'tool[1]: set password=hunter22']]) },
      'unusual',
    );
    assert.match(out, /password=\*\*\*/);
    assert.doesNotMatch(out, /hunter22/);
  });
});

describe('the comparison of all logs', () => {
  it('reports its progress, and gives the same rows after it was cancelled once', async () => {
    const snapshot = await snapshotIn(new LogFolder(noisyLogs()));
    const stop = new AbortController();
    await assert.rejects(
      findUnusual(snapshot, NO_FINDINGS, { signal: stop.signal, progress: () => stop.abort() }),
      { name: 'AbortError' },
    );
    const shares: number[] = [];
    const { rows } = await findUnusual(snapshot, NO_FINDINGS, { progress: (share) => shares.push(share) });
    assert.deepEqual(
      shares,
      shares.toSorted((a, b) => a - b),
    );
    assert.equal(shares.at(-1), 1);
    assert.deepEqual(
      rows.map(({ lines }) => lines[0]?.text),
      (await unusualIn(noisyLogs())).rows.map(({ lines }) => lines[0]?.text),
    );
  });
});

describe('the report', () => {
  async function reportOn(files: AnyFiles, ...options: string[]): Promise<string> {
    const output = join(new LogFolder().path, 'report.md');
    await cli(files, 'report', '--output', output, ...options);
    return readFileSync(output, 'utf8');
  }

  it('has the rows with their times, and their day', async () => {
    const report = await reportOn(noisyLogs());
    assert.match(report, /^\| 10:05:44 \| zk-1 \| new \| .*netpolicy/m);
    assert.match(report, /records compared · 2026-03-02 · times in UTC · A row is a fact/);
  });

  it('has a command as evidence only on a host of the finding, and folds it otherwise', async () => {
    const command = syslog([
      [1, 'cron[1]: up'],
      [2, 'cron[1]: ready'],
      [345, 'sudo: ops : COMMAND=/usr/sbin/useradd guest'],
    ]);
    const reportWith = (host: string): Promise<string> =>
      reportOn({ ...noisyLogs(), [`${host}/auth.log`]: command.replaceAll('zk-1', host) });
    assert.match(await reportWith('zk-1'), /^\| before .*useradd/m);
    const [open = '', folded = ''] = (await reportWith('web-9')).split('Unusual elsewhere');
    assert.doesNotMatch(open, /useradd/);
    assert.match(folded, /useradd/);
  });

  it("has a program's line as evidence only above INFO", async () => {
    const reportWith = (level: string): Promise<string> => {
      const lines = every(5, (at) =>
        at === 345 ? `${level} Shutting down the exporter` : 'INFO Polled the queue',
      );
      const log = lines.map(([at, text]) => `2026-03-02 ${timeAt(at)},000 ${text}\n`).join('');
      return reportOn({ ...noisyLogs(), 'zk-1/messages': noisySyslog('zk-1', 1), 'zk-1/agent.log': log });
    };
    assert.match(await reportWith('ERROR'), /^\| before .*the exporter/m);
    assert.doesNotMatch(await reportWith('INFO'), /^\| before .*the exporter/m);
  });

  it('has the trigger in large logs, and all rows only with --all', async () => {
    const lines = Array.from(
      { length: 600 },
      (_, second) => [second, `dump[1]: ${'x '.repeat(15_000)}`] as const,
    );
    const files = { ...noisyLogs(), 'zk-1/dump.log': syslog(lines) };
    const report = await reportOn(files);
    assert.match(report, /^\| before .*netpolicy/m);
    assert.match(report, /not compared in full for what is unusual.*report --all/);
    assert.match(await reportOn(files, '--all'), /^\| 10:05:44 .*netpolicy/m);
  });

  it('names a large GC log that it did not compare, also if it has no rows', async () => {
    const pause = (id: number): string =>
      `[2026-03-02T${timeAt(id)}.000+0000][info][gc] GC(${id}) Pause Young (Allocation Failure) 90M->20M(300M) 2.100ms`;
    const gcLog = Array.from({ length: 600 }, (_, id) => pause(id).padEnd(id < 100 ? 0 : 35_000)).join('\n');
    const report = await reportOn({ ...ensemble(), 'zk-1/gc.log': gcLog });
    assert.doesNotMatch(report, /^## Unusual/m);
    assert.match(report, /compared only when you ask for Unusual: .*gc\.log/);
  });

  it('gives no all-clear in its title beside an unexplained error', async () => {
    assert.match(await reportOn(ensemble()), /^# No incident found\n/);
    assert.match(
      await reportOn(ensemble({ 1: ['10:02:00 ERROR Plugin: The sink broke'] })),
      /^# No incident found, but some warnings or errors are not explained\n/,
    );
  });
});

describe('an assistant', () => {
  it('gets the rows with their lines, marked as log text', async (context) => {
    const client = await connectClient({ folders: [new LogFolder(noisyLogs())] });
    context.after(() => client.dispose());
    const ask = (input: object): Promise<AskAnswer> =>
      client.connection.sendRequest(requests.ask, { tool: 'unusual', input });
    assert.match(
      (await ask({ incident: 1 })).text,
      /10:05:44\S* \S+ {2}zk-1 {2}new {2}zk-1\/messages:\d+ {2}│ netpolicy/,
    );
    assert.equal((await ask({ incident: 9 })).isError, true);
  });
});

describe('routine', () => {
  const shown = async (files: AnyFiles): Promise<string> => (await cli(files, 'merge', '--hide-routine')).out;

  it('is never an outlying number', async () => {
    const latencies = every(10, (at) => `disk[7]: latency ${at === 410 ? 14_800 : 3 + (at % 4)} ms`);
    assert.deepEqual((await shown({ messages: syslog(latencies) })).match(/latency \d+/g), ['latency 14800']);
  });

  it('is never an exception below a routine line', async () => {
    const probe = '10:01:00 INFO NIOServerCnxn: Processing ruok command from /10.0.0.9:4000';
    assert.match(
      await shown(ensemble({ 1: [`${probe}\njava.lang.OutOfMemoryError: Metaspace`] })),
      /OutOfMemoryError/,
    );
    const request = 'INFO  [worker-1] com.example.Http - GET /shelf/bakilo took 9 ms';
    assert.match(
      await shown({ 'app.log': noisyApplication(1, [[300, `${request}\njava.lang.StackOverflowError`]]) }),
      /StackOverflowError/,
    );
  });

  it("is never a warning of ZooKeeper's client", async () => {
    const warnings = every(
      10,
      () => 'WARN  [main-SendThread(zk-1:2181)] org.apache.zookeeper.ClientCnxn - Unable to reconnect',
    );
    assert.match(await shown({ 'app.log': noisyApplication(1, warnings) }), /Unable to reconnect/);
  });
});

describe('the table of a whole log', () => {
  it('is the same from bytes as from parsed records', async () => {
    const longRecord = `INFO  [main] com.example.Dump - State\n${'  line\n'.repeat(60_000)}${'x'.repeat(600_000)}`;
    const folder = new LogFolder({
      ...noisyLogs(),
      'windows/app.log': `\ufeff${noisyApplication(1).replaceAll('\n', '\r\n').trimEnd()}`,
      'long/app.log': noisyApplication(2, [[500, longRecord]]),
    });
    const { logs, otherLogs } = await snapshotIn(folder);
    const contentOf = ({ templates }: TemplateTable): unknown =>
      templates.map(({ text, periods }) => [text, periods]);
    assert.equal(logs.length + otherLogs.length, 8);
    for (const log of [...logs, ...otherLogs]) {
      const { dialect, uri, size } = log;
      const builder = new TableBuilder(PERIOD_BUDGET + size / 16_000);
      await log.read(async (source) => {
        for await (const records of eachRecord(chunksOf(source), dialect))
          for (const record of records) builder.add(record);
      });
      assert.deepEqual(
        contentOf(await log.read((source) => templateTable.read(source, dialect))),
        contentOf(builder.finish()),
        uri,
      );
    }
  });
});
