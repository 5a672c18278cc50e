import { t } from '@vscode/l10n';
import { isSearch, type LogFilter, type MergedSource, type TextPattern } from '#protocol';

export const DEFAULT_FILTER: LogFilter = { hidesRoutine: true };

/** A search must find everything, so it includes routine. */
export const effectiveFilter = (filter: LogFilter): LogFilter =>
  isSearch(filter) ? { ...filter, hidesRoutine: false } : filter;

/** Reads `text`, `/pattern/` or `/pattern/i`. A text without capitals matches any case. */
export function parsePattern(input: string): TextPattern {
  const [, text, flag] = /^\/(.+)\/(i?)$/.exec(input) ?? [];
  return text === undefined
    ? { text: input, ignoresCase: input === input.toLowerCase() }
    : { text, isRegExp: true, ignoresCase: flag === 'i' };
}

/** Adds a template to the messages that are shown or hidden. */
export const withTemplate = (filter: LogFilter, list: 'like' | 'unlike', template: string): LogFilter => {
  const without = (templates: readonly string[] = []): string[] =>
    templates.filter((other) => other !== template);
  return list === 'like'
    ? { ...filter, like: [template], unlike: without(filter.unlike) }
    : { ...filter, like: without(filter.like), unlike: [...without(filter.unlike), template] };
};

/** One condition of a filter, and the filter without it. */
export interface Condition {
  readonly label: string;
  readonly without: LogFilter;
}

const MAX_QUOTE_LENGTH = 32;

export const shortQuote = (text: string): string =>
  `"${text.length > MAX_QUOTE_LENGTH ? `${text.slice(0, MAX_QUOTE_LENGTH)}…` : text}"`;

const patternText = ({ text, isRegExp }: TextPattern): string => (isRegExp ? `/${text}/` : shortQuote(text));

export const serverText = (server: string): string =>
  /^\d+$/.test(server) ? t('server {0}', server) : server;

export function conditionsOf(filter: LogFilter, sources: readonly MergedSource[]): Condition[] {
  const each = <Key extends 'servers' | 'logs' | 'grep' | 'hide' | 'like' | 'unlike'>(
    key: Key,
    labelOf: (item: NonNullable<LogFilter[Key]>[number]) => string,
  ): Condition[] => {
    const items: NonNullable<LogFilter[Key]>[number][] = filter[key] ?? [];
    return items.map((item) => ({
      label: labelOf(item),
      without: { ...filter, [key]: items.filter((other) => other !== item) },
    }));
  };
  return [
    ...(effectiveFilter(filter).hidesRoutine
      ? [{ label: t('routine hidden'), without: { ...filter, hidesRoutine: false } }]
      : []),
    ...(filter.level
      ? [{ label: t('{0} and above', filter.level), without: { ...filter, level: undefined } }]
      : []),
    ...each('servers', serverText),
    ...each('logs', (uri) => sources.find((source) => source.uri === uri)?.name ?? uri),
    ...each('grep', patternText),
    ...each('like', shortQuote),
    ...each('hide', (pattern) => t('not {0}', patternText(pattern))),
    ...each('unlike', (template) => t('not {0}', shortQuote(template))),
  ];
}
