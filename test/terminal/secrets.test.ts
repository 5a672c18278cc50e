// No part of a generated secret is in any text that is meant to be shared, wherever that text is cut.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { editorPage } from '../../server/src/features/page/editorPage.ts';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import { localAssistant } from '../support/assistant.ts';
import type { Files } from '../support/diagnosis.ts';
import { pausedClient, sudo, syslog } from '../support/hostLogs.ts';
import { LogFolder } from '../support/logFolder.ts';
import { randomFrom } from '../support/noisyLogs.mjs';
import { ALPHANUMERIC, randomSecret, withSecret } from '../support/secrets.ts';
import { runCli } from '../support/terminal.ts';
import { createWorkspace } from '../support/workspace.ts';

const WRITERS: Readonly<Record<string, (time: string, command: string) => string>> = {
  sudo,
  'a user named like a secret': (time, command) => sudo(time, command).replace('ops', 'token'),
  cron: (time, command) => `${time} CRON[7]: (root) CMD (${command})`,
  Ansible: (time, command) =>
    `${time} ansible-ansible.legacy.command: Invoked with _raw_params=${command} _uses_shell=True chdir=None`,
  'systemd-run': (time, command) => `${time} systemd[1]: Started run-r1.service - /usr/bin/${command}.`,
};

/** Secrets in messages. Some are identified by what follows them, which a length limit may cut off. */
const IN_MESSAGES = [
  'password=§',
  '{"token":"§"}',
  'https://app:§@db.example/orders',
  'https://§§@git.example/shop',
  'echo § | kinit app',
  'client -p x§ -u app',
  'https://hooks.slack.com/services/T01/B02/§',
  'https://chat.example/hooks/7§',
  'hvs.X§',
  '{"set-user":{"app":"§"}}',
];
/** The lengths at which a verdict, a row, an exception or a quotation is cut. */
const LIMITS = [100, 120, 150, 160, 180, 200, 300, 400];
const WORDS = 'red green blue black white brown pink grey gold silver amber coral'.split(' ');
const PART_LENGTH = 8;

/** Writes a paused client with secrets in the commands and warnings before it, many of them at a length limit. */
function storyWithSecrets(seed: number, writeLast: (time: string, command: string) => string) {
  const random = randomFrom(seed);
  const secrets: string[] = [];
  const filler = (): string =>
    'and so on '.repeat(40).slice(0, random(3) === 0 ? 0 : (LIMITS[random(LIMITS.length)] ?? 0) - random(70));
  const command = (start: string): string => {
    const [end, secret] = withSecret('now', random);
    secrets.push(secret);
    return `${start} ${end}`;
  };
  const message = (index: number): string => {
    const secret = randomSecret(random, ALPHANUMERIC);
    secrets.push(secret);
    return `${filler()} ${IN_MESSAGES[index % IN_MESSAGES.length]?.replaceAll('§', secret)}`.trim();
  };
  const writers = Object.values(WRITERS);
  const changes = WORDS.map(
    (word, index) =>
      writers[index % writers.length]?.(`10:01:${10 + index}.100`, command(`paint ${word} ${filler()}`)) ??
      '',
  );
  const warnings = WORDS.map((word, index) => {
    const header = `2026-03-02 10:01:${45 + index},000 ERROR [main] com.example.Paint - No ${word} paint`;
    return index % 2 === seed % 2
      ? `${header}: ${message(index)}\n`
      : `${header}\njava.io.IOException: ${message(index + 1)}\n\tat com.example.Paint.mix(Paint.java:1)\nCaused by: java.net.SocketException: ${message(index)}\n`;
  }).join('');
  const last = command(`heap-report ${'and so on '.repeat(random(10))}`.trim());
  const hostLog = syslog('shop1', [...changes, writeLast('10:01:58.100', last)]);
  const files: Files = { ...pausedClient, ...hostLog, 'shop1/paint/paint.log': warnings };
  return { files, secrets, pastes: [warnings, Object.values(hostLog).join('')] };
}

