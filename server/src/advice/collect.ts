import { t } from '#translate';
import type { Server } from '../facts/cluster.ts';
import { runsInContainers } from './containers.ts';
import { commonValue, membersIn, formatTargets, serversOf, type Deployment } from './deployment.ts';
import { changeSetting, locateSetting } from './settings.ts';
import { sentences, type AdviceStep } from './step.ts';

const QUORUM_PORTS = [2888, 3888];

/**
 * Builds a tcpdump command that records the traffic between servers in a ring buffer. Only the first bytes of
 * each packet are kept, which leaves out znode data.
 */
function tcpdump({ members }: Deployment): string {
  const configured = members.flatMap(({ settings }) =>
    (settings?.servers ?? []).flatMap(({ quorumPort, electionPort }) =>
      [quorumPort, electionPort ?? []].flat(),
    ),
  );
  const ports = configured.length > 0 ? [...new Set(configured)].sort((a, b) => a - b) : QUORUM_PORTS;
  return `tcpdump -i any -s 96 -C 100 -W 5 -w /var/tmp/zookeeper.pcap '${ports.map((port) => `port ${port}`).join(' or ')}'`;
}

/** Whether `collect` found a capture on a server's host, and left it there. Its gap says how to fetch it. */
const hasCaptureOnHost = ({ logs }: Server): boolean =>
  logs.some(({ log }) => log.collection?.gaps.some(({ kind }) => kind.startsWith('capture-')));

/** Leaves out the servers that already have a capture. Undefined if all have one. */
function withoutCapture({ capturedOn = [] }: Deployment, all: readonly Server[]): Server[] | undefined {
  const servers = all.filter(
    (server) => !capturedOn.some(({ node }) => node === server.node) && !hasCaptureOnHost(server),
  );
  return servers.length > 0 || all.length === 0 ? servers : undefined;
}

export function capturePackets(deployment: Deployment, ends: readonly Server[]): AdviceStep | undefined {
  const servers = withoutCapture(deployment, ends);
  if (!servers) return undefined;
  return {
    text: t(
      'To see packet loss next time, capture the quorum ports on {0}. The capture keeps its last 500 MB.',
      formatTargets(deployment, servers),
    ),
    command: tcpdump(deployment),
    needsNewLogs: true,
    servers,
  };
}

/** The same capture for a cause that is unknown. It is given once, at the end of an answer. */
export function recordNextTime(deployment: Deployment, ends: readonly Server[]): AdviceStep | undefined {
  const step = capturePackets(deployment, ends);
  if (!step?.servers || runsInContainers(deployment, step.servers)) return step;
  const text = t(
    'Until it happens again, record the quorum traffic on {0}, as root. Stop right afterwards with Ctrl+C, because only the last 500 MB are kept. Add the files to the logs of each server.',
    formatTargets(deployment, step.servers),
  );
  return { ...step, text, forNextTime: true };
}

/** Turns on a rotating GC log. The options must fit the server's JDK, or the JVM refuses to start. */
export function enableGcLog(deployment: Deployment, servers: readonly Server[]): AdviceStep | undefined {
  const withoutGcLog = servers.filter(({ gcLogs }) => gcLogs.length === 0);
  if (withoutGcLog.length === 0) return undefined;
  const jdk = commonValue(deployment, withoutGcLog, (member) => member.jdk);
  const options =
    jdk !== undefined && jdk <= 8
      ? '-Xloggc:gc-%t.log -XX:+PrintGCDetails -XX:+PrintGCDateStamps -XX:+UseGCLogFileRotation -XX:NumberOfGCLogFiles=5 -XX:GCLogFileSize=20M'
      : '-Xlog:gc*:file=gc.log:time,uptime,level,tags:filecount=5,filesize=20m';
  return {
    text: sentences(
      t(
        'If {0} has no GC log, add {1} to its JVM options for the next restart, with a path that it may write.',
        formatTargets(deployment, withoutGcLog),
        options,
      ),
      jdk === undefined && t('That option needs JDK 9 or later.'),
    ),
    needsNewLogs: true,
    suspect: 'gc',
    servers: withoutGcLog,
  };
}

/** Turns on ZooKeeper's JVM pause monitor, on servers whose version has it. */
export function enablePauseMonitor(
  deployment: Deployment,
  servers: readonly Server[],
): AdviceStep | undefined {
  const withoutMonitor = membersIn(deployment, servers).filter(
    ({ settings }) => settings?.values.get('jvm.pause.monitor')?.value !== 'true',
  );
  if (withoutMonitor.length === 0 || !locateSetting(deployment, servers, 'jvm.pause.monitor'))
    return undefined;
  const step = changeSetting(deployment, serversOf(withoutMonitor), 'jvm.pause.monitor', true, {
    note: t('From the next restart on, it logs every freeze.'),
  });
  return step && { ...step, needsNewLogs: true };
}

export const takeThreadDump = (text: string, servers: readonly Server[]): AdviceStep => ({
  text,
  command: 'jstack PID',
  powershell: 'jstack PID',
  servers,
});
