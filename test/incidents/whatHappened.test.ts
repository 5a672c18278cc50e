import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { parseArguments } from '../../server/src/terminal/arguments.ts';
import { correlate } from '../../server/src/terminal/correlate.ts';
import { gcLog, zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';

const FIXTURES = join(import.meta.dirname, '..', 'fixtures', 'incidents');

/**
 * Runs `log-lens correlate` on the first line that contains a text, and returns the output by section title.
 */
async function sectionsAround(
  path: string,
  file: string,
  text: string,
  ...options: string[]
): Promise<ReadonlyMap<string, string>> {
  const lines = readFileSync(join(path, file), 'utf8').split('\n');
  const line = lines.findIndex((candidate) => candidate.includes(text)) + 1;
  return sectionsOf(path, '--at', `${file}:${line}`, ...options);
}

async function sectionsOf(...args: readonly string[]): Promise<ReadonlyMap<string, string>> {
  let printed = '';
  await correlate(parseArguments(args), (part) => (printed += part));
  const sections = printed.split('\n\n').map((section) => section.split('\n'));
  return new Map(sections.map(([title = '', ...rows]) => [title, rows.join('\n').trimEnd()]));
}

describe('a correlation during an incident', () => {
  it('begins with what happened, and gives no clock advice if the skew is already corrected', async () => {
    const sections = await sectionsAround(
      join(FIXTURES, 'clocks-off'),
      'zk-2/zookeeper.log',
      'Exception when following the leader',
    );
    assert.match(
      sections.get('What happened') ?? '',
      /^ {2}Server 3 \(leader\) logged nothing for 15 s, .*\n {2}Why {5}The cause is not proven\.[^]*\n {2}Impact {2}No writes were possible for 17\.3 s\. Servers 1, 2, 4 and 5 lost the leader\. All rejoined within 33\.1 s\./,
    );
    assert.equal(sections.get('Clock skew'), undefined);
  });

  it('suggests --offset options if clock correction is off', async () => {
    const at = ['--at', 'zk-2/zookeeper.log:17'];
    const sections = await sectionsOf(join(FIXTURES, 'clocks-off'), ...at, '--no-clock-correction');
    assert.equal(
      sections.get('Clock skew'),
      `  zk-2: correct it with --offset zk-2=+3201ms
  zk-4: correct it with --offset zk-4=-47499ms`,
    );
  });

  it('says which server paused or froze, and gives the evidence', async () => {
    const sections = await sectionsAround(
      join(FIXTURES, 'quorum-lost'),
      'zk-3/zookeeper.log',
      'Shutdown called',
      '--all',
    );
    assert.match(
      sections.get('Pauses and freezes') ?? '',
      /^ {2}server \d did not respond for 13\.\d s: its log is silent, and server \d timed out waiting for it/,
    );
  });

  it('names the servers in the key lines that come from packet captures', async () => {
    const sample = join(FIXTURES, '../../../samples/recorded/incident');
    const sections = await sectionsAround(sample, 'zk-5/zookeeper.log', 'in LearnerHandler');
    const all = await sectionsAround(sample, 'zk-5/zookeeper.log', 'in LearnerHandler', '--all');
    assert.equal(sections.get('Traffic'), undefined, 'the Full GC is the cause, so the traffic is folded');
    assert.match(all.get('Traffic') ?? '', /server 5 → server 4: 34 packets acknowledged, no reply/);
    assert.match(
      sections.get('At this moment') ?? '',
      /^ {2}server 4 .* following the leader .*\(about server 5/,
    );
  });

  it('counts a line once if two logs of a server have it', async () => {
    const log = readFileSync(join(FIXTURES, 'clocks-off/zk-2/zookeeper.log'), 'utf8');
    const folder = new LogFolder({
      'zk-2/zookeeper.log': log,
      'zk-2/zookeeper.out': `Using config: zoo.cfg\n${log}`,
    });
    const sections = await sectionsAround(
      folder.path,
      'zk-2/zookeeper.log',
      'Exception when following the leader',
    );
    assert.deepEqual(
      sections
        .get('In time order')
        ?.match(/^ +\+.*/gm)
        ?.map((row) => row.replace(/^ +(\S+ s).* {2}\((.*) · .*/, '$1  $2')),
      ['+2.021 s  server 2 lost the connection to the leader', '+7.005 s  server 2 rejoined'],
    );
  });
});

describe('a correlation far from any incident', () => {
  it('does not report a freeze at the much later end of a quiet period', async () => {
    const sample = join(FIXTURES, '../../../samples/recorded/incident');
    const pauses =
      (await sectionsOf(sample, '--at', '17:49:10+08:00', '--all')).get('Pauses and freezes') ?? '';
    assert.deepEqual(pauses.match(/for [\d.]+ s/g), ['for 0.52 s', 'for 0.507 s']);
  });

  it('states the asked time first, and then an outage that is over', async () => {
    assert.match(
      (await sectionsOf(join(FIXTURES, 'clocks-off'), '--at', '18:36:12')).get('What happened') ?? '',
      /ZooKeeper had a quorum at this time\..* A period without writes ended/,
    );
  });

  const quiet = new LogFolder(
    Object.fromEntries(
      [1, 2, 3, 4, 5, 6, 7].map((id) => [
        `zk-${id}/zookeeper.log`,
        zookeeperLine(`10:31:0${id},000`, 'hello') + zookeeperLine('10:34:00,000', 'again'),
      ]),
    ),
  );
  const moment = [quiet.path, '--zone', 'UTC', '--at', '2023-10-24T10:32:00'];

  it('says so, and has a row for each silent server', async () => {
    const sections = await sectionsOf(...moment);
    assert.deepEqual([...sections.keys()].slice(1), ['What happened', 'At this moment']);
    assert.equal(sections.get('What happened'), "  ZooKeeper's state is unknown.");
    const rows = sections.get('At this moment')?.split('\n') ?? [];
    assert.match(
      rows[6] ?? '',
      /zk-7 +nothing logged from 53 s before to 2 min after .*zk-7.zookeeper\.log\)$/,
    );
    assert.equal(rows.length, 7);
  });

  it('lists each silent log with --all', async () => {
    const titles = [...(await sectionsOf(...moment, '--all')).keys()];
    assert.equal(titles.filter((title) => / nothing logged from .* to 2 min.* after/.test(title)).length, 7);
  });
});

it("a GC log without pauses does not rule out a freeze if the server's log is silent", async () => {
  const gc = gcLog('2023-10-24T10:31:00.000+0000') + gcLog('2023-10-24T10:33:00.000+0000');
  const folder = new LogFolder({
    'zk-1/zookeeper.log': zookeeperLine('10:31:00,000', 'LEADING') + zookeeperLine('10:32:00,000', 'LOOKING'),
    'zk-1/gc.log': gc,
    'zk-2/zookeeper.log':
      zookeeperLine('10:31:00,000', 'FOLLOWING') + zookeeperLine('10:33:00,000', 'LOOKING'),
    'zk-2/gc.log': gc,
  });
  const verdicts =
    (await sectionsAround(folder.path, 'zk-1/zookeeper.log', 'LOOKING', '--all')).get(
      'GC pauses by server',
    ) ?? '';
  assert.match(verdicts, /zk-2 +no pause .*; the server logged too little to rule out a short freeze/);
  assert.doesNotMatch(verdicts, /zk-1 .*too little/);
});
