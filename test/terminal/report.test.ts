import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import * as fc from 'fast-check';
import { isUnchangedReport } from '../../server/src/features/report/checksum.ts';
import type { Report } from '../../server/src/protocol/report.ts';
import { incident, ServerLog } from '../support/ensemble.ts';
import { LogFolder } from '../support/logFolder.ts';
import { NEEDS_SHELL, withSlashes } from '../support/platform.ts';
import { tarball } from '../support/tarball.ts';
import { type CommandResult, runCli, shell } from '../support/terminal.ts';

/** The `incident` logs, plus an exception for server 8's lost leader whose message contains HTML. */
const logs = {
  ...incident,
  'node8/log/zookeeper.log': incident['node8/log/zookeeper.log'].replace(
    'following the leader\n',
    'following the leader\njava.net.SocketTimeoutException: Read timed out <img src=x onerror=alert(1)>\n',
  ),
};
const folder = new LogFolder(logs);

/** Writes a report next to the logs, and reads it back. */
async function writeReport(
  output: string,
  ...options: string[]
): Promise<CommandResult & { readonly text: string }> {
  const result = await runCli(['report', '.', '--zone', '+08:00', ...options, '--output', output], {
    cwd: folder.path,
  });
  return { ...result, text: readFileSync(join(folder.path, output), 'utf8') };
}

