import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { stripVTControlCharacters } from 'node:util';
import { useLineWidth } from '../../server/src/output/text.ts';
import { fitToWidth } from '../../server/src/output/wrap.ts';
import { textWidth } from '../../server/src/protocol/textWidth.ts';
import { COMMANDS, help } from '../../server/src/terminal/help.ts';
import { LogFolder } from '../support/logFolder.ts';
import { NEEDS_SHELL } from '../support/platform.ts';
import { dropsOut, logsWith } from '../support/recurringDropouts.ts';
import { runCli, shell } from '../support/terminal.ts';

const folder = new LogFolder(logsWith([400, 1_100].map(dropsOut), 3_600));

/** Runs a command on the logs, as in a terminal of 70 columns. */
async function inTerminal(...args: string[]): Promise<string> {
  const { isTTY, columns } = process.stdout;
  Object.assign(process.stdout, { isTTY: true, columns: 70 });
  try {
    return stripVTControlCharacters((await runCli([...args, '.'], { cwd: folder.path })).out);
  } finally {
    Object.assign(process.stdout, { isTTY, columns });
    useLineWidth();
  }
}

const widerThan = (width: number, text: string): string[] =>
  text.split('\n').filter((line) => textWidth(line) > width && !/^ +\$ /.test(line));

describe('output to a terminal', () => {
  it('has the block of a pipe, which repeats share', async () => {
    const out = await inTerminal('incidents');
    assert.match(
      out,
      /^2 incidents[^]*#1 {2}10:06:40 .*lost the connection[^]*When +#1 .* · #2 10:18:20[^]*Evidence/,
    );
    const piped = (await runCli(['incidents', '.'], { cwd: folder.path })).out;
    assert.equal(out.replaceAll(/\s/g, ''), piped.replaceAll(/\s/g, ''));
  });

  it('has one incident in full with --incident', async () => {
    const out = await inTerminal('incidents', '--incident', '2');
    assert.deepEqual(out.match(/^#\d|Evidence|What to do/gm), ['#2', 'Evidence', 'What to do']);
    const { code, err } = await runCli(['incidents', folder.path, '--incident', '3']);
    assert.equal(code, 2);
    assert.match(err, /--incident 3: no such number/);
  });

  it('fits the width', async () => {
    for (const args of [['incidents'], ['incidents', '--all'], ['nodes'], ['clocks']])
      assert.deepEqual(widerThan(70, await inTerminal(...args)), []);
    for (const command of [undefined, ...Object.keys(COMMANDS)])
      assert.deepEqual(widerThan(80, help(command)), []);
  });

  it('keeps commands whole, and lets no log text pass for one', () => {
    const command = `  $ ${'echo '.repeat(20)}`;
    assert.equal(fitToWidth(command, 40), command);
    assert.equal(fitToWidth(`  ${'word '.repeat(7)}end $ reboot`, 40).split('\n')[1], '   …$ reboot');
    assert.deepEqual(widerThan(40, fitToWidth(`  ${'日志'.repeat(50)}`, 40)), []);
  });

  it('has warnings after the answer, and one for many unread files', NEEDS_SHELL, async () => {
    const logs = new LogFolder(logsWith([dropsOut(400)], 3_600));
    for (const name of 'abcdef') logs.write(`${name}.log`, '07:10:11 Started by timer\n07:10:12 Finished\n');
    const { out } = await shell('log_lens incidents . 2>&1', { cwd: logs.path });
    assert.match(
      out,
      /^1 incident [^\n]*\(assumed\)\n[^]*\nlog-lens: 6 files not read: a\.log, b\.log, c\.log, 3 more/,
    );
  });
});
