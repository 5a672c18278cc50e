import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { timeline } from '../../server/src/features/timeline/timeline.ts';
import type { IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import { openPaths } from '../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const fenced = (...blocks: string[]): string =>
  blocks.map((block) => `\`\`\`\n${block}\n\`\`\`\n`).join('\n');
const goodbye = (day: number, host: string, myid = ''): string =>
  `2026-03-0${day} 10:00:00,250 [myid:${myid}] - WARN  [LearnerHandler-/${host}:40100:LearnerHandler@630] - ******* GOODBYE /${host}:40100 ********`;
const warning = (day: number, message = 'Exception when following the leader'): string =>
  `2026-03-0${day} 10:00:00,400 [myid:2] - WARN  [QuorumPeer[myid=2](plain=10.9.0.2:2181)(secure=disabled):Follower@100] - ${message}`;

const NOTES = fenced(
  goodbye(1, '10.9.0.2'),
  goodbye(1, '10.9.0.2'),
  [1, 2, 3].map((day) => warning(day)).join('\n'),
  [4, 5].map((day) => goodbye(day, '10.9.0.3', '2')).join('\n'),
  warning(7, 'Follower ping() takes 350'),
);

const printed = async (notes: string, command: string, ...options: string[]): Promise<string> =>
  (
    await runCli([command, 'notes.md', '--zone', '+02:00', ...options], {
      cwd: new LogFolder({ 'notes.md': notes }).path,
    })
  ).out;

describe('the answers about notes', () => {
  it('have the same unusual line', async () => {
    for (const command of ['incidents', 'unusual'])
      assert.match(await printed(NOTES, command), /Unusual[^]*ping\(\) takes 350/);
  });

  it('take a line that is quoted twice for one server', async () => {
    const { ensembles } = JSON.parse(await printed(NOTES, 'incidents', '--json')) as IncidentsAnswer;
    assert.equal(ensembles[0]?.servers.filter(({ node }) => node.includes('at line')).length, 1);
  });

  it('have no lane for an excerpt that may be from any server', async () => {
    const { snapshot } = await openPaths(
      [new LogFolder({ 'notes.md': NOTES }).at('notes.md')],
      DEFAULT_SETTINGS,
    );
    assert.deepEqual(
      (await timeline(snapshot))?.lanes.map(({ myid }) => myid),
      [2],
    );
  });

  it('say that the server which drops out also lost others as their leader', async () => {
    assert.match(await printed(NOTES, 'incidents'), /Server 2 was also the leader in 2 unexplained/);
  });

  it('include a pasted packet only if its port and its time match', async () => {
    const isFound = async (row: string): Promise<boolean> =>
      (await printed(`${NOTES}\n${fenced(row)}`, 'correlate', '--at', 'notes.md:2')).includes(
        'a packet of this connection',
      );
    const row = (time: string, port = 40_100): string =>
      `71\t${time}\t10.9.0.3\t10.9.0.2\tTCP\t66\t2888 → ${port} [FIN, ACK] Seq=9 Ack=4 Len=0`;
    assert.ok(await isFound(row('08:00:00.250')));
    assert.ok(await isFound('10:00:00.250113 IP 10.9.0.3.2888 > 10.9.0.2.40100: Flags [F.], length 0'));
    for (const other of [row('08:00:00.250', 40_102), row('08:10:00.250'), row('2026-03-02 08:00:00.250')])
      assert.ok(!(await isFound(other)), other);
  });
});
