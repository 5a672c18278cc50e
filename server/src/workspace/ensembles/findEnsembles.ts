import { dirname } from 'node:path';
import { addTo } from '../../log/lists.ts';
import type { Yielder } from '../../reading/yielder.ts';
import type { Candidate } from './candidate.ts';
import { compare, type CandidateComparison } from './compare.ts';
import { wordsInPath } from './names.ts';

/** Decides whether to merge two candidates (groups of server logs) that are not proven to be distinct. */
type JoinRule = (comparison: CandidateComparison, candidateCount: number) => boolean;

/**
 * The rules for joining within a folder. The strongest comes first, so that a server joins its own ensemble
 * before a duplicate myid is assumed.
 */
const WITHIN_FOLDER: readonly JoinRule[] = [
  ({ isLinked, hasDuplicateId }) => isLinked && !hasDuplicateId,
  ({ shareSession, hasOtherAddress }) => shareSession && !hasOtherAddress,
  // A log of another time waits until the ensembles are complete, and can contradict it.
  ({ hasDuplicateId, hasOtherAddress, shareTime }, count) =>
    !hasDuplicateId && !hasOtherAddress && (shareTime || count > MAX_COMPARED),
  ({ isLinked }) => isLinked,
];
const SAME_TIME: JoinRule = ({ shareTime, hasDuplicateId }) => shareTime && !hasDuplicateId;
const ALWAYS: JoinRule = () => true;

/** How many candidates each one is compared with. */
const MAX_COMPARED = 64;

/**
 * Merges candidates into ensembles, from the deepest folder up. Two stay separate only if there is evidence
 * that they are distinct.
 */
export async function findEnsembles(
  candidates: readonly Candidate[],
  yielder: Yielder,
): Promise<Candidate[]> {
  const byFolder = new Map<string, Candidate[]>();
  for (const candidate of candidates) addTo(byFolder, candidate.logs[0]?.folder ?? '', candidate);
  // A map's iterator also visits the keys that are added meanwhile.
  for (const folder of byFolder.keys()) if (!byFolder.has(dirname(folder))) byFolder.set(dirname(folder), []);
  const topLevel: Candidate[] = [];
  for (const folder of [...byFolder.keys()].sort((a, b) => b.length - a.length || (a < b ? -1 : 1))) {
    let merged = byFolder.get(folder) ?? [];
    for (const rule of WITHIN_FOLDER) merged = await joinAll(merged, rule, yielder);
    const parent = dirname(folder) === folder ? topLevel : byFolder.get(dirname(folder));
    for (const candidate of merged) parent?.push(candidate);
  }
  return joinAll(await joinAll(topLevel, SAME_TIME, yielder), ALWAYS, yielder);
}

async function joinAll(candidates: Candidate[], rule: JoinRule, yielder: Yielder): Promise<Candidate[]> {
  if (candidates.length < 2) return candidates;
  const kept: Candidate[] = [];
  for (const candidate of candidates.sort(
    (a, b) => b.logs.length - a.logs.length || b.hosts.size - a.hosts.size,
  )) {
    await yielder.yieldIfDue();
    const matches = kept.slice(-MAX_COMPARED).flatMap((other) => {
      const comparison = compare(other, candidate);
      return !comparison.isDistinct && rule(comparison, candidates.length) ? { other, ...comparison } : [];
    });
    // Among equals, a log goes to the ensemble of its time, and then to one that lacks its server.
    const [best] = matches.sort(
      (a, b) =>
        sharedWords(b.other, candidate) - sharedWords(a.other, candidate) ||
        Number(b.shareTime) - Number(a.shareTime) ||
        Number(a.shareId) - Number(b.shareId),
    );
    if (best) best.other.add(candidate.logs);
    else kept.push(candidate);
  }
  // A merged candidate may now link two that were kept apart.
  return kept.length < candidates.length ? joinAll(kept, rule, yielder) : kept;
}

/** Counts the words that the paths of two candidates have in common. */
function sharedWords(a: Candidate, b: Candidate): number {
  const [firstWords = [], other = []] = [a, b].map(({ logs }) => wordsInPath(logs[0]?.location ?? ''));
  return firstWords.filter((word) => other.includes(word)).length;
}
