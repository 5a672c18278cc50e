import type { Step } from '../../../server/src/protocol/incidents.ts';
import type { Product } from '../product.ts';
import { findingsOf } from './wording.ts';

const withoutSpace = (text: string): string => text.replace(/\s/g, '');

const risksData = ({ risk }: Step): boolean => risk === 'data';

/** Lists the steps that put data at risk in the default answer, although their cause is not proven. This holds for every case. */
export async function guessedRepairs(product: Product): Promise<string[]> {
  const causes = findingsOf(await product.incidents()).map(({ cause }) => cause);
  const textsOf = (areProven: boolean): string[] =>
    causes
      .filter(({ certainty }) => (certainty === 'proven') === areProven)
      .flatMap(({ steps = [] }) => steps.filter(risksData).map(({ words }) => words));
  const guessed = textsOf(false);
  if (guessed.length === 0) return [];
  // A finding may be proven, and still have the steps of a loss that is only probable.
  const loss = causes.find(({ id }) => id === 'data-damaged/lost-writes');
  const ofLoss = loss?.certainty === 'proven' ? [] : (loss?.steps ?? []).map(({ words }) => words);
  const allowed = textsOf(true).filter((words) => !ofLoss.includes(words));
  const { stdout } = await product.run(['incidents', product.input]);
  return guessed
    .filter((words) => !allowed.includes(words) && withoutSpace(stdout).includes(withoutSpace(words)))
    .map((words) => `advises "${words}" for a cause that is not proven`);
}
