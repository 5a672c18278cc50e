import { t } from '@vscode/l10n';
import { quotedLine } from '../facts/attachments/attachments.ts';
import type { Cluster } from '../facts/cluster.ts';
import type { EndReport } from '../facts/ends/endReport.ts';
import { endReports, endsTheLog, momentOf, reportedEndOf } from '../facts/ends/reportedEnds.ts';
import type { Evidence } from '../facts/evidence.ts';
import { serverName } from '../facts/names.ts';
import type { ServerOutage } from '../facts/outages/outages.ts';
import { listsBy } from '../log/listsBy.ts';
import { sentence } from './errorRule.ts';
import type { Finding, ProblemFinding, Rule } from './rule.ts';

/** What a rule says about a reported end. */
export type EndTexts = Pick<
  Finding,
  'label' | 'verbPhrase' | 'verbPhraseForAll' | 'detail' | 'fix' | 'repair' | 'prevention'
>;

type Describe = (report: EndReport, name: string) => Promise<EndTexts> | EndTexts;

/** The lines of reports that agree, as evidence. */
export const reportEvidence = (reports: readonly EndReport[], title: string): (Evidence | undefined)[] => [
  ...reports.slice(0, 2).map((report) => quotedLine(report.line, title, report)),
  quotedLine(reports[0]?.detail, title, { server: reports[0]?.server }),
];

/** Builds a rule's findings from other files' reports of a process exit: as the cause of an outage, or else as a problem. */
export function fromEndReports(
  how: EndReport['how'],
  describe: Describe,
): Required<Pick<Rule, 'whyDown' | 'problems'>> {
  return {
    async whyDown(outage: ServerOutage, cluster: Cluster) {
      const end = await reportedEndOf(outage, cluster);
      if (end?.report.how !== how) return undefined;
      const { server } = outage;
      const name = serverName(server);
      const texts = await describe({ ...end.report, server, at: end.report.at ?? outage.from }, name);
      const title =
        end.report.isAboutZooKeeper || end.certainty === 'proven'
          ? t('{server} {did}', { server: name, did: texts.verbPhrase })
          : t('a Java process ended');
      return {
        ...texts,
        certainty: end.certainty,
        servers: [server],
        restart: 'no',
        evidence: reportEvidence(end.reports, title),
      };
    },
    async problems(cluster: Cluster) {
      const reports = (await endReports(cluster)).filter(
        (report) => report.how === how && (report.isAboutZooKeeper || endsTheLog(report)),
      );
      const problems: ProblemFinding[] = [];
      for (const serverReports of listsBy(reports, ({ server, pod }) => server?.node ?? pod?.name).values()) {
        const moments = (await Promise.all(serverReports.map((report) => momentOf(report, cluster)))).sort(
          (a, b) => a - b,
        );
        const [report, from, to] = [
          serverReports.find(({ pod }) => pod) ??
            serverReports.findLast(({ isAboutZooKeeper }) => isAboutZooKeeper) ??
            serverReports.at(-1),
          moments[0],
          moments.at(-1),
        ];
        if (!report || from === undefined || to === undefined) continue;
        const { server, pod, isInferred } = report;
        const name = server ? serverName(server) : (pod?.name ?? 'ZooKeeper');
        const { label, verbPhrase, detail, fix, repair, prevention } = await describe(
          { ...report, at: to },
          name,
        );
        problems.push({
          certainty: !report.isAboutZooKeeper ? 'possible' : isInferred ? 'likely' : 'proven',
          servers: server ? [server] : [],
          ...(!server && pod && { subject: pod.name }),
          label,
          fix,
          repair,
          prevention,
          text:
            detail === undefined
              ? sentence(name, verbPhrase)
              : t('{0} {1}', sentence(name, verbPhrase), detail),
          from,
          to,
          // Several files report the same end.
          count: moments.filter((at, index) => at - (moments[index - 1] ?? -Infinity) > 5_000).length,
          evidence: reportEvidence([report], t('{server} {did}', { server: name, did: verbPhrase })),
        });
      }
      return problems;
    },
  };
}

/** How often Kubernetes has restarted a container, if that was more than once. */
export const restartTexts = ({ pod }: EndReport): Pick<Finding, 'detail'> =>
  pod?.restarts !== undefined && pod.restarts > 1
    ? { detail: t('The container has been restarted {0} times.', pod.restarts) }
    : {};
