import type { IncidentCause } from '../../../server/src/protocol/incidents.ts';
import type { SessionAnswer } from '../../../server/src/protocol/session.ts';
import type { Product } from '../product.ts';
import { type Failures, incomplete, wrong } from './failure.ts';
import { findingsOf, sentencesOf } from './wording.ts';

/** True in most recordings beside the fault: servers were restarted, and the machine was busy. */
const SIDE_EFFECTS = ['ended', 'jvm-pause', 'unknown'];

/** The less specific categories that are true whenever a category is. */
const IMPLIED: Partial<Record<string, readonly string[]>> = {
  'unreachable-port': ['network'],
  'sync-timeout': ['network'],
  'quorum-lost': ['server-paused'],
  'client-gc': ['client-frozen', 'client-silent'],
  'client-frozen': ['client-silent'],
  'client-link': ['client-silent'],
};

const withImplied = (category: string): string[] => [category, ...(IMPLIED[category] ?? [])];

export const categoryOf = ({ id }: { readonly id: string }): string => id.split('/')[0] ?? id;

export interface CauseCheck {
  /** The first part of the cause's id. With `other`, no category is wrong. */
  readonly category: string;
  /** Categories that explain the case as well. */
  readonly alsoRight?: readonly string[];
  /** Categories that are true, but do not explain it. */
  readonly alsoTrue?: readonly string[];
  /** A pattern that shows the right cause under any category. */
  readonly orSays?: string;
  /** The myids, of which the cause must name one. */
  readonly servers?: readonly number[];
  /** The summary must begin with the cause. */
  readonly isFirst?: boolean;
}

/** Checks that `incidents` names the cause, with advice. A wrong cause is false also with "probably". */
export async function* checkCause(check: CauseCheck, product: Product): Failures {
  const { category, alsoRight = [], alsoTrue = [], orSays, servers } = check;
  const answer = await product.incidents();
  const causes = findingsOf(answer).map(({ cause }) => cause);
  if (causes.length === 0 && !orSays) yield wrong('gives an all-clear');
  const says = (text: string): boolean => orSays !== undefined && new RegExp(orSays, 'i').test(text);
  const isRight = (cause: IncidentCause): boolean => [category, ...alsoRight].includes(categoryOf(cause));
  const blamesRight = (cause: IncidentCause): boolean =>
    servers?.some((id) => cause.servers.some(({ myid, node }) => myid === id || node.endsWith(`zk-${id}`))) ??
    true;
  const isSaid = says(sentencesOf(answer));
  const isNamed = causes.some((cause) => cause.fix && blamesRight(cause) && (isRight(cause) || isSaid));
  if (!isNamed) yield incomplete(`does not name ${category}`);

  const tolerated = [...withImplied(category), ...alsoRight, ...alsoTrue, ...SIDE_EFFECTS];
  for (const cause of causes) {
    const misleads = cause.certainty === 'proven' || (cause.certainty === 'likely' && !isNamed);
    if (misleads && category !== 'other' && !tolerated.includes(categoryOf(cause)))
      yield wrong(`names ${cause.id}: ${cause.words}`);
  }

  if (!check.isFirst) return;
  const { cause: first, words = 'nothing' } = answer.summary?.[0] ?? {};
  const isSideEffect = first && categoryOf(first) === 'ended' && category !== 'ended';
  if (!first || !((isRight(first) && !isSideEffect) || says(`${words} ${first.fix}`)))
    yield incomplete(`the summary begins with: ${words}`);
}

export interface NoAlarmCheck {
  /** Servers were restarted, which may be listed. */
  readonly restarts?: boolean;
  readonly ensembles?: number;
}

/** Checks that healthy logs have no finding. */
export async function* checkNoAlarm({ restarts, ensembles }: NoAlarmCheck, product: Product): Failures {
  const answer = await product.incidents();
  if (!answer.incidents) yield incomplete('gives no answer');
  for (const { cause, words } of findingsOf(answer))
    if (!(restarts && ['ended', 'crashed'].includes(cause.kind))) yield wrong(`false alarm: ${words}`);
  if (ensembles && answer.ensembles?.length !== ensembles)
    yield wrong(`does not find ${ensembles} ensembles`);
}

export interface SessionCheck extends Pick<CauseCheck, 'category' | 'alsoTrue'> {
  readonly id: string;
}

/** Checks that `session` names the cause of a disruption. Every client ends at some time. */
export async function* checkSession(
  { id, category, alsoTrue = [] }: SessionCheck,
  product: Product,
): Failures {
  const { disruptions = [] } = await product.json<SessionAnswer>(['session', id, product.input]);
  const tolerated = [category, ...alsoTrue, 'closed-in-order', 'client-ended'].flatMap(withImplied);
  for (const { cause } of disruptions)
    if (cause.certainty === 'proven' && !tolerated.includes(categoryOf(cause)))
      yield wrong(`names ${cause.id}: ${cause.words}`);
  if (!disruptions.some(({ cause }) => categoryOf(cause) === category))
    yield incomplete(`does not name ${category} for ${id}`);
}
