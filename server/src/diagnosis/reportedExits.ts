import { t } from '#translate';
import { sentences } from '../advice/step.ts';
import { quotedLine } from '../facts/attachments/attachments.ts';
import type { Cluster } from '../facts/cluster.ts';
import { type EndReport, REPORT_SLACK_MS } from '../facts/ends/endReport.ts';
import { endReports, coincidesWithLogEnd, timeOfReport, reportedEndOf } from '../facts/ends/reportedEnds.ts';
import type { Evidence } from '../facts/evidence.ts';
import { evidenceOfReport } from '../facts/kubernetes/reports.ts';
import { formatServerList, serverName } from '../facts/names.ts';
import { quietServersOf } from '../facts/setup/quietServers.ts';
import { outagesIn } from '../facts/state/history/history.ts';
import { failuresIn, type ServerOutage } from '../facts/state/outages/outages.ts';
import { countBursts } from '../log/bursts.ts';
import { shift } from '../log/instant.ts';
import { certaintyIf } from './certainty.ts';
import { serverSentence } from './errorRule.ts';
import type { OutageFinding, Guess, ProblemFinding, Rule } from './rule.ts';

/** The parts of a finding that a rule supplies for a reported process exit. */
export type EndTexts = Pick<
  OutageFinding,
  'label' | 'verbPhrase' | 'verbPhraseForAll' | 'detail' | 'fix' | 'repair' | 'prevention'
> & { readonly evidence?: OutageFinding['evidence'] };

type Describe = (report: EndReport, name: string, cluster: Cluster) => Promise<EndTexts> | EndTexts;

/** Makes evidence from the reports of one process exit. */
export const reportEvidence = (reports: readonly EndReport[], title: string): (Evidence | undefined)[] => [
  ...reports
    .slice(0, 2)
    .map((report) =>
      report.source ? { ...evidenceOfReport(report.source), title } : quotedLine(report.line, title, report),
    ),
  quotedLine(reports[0]?.detail, title, { server: reports[0]?.server }),
];

/**
 * Builds the methods of a rule for a process exit that another file reports, such as dmesg or systemd. The
 * exit is either the cause of an outage, or a problem.
 */
export function fromEndReports(
  how: EndReport['how'],
  describe: Describe,
  isProblem: (report: EndReport, cluster: Cluster) => boolean = () => true,
): Required<Pick<Rule, 'whyDown' | 'problems'>> {
  return {
    async whyDown(outage: ServerOutage, cluster: Cluster) {
      const end = await reportedEndOf(outage, cluster);
      if (end?.report.how !== how) return undefined;
      const { server } = outage;
      const name = serverName(server);
      const texts = await describe(
        { ...end.report, server, at: end.report.at ?? outage.from },
        name,
        cluster,
      );
      const title =
        end.report.isAboutZooKeeper || end.certainty === 'proven'
          ? t('{server} {did}', { server: name, did: texts.verbPhrase })
          : t('a Java process ended');
      return {
        ...texts,
        certainty: end.certainty,
        guess: guessAbout(texts.verbPhrase),
        servers: [server],
        plannedRestart: 'no',
        evidence: [...reportEvidence(end.reports, title), ...(texts.evidence ?? [])],
      };
    },
    async problems(cluster: Cluster) {
      const reports = (await endReports(cluster)).filter(
        (report) =>
          report.how === how &&
          (report.isAboutZooKeeper || coincidesWithLogEnd(report)) &&
          isProblem(report, cluster),
      );
      const problems: ProblemFinding[] = [];
      // No outage joins the ends of quiet servers, so they are one problem.
      const quiet = quietServersOf(cluster);
      const keyOf = ({ server, pod, container }: EndReport): unknown =>
        server && pod && quiet.includes(server) ? quiet : (server?.node ?? (pod ?? container)?.name);
      for (const serverReports of Map.groupBy(reports, keyOf).values()) {
        const times = (await Promise.all(serverReports.map((report) => timeOfReport(report, cluster)))).sort(
          (a, b) => a - b,
        );
        const report =
          serverReports.find(({ pod }) => pod) ??
          serverReports.findLast(({ isAboutZooKeeper }) => isAboutZooKeeper) ??
          serverReports.at(-1);
        const from = times[0];
        const to = times.at(-1);
        if (!report || from === undefined || to === undefined) continue;
        const { server, isInferred } = report;
        const subject = (report.pod ?? report.container)?.name;
        const servers = [...new Set(serverReports.flatMap((other) => other.server ?? []))];
        const name = server ? formatServerList(servers) : (subject ?? 'ZooKeeper');
        const {
          label,
          verbPhrase: ofOne,
          verbPhraseForAll,
          detail,
          fix,
          repair,
          prevention,
          evidence = [],
        } = await describe({ ...report, at: to }, name, cluster);
        const verbPhrase = servers.length > 1 && verbPhraseForAll ? verbPhraseForAll([]) : ofOne;
        const guess = guessAbout(verbPhrase);
        problems.push({
          certainty: certaintyIf({
            proven: report.isAboutZooKeeper && !isInferred,
            likely: report.isAboutZooKeeper,
          }),
          guess,
          servers,
          whyDown: t('{server} {did}', { server: name, did: verbPhrase }),
          ...(!server && subject !== undefined && { subject }),
          label,
          fix,
          repair,
          prevention,
          sentences: [serverSentence(name, report.isAboutZooKeeper ? verbPhrase : guess.verbPhrase), detail],
          from,
          to,
          // Reports within 5 s of each other are about the same exit.
          count: countBursts(times, 5_000),
          evidence: [
            ...(servers.length > 1 ? serverReports : [report]).flatMap((each) =>
              reportEvidence(
                [each],
                t('{server} {did}', { server: each.server ? serverName(each.server) : name, did: ofOne }),
              ),
            ),
            ...evidence,
          ],
        });
      }
      return problems;
    },
  };
}

/** Whether only Compose or Docker shows an end: it began no outage, and its server logged no fatal error. */
export function isOnlyInDocker({ container, server, at }: EndReport, cluster: Cluster): boolean {
  if (!container || !server || at === undefined) return container !== undefined;
  const around = { from: shift(at, -server.timeoutMs), to: shift(at, REPORT_SLACK_MS) };
  const isInOutage = outagesIn(cluster).outages.some(
    (outage) => outage.server === server && outage.from <= around.to && outage.to >= at,
  );
  return !isInOutage && failuresIn(server, around).length === 0;
}

/** Builds the guess for a report about a Java process that may be another than ZooKeeper. */
function guessAbout(reported: string): Guess & Pick<OutageFinding, 'verbPhrase'> {
  const verbPhrase = t('stopped logging, and a Java process on its host {0}', reported);
  return {
    label: t('Java process ended'),
    verbPhrase,
    verbPhraseForAll: () => t('stopped logging, and Java processes on their hosts ended'),
    text: verbPhrase,
    checks: () => t('Check whether that process was ZooKeeper: compare its process id and its user.'),
  };
}

/** Says how often Kubernetes or Docker restarted a container, if that was more than once. */
export function restartCountDetail({ pod, container }: EndReport): Pick<OutageFinding, 'detail'> {
  const restarts = (pod ?? container)?.restarts ?? 0;
  return restarts > 1 ? { detail: t('The container has been restarted {0} times.', restarts) } : {};
}

/** States the exit code that Compose or Docker reported, and the number of restarts. */
export const containerDetail = (report: EndReport): Pick<OutageFinding, 'detail'> =>
  report.container
    ? {
        detail: sentences(
          t('The container exited with code {0}.', report.container.exitCode),
          restartCountDetail(report).detail,
        ),
      }
    : {};
