import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { ActorCounts, type Citation } from '../../../server/src/facts/routine/actorCounts.ts';
import { messageTemplate } from '../../../server/src/facts/routine/template.ts';
import { messageChart } from '../../../server/src/features/timeline/messageChart.ts';
import { findUnusual } from '../../../server/src/features/unusual/unusual.ts';
import { actorsIn } from '../../../server/src/log/actors.ts';
import type { UnusualRow } from '../../../server/src/protocol/unusual.ts';
import { localAssistant } from '../../support/assistant.ts';
import { javaConnects, kafkaLog } from '../../support/clientLogs.ts';
import type { Files } from '../../support/diagnosis.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { randomFrom, wordFrom } from '../../support/noisyLogs.mjs';
import { clockTime, type Opener, serversWithOpeners, STEADY_CLIENTS } from '../../support/sessionFlood.ts';
import { runCli } from '../../support/terminal.ts';
import { snapshotIn } from '../allLogs/support.ts';

const START = Date.UTC(2026, 2, 2, 10);
const NOISY: Opener = ['10.1.0.77', 50, 150, 210];

const floodRows = async (files: Files): Promise<UnusualRow[]> =>
  (await findUnusual(await snapshotIn(new LogFolder(files)), { findings: [] })).rows.filter(
    ({ kind }) => kind === 'rate',
  );

const cli = (files: Files, command: string, ...options: string[]): ReturnType<typeof runCli> =>
  runCli([command, '.', '--zone', 'UTC', ...options], { cwd: new LogFolder(files).path });

describe('the actors of a message', () => {
  for (const [message, expected] of [
    ['Accepted socket connection from /10.1.0.7:4711', 'address 10.1.0.7'],
    ['Accepted socket connection from /0:0:0:0:0:0:0:1:4711', 'address 0:0:0:0:0:0:0:1'],
    ['Accepted socket connection from /[fd00::7]:4711', 'address fd00::7'],
    ['Failed password for invalid user pi from 10.1.0.7 port 22', 'user pi, address 10.1.0.7'],
    ['Accepted publickey for ops from web-3.example.org', 'user ops, address web-3.example.org'],
    ['user=ana ip=10.1.0.7 znode=/jobs/a result=success', 'user ana, address 10.1.0.7, path /jobs/a'],
    ['"GET /api/items?page=2 HTTP/1.1" 200', 'path /api/items'],
    ['Expiring session 0x100000a4c100000 at 10:00:03', 'session 0x100000a4c100000'],
    ['Read 3 of 4 from cache, in version 3.4.14.1.2 on 0.0.0.0', ''],
  ] as const)
    it(message, () => {
      const actors = actorsIn(message).map(({ kind, value }) => `${kind} ${value}`);
      assert.equal(actors.join(', '), expected);
    });
});

