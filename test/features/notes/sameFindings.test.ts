import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import type { IncidentsAnswer } from '../../../server/src/protocol/incidents.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { runCli } from '../../support/terminal.ts';

/** The files of one event on a day of March, and the id of its cause. */
interface Event {
  readonly cause: string;
  readonly files: (day: string) => Readonly<Record<string, readonly string[]>>;
}

const logged = (time: string, myid: number, source: string, message: string): string =>
  `2024-03-${time} [myid:${myid}] - ${source.replace(/^(\w+) (.*)/, '$1 [$2@100]')} - ${message}`;
const ofClient = (time: string, message: string): string =>
  `[2024-03-${time}] WARN ${message} (org.apache.zookeeper.ClientCnxn)`;

const EVENTS: readonly Event[] = [
  {
    cause: 'unknown/lost-connection',
    files: (day) => ({
      'zk-1/zookeeper.log': [
        logged(
          `${day} 09:15:12,310`,
          1,
          'WARN QuorumPeer[myid=1]/0.0.0.0:2181:Follower',
          'Exception when following the leader',
        ),
        'java.net.SocketTimeoutException: Read timed out',
        '\tat java.net.SocketInputStream.socketRead0(Native Method)',
      ],
    }),
  },
  {
    cause: 'bind-address/port-in-use',
    files: (day) => ({
      'zk-2/zookeeper.log': [
        logged(
          `${day} 10:00:00,100`,
          2,
          'INFO main:NIOServerCnxnFactory',
          'binding to port 0.0.0.0/0.0.0.0:2181',
        ),
        logged(
          `${day} 10:00:00,200`,
          2,
          'ERROR main:QuorumPeerMain',
          'Unexpected exception, exiting abnormally',
        ),
        'java.net.BindException: Address already in use',
      ],
    }),
  },
  {
    cause: 'connection-limit/per-host',
    files: (day) => ({
      'zk-3/zookeeper.log': ['11:00:00', '11:01:00', '11:02:00'].map((time) =>
        logged(
          `${day} ${time},000`,
          3,
          'WARN main:NIOServerCnxnFactory',
          'Too many connections from /10.0.0.9 - max is 60',
        ),
      ),
    }),
  },
  {
    cause: 'client-gc/pause',
    files: (day) => ({
      'app/app.log': [
        ofClient(
          `${day} 12:00:25,100`,
          'Client session timed out, have not heard from server in 26000ms for sessionid 0x4000a41c2f70011',
        ),
      ],
      'app/gc.log': [
        `2024-03-${day}T12:00:00.000+0000: 900.000: [Full GC (Allocation Failure)  7900M->3100M(8192M), 25.0000000 secs]`,
      ],
    }),
  },
];

const HARMLESS = [
  [logged('28 08:00:00,000', 3, 'INFO main:NIOServerCnxn', 'Processing ruok command from /127.0.0.1:4000')],
  [logged('01 08:00:00,000', 2, 'INFO main:DatadirCleanupManager$PurgeTask', 'Purge task completed.')],
  ['2024-03-20T08:00:00Z INF backup finished in 4 s', '2024-03-20T08:00:01Z INF 12 files copied'],
  ['tickTime=2000', 'syncLimit=5'],
];
const PROSE = ['Then this happened:', '## Later', '后来又出现了', 'We looked at it again in the morning.'];

/** The ways in which people put lines into a text. */
const FRAMES: readonly ((lines: readonly string[]) => readonly string[])[] = [
  (lines) => lines,
  (lines) => ['```', ...lines, '```'],
  (lines) => ['- ```log', ...lines.map((line) => `  ${line}`), '  ```'],
  (lines) => ['{noformat}', ...lines, '{noformat}'],
  (lines) => lines.map((line) => `> ${line}`),
  (lines) => lines.map((line) => `    ${line}`),
  (lines) => lines.map((line) => `- \`${line.trim()}\``),
  (lines) => lines.map((line) => `│${line.padEnd(220)}│`),
];

async function answerTo(
  files: Record<string, string | Buffer>,
  path: string,
  input?: string,
): Promise<IncidentsAnswer> {
  const { out } = await runCli(['incidents', path, '--json', '--zone', 'UTC'], {
    cwd: new LogFolder(files).path,
    ...(input !== undefined && { input }),
  });
  return JSON.parse(out) as IncidentsAnswer;
}

