import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { listFiles } from '../../../server/src/features/logs/listFiles.ts';
import { editorPage } from '../../../server/src/features/page/editorPage.ts';
import { namedLogs } from '../../../server/src/features/slices/sliceState.ts';
import type { FileSelection } from '../../../server/src/protocol/files.ts';
import { Workspace } from '../../../server/src/workspace/workspace.ts';
import { gcLog, zookeeperLine } from '../../support/lines.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { dataFile } from '../../support/tcpmonData.ts';

const serverLog = (myid: number, day = '2023-10-24'): string =>
  ['10:00:00,000', '10:02:00,000', '10:05:00,000']
    .map((time) => zookeeperLine(time, 'LOOKING', 'INFO', day).replace('myid:', `myid:${myid}`))
    .join('');

const syslog = (host: string, hour: string, day = 'Oct 24'): string =>
  ['00', '03', '06']
    .map((minute) => `${day} ${hour}:${minute}:00 ${host} systemd[1]: Started Session 1 of user root.\n`)
    .join('');

const SERVER_1 = {
  'zk1/zookeeper.log': serverLog(1),
  'zk1/gc.log': gcLog('2023-10-24T10:01:00.000+0800').replace('5.000s', '65.000s'),
};

function workspaceOf(files: Record<string, string | Buffer>): Workspace {
  const workspace = new Workspace({ unsaved: () => undefined });
  workspace.update({ folders: [new LogFolder(files).uri('')] });
  return workspace;
}

const pageOf = async (workspace: Workspace, files = {}): Promise<string> =>
  (await editorPage({ about: { files } }, workspace, new AbortController())).body;

const textOf = (html: string): string =>
  html
    .replaceAll('</td>', ' | ')
    .replace(/<[^<>]*>/g, '')
    .replaceAll('\\', '/')
    .replace(/ +/g, ' ');

/** Returns the argument of the first link whose text ends like this. */
function argumentOf(html: string, text: string): FileSelection {
  const link = [...html.matchAll(/<a href="command:[\w.]+\?([^"]*)"[^<>]*>([^<]*)/g)].find((match) =>
    match[2]?.endsWith(text),
  );
  assert.ok(link, textOf(html));
  return (JSON.parse(decodeURIComponent(link[1]!)) as [FileSelection])[0];
}