/** Returns each output by its name, with a pattern that shows that it has the lines in question. */
async function outputsOf(files: Files, pastes: readonly string[]): Promise<[string, string, RegExp][]> {
  const folder = new LogFolder(files);
  const print = async (...args: string[]): Promise<string> =>
    (await runCli([...args, '--zone', 'UTC'], { cwd: folder.path })).out;
  const prompt = (...args: string[]): Promise<string> =>
    print('correlate', '.', ...args, '--format', 'prompt');
  const at = 'shop1/orders/orders.log:5';
  const workspace = createWorkspace(folder, { zones: [{ pattern: '*', value: 'UTC' }] });
  const [problem = assert.fail('no problem')] = (await incidents(await workspace.snapshot())).problems;
  const page = await editorPage({ about: { problem } }, workspace, new AbortController());
  const { before, incident } = JSON.parse(await print('correlate', '.', '--at', at, '--json')) as Correlation;
  const sections = /Changes on all hosts[^]*paint red[^]*Kinds of warnings[^]*SocketException/;
  const verdict = [incident?.verdict, incident?.precededBy?.[0]?.words, incident?.cause.steps];
  const outputs: [string, string, RegExp][] = [
    ['prompt of a line', await prompt('--at', at), sections],
    ['prompt of a line with a secret', await prompt('--at', 'shop1/syslog:15'), sections],
    ['prompt of a warning', await prompt('--at', 'shop1/paint/paint.log:1'), sections],
    ['prompt of a time', await prompt('--at', '2026-03-02T10:01:50Z'), sections],
    ['prompt of a finding', await prompt('--incident', '1'), sections],
    ['tool', (await localAssistant([folder.path, '--zone', 'UTC']).call('correlate', { at })).text, sections],
    ['--all', await print('correlate', '.', '--at', at, '--all'), /Changes on all hosts[^]*paint red/],
    ['incidents', await print('incidents', '.'), /heap-report/],
    ['page', page.body, /Changes on all hosts[^]*paint red/],
    ['before.changes', JSON.stringify(before?.changes), /paint red/],
    ['verdict', JSON.stringify(verdict), /heap-report/],
  ];
  for (const input of pastes) {
    const { out } = await runCli(['correlate', '-', '--format', 'prompt'], { input });
    outputs.push(['prompt of a paste', out, /stdin:\d+ {2}│ .*red/]);
  }
  return outputs;
}

describe('no prompt, list of changes, kind of warning or verdict has part of a secret', () => {
  for (const [index, [name, write]] of Object.entries(WRITERS).entries())
    it(`with a command of ${name} just before the fault`, async () => {
      const { files, secrets, pastes } = storyWithSecrets(91 + index, write);
      const parts = secrets.flatMap((secret) =>
        Array.from({ length: secret.length - PART_LENGTH + 1 }, (_, at) =>
          secret.slice(at, at + PART_LENGTH),
        ),
      );
      const leaks = (await outputsOf(files, pastes)).flatMap(([output, text, expected]) => {
        assert.match(text, expected, `${output}: ${text}`);
        return text
          .split(/\n|<\/tr>/)
          .filter((line) => parts.some((part) => line.includes(part)))
          .map((line) => `${output}: ${line}`);
      });
      assert.deepEqual(leaks, []);
    });
});

it('a secret is masked although its row ends before the option that identifies it', async () => {
  const message = `No paint\njava.io.IOException: ${'and so on '.repeat(12)}client -p ${'x9Qm'.repeat(12)} -u app`;
  const mixed = '2026-03-02 10:01:00,000 INFO [main] com.example.Paint - Mixed\n'.repeat(5);
  const input = `${mixed}2026-03-02 10:01:58,000 ERROR [main] com.example.Paint - ${message}\n`;
  const { path } = new LogFolder({ ...pausedClient, 'shop1/paint/paint.log': input });
  for (const args of [['-'], ['.', '--at', 'shop1/orders/orders.log:5', '--zone', 'UTC']]) {
    const { out } = await runCli(['correlate', ...args, '--format', 'prompt'], { cwd: path, input });
    assert.match(out, /client -p \*{3}/);
    assert.doesNotMatch(out, /x9Qm/);
  }
});
