// The "Procedures" section of docs/causes.md: the steps that advice gives for one example ensemble.
import { enableGcLog, enablePauseMonitor, recordNextTime } from '../server/src/advice/collect.ts';
import { moveLogs, purge, resync } from '../server/src/advice/data.ts';
import { queryServer } from '../server/src/advice/inspect.ts';
import { addMember, editServerLines } from '../server/src/advice/members.ts';
import { ZOOKEEPER_NAMES } from '../server/src/advice/names.ts';
import { restart } from '../server/src/advice/restart.ts';
import { flatSteps } from '../server/src/advice/step.ts';
import { stepText } from '../server/src/protocol/steps.ts';

const servers = [1, 2, 3].map((myid) => ({ myid, node: `zk-${myid}`, gcLogs: [] }));
const first = servers.slice(0, 1);

/** Three servers in these states. */
function example(states, version = [3, 8, 4]) {
  const members = servers.map((server, index) => ({
    server,
    state: states[index],
    version,
    jdk: 17,
    launcher: { is: 'systemd', unit: 'zookeeper' },
    configPath: '/etc/zookeeper/zoo.cfg',
    dataDir: '/var/lib/zookeeper',
    dataLogDir: '/var/lib/zookeeper',
    client: { host: 'localhost', port: 2181 },
  }));
  const up = members.filter(({ state }) => state !== 'out');
  return { members, hasQuorumWithout: (out) => up.filter(({ server }) => !out.includes(server)).length > 1 };
}

const healthy = example(['up', 'up', 'leader']);
const oneOut = example(['out', 'up', 'leader']);

const list = (steps) =>
  flatSteps(steps)
    .map((step, index) => {
      const text = stepText({ ...step, words: step.text })
        .replaceAll(/[“”]/g, '`')
        .replaceAll('*', '\\*');
      return `${index + 1}. ${text}${step.command ? ` \`${step.command}\`` : ''}`;
    })
    .join('\n');

const newerNames = () =>
  Object.entries(ZOOKEEPER_NAMES)
    .filter(([, row]) => row.length > 1)
    .map(([name, [, ...since]]) => `| \`${name}\` | ${since.join(', ')} |`)
    .join('\n');

export const proceduresSection = () => `## Procedures

Advice is put together from these procedures, for the installation as it is when the logs end: its version, JDK, paths and ports, and which voters are up. The examples are for three servers of 3.8.4 under systemd. A command is printed only if the files show its values, and ⚠ marks a step that risks data, an outage or security.

### Restart

All servers, while server 1 is out:

${list(restart(oneOut, 'all'))}

### Resync

For a server with bad data, while the others have a quorum:

${list(resync(oneOut, first))}

### Repair the files

Instead of a resync, if no quorum can supply the data. Some causes have a smaller repair than step 3.

${list(resync(example(['out', 'out', 'out']), servers))}

### Move the transaction logs

${list(moveLogs(healthy, first))}

### Free space

From 3.6:

${list(purge(oneOut, first))}

Before 3.6, or if the version is unknown:

${list(purge(example(['out', 'up', 'leader'], [3, 5, 9]), first))}

### Change the server list

To correct a line:

${list([editServerLines(oneOut, first, 'Correct the line on server 1.'), restart(oneOut, first)])}

To add a server:

${list(addMember(oneOut, first, '1'))}

### Inspect a server

From 3.5.3, \`cons\` and \`mntr\` work only if \`4lw.commands.whitelist\` allows them. Otherwise:

${list(queryServer(healthy, first, 'mntr', 'Find out whether znodes or watches fill the heap.'))}

### Collect evidence

${list([enableGcLog(healthy, first), enablePauseMonitor(healthy, first), recordNextTime(healthy, first)])}

### Versions

Advice names these only for a version that has them. With several releases, each is the first on its branch.

| Name | From |
| --- | --- |
${newerNames()}
`;
