// Finds the container of each server, with all that Compose and Docker say about it.
import { t } from '#translate';
import type { Attachment } from '../../files/attachment.ts';
import { type LogFile, readingProblem } from '../../files/logFile.ts';
import { fileOf } from '../../files/partAt.ts';
import { cached } from '../../log/cached.ts';
import { DAY_MS } from '../../protocol/units.ts';
import { findText, type FoundLine, type OnLines } from '../../reading/search/findText.ts';
import { bytesAt } from '../../reading/source/byteSource.ts';
import { decodeText } from '../../reading/text/decodeText.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Ensemble } from '../../workspace/nodes/ensemble.ts';
import type { RosterNode } from '../../workspace/nodes/rosterNode.ts';
import { nameOf } from '../../workspace/rotation/rotation.ts';
import { statesIn } from '../../zookeeper/docker/descriptions.ts';
import { STATEMENT_TEXTS, statementOn } from '../../zookeeper/docker/statements.ts';
import type { Omissions } from '../omissions.ts';
import {
  containerOfLabel,
  containerOfState,
  containerOfWholeName,
  labelOfLog,
  type LocatedStatement,
  type StatedContainer,
} from './containers.ts';
import { hasSameId, isAboutNames, statementsAbout, wholeNameOf } from './matchStatements.ts';

const MAX_DESCRIPTION_BYTES = 16 << 20;
const DOCKER_LOG = /[\da-f]{64}-json\.log/;

const statesOfFile = cached(async ({ uri, read }: Attachment): Promise<LocatedStatement[]> => {
  const bytes = await read((source) => bytesAt(source, 0, MAX_DESCRIPTION_BYTES + 1));
  if (bytes.length > MAX_DESCRIPTION_BYTES)
    throw new Error(t('a description of containers may have at most 16 MiB'));
  return statesIn(decodeText(bytes)).map((state) => ({ ...state, uri }));
});

const NEEDLES = STATEMENT_TEXTS.map((text) => Buffer.from(text));

const MAX_STATEMENT_BYTES = 1_000;

const textAt = async (file: Pick<LogFile, 'read'>, offset: number): Promise<string> =>
  decodeText(await file.read((source) => bytesAt(source, offset, MAX_STATEMENT_BYTES)));

/** Finds Compose's own lines in the file that holds a log or a script's output. */
export const statementsInFile = cached(
  async (file: Pick<LogFile, 'uri' | 'read' | 'search' | 'notesText'>): Promise<LocatedStatement[]> => {
    const uri = fileOf(file.uri);
    const found: LocatedStatement[] = [];
    const add = (text: string, line: number): void => {
      const statement = STATEMENT_TEXTS.some((part) => text.includes(part)) && statementOn(text, line);
      if (statement) found.push({ ...statement, uri });
    };
    let last: FoundLine | undefined;
    const onLines: OnLines = (lines) => {
      for (const { bytes, line } of lines) if (bytes) add(decodeText(bytes), line);
      last = lines.at(-1);
    };
    if (file.notesText !== undefined) file.notesText.split(/\r\n|\r|\n/).forEach(add);
    else if (file.search) await file.search.find(NEEDLES, onLines);
    else await file.read((source) => findText(source, NEEDLES, onLines));
    // A search gives no bytes for a last line without a line end.
    if (last && !last.bytes) add(await textAt(file, last.offset), last.line);
    return found;
  },
);

/** Reads the collected descriptions of containers. One that cannot be read is an omission. */
export async function readDescriptions(
  { roster }: Ensemble,
  omissions?: Omissions,
): Promise<LocatedStatement[]> {
  const states: LocatedStatement[] = [];
  for (const file of roster.attachments.filter(({ kind }) => kind === 'docker'))
    try {
      states.push(...(await statesOfFile(file)));
    } catch (error) {
      const problem = error instanceof SyntaxError ? t('its JSON is incomplete') : readingProblem(error);
      omissions?.add(t('{0}: cannot be read: {1}.', file.name, problem));
    }
  return states;
}

export const labelsOf = cached(({ roster, clients = [] }: Ensemble): string[] => {
  const logs = [...roster.nodes.flatMap((node) => node.logs), ...clients.map(({ log }) => log)];
  return [...new Set(logs.flatMap((log) => labelOfLog(log) ?? []))];
});

/** Whether a container ended before the first record of some logs. An assumed time zone may be a day off. */
export async function endedBeforeLogs(
  { finishedAt, exitCode }: LocatedStatement,
  logs: readonly DatedLog[],
): Promise<boolean> {
  if (finishedAt === undefined || exitCode === undefined || logs.length === 0) return false;
  for (const { log, clock } of logs) {
    const range = (await log.timeIndex().catch(() => undefined))?.range;
    const marginMs = clock.zone.assumed ? DAY_MS : 0;
    if (!range || finishedAt - clock.offsetMs >= clock.toInstant(range.min) - marginMs) return false;
  }
  return true;
}

/** Finds the container that wrote some logs. Undefined if neither their lines, their path nor a description show one. */
export async function readContainer(
  { logs, facts }: Pick<RosterNode, 'logs' | 'facts'>,
  datedLogs: readonly DatedLog[],
  allDescriptions: readonly LocatedStatement[],
  ensemble: Ensemble,
): Promise<StatedContainer | undefined> {
  const hosts = facts.flatMap(({ trait, value }) => (trait === 'host' ? value : []));
  const descriptions: LocatedStatement[] = [];
  // A container that runs again may have written the logs since.
  for (const description of allDescriptions)
    if (description.isRestarted || !(await endedBeforeLogs(description, datedLogs)))
      descriptions.push(description);
  const isIdentified = descriptions.some((description) => hasSameId(description, hosts));
  const labelled = logs.filter((log) => labelOfLog(log) !== undefined);
  const label = labelled.map(labelOfLog).at(-1);
  if (label !== undefined) {
    const files = new Set(labelled.map((log) => log.sharedFile?.() ?? log));
    // An unreadable log is reported elsewhere.
    const printed = await Promise.all([...files].map((file) => statementsInFile(file).catch(() => [])));
    const all = [...printed.flat(), ...descriptions];
    const identity = { label, labels: labelsOf(ensemble), hosts };
    const wholeName = wholeNameOf(identity, all);
    const container =
      wholeName === label
        ? containerOfWholeName(label)
        : containerOfLabel(label, identity.labels, hosts.at(-1));
    return { ...container, wholeName, isIdentified, statements: statementsAbout(identity, all) };
  }
  const engineLog = logs.find(({ uri }) => DOCKER_LOG.test(uri));
  const name = engineLog?.stated?.program;
  const fileNames = logs.map((log) => nameOf(log).replace(/\.(?:log|txt|out)$/, ''));
  const names = name === undefined ? [...hosts, ...fileNames] : [name];
  const matches = descriptions.filter((each) => isAboutNames(each, names));
  const [first] = matches;
  if (first && matches.every((other) => other.name === first.name))
    return {
      ...containerOfState(first),
      wholeName: first.name,
      isIdentified: isIdentified || name !== undefined,
      statements: matches,
    };
  return engineLog && { isCompose: false, name, statements: [] };
}