async function textsOf(...args: Parameters<typeof answerTo>): Promise<unknown[]> {
  const { fromExcerpts, summary, incidents, problems } = await answerTo(...args);
  return [
    fromExcerpts,
    ...[...summary, ...incidents, ...problems].map(({ words, cause }) => [words, cause.fix]),
  ];
}

async function findingsOf(...args: Parameters<typeof answerTo>): Promise<string[]> {
  const { incidents, problems } = await answerTo(...args);
  return [...incidents, ...problems].map(({ cause, from }) => `${cause.id} ${from}`).sort();
}

/** Some of the events, on days in any order. */
const filesOfEvents = fc
  .tuple(
    fc.shuffledSubarray([...EVENTS], { minLength: 1 }),
    fc.shuffledSubarray(['04', '08', '12', '16'], { minLength: EVENTS.length }),
  )
  .map(([events, days]) => ({
    causes: events.map(({ cause }) => cause).sort(),
    files: events.flatMap((event, index) => Object.entries(event.files(days[index] ?? ''))),
  }));

/** How each block of a text is introduced and framed. */
const styles = fc.array(fc.tuple(fc.constantFrom(...PROSE), fc.constantFrom(...FRAMES)), {
  minLength: 10,
  maxLength: 10,
});

const textOf = (
  blocks: readonly (readonly string[])[],
  style: typeof styles extends fc.Arbitrary<infer T> ? T : never,
): string =>
  blocks
    .map((lines, index) => {
      const [prose, frame] = style[index] ?? [];
      return `${prose}\n\n${frame?.(lines).join('\n')}\n`;
    })
    .join('\n');

const RUNS = { seed: 20_240_305, numRuns: 25, endOnFailure: true, includeErrorInReport: true };

describe('the same lines', () => {
  it('give the same findings as files, as notes under any name, and on standard input', () =>
    fc.assert(
      fc.property(filesOfEvents, styles, async ({ causes, files }, style) => {
        const asFiles = await findingsOf(
          Object.fromEntries(files.map(([name, lines]) => [name, `${lines.join('\n')}\n`])),
          '.',
        );
        assert.deepEqual(
          asFiles.map((finding) => finding.split(' ')[0]),
          causes,
        );
        const blocks = files.map(([, lines]) => lines);
        const notes = textOf(blocks, style);
        for (const name of ['notes.md', 'notes.txt'])
          assert.deepEqual(await findingsOf({ [name]: notes }, name), asFiles, `${name}\n${notes}`);
        for (const text of [notes, blocks.flat().join('\n')])
          assert.deepEqual(await findingsOf({}, '-', text), asFiles, text);
      }),
      RUNS,
    ));

  for (const { cause, files } of EVENTS.slice(0, 3))
    it(`get the same words and advice as a file, as notes and on standard input: ${cause}`, async () => {
      const log = `${Object.values(files('04')).flat().join('\n')}\n`;
      const asFile = await textsOf({ 'zookeeper.log': log }, 'zookeeper.log');
      assert.deepEqual(await textsOf({}, '-', log), asFile);
      assert.deepEqual(await textsOf({ 'notes.md': `\`\`\`\n${log}\`\`\`\n` }, 'notes.md'), asFile);
    });

  it('give the same findings in compressed notes', async () => {
    const blocks = EVENTS.flatMap(({ files }) => Object.values(files('04')));
    const notes = blocks.map((lines) => ['Then:', '```', ...lines, '```\n'].join('\n')).join('\n');
    const plain = await findingsOf({ 'notes.md': notes }, 'notes.md');
    assert.equal(plain.length, EVENTS.length);
    assert.deepEqual(await findingsOf({ 'notes.md.gz': gzipSync(notes) }, 'notes.md.gz'), plain);
  });

  it('are refused, and not cut, in compressed notes that have too many bytes', async () => {
    const block = ['```', ...Object.values(EVENTS[0]!.files('04')).flat(), '```\n'].join('\n');
    const prose = Array.from({ length: 200_000 }, (_, index) => `后来又出现了 ${index}\n`).join('');
    const { path } = new LogFolder({ 'notes.md.gz': gzipSync(block + block + prose) });
    const { out, err } = await runCli(['incidents', 'notes.md.gz'], { cwd: path });
    assert.match(err, /notes can be up to 4 MiB/);
    assert.doesNotMatch(out, /dropped out/i);
  });

  it('are called excerpts if they have gaps, but not if they are a whole log on standard input', async () => {
    const log = readFileSync(
      join(import.meta.dirname, '../../fixtures/incidents/quorum-lost/zk-1/zookeeper.log'),
      'utf8',
    );
    const grep = log
      .split('\n')
      .filter((line) => line.includes('Peer state changed'))
      .join('\n');
    assert.equal((await answerTo({}, '-', log)).fromExcerpts, undefined);
    assert.equal((await answerTo({ 'grep.log': grep }, 'grep.log')).fromExcerpts, true);
  });

  it('are called excerpts if one grep covers several servers', async () => {
    const grep = ['zk-1', 'zk-2', 'zk-3'].flatMap((host) =>
      readFileSync(join(import.meta.dirname, '../../fixtures/leaderCutOff', host, 'zookeeper.log'), 'utf8')
        .split('\n')
        .flatMap((line) => (line.includes('Peer state changed') ? `${host}/zookeeper.log:${line}\n` : [])),
    );
    assert.equal((await answerTo({}, '-', grep.join(''))).fromExcerpts, true);
  });

  it('lose no finding among harmless lines', () =>
    fc.assert(
      fc.property(
        filesOfEvents,
        styles,
        fc.shuffledSubarray(HARMLESS, { minLength: 1 }),
        fc.nat(5),
        async ({ causes, files }, style, harmless, at) => {
          const notes = textOf(files.map(([, lines]) => lines).toSpliced(at, 0, ...harmless), style);
          const found = await findingsOf({}, '-', notes);
          assert.deepEqual(
            found.map((finding) => finding.split(' ')[0]),
            causes,
            notes,
          );
        },
      ),
      RUNS,
    ));
});