describe('log-lens report', () => {
  it('does not call an observer a follower in the legend', async () => {
    const output = join(folder.path, 'observers.html');
    await runCli(['report', 'test/fixtures/observers', '--output', output]);
    assert.match(readFileSync(output, 'utf8'), />follower\/observer</);
    assert.match((await writeReport('voters.html')).text, />follower</);
  });

  it('draws a server that dropped out, also without its log', async () => {
    const { path: cwd } = new LogFolder({ 'node9/zookeeper.log': logs['node9/zookeeper.log'] });
    await runCli(['report', '.', '--output', 'report.html'], { cwd });
    assert.match(readFileSync(join(cwd, 'report.html'), 'utf8'), />Server 8<\/t(?:ext|span)>/);
  });

  it('shortens the paths in archives to names that --at accepts, and lists the full ones', async () => {
    const archiveOf = (host: string, log: string): Promise<Buffer> =>
      tarball({ [`${host}/var/log/zookeeper/zookeeper.log`]: Buffer.from(log) });
    const { path: cwd } = new LogFolder({
      'node8.tar': await archiveOf('node8', logs['node8/log/zookeeper.log']),
      'node9.tar': await archiveOf('node9', logs['node9/zookeeper.log']),
    });
    await runCli(['report', '.', '--output', 'report.md'], { cwd });
    const [body = '', appendix = ''] = readFileSync(join(cwd, 'report.md'), 'utf8').split(/^#+ Appendix/m);
    assert.doesNotMatch(body, /\.tar/);
    assert.match(appendix, /node8\.tar\\!\/node8\/var\/log\/zookeeper\/zookeeper\.log/);
    const [place = ''] = /node8\/zookeeper\.log:\d+/.exec(body) ?? [];
    assert.equal((await runCli(['correlate', '.', '--at', place], { cwd })).code, 0);
  });

  it('writes an incident as Markdown, with its evidence and what to do', async () => {
    const { code, out, text } = await writeReport('report.md', '--incident', '1');
    assert.equal(code, 0);
    assert.match(out, /^report\.md: Server 8 lost the connection to the leader\n/);
    assert.match(
      text,
      /^# Server 8 lost the connection to the leader\n\n1 incident · logs of 2 servers · 2023-10-24 10:32:\d\d to 10:32:\d\d · .*times in \+08:00\n\n\*\*Why:\*\* Cause unknown\.\n\n\*\*Impact:\*\* Server 8 is still outside .* ZooKeeper kept its quorum\./,
    );
    assert.match(text, /\n- Server 8 · node8 · 10\.255\.0\.141: /);
    assert.match(text, /\n## Evidence\n[^#]*\n## What to do\n\n1\. \w/);
    assert.doesNotMatch(text, /(?:cause|end) \|/);
    assert.match(
      text,
      /\n\| 10:32:31\.687 \| server 8 .*`node8\/log\/zookeeper\.log:10` \| `Read timed out .*` \|\n/,
    );
  });

  it('writes HTML that escapes log text and loads nothing', async () => {
    const { text } = await writeReport('report.html');
    assert.match(text, /Read timed out &#60;img src=x onerror=alert\(1\)&#62;/);
    assert.doesNotMatch(text, /<(?:img|script|link|iframe)|https?:/);
  });

  it('reports the retransmissions on a lost connection', async () => {
    const begin = Date.parse('2023-10-24T10:32:20+08:00') / 1000;
    const sockets = [3, 3, 4, 4, 6].map(
      (count, second) =>
        `tcp,Hostname=zk-9,LocalAddr=10.255.0.143:2888,PeerAddr=10.255.0.141:41168,Process=java RetransTotal=${count} ${begin + second}\n`,
    );
    const withTcpmon = new LogFolder({ ...logs, 'node9/tcpmon.txt': sockets.join('') });
    const cwd = withTcpmon.path;
    const { code } = await runCli(['report', '.', '--zone', '+08:00', '--output', 'report.md'], { cwd });
    assert.equal(code, 0);
    assert.match(
      readFileSync(join(cwd, 'report.md'), 'utf8'),
      /\n### Connections\n\n- Server 8 lost its leader \(server 9 → server 8: 2 TCP retransmissions; server 8 → server 9: the data does not show what happened\)\.\n/,
    );
  });

  it('writes JSON for a time range, with 1-based lines', async () => {
    const { code, text } = await writeReport(
      'report.json',
      '--from',
      '2023-10-24T10:32:00',
      '--to',
      '2023-10-24T10:32:40',
    );
    assert.equal(code, 0);
    const { incidents, servers, clocks } = JSON.parse(text) as Report;
    assert.deepEqual(
      incidents.map(({ number }) => number),
      [1],
    );
    assert.deepEqual(
      servers.map(({ myid, lines }) => [myid, lines[0]?.line]),
      [
        [8, 10],
        [9, undefined],
      ],
    );
    assert.deepEqual(
      clocks.map(({ zone }) => zone),
      ['+08:00', '+08:00'],
    );
  });

  it('reports usage errors, and never overwrites a log', async () => {
    const errorOf = async (...args: string[]): Promise<string> => {
      const { code, err } = await runCli(['report', '.', '--zone', '+08:00', ...args], { cwd: folder.path });
      return `${code} ${err}`;
    };
    const quiet = new ServerLog(1, '10.0.0.1:2181').start('10:00:00,000', 'zk-1').text;
    const log = new LogFolder({ 'zookeeper.md': quiet });
    assert.equal(
      await errorOf(),
      '2 log-lens: report: specify an output file, such as --output incident.html\n',
    );
    assert.equal(
      await errorOf('--output', 'report.pdf'),
      '2 log-lens: --output report.pdf: the file name must end in .html, .md or .json\n',
    );
    assert.equal(
      await errorOf('--incident', '7', '--output', 'report.html'),
      '1 log-lens: There is no incident 7. Incidents found: 1.\n',
    );
    const file = join(log.path, 'zookeeper.md');
    const { code, err } = await runCli(['report', file, '--output', file]);
    assert.deepEqual(
      [code, err.split('\n').at(-2)],
      [
        2,
        `log-lens: --output ${withSlashes(file)}: the file exists, and is not an unchanged report. Choose another name, or delete it`,
      ],
    );
    assert.equal(readFileSync(file, 'utf8'), quiet);
  });
});

it('a failed write keeps the earlier report', NEEDS_SHELL, async () => {
  const output = new LogFolder({});
  await runCli(['report', folder.path, '--output', output.at('report.html')]);
  const earlier = readFileSync(output.at('report.html'), 'utf8');
  const { code, err } = await shell(`ulimit -f 1; log_lens report "${folder.path}" --output report.html`, {
    cwd: output.path,
  });
  assert.deepEqual([code, readdirSync(output.path)], [2, ['report.html']]);
  assert.match(err, /cannot write the file/);
  assert.equal(readFileSync(output.at('report.html'), 'utf8'), earlier);
});

describe('--output', () => {
  const write = async (file: string): Promise<number | null> =>
    (await runCli(['report', folder.path, '--output', file])).code;

  it('replaces an earlier report, and an empty file', async () => {
    const output = new LogFolder({ 'report.md': '' });
    for (const name of ['report.md', 'report.html', 'report.json'])
      assert.deepEqual([await write(output.at(name)), await write(output.at(name))], [0, 0], name);
  });

  it('replaces a report in another language', NEEDS_SHELL, async () => {
    const file = new LogFolder({}).at('report.md');
    await shell(`log_lens report "${folder.path}" --output "${file}" --language zh-cn`);
    assert.match(readFileSync(file, 'utf8'), /附录/);
    assert.equal(await write(file), 0);
  });

  it('sees any edit of one byte, in every format', async () => {
    const output = new LogFolder({});
    for (const name of ['report.md', 'report.html', 'report.json']) {
      await write(output.at(name));
      const report = readFileSync(output.at(name));
      assert.ok(isUnchangedReport(report), name);
      const offsets = fc.oneof(
        fc.nat(report.length - 1),
        fc.nat(120).map((back) => report.length - back),
      );
      const edits = fc.property(offsets, fc.nat(1), fc.uint8Array({ maxLength: 1 }), (at, removed, added) => {
        const edited = Buffer.concat([report.subarray(0, at), added, report.subarray(at + removed)]);
        assert.equal(isUnchangedReport(edited), edited.equals(report));
      });
      await fc.assert(edits, { seed: Number(process.env['SEED'] ?? 1), numRuns: 1_000 });
    }
  });

  it('leaves any other file alone', async () => {
    const output = new LogFolder({});
    await write(output.at('report.md'));
    const report = readFileSync(output.at('report.md'), 'utf8');
    const files = {
      'notes.md': '# Outage\n\nTwo days of notes.\n',
      'post-mortem.md': '# Outage\n\n3 May · storage\n\n## Appendix\n\n### Who was paged\n',
      'pasted-report.md': `# Outage\n\nTwo days of notes.\n\nThen:\n\n${report}`,
      'continued-report.md': `${report}\n[server 1](zk-1/zookeeper.log#L3)\n\`\`\`\nA line\n\`\`\`\n`,
      'concluded.md': `${report}\n## Our conclusions\n`,
      'corrected.md': report.replace('# ', '# Draft: '),
      'without-checksum.md': report.replace(/\n<!--.*\n$/, ''),
      'with-appendix.md': '# Postmortem\n\n2026-03-02, storage\n\n## Appendix\n\nSee the ticket.\n',
      'index.html': '<!doctype html>\n<title>Runbook</title>\n',
      'package.json': '{}\n',
    };
    const users = new LogFolder(files);
    for (const [name, text] of Object.entries(files))
      assert.deepEqual([await write(users.at(name)), readFileSync(users.at(name), 'utf8')], [2, text], name);
  });
});
