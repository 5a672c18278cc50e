import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import * as fc from 'fast-check';
import { dump } from 'js-yaml';
import { promptOfPaste } from '../../../server/src/features/assistants/prompt.ts';
import { buildReport } from '../../../server/src/features/report/report.ts';
import { DEFAULT_SETTINGS } from '../../../server/src/workspace/settings.ts';
import { localAssistant } from '../../support/assistant.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { unknownCauseLogs } from '../../support/unknownCause.mjs';
import { snapshotIn } from '../allLogs/support.ts';

/** What a site has put into a pod or a container. Only one of the values is the marker. */
interface Values {
  readonly name: string;
  readonly variable: string;
  readonly annotation: string;
  readonly argument: string;
}

const ENDED = '2026-03-02T10:02:15Z';

const pod = ({ name, variable, annotation, argument }: Values): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { annotations: { [name]: annotation }, name: 'zk-1', namespace: 'shop' },
  spec: {
    containers: [{ args: ['start', argument], env: [{ name, value: variable }], name: 'zookeeper' }],
  },
  status: {
    containerStatuses: [
      {
        lastState: { terminated: { exitCode: 137, finishedAt: ENDED, reason: 'OOMKilled' } },
        name: 'zookeeper',
      },
    ],
  },
});

const container = ({ name, variable, annotation, argument }: Values): object[] => [
  {
    Id: '3f1c9a7d5e2b',
    Args: ['start', argument],
    State: { Running: false, Restarting: false, OOMKilled: true, ExitCode: 137, FinishedAt: ENDED },
    Name: '/zk-1',
    Config: { Env: [`${name}=${variable}`], Labels: { [name]: annotation } },
  },
];

const described = ({ name, variable, annotation, argument }: Values): string => `Name:         zk-1
Namespace:    shop
Annotations:  ${name}: ${annotation}
Containers:
  zookeeper:
    Args:
      ${argument}
    Last State:     Terminated
      Reason:       OOMKilled
      Exit Code:    137
    Environment:
      ${name}:  ${variable}
Events:
  Type     Reason     Age  From     Message
  Warning  Unhealthy  2m   kubelet  Liveness probe failed: command "check ${argument}" timed out`;

/** Each syntax, by the name of its file. */
const DESCRIPTIONS: Readonly<Record<string, (values: Values) => string>> = {
  'pod.json': (values) => JSON.stringify(pod(values), null, 4),
  'pods.json': (values) => JSON.stringify({ apiVersion: 'v1', items: [pod(values)] }),
  'pod.yaml': (values) => dump(pod(values)),
  'describe.txt': described,
  'inspect.json': (values) => JSON.stringify(container(values), null, 4),
  'config.v2.json': (values) => JSON.stringify(container(values)[0]),
};

const LOGS = unknownCauseLogs();
const LOG_LINES = (LOGS['zk-3/zookeeper.log'] ?? '').split('\n', 20).join('\n');
const LAST_MESSAGE = LOG_LINES.split('\n').at(-1)?.slice(-20) ?? '';

/** How a description may stand among other text. */
const SURROUNDINGS: readonly ((text: string) => string)[] = [
  (text) => text,
  (text) => `${LOG_LINES}\n$ show zk-1\n${text}\n$ exit`,
  (text) => `Here it is:\n\n\`\`\`\n${text}\n\`\`\`\n\n\`\`\`\n${LOG_LINES}\n\`\`\``,
  (text) => `${text}\n${LOG_LINES}`.replace(/^/gm, '> '),
  (text) => `${LOG_LINES}\n${text}`.replaceAll('\n', '\r\n'),
];

const letters = (alphabet: string): fc.Arbitrary<string> =>
  fc.string({ unit: fc.constantFrom(...alphabet.split('')), minLength: 8, maxLength: 12 });

