// Generates the "Procedures" section of docs/reference/causes.md: the recommended steps for an example ensemble.
import { enableGcLog, enablePauseMonitor, recordNextTime } from '../server/src/advice/collect.ts';
import { reconcile, repairData } from '../server/src/advice/dataPlan.ts';
import { freeSpace, useFasterStorage } from '../server/src/advice/disk.ts';
import { DISTRIBUTIONS } from '../server/src/advice/distributions.ts';
import { queryServer } from '../server/src/advice/inspect.ts';
import { addMember, editServerLines } from '../server/src/advice/members.ts';
import { ZOOKEEPER_NAMES } from '../server/src/advice/names.ts';
import { restart } from '../server/src/advice/restart.ts';
import { flatSteps } from '../server/src/advice/step.ts';
import { stepText } from '../server/src/protocol/steps.ts';

const servers = [1, 2, 3].map((myid) => ({ myid, node: `zk-${myid}`, logs: [{ log: {} }], gcLogs: [] }));
const server1 = servers.slice(0, 1);

/** Builds a deployment of three servers. Each state is `leader`, `up`, or `out` for unavailable. */
function exampleDeployment(states, version = [3, 8, 4]) {
  const members = servers.map((server, index) => ({
    server,
    state: states[index],
    version,
    jdk: 17,
    launcher: { kind: 'systemd', unit: 'zookeeper' },
    configPath: '/etc/zookeeper/zoo.cfg',
    dataDir: '/var/lib/zookeeper',
    dataLogDir: '/var/lib/zookeeper',
    client: { host: 'localhost', port: 2181 },
  }));
  const up = members.filter(({ state }) => state !== 'out');
  return {
    members,
    hasQuorumWithout: (out) => up.filter(({ server }) => !out.includes(server)).length > 1,
    canSpare: (out) => out.length < 2,
  };
}

const healthy = exampleDeployment(['up', 'up', 'leader']);
const oneOut = exampleDeployment(['out', 'up', 'leader']);
const allOut = exampleDeployment(['out', 'out', 'out']);

/** Lists steps, or only those between the indexes `from` and `to`. */
const numberedSteps = (steps, from, to) =>
  flatSteps(steps)
    .map((step, index) => {
      const text = stepText({ ...step, words: step.text })
        .replaceAll(/[“”]/g, '`')
        .replaceAll('*', '\\*');
      return `${index + 1}. ${text}${step.command ? ` \`${step.command}\`` : ''}`;
    })
    .slice(from, to)
    .join('\n');

const firstVersionRows = () =>
  Object.entries(ZOOKEEPER_NAMES)
    .filter(([, row]) => row.length > 1)
    .map(([name, [, ...since]]) => `| \`${name}\` | ${since.join(', ')} |`)
    .join('\n');

const distributionRows = () =>
  DISTRIBUTIONS.map(
    ({ name, source, heapSize, heapOptions, jvmOptions }) =>
      `| ${name} | ${source?.() ?? 'the file that the log names'} | \`${heapSize ?? heapOptions ?? jvmOptions ?? '-Xmx'}\` |`,
  ).join('\n');

export const proceduresSection = () => `## Procedures

Advice is put together from these procedures, for the installation as it is when the logs end: its version, JDK, paths and ports, and which voters are up. The examples are for three servers of 3.8.4 under systemd. A command is printed only if the files show its values, and ⚠ marks a step that risks data, an outage or security.

### Distributions

Images, operators and managers generate the configuration file, so an edit of it does not last. Advice names the place that does. The distribution is recognised by the paths in the log, and by the output of its start script. Any other pod is referred to its ConfigMap or chart.

| Distribution | Settings go into | Heap |
| --- | --- | --- |
${distributionRows()}

Only the advice for Apache ZooKeeper has been followed on real servers, also with an imitation of Confluent's start script. No image, chart, operator or manager was run, nor Kafka's scripts. Their entries come from their source code; Cloudera Manager's comes from exported configurations.

### Restart

All servers, while server 1 is out:

${numberedSteps(restart(oneOut, 'all'))}

For a pod or a container, advice first has you check that the data is on a persistent volume.

### Data

Logs cannot show whose data is right, what is on the disk now, or whether a volume outlives its pod. So every repair of data begins with a copy and a comparison, and you choose the data to keep:

${numberedSteps(repairData(oneOut, server1), 0, 3)}

The copy takes the directories that the last run logged, even if a collected zoo.cfg names others. The comparison reads the archives as they are, and needs no server. It names a damaged file. Copies of running servers are taken at different moments, so it is normal for one to be behind.

One of the repairs below follows. If the cause is not proven, a short answer ends here, and \`--incident N\`, \`--all\`, the JSON and *Repair* on the page of the finding have the rest. The last step is always: ${flatSteps(repairData(oneOut, server1)).at(-1).text}

### Start without a quorum

The first majority that runs decides which data survives. So while no quorum serves, any advice that starts a server includes [the copy and the comparison](#data) if a voter:

- Last voted with no data, or with less than it had.
- Failed to start because a data directory or \`myid\` was missing.
- Left the quorum before the others. This alone does not count while the server that served last still runs with its data.

The server with the data to keep starts first, and the others follow one at a time. Advice suggests the last leader, or else the follower that served last, unless its data is damaged or gone.

### Start after a missed restart

If all other servers restarted together while one was out, they may have come back from a backup. Joining them would discard the only copy of the later writes. The logs cannot rule that out, so advice that starts this server begins with [the copy and the comparison](#data). It restores the others from this server only if you find that they lost data.

### Resync

After [the copy and the comparison](#data), for a server that cannot load its data while the others can form a quorum. In Kubernetes, the pod's volume is replaced instead. If the quorum lacks the data to keep, [restore](#restore) it.

${numberedSteps(repairData(oneOut, server1), 3, -1)}

### Repair the files

After [the copy and the comparison](#data), if no quorum can supply the data and the cause has a repair of its own.

${numberedSteps(repairData(allOut, servers, { repair: 'Make the repair that the cause names.' }), 3, -1)}

### Restore

After [the copy and the comparison](#data), if data was lost or no quorum can supply it.

${numberedSteps(repairData(allOut, servers), 3, -1)}

### Reconcile

After [the copy and the comparison](#data), if servers differ. The leader and the majority can be the wrong ones.

${numberedSteps(reconcile(healthy), 2, 3)}
4. Otherwise [restore](#restore) the data.

### Use faster storage

${numberedSteps(useFasterStorage(healthy, server1))}

### Free space

From 3.6:

${numberedSteps(freeSpace(oneOut, server1))}

Before 3.6, or if the version is unknown:

${numberedSteps(freeSpace(exampleDeployment(['out', 'up', 'leader'], [3, 5, 9]), server1))}

### Change the server list

To correct a line:

${numberedSteps([editServerLines(oneOut, server1, 'Correct the line on server 1.'), restart(oneOut, server1)])}

To add a server:

${numberedSteps(addMember(oneOut, server1, '1'))}

### Inspect a server

From 3.5.3, \`cons\` and \`mntr\` work only if \`4lw.commands.whitelist\` allows them. Otherwise:

${numberedSteps(queryServer(healthy, server1, 'mntr', 'Find out whether znodes or watches fill the heap.'))}

### Collect evidence

${numberedSteps([enableGcLog(healthy, server1), enablePauseMonitor(healthy, server1), recordNextTime(healthy, server1)])}

### Versions

Advice names these only for a version that has them. With several releases, each is the first on its branch.

| Name | From |
| --- | --- |
${firstVersionRows()}
`;
