import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { eventually } from './eventually.mjs';
import { hoverWithoutScrolling } from './hoverSize.mjs';
import { event, inIncident } from './incident.mjs';

export const name = 'Hovers answer first and need no scrolling at 1366 × 768';

const SESSION = '0x80000af480856bb';
const LONG_HOST = `zookeeper-8.${'zookeeper-headless.storage-production.'.repeat(3)}svc.cluster.local`;

/** A ping payload of 300 sessions, of which `SESSION` and 39 others have the same Java hash. */
function collidingPayload() {
  const bytes = Buffer.alloc(300 * 12);
  for (let index = 0n; index < 300n; index++) {
    const id = index < 40n ? BigInt(SESSION) ^ (index << 32n) ^ index : BigInt(SESSION) + (index << 8n);
    bytes.writeBigUInt64BE(id, Number(index) * 12);
    bytes.writeInt32BE(40_000, Number(index) * 12 + 8);
  }
  return bytes.toString('base64');
}

/** Writes logs for the largest hovers: a long host name, and a session that moves and expires. */
function writeWorstCase(folder) {
  const line = (time, origin, message) => `2023-10-${time} [myid:8] - INFO  [${origin}@1] - ${message}\n`;
  const peer = 'QuorumPeer[myid=8](plain=10.20.0.141:2181)(secure=disabled)';
  fs.mkdirSync(path.join(folder, LONG_HOST));
  fs.mkdirSync(path.join(folder, 'zk-9'));
  fs.writeFileSync(
    path.join(folder, LONG_HOST, 'zookeeper.log'),
    line(
      '20 10:00:00,000',
      'CommitProcessor:8:LearnerSessionTracker',
      `Committing global session ${SESSION}`,
    ) +
      line(
        '22 10:00:00,000',
        `${peer}:Learner`,
        `Learner ping writePacket() takes 0ms, data len: 3600, view: 0ms, data: ${collidingPayload()}`,
      ) +
      line('22 10:00:00,468', `${peer}:Follower`, 'Follower ping() takes 468'),
  );
  fs.writeFileSync(
    path.join(folder, 'zk-9', 'zookeeper.log'),
    (
      line('23 10:00:00,000', 'NIOWorkerThread-1:Learner', `Revalidating client: ${SESSION}`) +
      line(
        '24 10:00:00,000',
        'SessionTracker:ZooKeeperServer',
        `Expiring session ${SESSION}, timeout of 4000ms exceeded`,
      )
    ).replaceAll('myid:8', 'myid:9'),
  );
  fs.writeFileSync(path.join(folder, 'ticket.json'), '{ "owner": -71916856514445312 }\n\n');
}

/** Waits until the text of the webview matches, and returns it. */
const pageText = (workbench, pattern) =>
  eventually(
    () =>
      workbench
        .webview()
        .locator('main')
        .innerText()
        .catch(() => ''),
    (text) => pattern.test(text),
    `a page that shows ${pattern}`,
  );

async function checkSampleHovers(workbench) {
  const { page } = workbench;
  const show = async (file, line, language) => {
    await workbench.openFile(inIncident(file), line);
    await workbench.waitForLanguageMode(language);
  };
  const expiring = event('first.expiring');
  await show(expiring.file, expiring.line, 'ZooKeeper Log');
  const session = await hoverWithoutScrolling(workbench, expiring.line, SESSION, /paused/);
  assert.match(
    session,
    /^Session 0x80000af480856bb = 0x08 0000af4808 56bb\s+myid\s+0x08\s+8 · zk-8-node-141/,
  );
  assert.match(session, /timestamp\s+0x0000af4808\s+host uptime 03:11:27\.240.*\s+counter\s+0x56bb\s+22203/);
  assert.match(session, /expired 14:17:41: server 8 paused for 12\.9 s \(Full GC\)/);
  await workbench.screenshot('hover-session');

  await page.locator('.monaco-hover').getByText('History').click();
  await workbench.webview().getByText('expired by server 9').first().waitFor();
  await workbench.screenshot('session-history');
  await workbench.followLink(workbench.webview().getByRole('link', { name: 'gc.log.0.current' }).first());
  const pause = event('first.fullGc');
  await eventually(workbench.cursorPosition, ({ line }) => line === pause.line, 'the line of the pause');

  await workbench.waitForLanguageMode('JVM GC Log');
  assert.match(await hoverWithoutScrolling(workbench, pause.line, 'Full GC', /Started/), /^.*12\.871 s/);
  await workbench.screenshot('hover-gc-pause');

  await show('zk-8-node-141/metrics.txt', 3156, 'tcpmon Export');
  assert.match(await hoverWithoutScrolling(workbench, 3156, 'RetransTotal', /segments/), /^RetransTotal/);
  await workbench.screenshot('hover-tcpmon');

  await show('zk-8-node-141/zookeeper.log', 91, 'ZooKeeper Log');
  await hoverWithoutScrolling(workbench, 91, '2023-10-25', /Time\szone/);
  await hoverWithoutScrolling(workbench, 91, 'takes', /^Ping took 468 ms · covered by a GC pause/);
  await workbench.screenshot('hover-ping');
  await hoverWithoutScrolling(workbench, 174, '0x111001e1d10', /^zxid.* epoch 273.*Leader/s);

  await show('zk-7-node-109/zookeeper.log', 134, 'ZooKeeper Log');
  await hoverWithoutScrolling(workbench, 134, 'Notification', /Votes\sfor\sserver/);
  await workbench.screenshot('hover-vote');

  const timeout = event('first.readTimedOut');
  await show(timeout.file, timeout.line, 'ZooKeeper Log');
  await hoverWithoutScrolling(workbench, timeout.line + 1, 'SocketTimeoutException', /Meaning/);
  await hoverWithoutScrolling(workbench, timeout.line, 'causing', /Exception/);

  await followConnection(workbench, show);
}