describe('a flood of sessions', () => {
  const files = serversWithOpeners([...STEADY_CLIENTS, NOISY]);

  it('names the client, and quotes only its line', async () => {
    const { out } = await cli(files, 'unusual', '--all');
    assert.match(
      out,
      /servers 1, 2 and 3 +more often +10\.1\.0\.77 opened 1,200 of 1,2\d\d sessions in 1 min/,
    );
    assert.match(out, /Established session .* for client \/10\.1\.0\.77:/);
    assert.doesNotMatch(out, /10\.1\.0\.1\d/);
  });

  it('is one row, although its messages stand out on different servers', async () => {
    const only = (myid: number, unwanted: RegExp): Files => ({
      [`zk-${myid}/zookeeper.log`]: files[`zk-${myid}/zookeeper.log`]?.replaceAll(unwanted, '') ?? '',
    });
    const rows = await floodRows({ ...files, ...only(1, /^.*Established.*\n/gm) });
    assert.deepEqual(
      rows.map(({ label }) => label.replace(/ of .*/, '')),
      ['10.1.0.77 opened 800'],
    );
  });

  it('names none of four that are equally busy', async () => {
    const busy = [11, 12, 13, 77].map((host): Opener => [`10.1.0.${host}`, 200, 150, 210]);
    const { out } = await cli(serversWithOpeners([...STEADY_CLIENTS, ...busy]), 'unusual');
    assert.match(out, /1,2\d\d sessions in 1 min.*, from 4 addresses/);
    assert.doesNotMatch(out, /10\.1\.0\./);
  });

  it('says what else shows the client if the servers log no address', async () => {
    const { out, err } = await cli(serversWithOpeners([...STEADY_CLIENTS, NOISY], false), 'unusual');
    assert.match(out, /more often · 1,2\d\d in 1 min/);
    assert.match(err, /which clients open the sessions.* Send cons/);
  });

  for (const time of ['10:02:31', '10:03:00', '10:03:29'])
    it(`is an open row of Correlate at ${time}`, async () => {
      const { out } = await cli(files, 'correlate', '--at', time);
      assert.equal(out.match(/10\.1\.0\.77 opened 1,200 of/g)?.length, 1, out);
      assert.doesNotMatch(out, /routine/);
    });

  it('is found by Correlate in logs that are compared only in part', async () => {
    const large = serversWithOpeners([...STEADY_CLIENTS, ['10.1.0.77', 10, 150, 240]]);
    assert.match((await cli(large, 'correlate', '--at', '10:03:50')).out, /10\.1\.0\.77 opened 9,000 of/);
  });

  it('names the application whose log has the sessions, in place of an address', async () => {
    const servers = serversWithOpeners([...STEADY_CLIENTS, NOISY], false);
    const inFlood = /(10:0(?:2:[3-5]|3:[0-2])\d),\d\d0 .* session (0x\w+)/g;
    const sessions = [...Object.values(servers).join('').matchAll(inFlood)].sort();
    const log = kafkaLog(...sessions.map(([, time = '', id]) => javaConnects(time, id)));
    const { out, err } = await cli({ ...servers, 'billing/server.log': log }, 'unusual');
    assert.match(out, /servers 1, 2 and 3 +more often +billing is in 1,2\d\d of 1,2\d\d such lines/);
    assert.doesNotMatch(err, /Send cons/);
  });

  it('is in the report, and in the answers of the tools', async () => {
    const { path } = new LogFolder(files);
    await runCli(['report', '.', '--zone', 'UTC', '--output', 'out.md'], { cwd: path });
    const assistant = localAssistant([path, '--zone', 'UTC']);
    for (const text of [
      readFileSync(join(path, 'out.md'), 'utf8').replaceAll('\\', ''),
      (await assistant.call('unusual')).text,
      (await assistant.call('correlate', { at: '10:03:00' })).text,
    ])
      assert.match(text, /10\.1\.0\.77 opened 1,200 of/);
  });

  it('is drawn as a rate, with its client', async () => {
    const snapshot = await snapshotIn(new LogFolder(files));
    const message =
      'Established session 0x100000a4c100000 with negotiated timeout 30000 for client /10.1.0.7:1';
    const template = messageTemplate({ kind: 'session-established', message, fields: {} });
    const uri = snapshot.logs[0]?.uri ?? '';
    const chart = await messageChart({ template, uri }, { from: 0, to: 2 * START }, snapshot, {});
    assert.equal(chart.isSum, true);
    assert.match(chart.remark ?? '', /^10\.1\.0\.77 opened 1,200 of/);
    assert.equal(chart.remark, (await floodRows(files))[0]?.label);
  });
});