/** A marker that looks like a word, so that no mask hides it. */
const secrets = fc
  .record({
    name: fc.oneof(letters('ABCDEFGHIJ_'), fc.constantFrom('reason', 'message', 'name')),
    marker: letters('bcdfghjklmnpqrstvwxz'),
    place: fc.constantFrom('variable', 'annotation', 'argument'),
    file: fc.constantFrom(...Object.keys(DESCRIPTIONS)),
    surround: fc.constantFrom(...SURROUNDINGS),
  })
  .map(({ name, marker, place, file, surround }) => {
    const values = { name, variable: 'one', annotation: 'two', argument: 'three', [place]: marker };
    const description = DESCRIPTIONS[file]?.(values) ?? '';
    return { marker, file, description, text: surround(description) };
  });

const SEED = Number(process.env['SEED'] ?? 1);
const RUNS = { seed: SEED, endOnFailure: true, includeErrorInReport: true };

const promptOf = (lines: readonly string[], from = 0, to = lines.length): Promise<string> =>
  promptOfPaste(lines.slice(from, to).join('\n'), 'text', DEFAULT_SETTINGS);

describe('the description of a pod or a container', () => {
  it('gives a prompt its state and the log beside it, and none of its values', () =>
    fc.assert(
      fc.property(secrets, async ({ marker, text }) => {
        const prompt = await promptOf(text.split('\n'));
        assert.ok(!prompt.includes(marker), prompt);
        assert.match(prompt, /OOMKilled/);
        assert.equal(prompt.includes(LAST_MESSAGE), text.includes(LAST_MESSAGE), prompt);
      }),
      { ...RUNS, numRuns: 40 },
    ));

  it('gives a prompt its state, also if fields were removed', async () => {
    const text = JSON.stringify([
      { Name: '/zk-1', State: { OOMKilled: true }, Config: { Env: ['A=tulip'] } },
    ]);
    assert.match(await promptOf([text]), /^(?![^]*tulip)[^]*container\/zk-1 "OOMKilled":true/);
  });

  it('has its state in a prompt that not all lines fit', async () => {
    const text = described({ name: 'A', variable: 'one', annotation: 'two', argument: 'three' });
    assert.match(await promptOf(`${text}\n${LOGS['zk-3/zookeeper.log']}`.split('\n')), /OOMKilled[^]*ruok/);
  });

  it('has none of its values in the prompt about a selection of its lines', () =>
    fc.assert(
      fc.property(secrets, fc.nat(2), fc.nat(2), async ({ marker, text }, above, below) => {
        const lines = text.split('\n');
        const at = lines.findIndex((line) => line.includes(marker));
        const prompt = await promptOf(lines, Math.max(0, at - above), at + below + 1);
        assert.ok(!prompt.includes(marker), prompt);
      }),
      { ...RUNS, numRuns: 40 },
    ));

  it('has none of its values in the prompt about a part of it', async () => {
    const parts = [
      JSON.stringify([{ name: 'ACCOUNT', value: 'tulip' }], null, 2),
      JSON.stringify(['ACCOUNT=tulip'], null, 2),
      'services:\n  zk:\n    environment:\n      ACCOUNT: tulip',
      '    Environment:\n      ACCOUNT:  tulip',
      '{"managedFields":[{"time":"2026-03-01T09:00:00Z"}],"status":{"message":"x"},"login":"tulip"}',
    ];
    for (const part of parts) assert.doesNotMatch(await promptOf(part.split('\n')), /tulip/);
  });

  it('has none of its values in a report, or in the answer of a tool', () =>
    fc.assert(
      fc.property(secrets, async ({ marker, file, description, text }) => {
        const folder = new LogFolder({
          ...LOGS,
          [`zk-1/${file}`]: description,
          'zk-4/terminal.log': text,
          'notes.md': `[zk-1 · pod](zk-1/${file}#L1)\n\`\`\`\n${description}\n\`\`\`\n`,
        });
        const assistant = localAssistant([folder.path]);
        const part = marker.slice(1);
        const calls = [
          ['incidents', {}],
          ['incidents', { text }],
          ['correlate', { at: ENDED }],
          ['unusual', {}],
          ['search', { text: part }],
          ['search', { text: part, from: '2026-03-02T09:00:00Z' }],
          ['merge', { grep: part }],
          ['records', { file }],
        ] as const;
        for (const [tool, input] of calls) {
          const answer = (await assistant.call(tool, input)).text;
          assert.ok(!answer.includes(marker), `${tool}: ${answer}`);
        }
        assert.ok(!JSON.stringify(await buildReport(await snapshotIn(folder), {})).includes(marker));
      }),
      { ...RUNS, numRuns: 12 },
    ));
});