describe('notes on two cases', () => {
  const dropout = (time: string): string[] => [
    logged(time, 1, 'WARN QuorumPeer[myid=1]/0.0.0.0:2181:Follower', 'Exception when following the leader'),
    'java.net.SocketTimeoutException: Read timed out',
  ];
  const causesIn = async (...blocks: readonly (readonly string[])[]): Promise<string> =>
    (
      await findingsOf({}, '-', blocks.map((lines) => ['```', ...lines, '```\n'].join('\n')).join('\n'))
    ).join();

  const pause = [
    ofClient('04 12:00:00,000', 'Opening socket connection to server zk-1/10.0.0.1:2181'),
    '[2024-03-04 12:00:30,000] WARN We slept 25000ms instead of 3000ms (org.apache.hadoop.hbase.util.Sleeper)',
  ];
  const failedConnect = [
    logged(
      '04 12:00:00,000',
      2,
      'WARN LeaderConnector-/10.0.0.3:2888:Learner$LeaderConnector',
      'Unexpected exception, tries=0, remaining init limit=9000, connecting to /10.0.0.3:2888',
    ),
    'java.net.ConnectException: Connection timed out',
  ];
  for (const [cause, lines] of [
    [/jvm-pause\/application/, pause],
    [/unknown\/exception/, failedConnect],
  ] as const)
    it(`keep ${cause} beside another day's dropout, but not beside one at its time`, async () => {
      assert.match(await causesIn(lines, dropout('20 12:00:10,000')), cause);
      assert.doesNotMatch(await causesIn(lines, dropout('04 12:00:10,000')), cause);
    });

  it("keep a JVM's failed start that has a warning in the layout of a GC log", async () => {
    const warning =
      '[0.005s][warning][os,thread] Failed to start thread "GC Thread#0" - pthread_create failed (EPERM)';
    const output = [
      'Using config: /conf/zoo.cfg',
      warning,
      '# Cannot create worker GC thread. Out of system resources.',
    ];
    assert.match(await causesIn(output, dropout('20 12:00:10,000')), /ended\/not-launched/);
    assert.doesNotMatch(await causesIn([warning], dropout('20 12:00:10,000')), /not-launched/);
  });
});
