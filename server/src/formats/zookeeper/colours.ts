import type { Colour } from '../../log/colour.ts';
import type { Token } from '../../log/token.ts';
import { overlay, paint, colouredPart, rule } from '../colourRules.ts';
import { gcColours } from '../gc/colours.ts';
import { idsOn } from './ids.ts';
import { BRACKETED_IPV6, IPV4 } from './words/addresses.ts';

const IPV6 = String.raw`(?:[0-9a-fA-F]{0,4}:){3,8}(?:${IPV4}|[0-9a-fA-F]{1,5})(?![\w:])`;

/**
 * The rules for a thread name. In `LearnerHandler-/1.2.3.4:5`, the text before the slash is not a host name.
 */
const THREAD_RULES = [
  rule(
    new RegExp(String.raw`/?(?:(?<![\d.])${IPV4}(?!\w|\.\d)|(?<![\w:.])${IPV6}|${BRACKETED_IPV6})`, 'dg'),
    'address',
  ),
  rule(/(?<!\w)(myid|sid|cport)([=:])(-?\d{1,20})(?!\w)/dg, 'key', 'operator', 'server'),
  rule(
    /(?<=SendWorker:|RecvWorker:|CommitProcessor:|SyncThread:|RequestProcessor:|LearnerSender:)\d{1,20}(?!\w)/dg,
    'server',
  ),
];

const LEVEL = '(?:(FATAL|ERROR)|(WARN)|(INFO)|(DEBUG|TRACE)|([A-Z]+))';
const DATE = String.raw`\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d[,.]\d{3}`;

/** The rules for complete headers, audit log headers, and truncated headers. */
const HEADER_RULES = [
  rule(
    new RegExp(
      String.raw`^\0*(${DATE})(?: \[(myid):([^\]]*)\])? - ${LEVEL} *\[(.*?):((?:[\w$]+[./])*)([\w$]+)@(\d+|\?)\](?:\[([^\]]*)\])? -(?= |$)`,
      'dg',
    ),
    'timestamp',
    'key',
    'server',
    'error',
    'warning',
    'info',
    'quiet',
    'keyword',
    { rest: 'thread', rules: THREAD_RULES },
    'package',
    'class',
    'quiet',
    'quiet',
  ),
  rule(
    new RegExp(String.raw`^\0*(${DATE}) ${LEVEL} +([\w.$]*Audit[\w$]*):(?= |$)`, 'dg'),
    'timestamp',
    'error',
    'warning',
    'info',
    'quiet',
    'keyword',
    'class',
  ),
  rule(
    new RegExp(
      String.raw`^\0*(${DATE})(?: \[(myid):([^\]]*)\])?(?: - (?:(FATAL|ERROR)|(WARN)|(INFO)|(DEBUG|TRACE))(?!\w))?`,
      'dg',
    ),
    'timestamp',
    'key',
    'server',
    'error',
    'warning',
    'info',
    'quiet',
  ),
];

