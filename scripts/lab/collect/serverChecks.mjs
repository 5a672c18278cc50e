// What `log-lens collect` must do about a server that has crashed, or that writes no log file.
import assert from 'node:assert/strict';
import { CONFIG } from '../server.mjs';
import { waitUntil } from '../wait.mjs';
import { writeFiles } from './fileChecks.mjs';
import { gapsIn, membersWith, readMembers } from './members.mjs';

const MAIN = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';
const RECORD = '2024-01-31 10:00:00,000 [myid:] - INFO  [main:QuorumPeerConfig@1] - A line\n';

/** Installs a standalone server in /opt, with a unit. @returns {string} its folder */
function install(server, name, port) {
  const home = `/opt/${name}`;
  writeFiles(
    server,
    home,
    ['conf/zoo.cfg'],
    `dataDir=${home}/data\nclientPort=${port}\nadmin.enableServer=false\n`,
  );
  writeFiles(
    server,
    '/etc/systemd/system',
    [`${name}.service`],
    `[Service]\nExecStart=${home}/bin/zkServer.sh start\n`,
  );
  return home;
}

const uninstall = (server) => server.run('rm -r /opt/* /etc/systemd/system');

/** Starts a real server that may log only to its console, which is discarded. @returns {Promise<string>} its pid */
async function startWithoutLog(server, home, folder, flags) {
  const java = `java -Xmx48m -XX:-CreateCoredumpOnCrash ${flags} -cp '/srv/zookeeper/lib/*' ${MAIN} ${home}/conf/zoo.cfg`;
  const pid = await server.runOrThrow(`cd ${folder}; ${java} &>/dev/null & echo $!`);
  await waitUntil('the server has started', async () => (await server.run(`ls ${home}/data/version-2`)).ok);
  return pid;
}

/** @type {typeof import('./checks.mjs').checks} */
export const serverChecks = {
  async 'no-own-log'(operator, ensemble) {
    const server = ensemble.server(2);
    const home = install(server, 'zookeeper-quiet', 2182);
    writeFiles(server, home, ['logs/zookeeper.log'], RECORD);
    writeFiles(server, home, ['logs/zookeeper.out'], 'log4j:WARN No appenders could be found\n');
    await server.runOrThrow(`touch -d '-40 days' ${home}/logs/zookeeper.log`);
    const flags = `-Dzookeeper.log.dir=${home}/logs '-Xlog:gc*:file=${home}/logs/jvm.log:time,level'`;
    const pid = await startWithoutLog(server, home, home, flags);
    const out = await operator.output('log-lens collect zk2 --sudo --output no-own-log');
    await server.run(`kill ${pid}`);
    await uninstall(server);
    assert.ok(readMembers(operator, 'no-own-log/zk2.tar.gz').has(`${home}/logs/jvm.log`));
    for (const text of [out, await operator.output('log-lens incidents no-own-log')])
      assert.match(text, /zk2: No recent log file .* uses \/opt\/zookeeper-quiet\/conf\/zoo\.cfg\. /);
  },

  async 'crash-in-tmp'(operator, ensemble) {
    const server = ensemble.server(2);
    const home = install(server, 'coordinator', 2183);
    const pid = await startWithoutLog(server, home, '/', "-Dshop.login=tulip '-XX:OnError=true tulip'");
    await server.runOrThrow(`kill -SEGV ${pid}`);
    await waitUntil('the JVM has ended', async () => !(await server.run(`kill -0 ${pid}`)).ok);
    const name = `hs_err_pid${pid}.log`;
    assert.match(server.read(`/tmp/${name}`), /tulip/);
    server.write('/tmp/hs_err_pid1.log', '#\n# A crash\n\njava_command: shop.Main\n');
    await operator.output('log-lens collect zk2 --sudo --output crash-without-log');
    writeFiles(server, home, ['logs/zookeeper.log'], RECORD);
    await operator.output('log-lens collect zk2 --sudo --output crash');
    await server.run('rm /tmp/hs_err*');
    await uninstall(server);

    assert.deepEqual(Object.fromEntries(gapsIn(readMembers(operator, 'crash-without-log/zk2.tar.gz'))), {
      [`${home}/conf/zoo.cfg`]: 'no-server-log',
      '/tmp/hs_err_pid1.log': 'shared-folder',
      [`/tmp/${name}`]: 'shared-folder',
    });
    const members = readMembers(operator, 'crash/zk2.tar.gz');
    assert.deepEqual(membersWith(members, 'tulip'), []);
    assert.match(members.get(`${home}/conf/${name}`), /Problematic frame[^]*login=\*\*\*.*QuorumPeerMain/);
    const answer = await operator.output('log-lens incidents crash');
    assert.match(answer, /crashed in the JVM \(SIGSEGV\)/);
    assert.doesNotMatch(answer, /Server 2 crashed/);
  },

  async 'second-server'(operator, ensemble) {
    const server = ensemble.server(2);
    const stopped = install(server, 'zookeeper-b', 2184);
    const earlier = install(server, 'zookeeper-3.4', 2181);
    for (const home of [stopped, earlier]) writeFiles(server, home, ['logs/zookeeper.log'], RECORD);
    await server.runOrThrow(
      `touch -d '-40 days' ${earlier}/logs/*; rm /etc/systemd/system/zookeeper-3.4.service`,
    );
    const out = await operator.output('log-lens collect zk2 --sudo --output second');
    await uninstall(server);
    assert.doesNotMatch(out, /No recent log file/);
    const members = readMembers(operator, 'second/zk2.tar.gz');
    assert.deepEqual([...members.keys()].filter((path) => path.startsWith('/opt/')).sort(), [
      `${stopped}/conf/zoo.cfg`,
      `${stopped}/logs/zookeeper.log`,
    ]);
    assert.deepEqual(members.get('/collected.txt').match(/(?<=^server-config: ).*/gm), [
      CONFIG,
      `${stopped}/conf/zoo.cfg`,
    ]);
  },
};
