import { t } from '@vscode/l10n';
import { isUnknownCause } from '../protocol/causeTraits.ts';
import type { Certainty } from '../protocol/incidents.ts';
import type { Diagnosed, Finding, ProblemFinding, SessionFinding } from './rule.ts';

/** A quotation may have full stops of its own. */
const FIRST_SENTENCE = /^(?:“[^”]*”|[^“.。]|\.(?! |$))*/;

/** Makes the texts of a finding that is not proven say "probably" or "possibly", unless they do already. */
export function hedged<Result extends Finding | ProblemFinding | SessionFinding>(
  finding: Diagnosed<Result>,
): Diagnosed<Result> {
  const { certainty, label, text } = finding;
  // "Cause unknown" claims nothing.
  if (certainty === 'proven' || isUnknownCause(finding)) return finding;
  const word = certainty === 'likely' ? t('probably') : t('possibly');
  const hedgedClause = (clause: string): string => (isHedged(clause) ? clause : t('{0} ({1})', clause, word));
  const texts: {
    -readonly [Key in 'label' | 'text' | 'verbPhrase' | 'verbPhraseForAll']?: NonNullable<Finding[Key]>;
  } = {
    label: hedgedClause(label),
  };
  // The hedge belongs to the first sentence.
  if (text !== undefined) texts.text = text.replace(FIRST_SENTENCE, hedgedClause);
  if ('verbPhrase' in finding) {
    const { verbPhrase, verbPhraseForAll } = finding;
    texts.verbPhrase = hedgedVerb(verbPhrase, certainty);
    if (verbPhraseForAll)
      texts.verbPhraseForAll = (findings) => hedgedVerb(verbPhraseForAll(findings), certainty);
  }
  return Object.assign({}, finding, texts);
}

function isHedged(text: string): boolean {
  const ours = text.replaceAll(/“[^“”]*”/g, '');
  return [t('probably'), t('possibly')].some((word) => ours.includes(word));
}

/** `probably froze`, `was probably cut off`. */
function hedgedVerb(verbPhrase: string, certainty: Certainty): string {
  if (isHedged(verbPhrase)) return verbPhrase;
  const [auxiliary = ''] = /^(?:was|were|is|are) /.exec(verbPhrase) ?? [];
  const rest = verbPhrase.slice(auxiliary.length);
  return auxiliary + (certainty === 'likely' ? t('probably {0}', rest) : t('possibly {0}', rest));
}