const CONTINUATION_RULES = [
  rule(/^[\t ]+at [\w$.<>/@-]+\(.*$/dg, 'quiet'),
  rule(/^[\t ]+\.\.\. \d+ (?:more|common frames omitted)\b.*$/dg, 'quiet'),
  rule(/^[\t ]*(Caused by|Suppressed|Wrapped by):(?= |$)/dg, 'keyword'),
  rule(/^--$/dg, 'quiet'),
];

const MESSAGE_RULES = [
  rule(
    /(?<![\w.$/-])([Ss]ession(?:[Ii]d| id)?)( ?[:=]) ?((?:0x)?0x[0-9a-fA-F]{1,16}(?!\w))/dg,
    'key',
    'operator',
    'session',
  ),
  rule(
    /(?<![\w.])(?:[Ss]ession(?:[Ii]d)? |[Ss]ession\[|client: )((?:0x)?0x[0-9a-fA-F]{1,16}(?!\w))/dg,
    'session',
  ),
  rule(
    /(?<![\w.$/-])((?:n\.)?[A-Za-z]{0,32}[Zz]xid)( ?[:=]) ?(0x[0-9a-fA-F]{1,16}(?!\w))/dg,
    'key',
    'operator',
    'zxid',
  ),
  rule(
    /(?<!\w)(?:[a-z]{0,32}[Zz]xid (?:is )?|[Ll]eader |Snapshotting: )(0x[0-9a-fA-F]{1,16}(?!\w))/dg,
    'zxid',
  ),
  rule(/(?<!\w)(?:0x)?0x[0-9a-fA-F]{1,16}(?!\w)/dg, 'number'),
  rule(
    new RegExp(
      String.raw`(?<![\w.:/-])(?:[\w.-]{0,253}/)?(?:${IPV4}(?!\w|\.\d)|${IPV6}|${BRACKETED_IPV6}|<unresolved>(?::\d{1,5})?)`,
      'dg',
    ),
    'address',
  ),
  rule(/(?<![\w.$])(?:[\w$]+\.)*(?:[\w$]+|(?<=\.))(?:Exception|Error)(?![\w$])/dg, 'exception'),
  rule(/(?<![\w.-])(?:LOOKING|FOLLOWING|LEADING|OBSERVING|GOODBYE)(?![\w-])/dg, 'keyword'),
  rule(/(?<=Peer state changed: )[a-z]{1,32}(?: - [a-z]{1,32}){0,3}/dg, 'keyword'),
  rule(/(?<![\w.$/-])([A-Za-z][\w.$-]{0,63})(=)/dg, 'key', 'operator'),
  rule(
    /(?<![\w.$/-])(my state|n\.\w{1,16}|sid|myid|myId|cport|type|cxid|zxid|txntype|reqpath|Error Path)(:)(?=\S)/dg,
    'key',
    'operator',
  ),
  rule(/"[^"]*"/dg, 'string'),
  rule(/(?<!\w)'[^' ][^']{0,200}'(?!\w)/dg, 'string'),
  rule(/(?<![\w./:*-])\/(?=_{0,8}[A-Za-z0-9.])[\w.@%+=~:/$-]*[\w/$-]/dg, 'string'),
  rule(
    /(?<![\w.$/-])(-?\d{1,20}(?:\.\d{1,20})?)(?: ?(ms|MS|seconds?|secs?|s|bytes|[kKMG]B|%))?(?!\w|[.-]\w)/dg,
    'number',
    'unit',
  ),
  rule(/(?<![\w.$-])(?:true|false|null)(?![\w.$-])/dg, 'constant'),
];

/**
 * GC lines that the JVM prints into zookeeper.out. Unlike ZooKeeper's, their timestamps have a UTC offset or
 * are uptimes.
 */
const GC_LINE =
  /^(?:\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d[.,]\d{3}[+-]\d{4}: |\d{1,10}[.,]\d{3}: \[|\[(?:\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d[.,]\d{3}[+-]\d{4}|\d{1,10}[.,]\d{3}s)\])/;

const RULES = [...HEADER_RULES, ...CONTINUATION_RULES, ...MESSAGE_RULES];

/**
 * Colours lines as syntaxes/zookeeper-log.tmLanguage.json does, and also the ids that only parsing the
 * message reveals, such as a session id in decimal.
 */
export const coloursOf = (lines: readonly string[]): Colour[][] =>
  lines.map((fullLine) => {
    const line = colouredPart(fullLine);
    if (GC_LINE.test(line)) return gcColours(line);
    return overlay(paint(line, RULES), idColours(idsOn(line)));
  });

/** A timestamp and a level in any layout, also those of glog and of the C client inside it. */
const ANY_HEADER_RULES = [
  rule(
    /^(?:([EF])|(W)|(I))(\d{4,8} \d\d:\d\d:\d\d\.\d{1,9})(?= )/dg,
    'error',
    'warning',
    'info',
    'timestamp',
  ),
  rule(
    /(?<![\w:.])(?:\d{4}[-/]\d\d[-/]\d\d[T ])?\d\d:\d\d:\d\d(?:[,.]\d{1,9})?(?:Z|[+-]\d\d:?\d\d)?/dg,
    'timestamp',
  ),
  rule(
    /(?<!\w)(?:((?:ZOO_)?(?:FATAL|ERROR))|((?:ZOO_)?WARN(?:ING)?)|((?:ZOO_)?INFO))(?!\w)/dg,
    'error',
    'warning',
    'info',
  ),
];
const CLIENT_RULES = [...ANY_HEADER_RULES, ...CONTINUATION_RULES, ...MESSAGE_RULES];

/** Colours a line in any layout, such as a client's. */
export const anyLayoutColours = (line: string): Colour[] => paint(colouredPart(line), CLIENT_RULES);

export const idColours = (ids: readonly Token[]): Colour[] =>
  ids.flatMap(({ kind, start, end }) =>
    kind === 'session' || kind === 'zxid' ? [{ start, end, kind }] : [],
  );
