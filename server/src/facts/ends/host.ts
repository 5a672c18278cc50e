import {
  type AttachedFile,
  attachmentsOf,
  reportUnassigned,
  serverNamedIn,
} from '../attachments/attachments.ts';
import type { Cluster } from '../cluster.ts';
import { type EndReport, isServerUnit } from './endReport.ts';
import { parseLineTime } from './parseLineTime.ts';
import { parseSystemdEnd, type SystemLog, systemLogsOf, timesOf, unitIn } from './systemLog.ts';

/** Finds the ends of servers that the kernel and systemd report in dmesg, syslog and `systemctl status`. */
export async function endsOnHosts(cluster: Cluster): Promise<EndReport[]> {
  const statuses = await attachmentsOf(cluster, 'unit-status');
  const unitEnds = statuses.flatMap((file) => endInStatus(file, cluster));
  return [
    ...unitEnds,
    ...(await systemLogsOf(cluster)).flatMap((file) => endsInLog(file, unitEnds, cluster)),
  ];
}

function endInStatus(file: AttachedFile, cluster: Cluster): EndReport[] {
  const { lines, server, modified } = file;
  const unit = lines.map(({ text }) => unitIn(text)).find(Boolean) ?? '';
  const active = lines.find(({ text }) => /^ +Active: (?:failed|inactive|activating)/.test(text));
  const main = lines.find(({ text }) => /^ +Main PID: /.test(text));
  const line = [active, main].find((raw) => parseSystemdEnd(raw?.text ?? ''));
  const how = parseSystemdEnd(line?.text ?? '');
  if (!active || !line || !how || !isServerUnit(unit)) return [];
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

function endsInLog(file: SystemLog, unitEnds: readonly EndReport[], cluster: Cluster): EndReport[] {
  return file.ends.flatMap((end): EndReport[] => {
    const { host, unit, killed } = end;
    const isAboutZooKeeper =
      isServerUnit(unit) ||
      unitEnds.some(({ detail }) => killed && detail?.text.includes(`PID: ${killed.pid} `));
    if (killed?.isJava === false || (!isAboutZooKeeper && unit !== '')) return [];
    const server = serverNamedIn(host, cluster) ?? (file.isCentral ? undefined : file.server);
    const { at, until } = timesOf(end, (line) => parseLineTime(line, { server }, cluster));
    if (!server && at === undefined && !isAboutZooKeeper) reportUnassigned(file, cluster);
    return [{ ...end, server, at, until, isAboutZooKeeper, modified: file.modified }];
  });
}
