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
  promptOfPaste(
    lines.slice(from, to).join('\n'),
    'text',
    DEFAULT_SETTINGS,
    {},
    {
      above: lines.slice(0, from),
      below: lines.slice(to),
    },
  );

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
