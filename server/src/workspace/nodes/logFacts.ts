import { isFromExcerpts, type LogFile } from '../../files/logFile.ts';
import { alreadyRead, readOnce } from '../../files/passResults.ts';
import { type Activity, activityOf } from '../../grouping/activity.ts';
import type { FileLocation, LocatedFact, ServerFact } from '../../log/server.ts';
import type { FoundRoleChange, LostPeers, IncomingPeer } from '../../passes/roleChangeCollector.ts';
import { factKey, type FoundFact, MAX_FACTS, type ServerFacts } from '../../passes/serverFacts.ts';
import type { TaskControl } from '../../reading/yielder.ts';

export interface LocatedRoleChange extends Pick<FoundRoleChange, 'change' | 'stamp' | 'after' | 'began'> {
  readonly location: FileLocation;
}

/** The facts about servers in one log. */
export interface LogFacts extends Pick<
  ServerFacts,
  | 'commits'
  | 'first'
  | 'last'
  | 'unread'
  | 'hasOnlyWarnings'
  | 'hasMissingLines'
  | 'hasOnlyRoleLines'
  | 'isInterleaved'
  | 'unparsed'
> {
  readonly facts: readonly LocatedFact[];
  /** In file order, without lost peers and redundant changes. */
  readonly roleChanges: readonly LocatedRoleChange[];
  readonly lost: Pick<LostPeers, 'serverIds' | 'stamps'>;
  /** The addresses from which other servers connected to this one. */
  readonly peerAddresses: readonly Pick<IncomingPeer, 'serverId' | 'address'>[];
}

/**
 * Reads the facts in the first and last MiB of a log, or in all of it if it has been scanned already. Rejects
 * with the signal's reason or an I/O error.
 */
export const factsAtEnds = (log: LogFile, control?: TaskControl): Promise<LogFacts> =>
  isReadWhole(log) ? factsInWholeLog(log, control) : readEnds(log, control);

/** When and where the server of a log ran; undefined for other logs and for excerpts in notes. */
export function activityIn(log: LogFile, factsByLog: ReadonlyMap<string, LogFacts>): Activity | undefined {
  const facts = factsByLog.get(log.uri);
  return facts && log.dialect.catalogue && !isFromExcerpts(log) ? activityOf(facts) : undefined;
}

/** A log with only warnings counts as an excerpt if it covers no more than this time. */
const LONGEST_EXCERPT_MS = 60_000;

/** Whether a log was written at level WARN, or filtered to that. */
export const isAtLevelWarn = ({ hasOnlyWarnings, first, last }: LogFacts): boolean =>
  hasOnlyWarnings && (last ?? 0) - (first ?? 0) > LONGEST_EXCERPT_MS;

/** Whether a log lacks lines that its server wrote at level INFO. */
export const isFiltered = (facts: LogFacts): boolean => facts.hasMissingLines || isAtLevelWarn(facts);

/** Whether all of a large log has been read for its facts. */
export const isReadWhole = (log: LogFile): boolean => alreadyRead(log, 'scanLog') !== undefined;

/** Reads all of a log. Rejects as {@link factsAtEnds}. */
export async function factsInWholeLog(log: LogFile, control?: TaskControl): Promise<LogFacts> {
  const ends = await readEnds(log, control);
  if (!ends.unread) return ends;
  const scan = await readOnce(log, 'scanLog', control);
  const { changes, lost, peerAddresses, hasMissingLines } = scan.roles;
  // The scan skips records that merely show a role, because there are many. Keep those found at the ends.
  const roleHints = ends.roleChanges.filter(({ change }) => change.kind === 'shows');
  const all = [
    ...changes.flatMap((change) =>
      roleHints.some(({ location }) => location.byteOffset === change.offset)
        ? []
        : locatedChange(log, change),
    ),
    ...roleHints,
  ];
  return {
    ...ends,
    facts: joinFacts(
      scan.bannerFacts.map((fact) => locatedFact(log, fact)),
      [...ends.facts, ...scan.facts.map((fact) => locatedFact(log, fact))],
    ),
    roleChanges: all.sort((a, b) => a.location.byteOffset - b.location.byteOffset),
    lost,
    peerAddresses,
    hasMissingLines: ends.hasMissingLines || hasMissingLines,
    hasOnlyWarnings: ends.hasOnlyWarnings && !scan.roles.hasInfoLines,
    unread: undefined,
    unparsed: scan.unparsed,
  };
}

/** Lines in one fenced block that are further apart than this were picked from a log, in ms. */
const MAX_QUOTED_GAP_MS = 86_400_000;

async function readEnds(log: LogFile, control?: TaskControl): Promise<LogFacts> {
  const { facts, changes, ...rest } = await readOnce(log, 'serverFacts', control);
  // Several myids without a restart mean that the log mixes the lines of several servers.
  const isMixed =
    writersOf(facts).length > 1 &&
    !rest.unread &&
    !changes.some(({ change }) => change.kind === 'start' || change.kind === 'mode');
  const hasQuotedGap =
    log.quoted !== undefined && changes.some(({ stamp, after = stamp }) => stamp - after > MAX_QUOTED_GAP_MS);
  const hasMissingLines =
    rest.hasMissingLines || isMixed || hasQuotedGap || log.compressed?.cut?.() === 'anywhere';
  const isExcerpt = hasMissingLines || rest.hasOnlyWarnings;
  return {
    facts: (isExcerpt ? withAddressOwners(facts) : facts).map((fact) => locatedFact(log, fact)),
    roleChanges: changes.map((change) => locatedChange(log, change)),
    ...rest,
    hasMissingLines,
  };
}

/**
 * Returns the myids that a log's lines give for their writer. There are several if it mixes several servers'
 * lines.
 */
export const writersOf = <Fact extends ServerFact>(facts: readonly Fact[]): Fact[] =>
  facts.filter(({ trait, serverId }) => trait === 'myid' && serverId === undefined);

/**
 * Assigns each client address to the myid on its own line, in an excerpt that mixes several servers' lines.
 */
function withAddressOwners(facts: readonly FoundFact[]): readonly FoundFact[] {
  const writers = writersOf(facts);
  if (writers.length < 2) return facts;
  return facts.flatMap((fact) => {
    if (fact.trait !== 'client' || fact.serverId !== undefined) return fact;
    const writer = writers.find(({ offset }) => offset === fact.offset);
    return writer ? { ...fact, serverId: Number(writer.value) } : [];
  });
}

const locatedFact = (log: LogFile, { line, offset, ...fact }: FoundFact): LocatedFact => ({
  at: locationIn(log, line, offset),
  ...fact,
});

const locatedChange = (log: LogFile, { line, offset, ...change }: FoundRoleChange): LocatedRoleChange => ({
  location: locationIn(log, line, offset),
  ...change,
});

const locationIn = ({ uri }: LogFile, line: number, byteOffset: number): FileLocation => ({
  uri,
  line: Number.isNaN(line) ? undefined : line,
  byteOffset,
});

/** Merges two lists. A fact that is in both keeps its location from the first, and the counts are added. */
function joinFacts(first: readonly LocatedFact[], second: readonly LocatedFact[]): LocatedFact[] {
  const all = new Map<string, LocatedFact>();
  for (const fact of [...first, ...second]) {
    const key = factKey(fact);
    const existing = all.get(key);
    if (existing) all.set(key, { ...existing, count: existing.count + fact.count });
    else if (all.size < MAX_FACTS) all.set(key, fact);
  }
  return [...all.values()];
}
