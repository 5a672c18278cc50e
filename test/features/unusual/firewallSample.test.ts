import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { SAMPLES } from '../../../client/src/bundles/samples.ts';
import type { Correlation, IncidentsAnswer, Unusual } from '../../../server/src/protocol/index.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { filesOfRun } from '../../support/recordedRuns.ts';
import { runCli } from '../../support/terminal.ts';

const SAMPLE = join(import.meta.dirname, '../../../samples/recorded/firewall');
const COMMANDS = [
  'iptables -A INPUT -p tcp --dport 22 -j ACCEPT',
  'iptables -A INPUT -p tcp --dport 2181 -j ACCEPT',
  'iptables -P INPUT DROP',
];

const print = async (...args: string[]): Promise<string> =>
  (await runCli([...args, '.'], { cwd: SAMPLE })).out;
const ask = async (...args: string[]): Promise<unknown> => JSON.parse(await print(...args, '--json'));
const commandsIn = (rows: Unusual['rows'] = []): string[] =>
  rows.flatMap(({ text }) => /iptables.*/.exec(text) ?? []);

describe('the sample with a trigger', () => {
  it('has one incident, in which the leader is cut off', async () => {
    const { incidents, problems } = (await ask('incidents')) as IncidentsAnswer;
    assert.deepEqual(
      incidents.map(({ first, cause }) => [first.myid, cause.kind]),
      [[3, 'network']],
    );
    assert.deepEqual(problems, []);
  });

  it("opens at the shop's first error, from which Correlate finds the commands", async () => {
    const { log, line } = SAMPLES.firewall;
    const lines = readFileSync(join(SAMPLE, log), 'utf8').split('\n');
    assert.equal(
      lines.findIndex((text) => text.includes(' ERROR ')),
      line,
    );
    const { before } = (await ask('correlate', '--at', `${log}:${line + 1}`)) as Correlation;
    assert.deepEqual(commandsIn(before?.rows), COMMANDS);
  });

  it('lists the commands as unusual, but neither what cron runs with sudo nor steady warnings', async () => {
    const { rows } = (await ask('unusual')) as Unusual;
    assert.deepEqual(commandsIn(rows), [...COMMANDS, 'iptables -P INPUT ACCEPT']);
    assert.doesNotMatch(JSON.stringify(rows), /du -sk|declined/);
  });

  it('would list the repeated command if it came from a terminal', async () => {
    const syslog = readFileSync(join(SAMPLE, 'zk-3/syslog'), 'utf8').replaceAll(
      'monitor : ',
      '$&TTY=pts/1 ; ',
    );
    const folder = new LogFolder({ ...filesOfRun('../../samples/recorded/firewall'), 'zk-3/syslog': syslog });
    assert.match((await runCli(['unusual', '.'], { cwd: folder.path })).out, /du -sk/);
  });

  it('has the same znodes on all servers, most of them orders', async () => {
    assert.match(await print('znodes'), /^Servers 1, 2 and 3 have the same znodes\.[^]*\/shop\/orders +598 /);
  });
});
