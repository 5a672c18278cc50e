import assert from 'node:assert/strict';
import { appendFileSync, readdirSync, readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import { type BrokersOptions, FAILURES, writeBrokers } from '../../scripts/bench/brokers.mjs';
import { isLog, orGenericLog } from '../../server/src/files/logFile.ts';
import { openLogFile } from '../../server/src/files/openLogFile.ts';
import { readOnce } from '../../server/src/files/passResults.ts';
import type { DatedClientLine } from '../../server/src/log/clientEvent.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const LOGS = 'broker-1/logs';

function broker(options: Partial<BrokersOptions> = {}): { folder: LogFolder; attempts: number } {
  const folder = new LogFolder();
  return { folder, attempts: writeBrokers(folder.path, { brokers: 1, hours: 6, downHours: 2, ...options }) };
}

const ask = async ({ path }: LogFolder, ...args: string[]): Promise<string> =>
  (await runCli([...args, '.', '--zone', 'UTC', '--no-cache'], { cwd: path })).out;

const countIn = (answer: string, label = 'Connection refused'): string | undefined =>
  new RegExp(`^Client: \\W?${label}\\W? +(\\S+)`, 'm').exec(answer)?.[1];

const serverLogsOf = (folder: LogFolder): string[] =>
  readdirSync(folder.at(LOGS))
    .filter((name) => name.startsWith('server.log'))
    .sort((a, b) => Number(a === 'server.log') - Number(b === 'server.log') || a.localeCompare(b))
    .map((name) => readFileSync(folder.at(`${LOGS}/${name}`), 'utf8'));

async function keptLines(folder: LogFolder, name: string): Promise<readonly DatedClientLine[]> {
  const log = orGenericLog(await openLogFile(folder.uri(name)));
  assert.ok(isLog(log));
  return (await readOnce(log, 'clientLines')).lines;
}

describe('hours of retries', () => {
  for (const [index, failure] of FAILURES.entries())
    it(`are one disruption with all of its attempts: ${failure}`, async () => {
      const layout = index % 2 === 0 ? 'kafka' : 'level-first';
      const { folder, attempts } = broker({ failure, layout, gzip: index === 1 });
      const answer = await ask(folder, 'incidents', '--all');
      assert.match(answer, /^1 problem/);
      assert.doesNotMatch(answer, /Incomplete|\d times|twice/);
      if (failure === 'timeouts') assert.equal(countIn(answer, 'have not heard from server'), `${attempts}`);
      else if (failure !== 'no-quorum') assert.equal(countIn(answer), `${attempts}`);
      assert.ok((await keptLines(folder, `${LOGS}/server.log`)).length < 60);
    });

  it('are counted exactly in a time range that cuts them', async () => {
    const { folder } = broker();
    const inRange = serverLogsOf(folder)
      .join('')
      .match(/^\[2026-03-02 (?:04:[345]|05:[01]).*refused/gm);
    const answer = await ask(folder, 'incidents', '--all', '--from', '04:30:00.000', '--to', '05:19:59.999');
    assert.equal(countIn(answer), `${inRange?.length}`);
  });

  it('are counted once if the console has them too', async () => {
    const { folder, attempts } = broker();
    const lines = serverLogsOf(folder).join('');
    folder.write(`${LOGS}/kafkaServer.out`, lines.replace(/^\[(.{23})\] (\w+)/gm, '$2 $1 [main]'));
    assert.equal(countIn(await ask(folder, 'incidents', '--all')), `${attempts}`);
  });

  it('explain a line in their middle', async () => {
    const { folder } = broker();
    assert.match(await ask(folder, 'correlate', '--at', `${LOGS}/server.log:3000`), /lost its connection/);
  });

  it('keep a different failure, and the attempts around it', async () => {
    const { folder } = broker();
    const lines = (serverLogsOf(folder).at(-1) ?? '').split('\n');
    const changed = lines.findIndex((line, index) => index > 3_000 && line.includes('refused'));
    lines[changed] = lines[changed]?.replace('Connection refused', 'No route to host') ?? '';
    folder.write('app.log', lines.join('\n'));
    const kept = await keptLines(folder, 'app.log');
    assert.equal(kept.find(({ line }) => line === changed)?.failure, 'unreachable');
    assert.ok(kept.filter(({ line }) => Math.abs(line - changed) <= 8).length >= 16);
  });

  it('are not joined across a silence', async () => {
    const { folder } = broker({ downHours: 1 });
    const text = serverLogsOf(folder).at(-1) ?? '';
    folder.write(`${LOGS}/server.log`, text.replace(/^\[2026-03-02 05:[34].*\n/gm, ''));
    const ends = (await keptLines(folder, `${LOGS}/server.log`)).map(({ stamp, repeats }) =>
      [stamp, stamp + (repeats?.at(-1) ?? 0)].map((at) => new Date(at).getUTCMinutes() < 30),
    );
    assert.ok(ends.every(([first, last]) => first === last));
  });

  it('stay as they are if they last only minutes', async () => {
    const { folder } = broker({ downHours: 1 });
    const lines = (serverLogsOf(folder).at(-1) ?? '').split('\n').slice(0, 500);
    folder.write('app.log', lines.join('\n'));
    assert.ok((await keptLines(folder, 'app.log')).every(({ repeats }) => !repeats));
  });
});

describe("the limit on a client's lines", () => {
  it('holds for all of its rotated files together, and is named', async () => {
    const { folder } = broker({ downHours: 1 });
    for (const hour of [0, 1, 2, 3, 4]) {
      const line = `[2026-03-02 0${hour}:59:00,000] INFO Client environment:zookeeper.version=3.8.4 (x.ZooKeeper)\n`;
      const start = `[2026-03-02 0${hour}:59:00,000] WARN SASL configuration failed: without SASL authentication (x.Cnxn)\n`;
      appendFileSync(folder.at(`${LOGS}/server.log.2026-03-02-0${hour}`), (line + start).repeat(17_000));
    }
    const answer = (await ask(folder, 'incidents')).replace(/\s+/g, ' ');
    assert.match(answer, /Incomplete: .*too many ZooKeeper client lines/);
  });
});
