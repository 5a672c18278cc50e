import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import { stripVTControlCharacters } from 'node:util';
import { withLinkedSteps } from '../../../server/src/features/page/linkedSteps.ts';
import { useLineWidth } from '../../../server/src/output/text.ts';
import type { IncidentsAnswer } from '../../../server/src/protocol/incidents.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { runCli } from '../../support/terminal.ts';
import { GOODBYE } from './notes.ts';

const ofServer = (myid: number, time: string, message: string, level = 'WARN'): string =>
  `2024-${time},000 [myid:${myid}] - ${level} [QuorumPeer[myid=${myid}]/0.0.0.0:2181:Follower@100] - ${message}`;
const lost = (myid: number, time: string): string =>
  ofServer(myid, time, 'Exception when following the leader');
const block = (...lines: readonly string[]): string => `\`\`\`\n${lines.join('\n')}\n\`\`\`\n\n`;

const NOTES = [
  '# The backup job starves server 2\n\nIt runs on **the same disk**,\nsee [the ticket](https://example.org/1).\n\n',
  block(lost(1, '03-01 08:00:00')),
  block(lost(2, '03-02 09:00:00')),
  block(lost(3, '03-03 10:00:00'), lost(3, '03-03 10:05:00')),
  '# Day 3\n\n',
  block(
    '[root@zk-2 12:00:00 ~]$ systemctl restart tuned',
    '[root@zk-2 12:00:05 ~]$ date',
    'Mon Mar  4 12:00:05 UTC 2024',
  ),
  block(lost(2, '03-05 02:17:00'), lost(2, '03-06 13:41:00'), lost(2, '03-07 19:28:00')),
  block(
    ofServer(2, '03-08 15:00:00', 'Follower ping() takes 3'),
    ofServer(2, '03-08 15:00:01', 'Follower ping() takes 731'),
  ),
  block('[root@zk-2 12:00:00 ~]$ reboot', 'Sat Mar  9 12:09:00 UTC 2024'),
].join('');

async function inTerminal(files: Record<string, string>, path: string, input?: string): Promise<string> {
  const { isTTY, columns } = process.stdout;
  Object.assign(process.stdout, { isTTY: true, columns: 100 });
  try {
    const options = { cwd: new LogFolder(files).path, ...(input !== undefined && { input }) };
    const { out, err } = await runCli(['incidents', path, '--zone', 'UTC'], options);
    return stripVTControlCharacters(out + err)
      .replace(/(?<=\S) {2,}/g, ' | ')
      .replace(/(?:notes(?:\.\w+)?|stdin):\d+/g, 'PLACE');
  } finally {
    Object.assign(process.stdout, { isTTY, columns });
    useLineWidth();
  }
}

describe('the summary of notes', () => {
  const expected = `7 incidents · 3 servers · from excerpts · times in UTC

#2, #5–7 | Server 2 dropped out 4 times. Cause unknown.
    When | #2 2024-03-02 09:00:00 · #5 2024-03-05 02:17:00 · #6 2024-03-06 13:41:00 ·
                #7 2024-03-07 19:28:00
    Evidence | 2024-03-02 09:00:00 | server 2 lost the connection to the leader: Exception when
                                     following the leader | (PLACE)
    What to do | Add the complete server log and the GC log of server 2 and of the leader.
                $ log-lens collect HOSTS --sudo --since 2024-03-01 --output more-logs

#3 | 2024-03-03 10:00:00 | Server 3 dropped out.
#1 | 2024-03-01 08:00:00 | Server 1 dropped out.
Also: #4

Unusual
  PLACE | Follower ping() takes 731

Went on after | systemctl restart tuned
--incident N shows one finding whole, and --all every line.
`;

  it('is the same under any name, on standard input, and without fences', async () => {
    for (const name of ['notes.md', 'notes.txt', 'notes'])
      assert.equal(await inTerminal({ [name]: NOTES }, name), expected);
    assert.equal(await inTerminal({}, '-', NOTES), expected);
    assert.equal(await inTerminal({ 'notes.txt': NOTES.replaceAll('```\n', '') }, 'notes.txt'), expected);
  });

  it('is not written for notes that are too large', async () =>
    assert.match(
      await inTerminal({ 'notes.txt': NOTES.repeat(3_000) }, 'notes.txt'),
      /notes can be up to 4 MiB/,
    ));

  it('is not written for notes with too many blocks', async () =>
    assert.match(
      await inTerminal({ 'notes.md': '```\nLOOKING\n```\n'.repeat(2_001) }, 'notes.md'),
      /notes can have up to 2000 code blocks/,
    ));
});

describe('a report', () => {
  async function reportOn(files: Record<string, string>, path: string): Promise<string> {
    const folder = new LogFolder(files);
    await runCli(['report', path, '--output', folder.at('report.md')], { cwd: folder.path });
    return readFileSync(folder.at('report.md'), 'utf8');
  }

  it('begins with the heading and the first paragraph of the notes', async () =>
    assert.match(
      await reportOn({ 'notes.txt': NOTES }, 'notes.txt'),
      /^# The backup job starves server 2\n\nIt runs on the same disk, see the ticket\.\n\n7 incidents[^]*Server 2 dropped out 4 times/,
    ));

  it('says that it is from excerpts, and counts no writer that may be one of the other servers', async () => {
    const notes = `${NOTES}\n\`\`\`\n${GOODBYE}\n\`\`\`\n`;
    assert.match(await reportOn({ 'notes.md': notes }, 'notes.md'), / · 3 servers · from excerpts · /);
  });

  it('does not begin with a README that lies next to the logs', async () =>
    assert.match(
      await reportOn(
        {
          'README.md': '# Collector\n\nRun it as root.\n',
          'zookeeper.log': `${lost(1, '03-01 08:00:00')}\n`,
        },
        '.',
      ),
      /^# Server 1 dropped out/,
    ));
});

describe('excerpts', () => {
  async function answerTo(input: string): Promise<IncidentsAnswer> {
    return JSON.parse((await runCli(['incidents', '-', '--json'], { input })).out) as IncidentsAnswer;
  }

  it('begin at a step back in time, which is then no step of the clock', async () => {
    const probe = (time: string): string =>
      ofServer(1, `03-01 ${time}`, 'Processing ruok command from /127.0.0.1:4000', 'INFO');
    const { problems } = await answerTo(
      ['08:00:00', '08:01:00', '08:00:20', '08:00:30'].map(probe).join('\n'),
    );
    assert.deepEqual(problems, []);
  });

  it('keep their request for the logs as the next step of the summary page', async () => {
    const { summary } = withLinkedSteps({ summary: await answerTo(NOTES) });
    assert.match(summary.summary[0]?.cause.steps?.[0]?.words ?? '', /^Add the complete server log/);
  });

  it('do not turn a log file into notes by quoting a fence', async () => {
    const log = `${lost(1, '03-01 08:00:00')}\n\nA client sent this:\n${block(lost(2, '03-01 09:00:00'))}`;
    const { out } = await runCli(['detect', 'zookeeper.log'], {
      cwd: new LogFolder({ 'zookeeper.log': log }).path,
    });
    assert.doesNotMatch(out, /notes/);
  });
});
