import { t } from '#translate';
import { type AdviceStep, askWhatRan } from '../../../advice/step.ts';
import { quotedLine } from '../../../facts/attachments/attachments.ts';
import type { Cluster } from '../../../facts/cluster.ts';
import { consoleOutputs } from '../../../facts/ends/consoleOutput.ts';
import type { EndReport } from '../../../facts/ends/endReport.ts';
import { logsItsEnd, type ProcessEnd, processEndOf } from '../../../facts/ends/processEnd.ts';
import { reportedEndOf } from '../../../facts/ends/reportedEnds.ts';
import { logCovering, systemLogsOf } from '../../../facts/ends/systemLog.ts';
import { asEvidence, asTimeMark, lastLineUpTo, lineOfRole, withRole } from '../../../facts/evidence.ts';
import { evidenceOfReport } from '../../../facts/kubernetes/reports.ts';
import { serverName } from '../../../facts/names.ts';
import { findCausingPause } from '../../../facts/pauses/causingPause.ts';
import { findFullHeap } from '../../../facts/pauses/fullHeap.ts';
import { peerReportOf, type ServerOutage } from '../../../facts/state/outages/outages.ts';
import { containerDetail } from '../../reportedExits.ts';
import type { OutageFinding } from '../../rule.ts';
import { troubleEvidence } from '../../troubleEvidence.ts';

/** The end of a process that logged no error. */
export interface ExitWithoutError extends ProcessEnd {
  /** The report of the signal that ended the process, from systemd, Kubernetes or Docker. */
  readonly signal?: EndReport;
  /** The report of its exit code, if there was no signal. */
  readonly exit?: EndReport;
}

/** Finds how a process ended. Undefined if an error, a pause, a full heap or another file explains why. */
export async function findExitWithoutError(
  outage: ServerOutage,
  cluster: Cluster,
): Promise<ExitWithoutError | undefined> {
  const end = await processEndOf(outage, cluster);
  if (!end || end.failure || (await findCausingPause(outage, cluster))) return undefined;
  if (end.how !== 'stopped' && (await findFullHeap(outage))) return undefined;
  const reported = await reportedEndOf(outage, cluster);
  if (!reported) return end;
  const { report, certainty } = reported;
  if (report.how === 'failed') return certainty === 'proven' ? { ...end, exit: report } : end;
  if (report.how !== 'sigkill' && report.how !== 'sigterm') return undefined;
  if (certainty !== 'proven' && !((report.source ?? report.container) && report.at)) return end;
  return { ...end, how: report.how === 'sigkill' ? 'killed' : 'stopped', signal: report };
}

/** After a longer silence, the time of an incident would mislead without a remark, in ms. */
const MISLEADING_SILENCE_MS = 600_000;

/**
 * Returns the evidence for an exit without an error. It quotes the exit or the next start, and the JVM's
 * shutdown or else the last log line.
 */
export async function endEvidence(
  outage: ServerOutage,
  { how, jvmEnd, silentSince, signal, exit }: ExitWithoutError,
  cluster: Cluster,
): Promise<Pick<OutageFinding, 'evidence' | 'moreEvidence' | 'detail'>> {
  const { server, nextRole, from } = outage;
  const name = serverName(server);
  const moreEvidence: OutageFinding['moreEvidence'] = async () => [
    asTimeMark(
      await lastLineUpTo(silentSince ?? from, server),
      t('last log line of {0} before its process ended', name),
    ),
  ];
  const report = signal ?? exit;
  if (report?.source) return { evidence: [withRole('cause', evidenceOfReport(report.source))], moreEvidence };
  if (report) {
    const did = report.stop ? t('systemd stopped {0}', name) : t('{0} exited', name);
    return {
      ...containerDetail(report),
      evidence: [
        withRole((signal?.stop ?? signal?.container) && 'cause', quotedLine(report.line, did, report)),
      ],
      moreEvidence,
    };
  }
  const peerReport = peerReportOf(outage);
  if (peerReport) {
    const trouble = peerReport.reporter.troubles.find(
      ({ uri, line }) => uri === peerReport.location.uri && line === peerReport.location.line,
    );
    const title = t('{server} {did}', { server: name, did: t('stopped or crashed') });
    return {
      evidence: [troubleEvidence(trouble, cluster) ?? asEvidence(peerReport.location, title)],
      moreEvidence,
    };
  }
  const isRefusal = nextRole.startsAtLastRecord && nextRole === server.periods.at(-1);
  const chooseTitle = (): string => {
    if (logsItsEnd(outage)) return t('{0} exited', name);
    if (isRefusal) return t('{0} refused the connection', name);
    if (how === 'killed' && silentSince === undefined)
      return t('{0} restarted without a clean JVM shutdown', name);
    return nextRole.role === 'down' ? t('{0} restarted', name) : t('{0} started', name);
  };
  const isNextStart = !logsItsEnd(outage) && !isRefusal;
  const quote = isNextStart ? asTimeMark : asEvidence;
  return {
    evidence: [
      quote(await lineOfRole(nextRole, cluster), chooseTitle()),
      asTimeMark(jvmEnd, t('the JVM of {0} shut down cleanly', name)),
    ],
    ...(nextRole.startsAtLastRecord &&
      silentSince === undefined &&
      (nextRole.downBy ?? nextRole.to) - from > MISLEADING_SILENCE_MS && {
        detail: t(
          'The incident is dated by the last sign of life, but the process may have ended much later.',
        ),
      }),
    ...(!jvmEnd && !logsItsEnd(outage) && { moreEvidence }),
  };
}

/** The files of a server's host that may show why its process ended, and that advice must not ask for. */
export interface CollectedFiles {
  /** The name of the syslog that covers the time. */
  readonly syslog: string | undefined;
  readonly hasKernelLog: boolean;
  readonly hasConsole: boolean;
}

export async function collectedFilesOf(
  { server, from }: ServerOutage,
  cluster: Cluster,
): Promise<CollectedFiles> {
  const logs = (await systemLogsOf(cluster)).filter((file) => file.server?.node === server.node);
  const isKernelLog = ({ name }: { readonly name: string }): boolean => /dmesg|kern/.test(name);
  const outputs = (await consoleOutputs(cluster)).filter((output) => output.after === undefined);
  return {
    syslog: (
      await logCovering(
        logs.filter((file) => !isKernelLog(file)),
        from,
        cluster,
      )
    )?.label,
    hasKernelLog: logs.some(isKernelLog),
    hasConsole:
      server.logs.some(({ log }) => /\.out\b[^/]{0,40}$/.test(log.uri)) ||
      outputs.some((output) => output.server?.node === server.node),
  };
}

/** Builds the step for an end that the collected syslog may explain. */
export const readSyslogStep = (syslog: string, { server }: ServerOutage): AdviceStep =>
  askWhatRan(
    t(
      'If this was not planned, look for the command or job that ended {0}, just before this time in {1}.',
      serverName(server),
      syslog,
    ),
  );
