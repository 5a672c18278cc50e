// The one table of what loggers, collectors and log platforms call the parts of a record.
import { cachedByText } from './cached.ts';

/**
 * The names of each field, the preferred ones first. The end of a nested name, such as `level` in `log.level`, also
 * matches, but any whole name wins over it.
 */
const FIELD_NAMES = {
  time: [
    // The journal, syslog-ng and rsyslog.
    /^(?:__REALTIME_TIMESTAMP|ISODATE|timereported)$/,
    /^[@_]?(?:timestamp|time|ts|date|datetime|timemillis|epochmillis|instant|epochsecond|timegenerated|time_?unix_?nano|_realtime_timestamp)$/i,
    /^observed_?(?:timestamp|time_?unix_?nano)$/i,
  ],
  nanos: [/^nanoofsecond$/i],
  /** The place of a line in its file or journal. */
  sequence: [/^(?:log[._]offset|__SEQNUM)$/],
  message: [
    /^(?:MESSAGE|_msg)$/,
    /^(?:(?:short_|@)?message|msg|log|text|line|body(?:\.(?:stringvalue|text))?|textpayload|_raw)$/i,
  ],
  trace: [/^_?(?:stack_?trace|extendedstacktrace|throwable|exception|full_message)$/i],
  level: [/^(?:(?:log)?_?level|_?levelname|severity(?:[._]?text)?|lvl)$/i],
  /** The level that a syslog gives a line, which is the same for all console output. */
  priority: [/^PRIORITY$/, /^syslogseverity$/],
  className: [/^_?(?:logger(?:_?name)?|category|class(?:_?name)?|(?:instrumentation_?)?scope[._]?name)$/i],
  thread: [/^_?thread(?:[_.]?name)?$/i],

  pod: [/^(?:(?:k8s|kube(?:rnetes)?)[_@])?pod(?:[_.@]?name)?$/i],
  source: [
    /^_HOSTNAME$/,
    /^(?:_?host(?:[_.@]?name)?|@?logstream(?:name)?)$/i,
    // In rsyslog's default for Elasticsearch, this is the only one. Behind a relay, it names the relay.
    /^fromhost$/,
  ],
  instance: [/(?:^|\/)(?:resource_name|instance_id)$/i],
  /** In an export, these name the host if nothing above does. A logger's own JSON may mean anything by them. */
  otherHost: [
    /^instance$/i,
    /^computer$/i,
    /^server$/i,
    /^node$/i,
    /^container_name$/i,
    /^container$/i,
    /^source$/i,
  ],

  container: [/^(?:(?:k8s|kube(?:rnetes)?)[_@])?container(?:[_.@]?name)?$/i],
  file: [/^(?:(?:log[_@])?file(?:[_.@]?(?:path|name))?|path|source)$/i],
  /** The program in a syslog. rsyslog's `syslogtag` has the pid too. */
  program: [/^syslog[_.]identifier$/i, /^(?:program(?:name)?|ident)$/i, /^syslogtag$/i, /^_COMM$/],
  service: [
    /^(?:service(?:[_.@]?name)?|job|app(?:lication)?(?:_?name)?|sourcetype|@log|loggroup(?:name)?)$/i,
  ],
  /** The program in many templates for rsyslog. */
  tag: [/^tag$/],
  pid: [/^_PID$/, /^(?:SYSLOG_PID|PID|proc_?id|(?:process|syslog)\.pid)$/],
} as const;

export type FieldName = keyof typeof FIELD_NAMES;

/** Is added to the rank of a name that only the end of a nested one matches. */
const NESTED = 100;

interface Match {
  readonly field: FieldName;
  /** The lowest wins. */
  readonly rank: number;
}

/** Finds the fields that a name stands for. All records of a file have the same few names. */
const matchesOf = cachedByText((path): readonly Match[] => {
  const last = path.lastIndexOf('.');
  const ends = last < 0 ? [] : [path.slice(last + 1), path.slice(path.lastIndexOf('.', last - 1) + 1)];
  return (Object.keys(FIELD_NAMES) as FieldName[]).flatMap((field) => {
    const patterns: readonly RegExp[] = FIELD_NAMES[field];
    const whole = patterns.findIndex((pattern) => pattern.test(path));
    if (whole >= 0) return { field, rank: whole };
    const nested = patterns.findIndex((pattern) => ends.some((end) => pattern.test(end)));
    return nested < 0 ? [] : { field, rank: NESTED + nested };
  });
});

const rankOf = (field: FieldName, name: string): number =>
  matchesOf(name).find((match) => match.field === field)?.rank ?? Infinity;

/** Whether a name, which may be nested, stands for a field. */
export const isNameOf = (field: FieldName, name: string): boolean => rankOf(field, name) < Infinity;

export type Fields<Value> = Partial<Record<FieldName, Value>>;

/** Finds the value of each field among those of a record. */
export function fieldsIn<Value extends { readonly name: string }>(values: readonly Value[]): Fields<Value> {
  const fields: Fields<Value> = {};
  for (const value of values)
    for (const { field, rank } of matchesOf(value.name)) {
      const best = fields[field];
      if (!best || rank < rankOf(field, best.name)) fields[field] = value;
    }
  return fields;
}

/** Returns the names of a field as the source of a regular expression, which must ignore case. */
export const namesOf = (field: FieldName): string =>
  `(?:${FIELD_NAMES[field].map(({ source }) => source.slice(1, -1)).join('|')})`;