/** Text that is no log record. `%` stands for the marker. */
const OTHER_TEXTS = [
  '%',
  '      ADMIN_LOGIN:      %',
  '8-      ZOO_SERVER_USERS: %',
  '[ZOO_MY_ID=1 BUILD_DATE=2026-03-01T09:00:00Z LOG_LEVEL=INFO LOGIN=% PATH=/usr/bin]',
  '["ZOO_MY_ID=1","LOGIN=%"]',
  '{"status":{"message":"x"},"login":"%"}',
  'export LOGIN=%',
  'root@zk-1:~# mysql shop %',
  '$ zkCli.sh get /app/config\n%',
  'The ZooKeeper login failed, so we tried % instead.',
  'ERROR: cannot log in to zookeeper with %',
  'fatal: could not use %',
  'haltOnError: %',
  'login failed for session 0x300000000000001 with %',
  '# % outage',
  '| zk-1 | % | 10:00:00 |',
  '<login>%</login>',
  '密钥是 %',
  'Started:      Mon, 02 Mar 2026 10:02:15 +0000 by %',
  'ZOO_LOG4J_PROP=INFO,%',
];

const otherTexts = fc
  .record({
    marker: letters('bcdfghjklmnpqrstvwxz'),
    forms: fc.uniqueArray(fc.constantFrom(...OTHER_TEXTS), { minLength: 1, maxLength: 4 }),
    noise: fc.array(fc.oneof(fc.string(), fc.lorem({ maxCount: 9 })), { maxLength: 2 }),
    at: fc.nat(20),
    isFenced: fc.boolean(),
    hasLog: fc.boolean(),
  })
  .map(({ marker, forms, noise, at, isFenced, hasLog }) => {
    const lines = [
      ...forms.map((form) => form.replace('%', marker)),
      ...noise.map((text) => `${text} ${marker}`),
    ];
    const other = (isFenced ? ['```', ...lines, '```'] : lines).join('\n');
    const amid = (log: string): string => log.split('\n').toSpliced(at, 0, other).join('\n');
    return { marker, other, amid, paste: hasLog ? amid(LOG_LINES) : other };
  });

