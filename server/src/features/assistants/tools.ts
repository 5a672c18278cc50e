/** The schema of one argument. */
export interface ArgumentSchema {
  readonly type: 'string' | 'integer' | 'boolean';
  readonly description: string;
  readonly minimum?: number;
}

/** A tool's description, from which an assistant chooses the tool. It is always in English. */
export interface Tool {
  readonly title: string;
  readonly description: string;
  readonly inputSchema: {
    readonly type: 'object';
    readonly properties: Readonly<Record<string, ArgumentSchema>>;
    readonly required?: readonly string[];
    readonly additionalProperties: false;
  };
}

const FILE_HINT = 'A log file, either as named in the results of these tools or as an absolute path.';
const TIME_HINT =
  'Such as 2023-10-25T14:17:48.213+08:00, or 14:17 for that whole minute. A time without a UTC offset is read in the time zone used in the results.';

const tool = (
  title: string,
  description: string,
  properties: Readonly<Record<string, ArgumentSchema>>,
  required: readonly string[] = [],
): Tool => ({
  title,
  description,
  inputSchema: {
    type: 'object',
    properties,
    ...(required.length > 0 ? { required } : {}),
    additionalProperties: false,
  },
});

/** The tools for assistants. `package.json` repeats them for VS Code, and a test compares the two. */
export const tools = {
  incidents: tool(
    'ZooKeeper incidents',
    'Lists the outages of a ZooKeeper cluster, each with its cause, impact, evidence and what to do. A cause that is not proven says probably or possibly. Also lists problems without an outage, such as refused clients, and the warnings that repeat if a cause is unknown. Start here when asked what went wrong in ZooKeeper logs, before searching or reading any file. It analyses all server, GC and network logs together, correcting for time zones and clock skew.',
    {
      from: { type: 'string', description: `Only incidents that end at or after this time. ${TIME_HINT}` },
      to: { type: 'string', description: `Only incidents that start at or before this time. ${TIME_HINT}` },
      skip: {
        type: 'integer',
        minimum: 0,
        description: 'The number of entries to skip, to continue a result that was cut. The result names it.',
      },
      text: {
        type: 'string',
        description:
          'Log lines or a stack trace that the user pasted, of a ZooKeeper server or client. Only this text is analysed, and no file.',
      },
    },
  ),
  unusual: tool(
    'Unusual in ZooKeeper and other logs',
    'Lists what is unusual in all logs before and during the trouble: new and rare messages, changed rates, outlying numbers and new kinds of transactions. Use it after incidents to find what started a fault, even if its cause is known: a job, a deployment or a changed setting is usually in the log of another program. Rows are facts in time order, and you judge which matter.',
    {
      at: { type: 'string', description: 'Only what led up to this log line (FILE:LINE) or time.' },
      incident: {
        type: 'integer',
        minimum: 1,
        description:
          'Only what led up to the incident with this number. Problems are numbered after the incidents.',
      },
      from: { type: 'string', description: `Only records at or after this time. ${TIME_HINT}` },
      to: { type: 'string', description: `Only records at or before this time. ${TIME_HINT}` },
    },
  ),
  correlate: tool(
    'Correlate ZooKeeper logs around a line or time',
    'Shows what happened across the ZooKeeper cluster around a log line or a time: the related incident with its cause and fix, which servers paused or froze, the key lines from all logs, what changed on all hosts, and each kind of warning and error. Use it to explain an error such as a read timeout, a lost session or a leader change, whose cause is often in the log of another server.',
    {
      at: {
        type: 'string',
        description: `A log line as FILE:LINE (numbered from 1, as in the results), or a time. ${TIME_HINT}`,
      },
      windowSeconds: {
        type: 'integer',
        minimum: 1,
        description:
          'Seconds to search before and after. The default is 5, extended back over any timeout that the line reports.',
      },
    },
    ['at'],
  ),
  nodes: tool(
    'ZooKeeper servers and leaders',
    'Lists the servers of the ZooKeeper cluster with their ids, addresses, versions and logs, and the leaders over time. Use it to find out which server an id, an address or a folder belongs to, or whether the cluster had a leader at a given time.',
    {
      server: {
        type: 'string',
        description:
          'The id (myid), name or address of one server. Shows only that server, with its roles over time.',
      },
    },
  ),
  session: tool(
    'ZooKeeper session',
    'Decodes a ZooKeeper session id into myid, timestamp and counter, and shows when the session was created, moved, expired or closed, with the log lines. Use it when a client lost its session or a line contains an id such as 0x2001776d0d90000.',
    { id: { type: 'string', description: 'The session id, in hex or decimal.' } },
    ['id'],
  ),
  records: tool(
    'Read ZooKeeper log records',
    'Reads a range of records from one log, with times converted to a common time zone. Also reads compressed and binary files (packet captures, transaction logs). Use it to see the context of a line from another result.',
    {
      file: { type: 'string', description: FILE_HINT },
      fromLine: {
        type: 'integer',
        minimum: 1,
        description: 'The first line, numbered from 1. Defaults to 1.',
      },
      toLine: { type: 'integer', minimum: 1, description: 'The last line. Defaults to fromLine + 50.' },
    },
    ['file'],
  ),
  search: tool(
    'Search all ZooKeeper logs',
    'Searches all logs, including compressed ones, transaction logs and packet captures, for a string. Counts the matching lines and shows the first matches of each log with their times. Finds session ids and zxids in any notation. Use it instead of grep. To find out what went wrong, call incidents first.',
    {
      text: { type: 'string', description: 'The literal text to search for, not a regular expression.' },
      file: { type: 'string', description: `Search only this file. ${FILE_HINT}` },
      from: { type: 'string', description: `Only records at or after this time. ${TIME_HINT}` },
      to: { type: 'string', description: `Only records at or before this time. ${TIME_HINT}` },
    },
    ['text'],
  ),
  merge: tool(
    'Merge and filter all ZooKeeper logs',
    'Lists the records of all logs in time order, on one clock and without routine. Use it when the cause of an incident is unknown: read from a minute before the incident, and look for a rare message. The filters combine with "and".',
    {
      from: { type: 'string', description: `Only records at or after this time. ${TIME_HINT}` },
      to: { type: 'string', description: `Only records at or before this time. ${TIME_HINT}` },
      hideRoutine: {
        type: 'boolean',
        description:
          'Whether to hide probes, orderly sessions, short GCs and other routine. The default is true, unless grep is given.',
      },
      level: { type: 'string', description: 'Only this level and above, such as warn or error.' },
      server: {
        type: 'string',
        description: 'Only the logs of these servers: ids (myid), names or addresses, separated by commas.',
      },
      grep: { type: 'string', description: 'Only records with a line that matches this regular expression.' },
      hide: { type: 'string', description: 'No records with a line that matches this regular expression.' },
    },
  ),
  znodes: tool(
    'ZooKeeper znodes and copies of the data',
    'Reads the collected snapshots and transaction logs (version-2). Counts the znodes of each copy, lists the largest subtrees, and says whether the copies are the same, behind or diverged. Use it when the heap is full, a reply exceeds jute.maxbuffer, or servers may have different data. It never shows the data of a znode.',
    {
      path: {
        type: 'string',
        description: 'Only this znode and its descendants, such as /brokers. Also lists its children.',
      },
    },
  ),
} as const satisfies Readonly<Record<string, Tool>>;

export type ToolName = keyof typeof tools;
