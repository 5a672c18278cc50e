import assert from 'node:assert/strict';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { LogCatalogue } from '../../server/src/files/catalogue.ts';
import { rotationStem } from '../../server/src/workspace/nodes/nodeNames.ts';
import { ArchiveFolder } from '../support/archiveFolder.ts';
import { zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { complete, type FoundSet, rotationsIn } from './rotationPartsHelpers.ts';

/**
 * Writes logs and checks how they are grouped into rotated logs. `times` has each file's first and last time.
 * `readModes` is true to read the logs in full, or false to read only their beginnings. The default is both.
 */
async function check(
  times: Readonly<Record<string, readonly [string, string]>>,
  expected: readonly FoundSet[],
  ...readModes: readonly boolean[]
): Promise<void> {
  const texts = Object.entries(times).map(([name, [from, to]]): [string, string] => [
    name,
    zookeeperLine(`${from}:00,000`, 'LOOKING') + zookeeperLine(`${to}:00,000`, 'FOLLOWING'),
  ]);
  const uris = (folder: LogFolder): string[] => texts.map(([name]) => folder.uri(name));
  for (const isRead of readModes.length > 0 ? readModes : [true, false])
    assert.deepEqual(
      await rotationsIn(uris(new LogFolder(new Map(texts))), isRead),
      expected,
      `read: ${isRead}`,
    );
}

describe('a rotated log', () => {
  it('from RollingFile has its oldest part under the highest number', () =>
    check(
      {
        'zookeeper.log': ['12:00', '13:00'],
        'zookeeper.log.1': ['11:00', '12:00'],
        'zookeeper.log.2': ['10:00', '11:00'],
        'zookeeper.log.10': ['02:00', '03:00'],
      },
      [
        {
          name: 'zookeeper.log',
          parts: ['zookeeper.log.10', 'zookeeper.log.2', 'zookeeper.log.1', 'zookeeper.log'],
          missing: [9, 8, 7, 6, 5, 4, 3].map((count) => `zookeeper.log.${count}`),
        },
      ],
    ));

  it('from log4j 2 may have its newest part under the highest number, as a full read shows', async () => {
    const times = {
      'zookeeper.log': ['12:00', '13:00'],
      'zookeeper.log.1': ['10:00', '11:00'],
      'zookeeper.log.3': ['11:00', '12:00'],
    } as const;
    await check(
      times,
      [complete('zookeeper.log', 'zookeeper.log.1', 'zookeeper.log.3', 'zookeeper.log')],
      true,
    );
    await check(times, [], false);
  });

  it('may have dates in its names, in any format', async () => {
    for (const name of [
      'zookeeper.log.2023-10-24',
      'zookeeper.log-20231024',
      'zookeeper-2023-10-24-1.log',
      'zookeeper.log.2023-10-24-09',
    ])
      await check({ 'zookeeper.log': ['12:00', '13:00'], [name]: ['10:00', '11:00'] }, [
        complete('zookeeper.log', name, 'zookeeper.log'),
      ]);
  });

  it('may be the console output', () =>
    check(
      {
        'zookeeper-zk-server-zk8.out': ['12:00', '13:00'],
        'zookeeper-zk-server-zk8.out.1': ['10:00', '11:00'],
        'zookeeper-zk-server-zk8.log': ['12:00', '13:00'],
      },
      [
        complete(
          'zookeeper-zk-server-zk8.out',
          'zookeeper-zk-server-zk8.out.1',
          'zookeeper-zk-server-zk8.out',
        ),
      ],
    ));

  it('may have parts that overlap a little', () =>
    check({ 'zookeeper.log': ['11:50', '13:00'], 'zookeeper.log.1': ['10:00', '12:00'] }, [
      complete('zookeeper.log', 'zookeeper.log.1', 'zookeeper.log'),
    ]));
});

describe('a rotated log is not formed from', () => {
  it('the logs of several servers that cover the same hours', async () => {
    // The first two overlaps show only in the last timestamps, so they need a full read.
    await check({ 'zookeeper.log.8': ['10:05', '13:00'], 'zookeeper.log.9': ['10:00', '13:00'] }, [], true);
    await check({ 'zk.1': ['12:59', '15:00'], 'zk.2': ['10:00', '13:00'] }, [], true);
    await check({ 'zookeeper.log.8': ['10:00', '13:00'], 'zookeeper.log.9': ['10:05', '13:00'] }, []);
  });

  it('files that are named after addresses', () =>
    check({ '10.255.0.96': ['11:00', '12:00'], '10.255.0.97': ['10:00', '11:00'] }, []));

  it('logs in different folders, or a single log', () =>
    check(
      {
        'node8/zookeeper.log': ['12:00', '13:00'],
        'node9/zookeeper.log.1': ['10:00', '11:00'],
        'node7/zookeeper.log': ['10:00', '11:00'],
      },
      [],
    ));
});

describe('the parts of a rotated log', () => {
  it('may be compressed, and are ordered without decompressing them', async () => {
    const folder = new ArchiveFolder();
    folder.write('node8/zookeeper.log', zookeeperLine('12:00:00,000', 'LOOKING'));
    folder.write('node8/zookeeper.log.1.gz', gzipSync(zookeeperLine('11:00:00,000', 'LOOKING')));
    const { filesUnder } = await import('../../server/src/terminal/expandPaths.ts');
    const catalogue = new LogCatalogue();
    const { uris } = await filesUnder(join(folder.path, 'node8'), catalogue.bundles);
    const found = await rotationsIn(uris, false, catalogue);
    assert.deepEqual(found, [complete('zookeeper.log', 'zookeeper.log.1', 'zookeeper.log')]);
    const { logs } = await catalogue.findAll(uris);
    assert.deepEqual(
      logs.flatMap(({ compressed }) => (compressed ? [compressed.isUnpacked()] : [])),
      [false],
    );
  });
});

describe('the name of a rotated log', () => {
  const stems: Record<string, string> = {
    'zookeeper.log': 'zookeeper.log',
    'zookeeper.log.20': 'zookeeper.log',
    'zookeeper.log.2023-10-24': 'zookeeper.log',
    'zookeeper.log-20231024': 'zookeeper.log',
    'zookeeper-20231024.log': 'zookeeper.log',
    'zookeeper.log-20231024.gz': 'zookeeper.log',
    'gc.log.0.current': 'gc.log',
    'gc-2023-10-24_10-00-00.log': 'gc.log',
    'tcpmon-2023-10-17T14-50-48.123.log': 'tcpmon.log',
    // These digits are not dates, so they stay in the name.
    'zk-10255096.log': 'zk-10255096.log',
    'zk-20239999.log': 'zk-20239999.log',
    'node-202310245.log': 'node-202310245.log',
  };
  for (const [name, stem] of Object.entries(stems))
    it(`of ${name} is ${stem}`, () => assert.equal(rotationStem(name), stem));
});
