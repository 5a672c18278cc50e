import { t } from '@vscode/l10n';
import { lasted } from '../protocol/spans.ts';
import type { ExplainedOutage } from './explainedOutage.ts';
import type { FoundIncident } from './patterns.ts';

/** The first outage of an incident; of a server that comes and goes also how often and over which time. */
type Told = Pick<FoundIncident, 'first'> & Partial<Pick<FoundIncident, 'kind' | 'times' | 'to'>>;

/** `Server 7 stood still for 12.9 s: Full GC (Ergonomics)`; with `alike`, what several did that went out together. */
export function didInWords(who: string, told: Told, alike: readonly ExplainedOutage[] = []): string {
  const { first } = told;
  const span = stillFor([first, ...alike]);
  if (alike.length > 0 && span !== '') return t('{0} stood still for up to {1}', who, span);
  if (told.kind === 'not-joined') return t('{0} did not join: {1}', who, causeOf(first));
  if (told.kind === 'flapping') return flapping(who, told, howOut(first));
  switch (first.cause.kind) {
    case 'jvm-pause':
      return t('{0} stood still for {1}: {2}', who, span, pauseOf(first));
    case 'stood-still':
      if (first.end && first.standstill?.to === first.by.from)
        return t(
          '{0} was silent for {1}, and then its process had ended: it hung, or its host was gone',
          who,
          span,
        );
      return first.end
        ? t('{0} stood still for {1}, and then its process ended', who, span)
        : t('{0} stood still for {1}', who, span);
    default:
      return endedWords(who, first, causeOf(first), alike.length > 0);
  }
}

/** The same for a narrow row, without what stands in brackets at its end: `Server 7 stood still 12.9 s: Full GC`. */
export function didInTitle(who: string, told: Told, alike: readonly ExplainedOutage[]): string {
  const { first } = told;
  const span = stillFor([first, ...alike]);
  if (alike.length > 0 && span !== '') return t('{0} stood still {1}', who, span);
  if (told.kind === 'not-joined') return t('{0} did not join: {1}', who, causeOf(first));
  if (told.kind === 'flapping') return flapping(who, told, howOutInTitle(first));
  switch (first.cause.kind) {
    case 'jvm-pause':
      return t('{0} stood still {1}: {2}', who, span, unbracketed(pauseOf(first)));
    case 'stood-still':
      return first.end ? t('{0} was silent {1}, then ended', who, span) : t('{0} stood still {1}', who, span);
    case 'disk':
      return t('{0}: {1}', who, unbracketed(causeOf(first)));
    default:
      return endedWords(who, first, unbracketed(causeOf(first)), alike.length > 0);
  }
}

/** What servers did that did not stand still. */
function endedWords(
  who: string,
  { cause, end, server, by }: ExplainedOutage,
  why: string,
  areSeveral: boolean,
): string {
  if (end === 'vanished') return t('{0} fell silent until the next start: host gone, or process hung', who);
  switch (cause.kind) {
    case 'ended':
      if (end === 'unclear') return t('{0} stopped or crashed', who);
      return areSeveral ? t('{0} were stopped', who) : t('{0} was stopped', who);
    case 'crashed':
      if (end !== 'killed') return t('{0} crashed: {1}', who, why);
      return areSeveral ? t('{0} were killed or crashed', who) : t('{0} was killed or crashed', who);
    case 'network':
      return areSeveral ? t('{0} were cut off from their leader', who) : t('{0} was cut off: {1}', who, why);
    default:
      return areSeveral && server.noticed?.get(by)?.how === 'silence'
        ? t('{0} dropped out: nothing more was heard of them', who)
        : t('{0} dropped out: {1}', who, why);
  }
}

const flapping = (who: string, { times = 0, first: { from }, to = from }: Told, how: string): string =>
  t('{0} dropped out {1} times in {2}: {3}', who, times, lasted(to - from), how);

/** How a server came to be out, for its own row. */
export function howOut(outage: ExplainedOutage): string {
  const { cause, end } = outage;
  const span = stillFor([outage]);
  if (end === 'vanished') return t('fell silent until the next start');
  switch (cause.kind) {
    case 'jvm-pause':
      return t('stood still for {0}: {1}', span, pauseOf(outage));
    case 'stood-still':
      return t('stood still for {0}', span);
    case 'ended':
      return end === 'unclear' ? t('stopped or crashed') : t('was stopped');
    case 'crashed':
      return end === 'killed' ? t('was killed or crashed') : t('crashed: {0}', cause.words);
    case 'network':
      return t('was cut off: {0}', causeOf(outage));
    default:
      return cause.words;
  }
}

function howOutInTitle(outage: ExplainedOutage): string {
  const span = stillFor([outage]);
  switch (outage.cause.kind) {
    case 'jvm-pause':
      return t('stood still {0}: {1}', span, unbracketed(pauseOf(outage)));
    case 'stood-still':
      return t('stood still {0}', span);
    default:
      return unbracketed(howOut(outage));
  }
}

const pauseOf = ({ standstill }: ExplainedOutage): string => standstill?.title ?? t('its JVM paused');

const causeOf = ({ brief, cause }: ExplainedOutage): string => brief ?? cause.words;

/** `Full GC` of `Full GC (Ergonomics)`. */
const unbracketed = (text: string): string => text.replace(/ \([^()]*\)$/, '');

/** How long the longest standstill of some servers was; nothing where none stood still. */
function stillFor(outages: readonly ExplainedOutage[]): string {
  const [longest] = outages
    .flatMap(({ standstill }) => standstill ?? [])
    .sort((a, b) => b.to - b.from - (a.to - a.from));
  if (!longest) return '';
  const span = lasted(longest.to - longest.from);
  return longest.isLeast ? t('at least {0}', span) : span;
}
