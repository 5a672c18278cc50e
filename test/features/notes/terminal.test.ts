import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { IncidentsAnswer } from '../../../server/src/protocol/incidents.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { runCli } from '../../support/terminal.ts';
import { FULL_GC, GOODBYE, LOST_LEADER, NOTES, positionOf, TIMED_OUT } from './notes.ts';

/** Formats each record of some notes as `line node format time`. */
async function recordsOf(notes: string | Uint8Array): Promise<string[]> {
  const folder = new LogFolder();
  folder.write('notes.md', notes);
  const { out } = await runCli(['records', 'notes.md'], { cwd: folder.path });
  return out
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line) as { line: number; node: string; format: string; time: string })
    .map(
      ({ line, node, format, time }) =>
        `${line} ${node} ${format} ${new Date(time).toISOString().slice(11, 23)}`,
    );
}

describe('Markdown notes in the terminal', () => {
  const expected = [
    `${positionOf(TIMED_OUT).line + 1} zk-c zookeeper 01:15:12.040`,
    `${positionOf(GOODBYE).line + 1} zk-c zookeeper 01:15:12.042`,
    `${positionOf(LOST_LEADER).line + 1} zk-b zookeeper 01:15:12.310`,
    `${positionOf(FULL_GC).line + 1} zk-b gc 01:15:01.900`,
  ];

  it('give records with the line numbers of the notes, and the hosts named in shell prompts', async () =>
    assert.deepEqual(await recordsOf(NOTES), expected));

  it('give the same records in Windows encodings and line endings', async () => {
    const windows = `\uFEFF${NOTES.replaceAll('\n', '\r\n')}`;
    assert.deepEqual(await recordsOf(windows), expected);
    assert.deepEqual(await recordsOf(Buffer.from(windows, 'utf16le')), expected);
  });

  it('may mix layouts and formats in one block', async () => {
    const kafka =
      '[2024-03-05 09:16:00,000] WARN Exception when following the leader (org.apache.zookeeper.server.quorum.Learner)';
    const records = await recordsOf(
      ['```', 'ops@zk-b:~$ cat all', LOST_LEADER, FULL_GC, kafka, '```'].join('\n'),
    );
    assert.deepEqual(records, [
      '3 zk-b zookeeper 01:15:12.310',
      '4 zk-b gc 01:15:01.900',
      '5 zk-b zookeeper 01:16:00.000',
    ]);
  });

  const incidentsIn = async (
    files: Record<string, string>,
    ...paths: string[]
  ): Promise<[string[], string]> => {
    const { out, err } = await runCli(['incidents', '--json', ...paths], { cwd: new LogFolder(files).path });
    const { incidents } = JSON.parse(out) as IncidentsAnswer;
    return [incidents.map(({ first }) => `server ${first.myid}`), err];
  };
  const QUIET_LOG =
    '2024-03-06T10:00:00,000 [myid:1] - INFO  [main:QuorumPeerConfig@137] - Reading configuration from: /etc/zoo.cfg\n';

  it('give their incidents when they are passed as an argument, whatever else is in the folder', async () => {
    const [incidents] = await incidentsIn({ 'notes.md': NOTES, 'zookeeper.log': QUIET_LOG }, 'notes.md');
    assert.deepEqual(incidents, ['server 2']);
  });

  it('give no incidents when they are merely in a folder of logs', async () => {
    const [incidents] = await incidentsIn({ 'notes.md': NOTES, 'zookeeper.log': QUIET_LOG }, '.');
    assert.deepEqual(incidents, []);
  });

  it('name a client in the layout of a server, whose connection was lost just before the dropout', async () => {
    const timedOut =
      '2024-03-05T09:15:09,100 [myid:] - WARN  [main-SendThread(10.7.0.12:2181):ClientCnxn$SendThread@1190] - Client session timed out, have not heard from server in 4002ms for sessionid 0x2001776d0d90001';
    const notes = ['On the follower:', '', LOST_LEADER, '', 'In the shell:', '', timedOut].join('\n');
    const { out } = await runCli(['incidents', 'notes.md'], {
      cwd: new LogFolder({ 'notes.md': notes }).path,
    });
    assert.match(out, /^1 incident · 1 server /);
    assert.match(out.replaceAll(/\s+/g, ' '), / Client at line 7 lost its connection\./);
  });

  it('are reported as ignored if server logs are passed too', async () => {
    const [, warnings] = await incidentsIn(
      { 'notes.md': NOTES, 'zookeeper.log': QUIET_LOG },
      'notes.md',
      'zookeeper.log',
    );
    assert.match(warnings, /notes\.md: excerpts ignored, because server logs were found/);
  });
});
