import { datePattern } from './datePattern.ts';
import { type LayoutExpression, type Layout, RegExpLayout } from './layout.ts';

/** The configuration files of log4j, log4j 2 and logback. */
export const CONFIGURATION_FILES = ['log4j.properties', 'log4j2.properties', 'log4j2.xml', 'logback.xml'];

/** A pattern as the value of a property, of an attribute, or as the text of an element. */
const PATTERNS =
  /^[ \t]{0,80}[\w.-]{1,200} {0,9}[=:] {0,9}(?![" ])(.{1,400})$|="([^"\n]{1,400})"|>([^<>]{1,400})</gm;
const ENTITIES = { '&lt;': '<', '&gt;': '>', '&quot;': '"', '&apos;': "'", '&amp;': '&' };
const MAX_PATTERNS = 16;

/** Reads the layouts in a logging configuration. Those without a date or a message are skipped. */
export function layoutsIn(configuration: string): Layout[] {
  const values = [...configuration.matchAll(PATTERNS)].map(([, property, attribute, text]) =>
    Object.entries(ENTITIES).reduce(
      (all, [entity, character]) => all.replaceAll(entity, character),
      property ?? attribute ?? text ?? '',
    ),
  );
  return [...new Set(values.filter((value) => value.includes('%d')))]
    .slice(0, MAX_PATTERNS)
    .flatMap((pattern) => {
      const expression = expressionOf(pattern.trim());
      return expression ? [new RegExpLayout(expression)] : [];
    });
}

/** Matches a conversion specifier, such as `%-5p` or `%d{ISO8601}{UTC}`. `[myid:…]` counts as one. */
const CONVERSION = /(\[myid:%X\{myid\}\]|%[-.\d]{0,9}[a-zA-Z]{1,20}(?:\{[^{}]{0,80}\}){0,2})/;

const CLASS = String.raw`[\w.$?]{1,200}`;

/**
 * For each conversion: its names, the part of a record that it prints, and a regular expression for that
 * part.
 */
const CONVERSIONS: readonly (readonly [names: RegExp, part: string, source?: string])[] = [
  [/^(?:p|le|level)$/, 'level', '[A-Z]{4,7}'],
  [/^(?:[cC]|lo|logger|class)$/, 'className', CLASS],
  [/^(?:L|line)$/, 'sourceLine', String.raw`\d{1,9}|\?`],
  [/^(?:t|tn|thread|threadName)$/, 'thread'],
  [/^myid$/, 'myid', String.raw`\[myid:[^\]]{0,100}\]`],
  [/^(?:m|msg|message)$/, 'message'],
];

/** Builds a regular expression for the first line that a layout pattern prints. */
function expressionOf(pattern: string): LayoutExpression | undefined {
  const [firstLine = ''] = pattern.replaceAll('\\t', '\t').split(/%(?:n|ex|xEx|throwable)/);
  const [leadingText = '', ...rest] = firstLine.split(CONVERSION);
  const names: string[] = [];
  let source = escapeLiteral(leadingText);
  let date: ReturnType<typeof datePattern>;
  for (let at = 0; at < rest.length; at += 2) {
    const [conversion = '', after = ''] = rest.slice(at);
    const conversionName = /[a-zA-Z]+/.exec(conversion)?.[0] ?? '';
    const isDate = !date && /^d(?:ate)?$/.test(conversionName);
    if (isDate) date = datePattern(conversion.split(/[{}]+/).slice(1, -1));
    const [, part = 'other', partPattern] = isDate
      ? [conversionName, 'date', date?.source]
      : (CONVERSIONS.find(([aliases]) => aliases.test(conversionName)) ?? []);
    const isLast = at + 2 === rest.length;
    const isMessage = part === 'message';
    if (isMessage && isLast && after === '')
      return date && { source, names, date, needsWholeLines: names[1] !== 'date' || !date.endsWithSeconds };
    const padding = /^%-?\d/.test(conversion) ? ' {0,80}' : '';
    const lookahead = isLast ? '$' : lookaheadFor(rest[at + 2] ?? '', rest[at + 3] ?? '');
    const step = `${padding}(${partPattern ?? (isMessage ? '.{0,4000}' : '.{0,200}?')})${padding}${escapeLiteral(after)}${lookahead}`;
    // Each step is atomic (no backtracking into it), so that no pattern can make matching slow.
    source += `(?=(${step}))\\${names.length + 1}(?:)`;
    names.push('step', part);
  }
  return date && names.includes('message') ? { source, names, date, needsWholeLines: true } : undefined;
}

const escapeLiteral = (text: string): string => RegExp.escape(text.replace(/\\([()])/g, '$1'));

/** If a class comes next, it marks the end of the part before it. */
function lookaheadFor(nextConversion: string, textAfterNext: string): string {
  return /^%[cC]/.test(nextConversion) ? `(?=${CLASS} {0,80}${escapeLiteral(textAfterNext)})` : '';
}