describe('text that is no log record', () => {
  it('is counted in the prompt about a paste, and not quoted', () =>
    fc.assert(
      fc.property(otherTexts, async ({ marker, paste }) => {
        const prompt = await promptOf(paste.split('\n'));
        assert.ok(!prompt.includes(marker), prompt);
        assert.match(prompt, /Lines left out, because they are not log records: \d/);
        assert.equal(prompt.includes(LAST_MESSAGE), paste.includes(LAST_MESSAGE), prompt);
      }),
      { ...RUNS, numRuns: Number(process.env['TRIALS'] ?? 60) },
    ));

  it('is in no report and no answer of a tool, wherever it is in a folder', () =>
    fc.assert(
      fc.property(otherTexts, fc.boolean(), async ({ marker, other, amid, paste }, isAlone) => {
        const log = 'zk-3/zookeeper.log';
        const entry = `[server 3 · 10:00](${log}#L1)\n~~~\n${LOG_LINES}\n${other}\n~~~\n`;
        const files = isAlone
          ? { 'paste.txt': paste }
          : {
              ...LOGS,
              [log]: amid(LOGS[log] ?? ''),
              'zk-1/env.txt': other,
              'zk-1/zookeeper.out': `ZooKeeper JMX enabled by default\n${other}`,
              'app/app.log': amid(`2026-03-02 10:02:11,000 ERROR The order failed\n`.repeat(21)),
              'zk-4/terminal.log': paste,
              'notes.md': entry,
            };
        const folder = new LogFolder(files);
        const assistant = localAssistant([folder.path]);
        const part = marker.slice(1);
        const answerOf = async (tool: string, input = {}): Promise<string> =>
          (await assistant.call(tool, input)).text;
        const answers = [
          await answerOf('incidents'),
          await answerOf('incidents', { text: paste }),
          await answerOf('correlate', { at: ENDED }),
          await answerOf('unusual'),
          await answerOf('nodes'),
          await answerOf('merge', { hideRoutine: false }),
          await answerOf('session', { id: '0x300000000000001' }),
          JSON.stringify(await buildReport(await snapshotIn(folder), {}).catch(String)),
        ];
        for (const [file, text] of Object.entries(files)) {
          const line = text.split('\n').findIndex((each) => each.includes(marker)) + 1;
          if (line === 0) continue;
          answers.push(
            await answerOf('records', { file }),
            await answerOf('correlate', { at: `${file}:${line}` }),
          );
        }
        for (const answer of answers) assert.ok(!answer.includes(marker), answer);
        // A search must not confirm a guess either.
        for (const [tool, input] of [
          ['search', 'text'],
          ['merge', 'grep'],
        ] as const)
          assert.equal(
            (await answerOf(tool, { [input]: part })).replaceAll(part, 'aeiou'),
            await answerOf(tool, { [input]: 'aeiou' }),
          );
      }),
      { ...RUNS, numRuns: Number(process.env['TRIALS'] ?? 8) },
    ));
});

it("an assistant's search cannot tell a right guess at a masked password from a wrong one", async () => {
  const line = '2026-03-02 10:02:11,000 WARN Login with db.password=Hunter2 staple';
  const folder = new LogFolder({ ...LOGS, 'app/app.log': `${line}\n${line}\n` });
  const assistant = localAssistant([folder.path]);
  const questions = [
    (guess: string) => ['search', { text: guess }] as const,
    (guess: string) => ['search', { text: guess, from: '2026-03-02T09:00:00Z' }] as const,
    (guess: string) => ['merge', { grep: guess }] as const,
    (guess: string) => ['merge', { grep: String.raw`${guess}|\*\*\*` }] as const,
    (guess: string) => ['merge', { grep: `password=(?:${guess}|[*]{3})` }] as const,
    (guess: string) => ['merge', { grep: 'Login', hide: guess }] as const,
  ];
  for (const question of questions)
    for (const right of ['Hunter2', 'staple']) {
      const answerTo = async (guess: string): Promise<string> => {
        const [tool, input] = question(guess);
        return (await assistant.call(tool, input)).text.replaceAll(guess, 'GUESS');
      };
      assert.equal(await answerTo(right), await answerTo('Hunter3'));
    }
  assert.match((await assistant.call('search', { text: 'db.password' })).text, /2 lines[^]*password=\*{3}$/m);
});

describe('a prompt keeps other structured text', () => {
  const texts = {
    'a log in JSON': '{"time":"2026-03-02T10:00:00Z","env":"prod","args":"tulip","msg":"Session expired"}',
    'a stack trace':
      'java.io.IOException: No route\n\tat a.B.c(B.java:1)\nCaused by: java.io.EOFException: tulip',
    'the output of srvr': 'Zookeeper version: 3.8.0\nMode: tulip\nNode count: 5',
  };
  for (const [name, text] of Object.entries(texts))
    it(name, async () => assert.match(await promptOf(text.split('\n')), /tulip/));
});
