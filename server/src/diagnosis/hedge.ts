import { t } from '#translate';
import { presentSentences, sentences } from '../advice/step.ts';
import type { Cluster } from '../facts/cluster.ts';
import type { ServerOutage } from '../facts/state/outages/outages.ts';
import { isUnknownCause } from '../protocol/causeTraits.ts';
import type { Certainty } from '../protocol/incidents.ts';
import type { Diagnosed, OutageFinding, Guess, ProblemFinding, SessionFinding } from './rule.ts';

/**
 * Limits what a finding claims to what its evidence supports. A guess says what was observed. Any other unproven
 * finding gains "probably" or "possibly" in its texts, apart from its `hedgedTexts`.
 */
export function hedged<Result extends OutageFinding | ProblemFinding | SessionFinding>(
  claim: Diagnosed<Result>,
): Diagnosed<Result> {
  if (claim.guess && claim.certainty === 'possible') return asObserved(claim, claim.guess);
  const finding = claim.guess ? { ...claim, guess: undefined } : claim;
  const { certainty, label, plainLabel, hedgedTexts = [] } = finding;
  // An unknown cause claims nothing, so it needs no adverb.
  if (certainty === 'proven' || isUnknownCause(finding)) return finding;
  const adverb = certainty === 'likely' ? t('probably') : t('possibly');
  const hedgedClause = (clause: string): string => t('{0} ({1})', clause, adverb);
  const hedgedSentence = (sentence: string): string => sentence.replace(/^.*[^.。]/s, hedgedClause);
  const texts: {
    -readonly [Key in keyof (OutageFinding & ProblemFinding)]?: (OutageFinding & ProblemFinding)[Key];
  } = {};
  if (!hedgedTexts.includes('label')) texts.label = hedgedClause(label);
  if (plainLabel) texts.plainLabel = hedgedClause(plainLabel);
  if ('sentences' in finding) {
    const [first = '', ...others] = presentSentences(finding.sentences);
    if (!hedgedTexts.includes('sentences')) texts.sentences = [hedgedSentence(first), ...others];
  } else if (finding.text !== undefined && !hedgedTexts.includes('text'))
    texts.text = hedgedSentence(finding.text);
  if ('verbPhrase' in finding) {
    const { verbPhrase, verbPhraseForAll } = finding;
    if (!hedgedTexts.includes('verbPhrase')) texts.verbPhrase = hedgedVerb(verbPhrase, certainty);
    if (verbPhraseForAll && !hedgedTexts.includes('verbPhraseForAll'))
      texts.verbPhraseForAll = (findings) => hedgedVerb(verbPhraseForAll(findings), certainty);
  }
  return Object.assign({}, finding, texts);
}

/** Replaces a cause by what was observed, and its repair by checks. */
function asObserved<Result extends OutageFinding | ProblemFinding | SessionFinding>(
  finding: Result,
  { suspects, checks = finding.fix, ...texts }: Guess,
): Result {
  const doubts =
    suspects === undefined ? [] : [t('The cause is not proven.'), t('Possible causes: {0}.', suspects)];
  const details =
    'sentences' in finding
      ? { sentences: [...finding.sentences, ...doubts] }
      : doubts.length > 0 && { detail: sentences(finding.detail, ...doubts) };
  return Object.assign({}, finding, texts, { ...details, fix: checks });
}

/** Lowers a finding to `possible` if it rests on an assumption about whose a file is, and states that assumption. */
export function withAssumption<Result extends OutageFinding | ProblemFinding | SessionFinding>(
  finding: Result,
  { ensemble }: Cluster,
  outage?: ServerOutage,
): Result {
  const lines = [...finding.evidence, outage?.lostRole.location, outage?.nextRole.location];
  const assumption = ensemble.roster.assumptions.find(({ sides }) =>
    sides.every((uris) => lines.some((line) => line && uris.includes(line.uri))),
  );
  if (!assumption) return finding;
  const texts =
    'sentences' in finding
      ? { sentences: [...finding.sentences, assumption.text] }
      : { detail: sentences(finding.detail, assumption.text) };
  const hedgedTexts = finding.certainty === 'proven' ? [] : finding.hedgedTexts;
  // The doubt is about whose the lines are, and not about the cause that they show.
  const guess = finding.certainty === 'possible' ? finding.guess : undefined;
  return Object.assign({}, finding, texts, { certainty: 'possible', hedgedTexts, guess });
}

/** Puts the adverb into a verb phrase: `probably froze`, `was probably cut off`. */
function hedgedVerb(verbPhrase: string, certainty: Certainty): string {
  const [auxiliary = ''] = /^(?:was|were|is|are) /.exec(verbPhrase) ?? [];
  const rest = verbPhrase.slice(auxiliary.length);
  return auxiliary + (certainty === 'likely' ? t('probably {0}', rest) : t('possibly {0}', rest));
}
