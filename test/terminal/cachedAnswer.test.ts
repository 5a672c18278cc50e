import assert from 'node:assert/strict';
import { readdirSync, rmSync, statSync } from 'node:fs';
import { describe, it } from 'node:test';
import { ensemble, follows, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { tarball } from '../support/tarball.ts';
import { type CommandResult, runCli } from '../support/terminal.ts';

const restartedAt = (time: string): ReturnType<typeof ensemble> =>
  ensemble({ 1: [starts(`${time}:00`), follows(`${time}:02`)] });

describe('the cached answer of log-lens incidents', () => {
  const [logs, cache] = [new LogFolder(restartedAt('10:02')), new LogFolder()];
  const ask = (args: readonly string[] = [], env = {}): Promise<CommandResult> =>
    runCli(['incidents', '.', ...args], { cwd: logs.path, env: { LOG_LENS_CACHE: cache.path, ...env } });
  const entries = (): number[] =>
    readdirSync(cache.path)
      .filter((name) => name !== 'bytecode')
      .map((name) => statSync(cache.at(name)).ino);
  let last: CommandResult;

  it('is reused for --incident, with its warnings', async () => {
    logs.write('more.tar', await tarball({ '../outside.log': Buffer.from('text\n') }));
    last = await ask();
    const written = entries();
    assert.equal(written.length, 1);
    const details = await ask(['--incident', '1']);
    assert.deepEqual(entries(), written);
    assert.match(details.err, /outside the archive/);
    assert.deepEqual(details, await ask(['--incident', '1', '--no-cache']));
  });

  for (const [what, args, env] of [
    ['--zone', ['--zone', '+02:00'], {}],
    ['--from', ['--from', '2026-03-02T10:04:00'], {}],
    ['--json', ['--json'], {}],
    ['the language', ['--language', 'zh-cn'], {}],
    ["the machine's time zone", [], { TZ: 'Asia/Tokyo' }],
  ] as const)
    it(`depends on ${what}`, async () => {
      const answer = await ask(args, env);
      assert.notEqual(answer.out, last.out);
      assert.deepEqual(answer, await ask([...args, '--no-cache'], env));
    });

  const notes = (change: string): string =>
    `# ${change}\n\n\`\`\`\n$ date\nMon Mar  2 10:04:00 EST 2026\n\`\`\`\n`;
  for (const [what, change] of Object.entries({
    'an edit that keeps the size': () =>
      logs.write('zk-1/zookeeper.log', restartedAt('10:03')['zk-1/zookeeper.log']!),
    'a deleted file': () => rmSync(logs.at('zk-2/zookeeper.log')),
    'a new file': () => logs.write('zk-2/zookeeper.log', ensemble()['zk-2/zookeeper.log']!),
    'new notes': () => logs.write('notes.md', notes('Upgraded the kernel')),
    'edited notes': () => logs.write('notes.md', notes('Upgraded the switch')),
  }))
    it(`is renewed after ${what}`, async () => {
      const before = await ask(['--json']);
      change();
      const answer = await ask(['--json']);
      assert.notEqual(answer.out, before.out);
      assert.deepEqual(answer, await ask(['--json', '--no-cache']));
    });
});