describe('the Files page', () => {
  it('shows each file with its server, time zone and span, and doubtful ones first', async () => {
    const files = { ...SERVER_1, 'zk1/myid': '1\n', 'zk1/z&b.log': 'no log\n', 'todo.txt': 'milk\n' };
    const text = textOf(await pageOf(workspaceOf(files)));
    const [, caption, , unread, ...rows] = text.split('\n');
    assert.equal(caption, '4 files · 2023-10-24 · times in +08:00');
    assert.match(unread!, /^zk1\/z&#38;b\.log .*⚠ not read: /);
    assert.deepEqual(rows.slice(0, 3), [
      'zk1/gc.log | 1 | +08:00 from timestamps | 10:01 | | ',
      'zk1/zookeeper.log | 1 | +08:00 from GC log | 10:00 to 10:05 | | ',
      'zk1/myid | 1 | | | | ',
    ]);
    assert.match(text, /Ignored: 1 file\ntodo\.txt: /);
  });

  it('has one link for all logs with an assumed time zone', async () => {
    const html = await pageOf(
      workspaceOf({ ...SERVER_1, 'zk2/zookeeper.log': serverLog(2), 'zk3/zookeeper.log': serverLog(3) }),
    );
    assert.match(html, /⚠ No time zone found for 2 logs\. Assuming \+08:00\./);
    assert.deepEqual(
      argumentOf(html, 'Set the Clock…').uris.map((uri) => uri.split('/').at(-2)),
      ['zk2', 'zk3'],
    );
  });

  it('does not warn about a time zone that collected.txt names', async () => {
    const manifest =
      'log-lens collect 1\nhost: zk1\ndate: 2023-10-24T11:00:00+0800\nzone: Asia/Shanghai\nend\n';
    const application = [1, 2, 3, 4, 5].map(
      (minute) => `2023-10-24 10:0${minute}:00,000 INFO shop: Saved cart\n`,
    );
    const files = { ...SERVER_1, 'zk1/collected.txt': manifest, 'zk1/shop/shop.log': application.join('') };
    const text = textOf(await pageOf(workspaceOf(files)));
    assert.match(text, /shop\.log .*Asia\/Shanghai assumed/);
    assert.doesNotMatch(text, /⚠/);
  });

  it('marks a syslog that overlaps no server log, unless one time zone makes it fit', async () => {
    const withSyslog = async (text: string): Promise<string> =>
      textOf(await pageOf(workspaceOf({ ...SERVER_1, 'zk1/syslog': text })));
    assert.match(
      await withSyslog(syslog('zk1', '02')),
      /UTC assumed, to fit the server logs \| 10:00 to 10:06 \| \|/,
    );
    assert.match(await withSyslog(syslog('zk1', '10', 'Oct 20')), /syslog .*⚠ ends before the server logs/);
    assert.doesNotMatch(await withSyslog(syslog('zk1', '10')), /syslog \|.*⚠/);
  });

  it('offers UTC among several fitting time zones, but no arbitrary one', async () => {
    const text = syslog('zk1', '00') + syslog('zk1', '04');
    const html = await pageOf(
      workspaceOf({ ...SERVER_1, 'zk1/syslog': text, 'zk1/messages': text.replaceAll('root', 'zk') }),
    );
    const { uris, zone } = argumentOf(html, 'Use UTC for 2 files');
    assert.deepEqual([uris.length, zone], [2, 'UTC']);
    const later = syslog('zk1', '04') + syslog('zk1', '08');
    assert.doesNotMatch(await pageOf(workspaceOf({ ...SERVER_1, 'zk1/syslog': later })), />Use /);
  });

  it('names the original of a copy', async () => {
    const html = await pageOf(workspaceOf({ ...SERVER_1, 'zk1/zookeeper (1).log': serverLog(1) }));
    assert.match(textOf(html), /zookeeper \(1\)\.log .* a copy of zk1\/zookeeper\.log/);
  });

  it('folds many rotated files into a row, which changes and lists all of them', async () => {
    const files: Record<string, string | Buffer> = { ...SERVER_1 };
    for (let age = 1; age <= 45; age++) {
      const text = serverLog(1, new Date(Date.UTC(2023, 9, 24 - age)).toISOString().slice(0, 10));
      files[`zk1/zookeeper.log.${age}${age > 40 ? '.gz' : ''}`] = age > 40 ? gzipSync(text) : text;
    }
    const workspace = workspaceOf(files);
    const html = await pageOf(workspace);
    assert.match(textOf(html), /zookeeper\.log and 45 more \| 1 .* 2023-09-09 10:00 to 2023-10-24 10:05/);
    assert.equal(argumentOf(html.slice(html.indexOf('45 more')), '+08:00').uris.length, 46);
    assert.equal((await pageOf(workspace, argumentOf(html, '45 more'))).match(/<tr><td/g)?.length, 46);
  });

  it('does not index raw tcpmon data', async (t) => {
    const snapshot = await workspaceOf({
      ...SERVER_1,
      'zk1/tcpmon-dataf-1': Buffer.from(dataFile(1_698_112_860, 6)),
    }).snapshot();
    await snapshot.ensemble();
    const raw = snapshot.logs.find(({ decoded }) => decoded)!;
    const timeIndex = t.mock.method(raw, 'timeIndex');
    const listed = (await listFiles(snapshot)).find(({ uri }) => uri === raw.uri);
    assert.deepEqual([listed?.server?.myid, listed?.from], [1, 1_698_112_860_000]);
    assert.equal(timeIndex.mock.callCount(), 0);
  });
});

it('Set the Clock offers syslogs', async () => {
  const snapshot = await workspaceOf({ ...SERVER_1, 'zk1/syslog': syslog('zk1', '10') }).snapshot();
  assert.ok(namedLogs(snapshot).some(({ name }) => name.endsWith('syslog')));
});