/** Goes from the leader's GOODBYE to the retransmissions and the FIN, and from there back to the servers' logs. */
async function followConnection(workbench, show) {
  const { page } = workbench;
  const hoverOnGoodbye = async () => {
    await show('zk-9-node-143/zookeeper.log', 572, 'ZooKeeper Log');
    return hoverWithoutScrolling(workbench, 572, '10.20.0.141:42652', /Retransmitted/);
  };
  const clickLink = (text) => page.locator('.monaco-hover:visible').getByText(text).first().click();
  const waitForLine = (expected) =>
    eventually(workbench.cursorPosition, ({ line }) => line === expected, `line ${expected}`);

  const connection = await hoverOnGoodbye();
  assert.match(connection, /^Server 8's connection to the leader · .* to 14:42:17/);
  assert.match(connection, /Retransmitted\s+at 14:42:08, then after 1 s, 1 s, 2 s, 5 s/);
  assert.doesNotMatch(connection, /…/);
  await workbench.screenshot('hover-connection');
  await clickLink('Copy Wireshark filter');
  await page.getByText('Wireshark filter copied').waitFor();

  await hoverOnGoodbye();
  await clickLink('References');
  await page.locator('.reference-zone-widget').getByText('tcpmon-export.txt').first().waitFor();
  await workbench.screenshot('connection-references');
  await workbench.press('Escape');

  await hoverOnGoodbye();
  await clickLink('server 9: FIN_WAIT1');
  await waitForLine(12_611);
  await workbench.waitForLanguageMode('tcpmon Export');
  await workbench.press('Control+Alt+K');
  await eventually(
    workbench.pickItems,
    (items) =>
      items.some(
        ({ separator, description }) =>
          separator === 'other end' && /Exception when following/.test(description),
      ),
    "the follower's exception as the other end",
  );
  await workbench.screenshot('connection-from-tcpmon');
}

async function checkWorstCaseHovers(workbench) {
  await workbench.waitForLanguageMode('ZooKeeper Log');
  const session = await hoverWithoutScrolling(workbench, 1, SESSION, /expired/);
  assert.match(session, /myid.*\s+timestamp.*\s+counter.*\s+Created .* moved to server 9/);
  assert.match(session, /Same Java hash as 39 other sessions/);
  await workbench.screenshot('hover-session-worst');
  const payload = await hoverWithoutScrolling(workbench, 2, collidingPayload().slice(0, 12), /Ping payload/);
  assert.match(payload, /^Ping payload: 300 sessions, 40 share a Java hash/);
  await workbench.screenshot('hover-ping-payload');

  await workbench.openFile('ticket.json');
  await workbench.goToLine(1, 20);
  await workbench.runCommand('Log Lens: Decode Session ID');
  await pageText(workbench, /myid\s+0xff · 255/);

  await workbench.openFile('ticket.json', 2);
  await workbench.runCommand('Log Lens: Decode Session ID');
  await workbench.page.getByPlaceholder('0x2001776d0d90000').fill('468');
  await workbench.page.getByText('Expected a session id').first().waitFor();
  await workbench.fillInput('s=0x2001776d0d90000');
  await workbench.page.getByText('Enter a ZooKeeper session id').first().waitFor();
  await workbench.press('Enter');
  await pageText(workbench, /counter\s+0x0000 · 0/);
  await workbench.screenshot('decode-session-id');
}

export default async (open) => {
  const size = { width: 1366, height: 768 };
  const samples = await open();
  await samples.page.setViewportSize(size);
  await checkSampleHovers(samples);

  const folder = createLogFolder();
  try {
    writeWorstCase(folder);
    const workbench = await open({ folder, openFile: path.join(LONG_HOST, 'zookeeper.log'), line: 1 });
    await workbench.page.setViewportSize(size);
    await checkWorstCaseHovers(workbench);
  } finally {
    fs.rmSync(folder, { recursive: true, force: true });
  }
};
