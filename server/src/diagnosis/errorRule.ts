import { t } from '#translate';
import { directoryNames } from '../advice/data.ts';
import type { Deployment } from '../advice/deployment.ts';
import { isInFile, quotedLine, type RawLine } from '../facts/attachments/attachments.ts';
import type { Cluster, Server } from '../facts/cluster.ts';
import { type ConsoleOutput, consoleOutputs, lastOutputOf } from '../facts/ends/consoleOutput.ts';
import { parseLineTime } from '../facts/ends/parseLineTime.ts';
import { type Evidence, asEvidence } from '../facts/evidence.ts';
import { crashLoopStartOf } from '../facts/kubernetes/crashLoops.ts';
import { podOf, serverContainerOf } from '../facts/kubernetes/pods.ts';
import { capitalised, serverName } from '../facts/names.ts';
import {
  errorsAtOnset,
  errorsDuring,
  type FatalError,
  isErrorSuperseded,
} from '../facts/state/outages/fatalErrors.ts';
import type { ServerOutage } from '../facts/state/outages/outages.ts';
import { instant } from '../log/instant.ts';
import { quoteLog } from '../protocol/quoteLog.ts';
import { type Failure, statesFailure } from '../zookeeper/exceptions/failure.ts';
import type { OutageFinding, ProblemFinding, Rule, RuleTraits } from './rule.ts';

/** An error that a rule recognised. */
export interface MatchedError {
  /** The innermost exception, or the line that a start script printed. */
  readonly reason: string;
  /** What to call the server; `ZooKeeper` if it has no log. */
  readonly name: string;
  readonly cluster: Cluster;
  /** Absent if there is only console output. */
  readonly outage?: ServerOutage;
  readonly error?: FatalError;
}

/** The parts of a finding that a rule supplies for its error. `certainty` defaults to `proven`. */
export type ErrorTexts = Pick<OutageFinding, 'label' | 'verbPhrase' | 'verbPhraseForAll' | 'fix'> &
  Partial<Pick<OutageFinding, 'certainty' | 'guess' | 'hedgedTexts' | 'evidence' | 'prevention'>>;

/** The definition of a rule for a cause that a single fatal error states. */
interface ErrorRule extends Pick<Rule, 'id' | 'kind' | 'doc'>, RuleTraits {
  /** The `reason` of the error must state one of these. */
  readonly failures: readonly Failure[];
  /** Set if a start script fails with the same message. */
  readonly isAlsoInConsoleOutput?: true;
  /** Set if the error can only prevent a server from joining, and never begins an outage. */
  readonly isOnlyAtJoin?: true;
  /** Describes the error. Returns undefined if the logs contradict this cause. */
  readonly describe: (fault: MatchedError) => Promise<ErrorTexts | undefined> | ErrorTexts | undefined;
}

/** How many lines at the end of a script's output are searched for its error. */
const MAX_TRAILING_LINES = 4;

/** Makes a rule that looks for an error at the start of an outage, during it, and in console output. */
export function errorRule({
  failures,
  isAlsoInConsoleOutput,
  isOnlyAtJoin,
  describe,
  ...rule
}: ErrorRule): Rule {
  const matches = ({ reason }: FatalError): boolean => statesFailure(reason, ...failures);
  const findInConsole = ({ lines }: ConsoleOutput): RawLine | undefined =>
    isAlsoInConsoleOutput &&
    lines.slice(-MAX_TRAILING_LINES).find(({ text }) => statesFailure(text, ...failures));

  async function explain(
    outage: ServerOutage,
    cluster: Cluster,
    match: {
      readonly reason: string;
      readonly error?: FatalError;
      readonly line?: RawLine;
      readonly count?: number;
    },
  ): Promise<OutageFinding | undefined> {
    const { server } = outage;
    const { reason, error, line, count = 1 } = match;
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
        const line =
          isAlsoInConsoleOutput && (await lastOutputOf(outage, cluster)).map(findInConsole).find(Boolean);
        return line && explain(outage, cluster, { reason: line.text, line });
      }
      if (isErrorSuperseded(last, errors, outage)) return undefined;
      // A failed start logs its error twice. The record before the exit is preferred, because it has more
      // detail.
      const error = matching.findLast(({ kind }) => kind !== 'start-failed') ?? last;
      const count = new Set(matching.filter(({ kind }) => kind === error.kind).map(({ at }) => at)).size;
      return explain(outage, cluster, { reason: error.reason, error, count });
    },
    ...(isAlsoInConsoleOutput && {
      problems: (cluster) => consoleProblems(cluster, findInConsole, describe),
    }),
  };
}

export const describeError = (reason: string): string => t('The error was {0}.', quoteLog(reason));

/** Reports an error in the console output of a server that has no log, or that logs nothing after it. */
export async function consoleProblems(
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
    const loggedAt = parseLineTime(line, output, cluster) ?? server?.periods.at(-1)?.to ?? cluster.span?.to;
    const loopStart = server && crashLoopStartOf(server, cluster);
    const lastStart = loopStart && serverContainerOf(podOf(server, cluster)?.described)?.startedAt;
    const at = lastStart ? instant(lastStart) : (loggedAt ?? modified);
    const title = t('{server} {did}', { server: name, did: texts.verbPhrase });
    const evidence: Evidence | undefined = quotedLine(line, title, { server });
    problems.push({
      certainty: isAboutZooKeeper ? 'proven' : 'likely',
      servers: server ? [server] : [],
      label: texts.label,
      whyDown: title,
      fix: texts.fix,
      sentences: [
        serverSentence(name, texts.verbPhrase),
        describeError(line.text),
        !loopStart &&
          loggedAt === undefined &&
          isInFile(line) &&
          t('The time shown is that of the file, or of its archive.'),
      ],
      from: instant(Math.min(at, loopStart ?? at)),
      to: at,
      count: 1,
      evidence: [evidence],
    });
  }
  return problems;
}

/** Joins a server's name and a verb phrase: `Server 1 ran out of memory.` */
export const serverSentence = (name: string, verbPhrase: string): string =>
  t('{0} {1}.', capitalised(name), verbPhrase);

const PATH_START = /(?<=^|[\s'‘"])(?:\.{0,2}\/|[A-Z]:\\)/g;
/** What follows a path: a quotation mark, the reason, or the words of a known message. */
const PATH_END = /['’"](?![\p{L}/\\])|[:,](?:\s|$)|\]$| \([^/\\]{1,200}$| is missing| writable\]|$/u;
const MAX_PATH_LENGTH = 500;

/** Returns the whole path that an error names, or undefined if its end is unclear. It is untrusted text. */
export function pathIn(reason: string): string | undefined {
  // The last path is used, because a shell error begins with the path of the script.
  const start = [...reason.slice(0, MAX_PATH_LENGTH).matchAll(PATH_START)].at(-1)?.index;
  if (start === undefined) return undefined;
  const rest = reason.slice(start).trimEnd();
  const path = rest.slice(0, rest.search(PATH_END));
  // At the end of the text, further words may belong to the last name or to the sentence.
  const isAmbiguous = path === rest && /\s/.test(path.split(/[/\\]/).at(-1) ?? '');
  return isAmbiguous || path.length > MAX_PATH_LENGTH ? undefined : path;
}

/** Names the path in an error, or else the data directories. */
export function pathName(reason: string, deployment: Deployment, servers: readonly Server[]): string {
  const path = pathIn(reason);
  return path === undefined ? directoryNames(deployment, servers) : quoteLog(path);
}
