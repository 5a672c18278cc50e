// Names what Kubernetes reported as a fault began. Like an action, that is a fact in time.
import { t } from '#translate';
import { suddenFaultOf } from '../../diagnosis/onsets.ts';
import { SLACK_MS } from '../../facts/actions/action.ts';
import { LEAD_MS } from '../../facts/actions/justBefore.ts';
import type { Cluster } from '../../facts/cluster.ts';
import { podOf, podOfLog } from '../../facts/kubernetes/pods.ts';
import { isNotable, isWithin, objectOf, type Report, reportsOfPod } from '../../facts/kubernetes/reports.ts';
import { serverName } from '../../facts/names.ts';
import { only } from '../../log/lists.ts';
import { startOf } from '../../protocol/findingVerdict.ts';
import type {
  Finding,
  Incident,
  IncidentLine,
  LineLocation,
  PrecedingAction,
} from '../../protocol/incidents.ts';
import { quoteLog } from '../../protocol/quoteLog.ts';
import { truncatedToWidth } from '../../protocol/truncated.ts';
import type { Masker } from '../../workspace/masker.ts';
import { eventText } from '../../zookeeper/kubernetes/output.ts';
import { clientIn } from './faults.ts';

const MAX_QUOTE_LENGTH = 135;

export const lineOfReport = (report: Report, mask: Masker): IncidentLine => ({
  uri: report.file.uri,
  line: report.event.line,
  instant: report.at,
  ...(!report.isExact && { undated: true }),
  ...(report.age && { age: report.age }),
  node: objectOf(report),
  text: mask(eventText(report.event)),
});

const isOn = ({ file, event }: Report, line: LineLocation | undefined): boolean =>
  file.uri === line?.uri && event.line === line.line;

/**
 * Finds the report that a client's finding lacks: the one that explains the outage `behind` it, or else the only
 * one about the failed pod just before. A server's finding quotes its own.
 */
export function nameReport(
  finding: Finding,
  behind: Incident | undefined,
  cluster: Cluster,
  mask: Masker,
): PrecedingAction[] {
  if (!cluster.kubernetes?.length || 'undated' in finding) return [];
  const outage = behind?.outages.findLast(
    ({ fault, node, from }) => fault && node === finding.cause.servers[0]?.node && from <= finding.to,
  );
  const client = suddenFaultOf(finding.cause) && clientIn(finding, cluster);
  const reports = reportsOfPod(
    outage ? podOf(outage, cluster) : client && podOfLog(client, cluster),
    cluster,
  );
  const from = outage?.from ?? startOf(finding);
  const to = outage?.from ?? finding.beganBy ?? from;
  const report =
    reports.find((other) => isOn(other, outage?.at)) ??
    only(reports.filter((other) => isNotable(other) && isWithin(other, from - LEAD_MS, to + SLACK_MS)));
  if (!report || (!outage && isOn(report, finding.cause.at))) return [];
  const line = lineOfReport(report, mask);
  const quote = (text: string): string => quoteLog(truncatedToWidth(text, MAX_QUOTE_LENGTH));
  const server = outage && serverName({ node: outage.node, myid: outage.myid });
  // What kept the pod down says more than what stopped it.
  const later = reports.find((other) => other !== report && isOn(other, behind?.cause.at));
  const quotes = later
    ? t('{0} and {1}', quote(mask(report.event.reason)), quote(lineOfReport(later, mask).text))
    : quote(line.text);
  const words = server
    ? t('For {0}, Kubernetes reported {1}.', server, quotes)
    : t('Kubernetes reported {0} for its pod at about that time.', quotes);
  return [{ form: 'just-before', words, hosts: [objectOf(report)], lines: [line] }];
}
