import type { MeasuredStep } from '../../../log/clock.ts';
import type { LogWithClock } from '../../rotation/rotationParts.ts';
import { stepsBackIn } from '../stepsBack.ts';
import { type Commit, ServerCommits } from './commits.ts';
import { type CommitGap, findSteps, gapsWithChange, MIN_STEP_MS } from './findSteps.ts';

/** How many of a server's newest steps back are examined. */
const MAX_STEPS_BACK = 16;
/** How many sampled commits around a step back are examined. A clock that was wrong for longer shows in the sample. */
const REACH = 4;

/**
 * Finds the clock steps of each server, from its logs in time order. It compares a sample of the commits, and
 * then all commits wherever a clock may have stepped.
 */
export async function stepsOfServers(
  logsByServer: readonly (readonly LogWithClock[])[],
): Promise<MeasuredStep[][]> {
  const servers: ServerCommits[] = [];
  for (const logs of logsByServer) servers.push(await ServerCommits.of(logs));
  const suspects: [own: ServerCommits, peer: ServerCommits, gap: CommitGap][] = [];
  for (const [index, own] of servers.entries()) {
    for (const peer of servers.slice(index + 1))
      for (const gap of gapsWithChange(own.all, peer.bySession)) suspects.push([own, peer, gap]);
    for (const position of servers.some(({ isThinned }) => isThinned) ? await stepsBackAmong(own) : [])
      for (const peer of servers.toSpliced(index, 1)) {
        const gap = gapAround(position, own.all, peer.bySession);
        if (gap) suspects.push([own, peer, gap]);
      }
  }
  if (suspects.length === 0) return servers.map(() => []);
  for (const [own, peer, [from, to]] of suspects) {
    await own.readBetween(from.own, to.own);
    await peer.readBetween(from.peer, to.peer);
  }
  const bySession = servers.map((server) => server.bySession);
  return Promise.all(servers.map(({ all }, index) => findSteps(all, bySession.toSpliced(index, 1))));
}

/** Finds the position of each step back among the commits. A step that was soon undone shows only there. */
async function stepsBackAmong({ logs, all }: ServerCommits): Promise<number[]> {
  const steps: { readonly file: number; readonly byteOffset: number }[] = [];
  let lastStamp = -Infinity;
  for (const [file, { log }] of logs.entries()) {
    const { min, max } = (await log.timeIndex().catch(() => undefined)) ?? {};
    if (lastStamp - (min?.[0] ?? Infinity) >= MIN_STEP_MS / 2) steps.push({ file, byteOffset: 0 });
    lastStamp = max?.at(-1) ?? lastStamp;
    for (const { from, to, byteOffset } of (await stepsBackIn(log).catch(() => undefined))?.steps ?? [])
      if (from - to >= MIN_STEP_MS / 2) steps.push({ file, byteOffset });
  }
  return steps
    .slice(-MAX_STEPS_BACK)
    .map((step) =>
      all.findIndex((commit) => (commit.file - step.file || commit.byteOffset - step.byteOffset) >= 0),
    )
    .filter((position) => position >= 0);
}

function gapAround(
  position: number,
  commits: readonly Commit[],
  peerCommits: ReadonlyMap<string, Commit>,
): CommitGap | undefined {
  const pairsIn = (some: readonly Commit[]): CommitGap[number][] =>
    some.flatMap((own) => {
      const peer = peerCommits.get(own.session);
      return peer ? { own, peer } : [];
    });
  const [from] = pairsIn(commits.slice(0, position)).slice(-REACH);
  const to = pairsIn(commits.slice(position)).slice(0, REACH).at(-1);
  return from && to && [from, to];
}
