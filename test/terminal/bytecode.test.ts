import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import {
  appendFileSync,
  chownSync,
  cpSync,
  existsSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, it } from 'node:test';
import { randomInt, seeded } from '../log/random.ts';
import { bundle } from '../support/bundles.ts';
import { followerPauses } from '../support/faults.ts';
import { LogFolder } from '../support/logFolder.ts';
import { type CommandResult, runCli } from '../support/terminal.ts';

const logs = new LogFolder();
for (const [name, content] of Object.entries(followerPauses)) logs.write(name, content);

const run = (cache: string, ...args: string[]): Promise<CommandResult> =>
  runCli(args, { cwd: logs.path, env: { LOG_LENS_CACHE: cache } });

describe('the saved bytecode', () => {
  it('changes no answer, and is replaced if it is damaged', async () => {
    const cache = new LogFolder().path;
    const path = join(cache, 'bytecode');
    const first = await run(cache, 'nodes', '.');
    assert.match(first.out, /follower/);
    const saved = readFileSync(path);
    assert.deepEqual(await run(cache, 'nodes', '.', '--no-cache'), first);
    assert.deepEqual(readFileSync(path), saved);

    const random = seeded(162);
    const flipped = Buffer.from(saved);
    for (let count = 0; count < 200; count++) flipped[randomInt(random, 1_000, saved.length - 1)]! ^= 0x55;
    for (const damaged of [flipped, saved.subarray(0, 3)]) {
      writeFileSync(path, damaged);
      assert.deepEqual(await run(cache, 'nodes', '.'), first);
      assert.notDeepEqual(readFileSync(path), damaged);
    }
  });

  it('is replaced after an update, and so is the cached answer', () => {
    const [cache, installed] = [new LogFolder(), new LogFolder()];
    const dist = dirname(bundle('cli.js'));
    cpSync(dist, installed.at('dist'), { recursive: true, filter: (path) => !path.endsWith('.map') });
    const ask = (): string[] => {
      const env = { ...process.env, LOG_LENS_CACHE: cache.path };
      execFileSync(process.execPath, [installed.at('dist/cli.js'), 'incidents', '.'], {
        cwd: logs.path,
        env,
      });
      return readdirSync(cache.path).map((name) => `${name} ${statSync(cache.at(name)).ino}`);
    };
    const before = ask();
    appendFileSync(installed.at('dist/command.js'), '// Another build\n');
    const added = ask().filter((entry) => !before.includes(entry));
    assert.deepEqual(added.map((entry) => /bytecode|result/.exec(entry)?.[0]).sort(), ['bytecode', 'result']);
  });

  it("is not used if it is another user's", { skip: process.geteuid?.() !== 0 }, async () => {
    const cache = new LogFolder().path;
    const path = join(cache, 'bytecode');
    await run(cache, 'nodes', '.');
    chownSync(path, 1234, 1234);
    await run(cache, 'nodes', '.');
    assert.equal(statSync(path).uid, 0);
  });

  it('is not written with --no-cache, or to decode an id', async () => {
    const cache = join(new LogFolder().path, 'cache');
    await run(cache, 'nodes', '.', '--no-cache');
    await run(cache, 'session', '0x2001776d0d90000');
    assert.equal(existsSync(cache), false);
  });

  it('is left out if its folder cannot be made', async () => {
    const folder = new LogFolder();
    folder.write('file', '');
    const { code, err } = await run(join(folder.path, 'file', 'cache'), 'nodes', '.');
    assert.equal(code, 0, err);
    assert.deepEqual(readdirSync(folder.path), ['file']);
  });
});
