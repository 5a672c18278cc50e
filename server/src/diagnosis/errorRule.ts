import { t } from '@vscode/l10n';
import { directoryNames } from '../advice/data.ts';
import type { Deployment } from '../advice/deployment.ts';
import { quotedLine, type RawLine } from '../facts/attachments/attachments.ts';
import type { Cluster, Server } from '../facts/cluster.ts';
import { type ConsoleOutput, consoleOutputs, lastOutputOf } from '../facts/ends/consoleOutput.ts';
import { parseLineTime } from '../facts/ends/timeOn.ts';
import { type Evidence, asEvidence } from '../facts/evidence.ts';
import { isPasted } from '../facts/excerpts/shortExcerpts.ts';
import { capitalised, serverName } from '../facts/names.ts';
import { errorsAtOnset, errorsDuring, type FatalError, isOvercome } from '../facts/outages/fatalErrors.ts';
import type { ServerOutage } from '../facts/outages/outages.ts';
import { quoteLog } from '../protocol/quoteLog.ts';
import type { Finding, ProblemFinding, Rule } from './rule.ts';

/** An error that a rule recognised. */
export interface Fault {
  /** The innermost exception, or the line that a start script printed. */
  readonly reason: string;
  /** What to call the server; `ZooKeeper` if it has no log. */
  readonly name: string;
  readonly cluster: Cluster;
  /** Absent if there is only console output. */
  readonly outage?: ServerOutage;
  readonly error?: FatalError;
}

/** What a rule says about it. It is proven unless `certainty` says otherwise. */
export type FaultTexts = Pick<Finding, 'label' | 'verbPhrase' | 'verbPhraseForAll' | 'fix'> &
  Partial<Pick<Finding, 'certainty' | 'evidence'>>;

/** A cause that one fatal error states. */
interface ErrorRule extends Pick<Rule, 'id' | 'kind' | 'doc'> {
  /** Must match the reason. */
  readonly pattern: RegExp;
  /** Set if a start script fails with the same message. */
  readonly isAlsoPrinted?: true;
  /** Set if it can only prevent a server from joining. */
  readonly isOnlyAtJoin?: true;
  /** Undefined if the logs contradict it. */
  readonly describe: (fault: Fault) => Promise<FaultTexts | undefined> | FaultTexts | undefined;
}

/** A script that fails prints at most this many lines from its error on. */
const LAST_LINES = 4;

/** Makes a rule that looks for an error as an outage begins, while it lasts, and in console output. */
export function errorRule({ pattern, isAlsoPrinted, isOnlyAtJoin, describe, ...rule }: ErrorRule): Rule {
  const matches = ({ reason }: FatalError): boolean => pattern.test(reason);
  const printedIn = ({ lines }: ConsoleOutput): RawLine | undefined =>
    isAlsoPrinted && lines.slice(-LAST_LINES).find(({ text }) => pattern.test(text));

  async function explain(
    outage: ServerOutage,
    cluster: Cluster,
    found: {
      readonly reason: string;
      readonly error?: FatalError;
      readonly line?: RawLine;
      readonly count?: number;
    },
  ): Promise<Finding | undefined> {
    const { server } = outage;
    const { reason, error, line, count = 1 } = found;
    const name = serverName(server);
    const texts = await describe({ reason, name, cluster, outage, ...(error && { error }) });
    if (!texts) return undefined;
    const title = t('{server} {did}', { server: name, did: texts.verbPhrase });
    return {
      certainty: 'proven',
      servers: [server],
      detail: count > 1 ? t('{0} attempts failed with {1}.', count, quoteLog(reason)) : describeError(reason),
      ...texts,
      evidence: [
        asEvidence(error, title, count) ?? quotedLine(line, title, { server }),
        ...(texts.evidence ?? []),
      ],
    };
  }

  return {
    ...rule,
    async whyDown(outage, cluster) {
      const error = isOnlyAtJoin ? undefined : (await errorsAtOnset(outage)).find(matches);
      return error && explain(outage, cluster, { reason: error.reason, error });
    },
    async whyNotJoined(outage, cluster) {
      const errors = await errorsDuring(outage);
      const matching = errors.filter(matches);
      const last = matching.at(-1);
      if (!last) {
        const line = isAlsoPrinted && (await lastOutputOf(outage, cluster)).map(printedIn).find(Boolean);
        return line && explain(outage, cluster, { reason: line.text, line });
      }
      if (isOvercome(last, errors, outage)) return undefined;
      // A start that fails logs its error twice, and the first record says more.
      const error = matching.findLast(({ kind }) => kind !== 'start-failed') ?? last;
      const count = new Set(matching.filter(({ kind }) => kind === error.kind).map(({ at }) => at)).size;
      return explain(outage, cluster, { reason: error.reason, error, count });
    },
    ...(isAlsoPrinted && { problems: (cluster) => printedProblems(cluster, printedIn, describe) }),
  };
}

export const describeError = (reason: string): string => t('The error was {0}.', quoteLog(reason));

/** Reports an error in the console output of a server that has no log, or that logs nothing after it. */
export async function printedProblems(
  cluster: Cluster,
  find: (output: ConsoleOutput) => RawLine | undefined,
  describe: ErrorRule['describe'],
  isWanted = ({ server, after }: ConsoleOutput): boolean => after !== undefined || !server?.logs.length,
): Promise<ProblemFinding[]> {
  const problems: ProblemFinding[] = [];
  for (const output of await consoleOutputs(cluster)) {
    const { server, modified, isAboutZooKeeper } = output;
    const line = isWanted(output) ? find(output) : undefined;
    const name = server ? serverName(server) : 'ZooKeeper';
    const texts = line && (await describe({ reason: line.text, name, cluster }));
    if (!texts) continue;
    const logged = parseLineTime(line, output, cluster) ?? server?.periods.at(-1)?.to ?? cluster.span?.to;
    const at = logged ?? modified;
    const stated = t('{0} {1}', sentence(name, texts.verbPhrase), describeError(line.text));
    const title = t('{server} {did}', { server: name, did: texts.verbPhrase });
    const evidence: Evidence | undefined = quotedLine(line, title, { server });
    problems.push({
      certainty: isAboutZooKeeper ? 'proven' : 'likely',
      servers: server ? [server] : [],
      label: texts.label,
      fix: texts.fix,
      text:
        logged === undefined && !isPasted(line)
          ? t('{0} The time shown is that of the file.', stated)
          : stated,
      from: at,
      to: at,
      count: 1,
      evidence: [evidence],
    });
  }
  return problems;
}

/** `Server 1 ran out of memory.` */
export const sentence = (name: string, verbPhrase: string): string =>
  t('{0} {1}.', capitalised(name), verbPhrase);

/** The file or directory that an error names. It is log text. */
export function pathIn(reason: string): string | undefined {
  const paths = [...reason.slice(0, 500).matchAll(/(?<=^|[\s'‘"])(?:\.{0,2}\/|[A-Z]:\\)[^\s'’":,\]]+/g)];
  // A shell names the script first.
  return paths.at(-1)?.[0];
}

/** Names the path in an error, or else the data directories. */
export function pathName(reason: string, deployment: Deployment, servers: readonly Server[]): string {
  const path = pathIn(reason);
  return path === undefined ? directoryNames(deployment, servers) : quoteLog(path);
}
