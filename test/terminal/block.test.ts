// Own process: it pretends that standard output is a terminal.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { useLineWidth } from '../../server/src/output/text.ts';
import { listCases, withRecording } from '../support/recordings.ts';
import { runCli } from '../support/terminal.ts';

const SCREEN = { isTTY: true, columns: 120, rows: 30 };
const MAX_LINES_OF_ONE_FINDING = 24;

process.env['NO_COLOR'] = '1';

const piped = async (cwd: string, ...options: string[]): Promise<string> =>
  (await runCli(['incidents', '.', ...options], { cwd })).out;

/** Returns all that a terminal shows, with the notes. */
async function onScreen(cwd: string): Promise<{ out: string; lineCount: number }> {
  const { isTTY, columns, rows } = process.stdout;
  Object.assign(process.stdout, SCREEN);
  try {
    const { out, err } = await runCli(['incidents', '.'], { cwd });
    return { out, lineCount: `${out}${err}`.trimEnd().split('\n').length };
  } finally {
    Object.assign(process.stdout, { isTTY, columns, rows });
    useLineWidth();
  }
}

const inCase = (name: string, check: (folder: string) => Promise<void>): Promise<void> =>
  withRecording(listCases([name])[0]!, check);

const wordsOf = (text: string): string[] => text.split(/\s+/).filter(Boolean);

/** Checks that a pipe has the words of a terminal, in the same order. */
function assertPartOf(screen: string, whole: string): void {
  const words = wordsOf(whole);
  let next = 0;
  for (const word of wordsOf(screen)) {
    next = words.indexOf(word, next) + 1;
    assert.ok(next > 0, `A pipe lacks "${word}" of:\n${screen}`);
  }
}

describe('the block of a network fault', () => {
  it('fits a screen, and leaves packets, roles and a start of long ago to --all', () =>
    inCase('five-hosts/leader-nic', async (folder) => {
      const { out, lineCount } = await onScreen(folder);
      assert.ok(lineCount <= MAX_LINES_OF_ONE_FINDING, out);
      assert.match(
        out,
        /^#1 {2}13:03:40 {2}Server 12 \(hci-33-23, leader\) was cut off.*\n +Impact +Server 12 is still/m,
      );
      assert.match(
        out,
        /Evidence +13:03:41 {2}server 12 → server 11 \(hci-33-21\): lost[^]*What to do +1\. Ping/,
      );
      const all = await piped(folder, '--all');
      for (const cut of [/Started metad/, /win 62 retransmission/, /became the leader/, /kazoo/]) {
        assert.doesNotMatch(out, cut);
        assert.match(all, cut);
      }
    }));

  it("keeps the kernel's line about the link", () =>
    inCase('five-hosts/leader-flap', async (folder) =>
      assert.match(await piped(folder), /Before +kernel logged .*NIC Link is Down.* {2}\(hci-33-23/),
    ));

  it('leaves out an action of seconds ago that does not fit', () =>
    inCase('five-hosts/rack-uplink', async (folder) => {
      const { out, lineCount } = await onScreen(folder);
      assert.ok(lineCount <= MAX_LINES_OF_ONE_FINDING, out);
      assert.match(
        out,
        /^#1 .* Servers 3 \(hci-31-56\) and 5 \(hci-31-57\) were cut off from servers 6, 11 and 12\.$/m,
      );
      assert.doesNotMatch(out, /Before|vmagent/);
    }));

  it('ends with a check of each address, and no placeholder', () =>
    inCase('five-hosts/rack-uplink', async (folder) =>
      assert.match(await piped(folder), /nc 10\.253\.0\.56 2181; .* nc 10\.253\.0\.57 2181$/m),
    ));

  it('counts the hosts of one application', () =>
    inCase('five-hosts/leader-flap', async (folder) =>
      assert.match(wordsOf(await piped(folder)).join(' '), / zbs lost its connection on 5 hosts\./),
    ));

  it('is shared by repeats, with the job that came before them', () =>
    inCase('five-hosts/cron-firewall', async (folder) =>
      assert.match(
        await piped(folder),
        /^#1–3 {2}Server 11 \(hci-33-21\) dropped out 3 times[^]*Before +Each time: .*fw-sync[^]*1\. Check what .*fw-sync[^]*2\. Check the firewall/m,
      ),
    ));
});

it('a check of four servers loops over their addresses', () =>
  inCase('five-hosts/leader-disk', async (folder) =>
    assert.match(
      await piped(folder),
      /\$ for host in (?:10\.253\.0\.\d+[ ;]+){4}do .* nc \$host 2181; done$/m,
    ),
  ));

it('the restart before a failed join is left to --all', () =>
  inCase('faults/dns-unresolved', async (folder) => {
    assert.doesNotMatch(await piped(folder), /server 1 restarted/);
    assert.match(await piped(folder, '--all'), /server 1 restarted: Reading configuration/);
  }));

it('a copied myid names the other server, and no log as missing', async () => {
  await inCase('compose/same-id', async (cwd) => {
    const { out, err } = await runCli(['incidents', '.'], { cwd });
    assert.match(out, /zoo3 probably ran with the same myid \(2\) as zoo2\./);
    assert.match(`${out}${err}`, /No log shows the myid of server 3\./);
  });
});

describe('several findings in a terminal', () => {
  it('fit the screen, each with evidence and a step, in the words of a pipe', async () => {
    const folder = join(import.meta.dirname, '../../samples/recorded/incident');
    const { out, lineCount } = await onScreen(folder);
    assert.ok(lineCount < SCREEN.rows, out);
    assert.equal(
      out.match(/^#\d|Evidence|What to do/gm)?.join(),
      '#1,Evidence,What to do,#2,Evidence,What to do',
    );
    assertPartOf(out, await piped(folder));
  });

  for (const name of ['two-reasons', 'cpu-quota', 'clock-step', 'cron-firewall'])
    it(`are a part of the piped answer in ${name}`, () =>
      inCase(`five-hosts/${name}`, async (folder) =>
        assertPartOf((await onScreen(folder)).out, await piped(folder)),
      ));
});

it("a problem's first line is what happened, and the quorum is in its impact", async () => {
  const out = await piped(join(import.meta.dirname, '../../samples/recorded/kafka'));
  assert.match(out, /^#1 {2}\S+ {2}mq3 froze[^]*Impact .*ZooKeeper kept its quorum\./m);
});

it('Correlate quotes no incidental line of a server beside a known cause', async () => {
  const cwd = join(import.meta.dirname, '../../samples/recorded/kafka');
  const args = ['correlate', '.', '--at', 'mq3/server.log:493'];
  const { out } = await runCli(args, { cwd });
  assert.match(out, / server 3 +Expiring session .*zk3\/zookeeper\.log:143\)$/m);
  assert.doesNotMatch(out, /Invalid session/);
  assert.match((await runCli([...args, '--all'], { cwd })).out, /Invalid session/);
});

it("Correlate quotes no client's closed socket beside a server's outage", () =>
  inCase('five-hosts/leader-nic', async (cwd) => {
    const args = ['correlate', '.', '--at', '13:03:45'];
    assert.doesNotMatch((await runCli(args, { cwd })).out, /Unable to read additional data/);
    assert.match((await runCli([...args, '--all'], { cwd })).out, /Unable to read additional data/);
  }));

it('reads the collected reply to srvr of a server that gave none', () =>
  inCase('stories/no-server-left', async (cwd) =>
    assert.doesNotMatch((await runCli(['incidents', '.'], { cwd })).err, /srvr-2181/),
  ));
