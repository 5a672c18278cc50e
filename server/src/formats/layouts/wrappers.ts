// Finds what a known collector put around every line, before anything decides whose log it is. `learnCollector.ts`
// learns other prefixes, from the lines of a server or a JVM.
import { cached, cachedByText } from '../../log/cached.ts';
import { fieldsIn } from '../../log/fieldNames.ts';
import { isLevelName, readSyslogLine } from '../../log/syslogHeader.ts';
import { type LogCollector, SourcePrefix, type Stated } from '../../log/wrapping.ts';
import { isLineOfCompose } from '../../zookeeper/docker/statements.ts';
import { COLOUR_CODE } from '../../protocol/visibleText.ts';
import type { IsOwn } from '../ownLinesOnly.ts';
import { chainCollectors, hasContent, plainLine, statedBySource } from './collector.ts';
import { HOST_LOG, lineOfFields } from './json.ts';
import { jsonValuesIn } from './jsonLine.ts';
import { labelCollector } from './labels.ts';
import { loggerTextStart, STACK_TRACE } from './loggerTextStart.ts';
import { syslogCollector } from './syslogCollector.ts';

interface Form {
  readonly unwrap: LogCollector;
  /** By default, a line has the form if unwrapping changes it. */
  readonly isOn?: (line: string) => boolean;
  /** Set if a plain log can look the same, so that a logger's lines must be found inside. */
  readonly isAmbiguous?: true;
}

/** Creates the collector for a prefix whose first group is the source. */
function sourcePrefix(pattern: RegExp, read: (source: string) => Stated): LogCollector {
  const statedOf = cachedByText((source) => read(Buffer.from(source).toString()));
  return (line) => {
    const [prefix, source = ''] = pattern.exec(line) ?? [];
    const stated = prefix === undefined ? undefined : statedOf(source);
    if (prefix === undefined || isLevelName(stated?.host ?? '')) return plainLine(line);
    return { text: line.slice(prefix.length), columnOf: (index) => prefix.length + index, source, stated };
  };
}

function podAndContainer(source: string): Stated {
  const [host, program] = source.split(/[ /]/).slice(-2);
  return { host, program };
}

function container(source: string): Stated {
  const stated = statedBySource(source);
  return source.includes('/') ? stated : { ...stated, isLabel: true };
}

/** Colours, and the codes that clear the line of a terminal. */
const CODES = '(?:\r|\x1b\\[[\\d;?]{0,20}[A-Za-z]){0,6}';
const COLOUR = `${COLOUR_CODE}?`;
const CONTAINER = String.raw`(?:[a-zA-Z_/]|\d{1,3}\.\d{1,3}\.\d{1,3}\.|\d{1,60}[a-z])[\w./@+=~-]{0,250}`;
const sternPrefix = (words: number): LogCollector =>
  sourcePrefix(
    new RegExp(String.raw`^((?:[a-z][a-z\d.-]{0,252} ){${words - 1}}[a-z][a-z\d-]{0,62})(?: |$)`),
    podAndContainer,
  );

/** The prefixes that name a source. */
const PREFIXES: readonly Form[] = [
  // kubectl logs --prefix: `[pod/zk-0/zookeeper] `
  { unwrap: sourcePrefix(/^\[(pod\/[\w.-]{1,253}\/[\w.-]{1,63})\] ?/, podAndContainer) },
  // Docker Compose, and converted exports: `zoo2-1  | `
  {
    unwrap: sourcePrefix(
      new RegExp(String.raw`^${CODES}(${CONTAINER}) {1,80}\|${COLOUR}(?: |$)${COLOUR}`),
      container,
    ),
  },
  // stern, with or without the namespace: `zk-0 zookeeper `
  { unwrap: sternPrefix(2), isAmbiguous: true },
  { unwrap: sternPrefix(3), isAmbiguous: true },
];

/** Creates the collector for the time at which a line was received, and a text after it. */
function timePrefix(after: string): LogCollector {
  const pattern = new RegExp(String.raw`^(\d{4}-\d\d-\d\dT[\d:.]{8,18}(Z|[+-]\d\d:\d\d)?)${after}(?: |$)`);
  return (line) => {
    const [{ length } = '', time = '', offset] = pattern.exec(line) ?? [];
    const collectedAt = (offset && Date.parse(time)) || undefined;
    // A converted export has milliseconds, and a container runtime more digits.
    const isRecord = after === '' && /\.\d{3}Z?$/.test(time);
    return {
      text: line.slice(length),
      columnOf: (index) => length + index,
      source: '',
      collectedAt,
      isRecord,
    };
  };
}

const CRI = timePrefix(' std(?:out|err) [FP]');
const TIME = timePrefix('');

/** Reads a collector's record in JSON. Docker has the container's name in a tag, if the user asked for one. */
const JSON_RECORD: LogCollector = (line) => {
  const values = (line.startsWith('{') && jsonValuesIn(line)) || [];
  const unwrapped = lineOfFields(values, () => true) ?? plainLine(line);
  const program = values.find(({ name }) => name === 'attrs.tag')?.text;
  return unwrapped.source === '' && program ? { ...unwrapped, stated: { program } } : unwrapped;
};

const isDockerRecord = (line: string): boolean => line.startsWith('{"log":"');

