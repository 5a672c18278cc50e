import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import type { Correlation, NodesAnswer } from '../../../server/src/protocol/index.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { runCli } from '../../support/terminal.ts';
import { FULL_GC, GOODBYE, LOST_LEADER, positionOf } from './notes.ts';

const block = (...lines: readonly string[]): string => `\`\`\`\n${lines.join('\n')}\n\`\`\`\n\n`;

const shortGc = (time: string): string =>
  `[2024-03-05T${time}.000+0800][5.000s][info][gc] GC(1) Pause Young (Allocation Failure) 100M->20M(300M) 3.000ms`;
const SURROUNDING_GCS = [shortGc('09:14:00'), shortGc('09:16:00')];

async function runOnNotes(notes: string, ...args: readonly string[]): Promise<string> {
  const folder = new LogFolder();
  folder.write('notes.md', notes);
  return (await runCli([...args, 'notes.md'], { cwd: folder.path })).out;
}

const correlate = (notes: string, ...args: readonly string[]): Promise<string> =>
  runOnNotes(notes, 'correlate', '--at', `notes.md:${positionOf(LOST_LEADER, notes).line + 1}`, ...args);

async function verdictsIn(notes: string): Promise<string[]> {
  const { gc = [] } = JSON.parse(await correlate(notes, '--json')) as Correlation;
  return gc.map(({ node, verdict, words }) => `${node} ${verdict}: ${words}`);
}

describe('GC lines that are pasted into notes', () => {
  it('do not rule out a pause between them', async () =>
    assert.deepEqual(
      await verdictsIn(block('ops@zk-b:~$', LOST_LEADER) + block('ops@zk-b:~$', ...SURROUNDING_GCS)),
      ['zk-b unknown: the notes quote only some lines of the GC log'],
    ));

  it('show a pause', async () => {
    const [verdict] = await verdictsIn(block('ops@zk-b:~$', LOST_LEADER) + block('ops@zk-b:~$', FULL_GC));
    assert.match(verdict ?? '', /^zk-b paused: 10\.4 s Full GC/);
  });
});

describe('excerpts that identify no server', () => {
  const notes =
    block('ops@zk-b:~$', LOST_LEADER) +
    block(GOODBYE) +
    block('me@laptop:~$', ...SURROUNDING_GCS) +
    block(FULL_GC);

  it('are not listed as servers', async () => {
    const { nodes, others } = JSON.parse(await runOnNotes(notes, 'nodes', '--json')) as NodesAnswer;
    assert.deepEqual(
      nodes.map(({ name }) => name),
      ['zk-b'],
    );
    assert.equal(others.length, 3);
    assert.match(await runOnNotes(notes, 'nodes'), /unidentified servers\n {2}notes\.md:7\n/);
  });

  it('are listed in the GC results of a correlation only if they show a pause', async () =>
    assert.deepEqual(
      (await verdictsIn(notes)).map((verdict) => verdict.split(':')[0]),
      ['excerpt at line 17 paused', 'zk-b unknown'],
    ));

  it('are named by their line in the notes', async () =>
    assert.match(
      await correlate(notes, '--all'),
      /^server at line 7 · notes\.md:7 .*the last quoted entry$/m,
    ));
});

it('the report on a pasted dropout has no end or duration, and claims nothing about the quorum', async () => {
  const folder = new LogFolder();
  folder.write('notes.md', block(LOST_LEADER));
  await runCli(['report', 'notes.md', '--output', 'report.md'], { cwd: folder.path });
  const report = readFileSync(folder.at('report.md'), 'utf8');
  assert.match(report, /\| server 2 \| 09:15:12\.310 \| unknown \| unknown \|/);
  assert.deepEqual(report.match(/quorum[^.]*/gi), ['quorum state unknown']);
});
