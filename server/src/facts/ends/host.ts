import {
  type AttachedFile,
  attachmentsOf,
  type RawLine,
  reportUnassigned,
  serverNamedIn,
} from '../attachments/attachments.ts';
import type { Cluster } from '../cluster.ts';
import { type EndReport, ZOOKEEPER_NAME } from './endReport.ts';
import { parseLineTime } from './parseLineTime.ts';

/** Finds the killed processes that the kernel and systemd report in dmesg, syslog and `systemctl status`. */
export async function endsOnHosts(cluster: Cluster): Promise<EndReport[]> {
  const statuses = await attachmentsOf(cluster, 'unit-status');
  const logs = await attachmentsOf(cluster, 'system-log');
  const unitEnds = statuses.flatMap((file) => endInStatus(file, cluster));
  return [...unitEnds, ...[...statuses, ...logs].flatMap((file) => endsInLog(file, unitEnds, cluster))];
}

/** Parses how a process ended from a line of systemd. */
export function parseSystemdEnd(text: string): EndReport['how'] | undefined {
  if (/oom-kill['")]|by the OOM killer|systemd-oomd(?: killed|\[\d+\]: Killed) /.test(text))
    return 'oom-kill';
  if (/code=killed, (?:status=9\/|signal=)KILL|status=137\b/.test(text)) return 'sigkill';
  return /code=killed, (?:status=15\/|signal=)TERM|status=143\b|: Stopping \S+\.service/.test(text)
    ? 'sigterm'
    : undefined;
}

const unitIn = (text: string): string => /[\w@.-]{1,80}\.service/.exec(text)?.[0] ?? '';

function endInStatus(file: AttachedFile, cluster: Cluster): EndReport[] {
  const { lines, server, modified } = file;
  const unit = lines.map(({ text }) => unitIn(text)).find(Boolean) ?? '';
  const active = lines.find(({ text }) => /^ +Active: (?:failed|inactive|activating)/.test(text));
  const main = lines.find(({ text }) => /^ +Main PID: /.test(text));
  const line = [active, main].find((raw) => parseSystemdEnd(raw?.text ?? ''));
  const how = parseSystemdEnd(line?.text ?? '');
  if (!active || !line || !how || !ZOOKEEPER_NAME.test(unit)) return [];
  return [
    {
      how,
      line,
      detail: main,
      server,
      at: parseLineTime(active, file, cluster),
      isAboutZooKeeper: true,
      modified,
    },
  ];
}

/**
 * systemd units that run containers or user sessions, so their names do not show which program was killed.
 */
const GENERIC_UNIT =
  /^(?:docker|containerd|cri|k3s|rke|kubelet|user@|ssh|supervisor|cron|rc-local|cloudera|ambari)/;

/** The host and program of a syslog line. On RHEL 7, systemd has no process id there. */
const SOURCE = / (\S{1,253}) (?:kernel|systemd(?:\[1\]|-oomd\[\d+\])?): /;
const SYSTEMD = /\bsystemd(?:\[1\]|-oomd\[\d+\])?: /;

function endsInLog(file: AttachedFile, unitEnds: readonly EndReport[], cluster: Cluster): EndReport[] {
  const { lines, modified } = file;
  return lines.flatMap((line, index): EndReport[] => {
    const host = SOURCE.exec(line.text.slice(0, 300))?.[1] ?? '';
    const server = serverNamedIn(host, cluster) ?? file.server;
    const origin = (): Pick<EndReport, 'line' | 'server' | 'at' | 'modified'> => ({
      line,
      server,
      modified,
      at: parseLineTime(line, { server }, cluster),
    });
    const pid = /Killed process (\d+)(?:, UID \d+,)? \(java\)/.exec(line.text)?.[1];
    if (pid === undefined) {
      const how = SYSTEMD.test(line.text) ? parseSystemdEnd(line.text) : undefined;
      return how && ZOOKEEPER_NAME.test(unitIn(line.text))
        ? [{ ...origin(), how, isAboutZooKeeper: true }]
        : [];
    }
    const unit = unitIn(cgroupOf(lines[index - 1], pid));
    const isAboutZooKeeper =
      ZOOKEEPER_NAME.test(unit) || unitEnds.some(({ detail }) => detail?.text.includes(`PID: ${pid} `));
    if (!isAboutZooKeeper && unit !== '' && !GENERIC_UNIT.test(unit)) return [];
    const report: EndReport = { ...origin(), how: 'oom-kill', isAboutZooKeeper };
    if (!server && report.at === undefined && !isAboutZooKeeper) reportUnassigned(file, cluster);
    return [report];
  });
}

/** The control group of a killed process, which the kernel names on the line before. */
const cgroupOf = (previousLine: RawLine | undefined, pid: string): string =>
  previousLine?.text.includes(`pid=${pid},`)
    ? (/task_memcg=([^,]*)/.exec(previousLine.text)?.[1] ?? '')
    : (/Task in (\S*)/.exec(previousLine?.text ?? '')?.[1] ?? '');
