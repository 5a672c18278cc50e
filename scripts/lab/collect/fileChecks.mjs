// Which files `log-lens collect` takes from a folder. The word "tulip" marks what must stay on the host.
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { everyFile } from './everyFile.mjs';
import { gapsIn, readMembers } from './members.mjs';

/** Writes the same text into each file. */
export function writeFiles(server, folder, names, text) {
  for (const name of names) {
    mkdirSync(dirname(server.path(`${folder}/${name}`)), { recursive: true });
    server.write(`${folder}/${name}`, text);
  }
}

/** Asserts that an archive has exactly these files of a folder, and nothing that is marked. */
export async function assertTaken(operator, archive, folder, names) {
  const members = (await operator.output(`tar -tzf ${archive}`)).split('\n');
  const taken = members.flatMap((member) => member.split(`${folder}/`)[1] ?? []);
  assert.deepEqual(taken.sort(), names.toSorted());
  await operator.output(`tar -xzOf ${archive} | grep -a tulip`, 1);
}

/** @type {typeof import('./checks.mjs').checks} */
export const fileChecks = {
  async 'added-folder'(operator, ensemble) {
    const server = ensemble.server(2);
    const evidence = [
      'logs/shop.log',
      'logs/shop.log.2024-01-31',
      'gc.log.0.current',
      'jstack-7.txt',
      'q.pcap1',
    ];
    const others = ['.env.test', 'bin/jstack.sh', 'conf/shop.ini', 'conf/shop.log.properties', 'db.login'];
    writeFiles(server, '/srv/shop', evidence, 'a line\n');
    writeFiles(server, '/srv/shop', others, 'tulip\n');
    writeFiles(server, '/srv/shop', ['orders-0/00000000000000000000.log'], '\0\0\0\0\0\0\0\0\0\0\0Atulip');
    await server.runOrThrow('ln -s conf/shop.ini /srv/shop/linked.log; ln -s /var/log /srv/shop/more');
    const out = await operator.output('log-lens collect zk2 --sudo --add /srv/shop --output folder');
    assert.match(out, /as text.* --add \/srv\/shop\/orders-0\/0+\.log\n.*links.* --add \/srv\/shop\/more\n/);
    assert.match(out, /\.env\.test, .* and 3 more, because only logs/);
    await assertTaken(operator, 'folder/zk2.tar.gz', '/srv/shop', evidence);
    await operator.output('log-lens collect zk2 --sudo --add /srv/shop/logs/shop.log --output file');
    await assertTaken(operator, 'file/zk2.tar.gz', '/srv/shop', evidence.slice(0, 2));
  },

  async 'shared-folder'(operator, ensemble) {
    const server = ensemble.server(2);
    writeFiles(server, '/srv/common', ['zookeeper.out', 'gc.log.1'], 'a line\n');
    writeFiles(server, '/srv/common', ['install.log', 'gcloud.log', 'zookeeper.login'], 'tulip\n');
    const words = '-Dzookeeper.log.dir=. org.apache.zookeeper.server.quorum.QuorumPeerMain';
    const pid = await server.runOrThrow(
      `cd /srv/common; (exec -a java perl -e 'sleep 60' -- ${words}) &>/dev/null & echo $!`,
    );
    const out = await operator.output('log-lens collect zk2 --sudo --output shared');
    await server.run(`kill ${pid}`);
    assert.match(out, /install\.log, which other programs .* --add \/srv\/common\n/);
    await assertTaken(operator, 'shared/zk2.tar.gz', '/srv/common', ['zookeeper.out', 'gc.log.1']);
  },

  async 'client-rotations'(operator, ensemble) {
    const server = ensemble.server(2);
    const logs = [
      'logs/search.log',
      'logs/2024-01/past-31-1.log',
      'kept/2024/01/day.1',
      'logs/by-env/x-1.log',
    ];
    writeFiles(server, '/srv/search', logs, 'a line\n');
    writeFiles(server, '/srv/search', ['logs/users.csv', 'logs/2024-01/past-keys.txt'], 'tulip\n');
    const configuration = [
      '<Property name="kept">${sys:search.home}/kept</Property>',
      '<RollingRandomAccessFile filePattern="${sys:search.home}/logs/$${date:yyyy-MM}/past-%d{dd}-%i.log">',
      '<fileNamePattern>${kept}/%d{yyyy/MM, aux}/${name:-day}.%i</fileNamePattern>',
      'appender.a.filePattern = ${env:LOGS}/by-env/x-%i.log',
      'appender.b.filePattern = /srv/search/${env:NAME}.%i',
    ];
    server.write('/srv/search/logging.xml', `${configuration.join('\n')}\n`);
    const words = '-Dsearch.home=/srv/search -Dlog4j.configurationFile=logging.xml';
    const files = '3<>logs/search.log 4<>logs/users.csv 5<>/dev/tcp/127.0.0.1/2181';
    const pid = await server.runOrThrow(
      `cd /srv/search; perl -e 'sleep 60' -- ${words} ${files} &>/dev/null & echo $!`,
    );
    const out = await operator.output('log-lens collect zk2 --sudo --output rotations');
    await server.run(`kill ${pid}`);
    assert.match(out, /Rotated logs may be missing, because \/srv\/search\/logging\.xml/);
    await assertTaken(operator, 'rotations/zk2.tar.gz', '/srv/search', logs);
  },

  async 'dated-client'(operator, ensemble) {
    const server = ensemble.server(2);
    const logs = [
      '2024-02/pay.2024-02-01.log',
      '2024-01/pay.2024-01-31.log',
      'gc-pid7-2024-02-01_03-00-00.log',
      'gc-pid5-2024-01-30_09-00-00.log',
    ];
    writeFiles(server, '/srv/pay/logs', logs, 'a line\n');
    writeFiles(server, '/srv/pay/logs', ['2024-01/pay.2024-01-31.csv', 'jobs/payroll.log'], 'tulip\n');
    const files = `3>>${logs[0]} 4>>${logs[2]} 5<>/dev/tcp/127.0.0.1/2181`;
    const pid = await server.runOrThrow(
      `cd /srv/pay/logs; perl -e 'sleep 60' ${files} &>/dev/null & echo $!`,
    );
    const out = await operator.output('log-lens collect zk2 --sudo --output dated');
    await server.run(`kill ${pid}`);
    assert.match(out, /payroll\.log, which other programs .* --add \/srv\/pay\/logs\/jobs\n/);
    await assertTaken(operator, 'dated/zk2.tar.gz', '/srv/pay/logs', logs);
  },

  async 'open-files'(operator, ensemble) {
    const server = ensemble.server(2);
    writeFiles(server, '/srv/mail', ['logs/app.json'], '{"message":"a line"}\n');
    writeFiles(server, '/srv/mail', ['wide.log'], Buffer.from('\ufeffa longer line\n', 'utf16le'));
    writeFiles(server, '/srv/mail', ['invoices.output.csv', 'db.login'], 'tulip\n');
    const files =
      '3<>logs/app.json 4>>wide.log 5>>invoices.output.csv 6>>db.login 7<>/dev/tcp/127.0.0.1/2181';
    const pid = await server.runOrThrow(`cd /srv/mail; perl -e 'sleep 60' ${files} &>/dev/null & echo $!`);
    const out = await operator.output('log-lens collect zk2 --sudo --output open');
    await server.run(`kill ${pid}`);
    assert.match(out, /Left out \/srv\/mail\/invoices\.output\.csv, \/srv\/mail\/db\.login, /);
    await assertTaken(operator, 'open/zk2.tar.gz', '/srv/mail', ['logs/app.json', 'wide.log']);
  },

  async 'packed-files'(operator, ensemble) {
    const server = ensemble.server(2);
    writeFiles(server, '/srv/packed', ['text'], 'a line\n');
    writeFiles(server, '/srv/packed', ['data'], 'ZKLG\0\0\0\u0002tulip');
    writeFiles(
      server,
      '/srv/packed',
      ['hs_err_pid41.log'],
      '# A crash\nCommand Line: -Dstore.password=tulip\n',
    );
    await server.runOrThrow(`cd /srv/packed; gzip hs_err_pid41.log; gzip </dev/null >empty.log.1.gz
      tar -czf both.log.2.gz text data; gzip <data | gzip >twice.log.3.gz
      gzip <text >a.log.4.gz; gzip <data >log.4.gz; xz <text >a.log.5.xz; xz <data >log.5.xz
      jar -cMf a.log.6.zip text; jar -cMf both.log.6.zip text data; rm text data`);
    await operator.output('log-lens collect zk2 --sudo --add /srv/packed --output packed');
    const members = readMembers(operator, 'packed/zk2.tar.gz');
    assert.match(members.get('/srv/packed/hs_err_pid41.log'), /^# A crash\n.*password=\*\*\*\n$/);
    assert.deepEqual(
      [...gapsIn(members)].map(([path, kind]) => `${kind} ${path.replace('/srv/packed/', '')}`).sort(),
      [
        'not-text both.log.2.gz',
        'not-text both.log.6.zip',
        'not-text twice.log.3.gz',
        'znodes log.4.gz',
        'znodes log.5.xz',
      ],
    );
  },

  'every-file': everyFile,
};
