import { resolveTime } from '../../correlation/resolveTime.ts';
import { type AttachedFile, attachmentsOf, type RawLine } from '../../facts/attachments/attachments.ts';
import { sectionsByServer } from '../../facts/attachments/metricSections.ts';
import type { Cluster, Server } from '../../facts/cluster.ts';
import { Omissions } from '../../facts/omissions.ts';
import { findHistory } from '../../incidents/incidents.ts';
import { bisect } from '../../log/bisect.ts';
import { addTo, only } from '../../log/lists.ts';
import { parseEnteredTime } from '../../protocol/enteredTime.ts';
import type { NodesAnswer } from '../../protocol/nodes.ts';
import type { ServerLoad } from '../../protocol/serverLoad.ts';
import { MINUTE_MS } from '../../protocol/units.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { beginsAnswer, loadFiguresOn, saysNotServing } from '../../zookeeper/loadFigures.ts';

/** `srvr` lacks the watches, so an answer is completed from those that are this close to it. */
const SAME_TIME_MS = MINUTE_MS;

/** Adds the load of each server to an answer. Rejects with the signal's reason. */
export async function withLoads(
  answer: NodesAnswer,
  snapshot: Snapshot,
  signal?: AbortSignal,
): Promise<NodesAnswer> {
  const byEnsemble = new Map<string | undefined, Map<string, ServerLoad>>();
  for (const part of await snapshot.ensembles(signal))
    byEnsemble.set(part.ensembleName, await serverLoads((await findHistory(part, { signal })).cluster));
  const nodes = answer.nodes.map((node) => ({
    ...node,
    ...loadField(byEnsemble.get(node.ensemble), node.name),
  }));
  return { ...answer, nodes };
}

/** Returns the latest load of each server that has one, by the server's name. */
export async function serverLoads(cluster: Cluster): Promise<Map<string, ServerLoad>> {
  const answers = new Map<string, ServerLoad[]>();
  // The diagnosis reports the files that cannot be used.
  for (const file of await attachmentsOf({ ...cluster, omissions: new Omissions() }, 'four-letter-word')) {
    const owner = file.server ?? only(cluster.servers);
    const dates = file.lines.filter(({ text }) => isDate(text));
    for (const { server, lines } of sectionsByServer(file, owner, cluster)) {
      const load = server && lastAnswer(lines);
      if (load) addTo(answers, server.node, await withTime(load, dates, server));
    }
    const refusal = refusalIn(file);
    if (owner && refusal) addTo(answers, owner.node, await withTime(refusal, dates, owner));
  }
  return new Map([...answers].map(([node, ofServer]) => [node, latestOf(ofServer)]));
}

/** Returns the field `load` of a server, if it has one. */
export function loadField(
  loads: ReadonlyMap<string, ServerLoad> | undefined,
  node: string,
): { load?: ServerLoad } {
  const load = loads?.get(node);
  return load ? { load } : {};
}

const isDate = (text: string): boolean =>
  /\d:\d\d/.test(text) && text.length < 60 && Boolean(parseEnteredTime(text)?.dates.length);

const locationOf = ({ uri, line }: RawLine): ServerLoad['at'] => ({ uri, line, byteOffset: 0 });

/** A file can have the answers of a loop. An `srvr` at its end is completed from an `mntr` just before it. */
function lastAnswer(lines: readonly RawLine[]): ServerLoad | undefined {
  const [previous, last] = [-2, -1].map((position) =>
    lines.filter(({ text }) => beginsAnswer(text)).at(position),
  );
  const start = (previous?.text[0] === last?.text[0] ? last : (previous ?? last)) ?? lines[0];
  const figures = lines
    .filter(({ line }) => line >= (start?.line ?? 0))
    .map(({ text }) => loadFiguresOn(text));
  if (!start || figures.every((found) => Object.keys(found).length === 0)) return undefined;
  return Object.assign({ at: locationOf(last ?? start) }, ...figures) as ServerLoad;
}

/** Only a file of one answer shows whose refusal it has. */
function refusalIn({ lines }: AttachedFile): ServerLoad | undefined {
  const refusal = lines.find(({ text }) => saysNotServing(text));
  if (!refusal || lines.some(({ text }) => beginsAnswer(text))) return undefined;
  return { notServing: true, at: locationOf(refusal) };
}

/** Dates an answer by the last date above it, which is on the clock of the server's host. */
async function withTime(load: ServerLoad, dates: readonly RawLine[], { logs }: Server): Promise<ServerLoad> {
  const date = dates[bisect(dates.length, (index) => (dates[index]?.line ?? 0) > (load.at.line ?? 0)) - 1];
  const clock = logs.at(-1)?.clock;
  if (!date || !(clock ?? parseEnteredTime(date.text)?.zone)) return load;
  const defaults = {
    zone: () => Promise.resolve(clock?.zone ?? { name: 'UTC', reason: '', assumed: true }),
    span: () => Promise.resolve(undefined),
  };
  const time = await resolveTime(date.text, defaults).catch(() => undefined);
  return time ? { ...load, instant: time.from - (clock?.offsetMs ?? 0) } : load;
}

/** Of answers from the same time, that of `mntr` wins, because it has all figures. */
function latestOf(answers: readonly ServerLoad[]): ServerLoad {
  const timeOf = ({ instant = 0 }: ServerLoad): number => instant;
  const sorted = answers.toSorted(
    (a, b) => timeOf(a) - timeOf(b) || Number('watches' in a) - Number('watches' in b),
  );
  const latest = sorted.at(-1) as ServerLoad;
  if (latest.notServing) return latest;
  const recent = sorted.filter((load) => !load.notServing && timeOf(latest) - timeOf(load) <= SAME_TIME_MS);
  return Object.assign({}, ...recent) as ServerLoad;
}