const FORMS: readonly Form[] = [
  ...PREFIXES,
  { unwrap: CRI },
  { unwrap: labelCollector },
  { unwrap: syslogCollector, isOn: (line) => readSyslogLine(line) !== undefined },
  { unwrap: TIME, isAmbiguous: true },
  { unwrap: JSON_RECORD, isOn: isDockerRecord },
  {
    unwrap: JSON_RECORD,
    isOn: (line) => line.startsWith('{') && fieldsIn(jsonValuesIn(line) ?? []).message !== undefined,
    isAmbiguous: true,
  },
];

const SAMPLED_LINES = 40;
/** A collector may also print a few lines of its own. */
const MIN_WRAPPED_SHARE = 2 / 3;
const MIN_LOGGED_SHARE = 1 / 4;
const MAX_LAYERS = 3;

function sampleOf(lines: readonly string[]): string[] {
  const step = Math.ceil(lines.length / SAMPLED_LINES);
  return lines.filter((line, at) => at % step === 0 && hasContent(line) && !isLineOfCompose(line));
}

const LEADING_DATE = /^\W?(?:\d{2,4}[-/.]\d\d[-/.]\d{2,4}|[A-Z][a-z]{2} [ \d]\d|[IWEF]\d{4})[T ]\d\d:\d\d/;
const isLogged = (text: string): boolean =>
  LEADING_DATE.test(text) || /^\t/.test(text) || STACK_TRACE.test(text.trim()) || loggerTextStart(text) === 0;

const formOf = (sample: readonly string[], forms: readonly Form[]): LogCollector | undefined =>
  forms.find(({ unwrap, isOn = (line) => unwrap(line).text !== plainLine(line).text, isAmbiguous }) => {
    // A folder may have thousands of plain logs, for which a few lines are enough.
    if (sample.length > 20 && !sample.some((line, at) => at % 7 === 3 && isOn(line))) return false;
    const wrapped = sample.filter(isOn);
    if (wrapped.length === 0 || wrapped.length < MIN_WRAPPED_SHARE * sample.length) return false;
    const logged = isAmbiguous ? wrapped.filter((line) => isLogged(unwrap(line).text)) : wrapped;
    return logged.length >= MIN_LOGGED_SHARE * wrapped.length;
  })?.unwrap;

/** Finds the outermost wrapping of some lines, which may name their sources. Undefined for a plain log. */
export const outerWrapperOf = cached((lines: readonly string[]) => formOf(sampleOf(lines), FORMS));

/** Whether a wrapping is a prefix that only names the source. */
export const isSourcePrefix = (wrapper: LogCollector | undefined): wrapper is LogCollector =>
  PREFIXES.some(({ unwrap }) => unwrap === wrapper);

/**
 * Finds all layers of wrapping, such as a pod's name and then a time. A syslog inside another layer is a host's log,
 * and keeps its headers. Undefined for a plain log.
 */
export function wrapperOf(lines: readonly string[], outer = outerWrapperOf(lines)): LogCollector | undefined {
  if (!outer || outer === syslogCollector) return outer;
  let wrapper = outer;
  for (let layer = 1; layer < MAX_LAYERS; layer++) {
    const texts = sampleOf(lines).map(wrapper);
    const inner = formOf(texts.map(({ text }) => text).filter(hasContent), FORMS.slice(PREFIXES.length));
    if (!inner || inner === syslogCollector) break;
    wrapper = chainCollectors(wrapper, inner);
  }
  return wrapper;
}

/** Creates a predicate for the lines of one source, which some of `lines` are from. */
export function sourceFilter(collector: LogCollector, source: string, lines: readonly string[]): IsOwn {
  // Most lines of other sources lack one of these words, which is cheaper to check than parsing them.
  // The name of a host's own log is ours, and need not be in its lines.
  const words = source.match(/[\w.-]+/g)?.filter((word) => word !== HOST_LOG) ?? [];
  const isOwn = (line: string): boolean =>
    words.every((word) => line.includes(word)) && collector(line).source === source;
  const outer = outerWrapperOf(lines);
  const example = isSourcePrefix(outer) && source !== '' ? lines.find(isOwn) : undefined;
  if (!example || outer?.(example).source !== source) return isOwn;
  const start = Buffer.from(example.slice(0, outer(example).columnOf(0))).toString();
  const isQuick = start.endsWith(' ');
  return Object.assign((line: string) => (isQuick && line.startsWith(start)) || isOwn(line), {
    prefix: new SourcePrefix(example, outer(example)),
  });
}

/** Returns the text that a program printed, judged by one line alone. */
export function printedText(line: string): string {
  if (isDockerRecord(line)) return JSON_RECORD(line).text.trimEnd();
  // Loggers write milliseconds, and container runtimes more digits.
  const at = line.slice(0, 400).search(/(?<!\S)[\d-]{10}T[\d:]{8}\.\d{4}/);
  const syslog = readSyslogLine(line);
  if (syslog || at < 0 || /\d:\d\d/.test(line.slice(0, at))) return syslog?.text.trimEnd() ?? line;
  const timed = [CRI, TIME].map((unwrap) => unwrap(line.slice(at)));
  return timed.find(({ collectedAt }) => collectedAt)?.text ?? line;
}