describe('a flood in the log of any program', () => {
  type Random = ReturnType<typeof randomFrom>;
  const FORMS: readonly (readonly [valueOf: (random: Random) => string, (value: string) => string])[] = [
    [
      (random) => `10.2.${random(250)}.${random(250)}`,
      (value) => `query on 10.9.9.9:53 from ${value}:4711 took 3 ms`,
    ],
    [
      (random) => `fd00::${(1 + random(60_000)).toString(16)}`,
      (value) => `connection from [${value}]:4711 closed`,
    ],
    [(random) => `q${wordFrom(random)}`, (value) => `token issued to user=${value} for /api/login`],
    [(random) => `/shop/x${wordFrom(random)}`, (value) => `served GET ${value} on 10.9.9.9:80 in 3 ms`],
  ];

  for (let seed = 1; seed <= 24; seed++)
    it(`quotes only a value with most of the excess, and counts exactly (seed ${seed})`, async () => {
      const random = randomFrom(seed);
      const [valueOf, messageOf] = FORMS[seed % FORMS.length] as (typeof FORMS)[number];
      const values = [...new Set(Array.from({ length: 4 + random(5) }, () => valueOf(random)))];
      const pick = (): string => values[random(values.length)] ?? '';
      const share = [0, 75, 100][seed % 3] ?? 0;
      const [regular = '', noisy = ''] = values;
      const from = 300_000 + random(600_000);
      const lengthMs = 20_000 + random(100_000);
      const usual = Array.from({ length: 600 }, (_, at) => ({
        ms: at * 2_500,
        value: at % 2 ? regular : pick(),
      }));
      const excess = Array.from({ length: 1_000 + random(1_000) }, () => ({
        ms: from + random(lengthMs),
        value: random(100) < share ? noisy : pick(),
      }));
      const all = [...usual, ...excess].sort((a, b) => a.ms - b.ms);
      const log = all.map(({ ms, value }) => `2026-03-02T${clockTime(ms)}Z INFO ${messageOf(value)}\n`);

      const rows = await floodRows({ 'web-1/shop.log': log.join('') });

      assert.equal(rows.length, 1);
      const { flood, count, text, label } = rows[0] as UnusualRow;
      assert.ok(flood);
      const during = all.filter(({ ms }) => flood.from <= START + ms && START + ms <= flood.to);
      assert.equal(count, during.length);
      assert.ok(excess.every((line) => during.includes(line)));
      const quoted = values.filter((value) => actorsIn(text).some((actor) => actor.value === value));
      assert.deepEqual(quoted, share === 0 ? [] : [noisy], `${label}: ${text}`);
      if (share === 0) assert.equal(flood.among?.count, values.length);
      else assert.equal(flood.most?.count, during.filter(({ value }) => value === noisy).length);
    });

  const served = (user: string, everyMs: number, from = 0, to = 600_000): { ms: number; user: string }[] =>
    Array.from({ length: (to - from) / everyMs }, (_, at) => ({ ms: from + at * everyMs, user }));

  const labelsOf = async (requests: readonly { ms: number; user: string }[]): Promise<string[]> => {
    const log = requests
      .toSorted((a, b) => a.ms - b.ms)
      .map(({ ms, user }) => `2026-03-02T${clockTime(ms)}Z INFO token issued to user=${user}\n`);
    return (await floodRows({ 'web-1/login.log': log.join('') })).map(({ label }) => label);
  };

  it('keeps to its time beside a user who is always busy', async () => {
    const requests = [
      ...served('batch', 100),
      ...served('ana', 5_000),
      ...served('ana', 200, 300_100, 360_100),
    ];
    assert.match((await labelsOf(requests)).join(), /^user “ana” is in 31\d of 91\d such lines in 1 min$/);
  });

  it('is not found in a message that has its rate from the start', async () => {
    for (const everyMs of [50, 200, 300, 400]) assert.deepEqual(await labelsOf(served('batch', everyMs)), []);
  });

  it('names an address that tries many user names', async () => {
    const random = randomFrom(1);
    const attempt = (ms: number, address: string): string =>
      `2026-03-02T${clockTime(ms)}Z INFO Invalid user q${wordFrom(random)} from ${address} port 4711\n`;
    const usual = (from: number): string[] =>
      Array.from({ length: 40 }, (_, at) => attempt(from + at * 15_000, `10.2.0.${at + 1}`));
    const flood = Array.from({ length: 600 }, (_, at) => attempt(600_000 + at * 100, '10.3.0.9'));
    const rows = await floodRows({ 'web-1/login.log': [...usual(0), ...flood, ...usual(700_000)].join('') });
    assert.deepEqual(
      rows.map(({ label }) => label),
      ['10.3.0.9 is in 600 of 600 such lines in 1 min'],
    );
  });

  it('keeps the leader among more addresses than it can hold', () => {
    const counts = new ActorCounts(() => undefined);
    const citation = { line: 0, at: 0 } as Citation;
    for (let index = 0; index < 25_000; index++)
      counts.add(`from 10.4.${index >> 8}.${index & 255}`, citation);
    assert.deepEqual(counts.attribution(0), { spread: { kind: 'address', count: 10_000, atLeast: true } });
    for (let index = 0; index < 35_000; index++) counts.add('from 10.3.0.9', citation);
    assert.equal(counts.attribution(0).leader?.value, '10.3.0.9');
  });
});
