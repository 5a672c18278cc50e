import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import type { Correlation, Incident, IncidentsAnswer } from '../../server/src/protocol/index.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const FIXTURES = join(import.meta.dirname, '../fixtures');
const SLOW = join(FIXTURES, 'stalledDisks/slow');

const incidentsIn = async (folder: string): Promise<Incident[]> =>
  (JSON.parse((await runCli(['incidents', folder, '--zone', 'UTC', '--json'])).out) as IncidentsAnswer)
    .incidents;

/** Copies the logs of a folder, applies a change to each, and returns the new folder. */
const modifiedCopy = (folder: string, change: (log: string) => string): string =>
  new LogFolder(
    Object.fromEntries(
      [1, 2, 3].map((id) => {
        const name = `zk-${id}/zookeeper.log`;
        return [name, change(readFileSync(join(folder, name), 'utf8'))];
      }),
    ),
  ).path;

describe('a disk that stalls', () => {
  it('is the cause, although its server logs nothing meanwhile', async () => {
    assert.deepEqual(
      (await incidentsIn(SLOW)).map(({ cause, title }) => [cause.kind, cause.words, title]),
      [
        ['disk', 'fsync took 7 s', 'Slow fsync · server 1'],
        ['disk', 'fsync took 7 s', 'Slow fsync · 2 servers'],
        ['disk', 'fsync took 6 s', 'Slow fsync 3× · server 3'],
      ],
    );
  });

  it("is found from its server's log alone", async () => {
    const [first] = await incidentsIn(join(SLOW, 'zk-1'));
    assert.equal(first?.title, 'Slow fsync · server 1');
  });

  it("has the slow fsync and the leader's timeout as evidence", async () => {
    const [first] = await incidentsIn(SLOW);
    assert.deepEqual(
      first?.lines.map(({ title }) => title),
      [
        'fsync on server 1 took 7 s, logged at its end',
        'server 3 (leader) timed out waiting for an ACK from server 1',
        'server 1 found the leader, and joined 2.5 s later',
      ],
    );
  });

  it('is not shown as a freeze in a correlation', async () => {
    const { out } = await runCli(['correlate', SLOW, '--zone', 'UTC', '--at', '19:10:50', '--json']);
    assert.deepEqual((JSON.parse(out) as Correlation).still, []);
  });

  it("is the cause even if the servers' clocks differ slightly", async () => {
    const late = modifiedCopy(SLOW, (log) =>
      log.replace(/^(2026-12-25 19:10:50),29(\d \[myid:3\])/gm, '$1,09$2'),
    );
    assert.equal((await incidentsIn(late))[0]?.cause.kind, 'disk');
  });

  it('is not blamed if the process froze during an fsync that ends as it resumes', async () => {
    const frozen = modifiedCopy(SLOW, (log) =>
      log.replace(/^2026-12-25 19:10:50,\d{3}(?= \[myid:1\])/gm, '2026-12-25 19:10:52,810'),
    );
    assert.equal((await incidentsIn(frozen))[0]?.cause.kind, 'stood-still');
  });

  it('is suspected if it hangs permanently, so that no fsync is logged', async () => {
    const last = (await incidentsIn(join(FIXTURES, 'stalledDisks/hung'))).at(-1);
    assert.match(
      last?.words ?? '',
      /^Server 1 kept running but stopped acknowledging writes\..* Cause unknown\./,
    );
  });
});

describe('an incident names the limit that was reached:', () => {
  const LIMITS = join(FIXTURES, 'limits');

  it('jute.maxbuffer', async () => {
    assert.match(
      (await incidentsIn(LIMITS))[0]?.words ?? '',
      /^Servers 1 and 2 dropped out: a packet of 3000 KB exceeded jute.maxbuffer\. Server 3 stepped down as leader/,
    );
  });

  const ROLLOVER_TITLE = 'zxid rollover · server 3';

  it('zxid rollover', async () => {
    assert.equal((await incidentsIn(LIMITS))[2]?.title, ROLLOVER_TITLE);
  });

  it('zxid rollover, with the reason on the next line as ZooKeeper logs it up to 3.5', async () => {
    const old = modifiedCopy(LIMITS, (log) =>
      log.replaceAll('. For the reason ', '\njava.lang.Exception: shutdown Leader! reason: '),
    );
    assert.equal((await incidentsIn(old))[2]?.title, ROLLOVER_TITLE);
  });

  it('the limit of open files, which ends a server during an election', async () => {
    assert.match(
      (await incidentsIn(LIMITS))[3]?.words ?? '',
      / Server 3 failed because it reached its limit of open files\..* Server 3 exited during the outage: “As I'm leaving the listener thread/,
    );
  });
});

it('the quorum is not reported as kept if no server could start', async () => {
  const failing = (id: number): string =>
    `2023-10-24 10:00:0${id},000 [myid:] - INFO  [main:QuorumPeerConfig@177] - Reading configuration from: zoo.cfg
2023-10-24 10:00:0${id},030 [myid:] - ERROR [main:QuorumPeerMain@114] - Unexpected exception, exiting abnormally
java.lang.IllegalArgumentException: myid file is missing
`;
  const files = [1, 2, 3].flatMap((id): [string, string][] => [
    [`zk-${id}/zookeeper.log`, failing(id)],
    [`zk-${id}/myid`, String(id)],
  ]);
  const incidents = await incidentsIn(new LogFolder(Object.fromEntries(files)).path);
  assert.equal(incidents.length, 1);
  assert.match(
    incidents[0]?.words ?? '',
    /^Servers 1, 2 and 3 could not start without a myid file.* when the logs end\. There was no leader/,
  );
});
