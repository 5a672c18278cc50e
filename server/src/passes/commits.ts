import type { Dialect } from '../log/format.ts';
import { type Stamp, stamp } from '../log/instant.ts';
import { sharedEventKey } from '../log/sharedEvent.ts';
import { findText, type FoundLine } from '../reading/search/findText.ts';
import type { ByteSource } from '../reading/source/byteSource.ts';
import type { TaskControl } from '../reading/yielder.ts';
import type { RecordRange } from './searchMessages.ts';

/** A new session. All servers of an ensemble log it within milliseconds. */
export interface LoggedCommit {
  readonly session: string;
  readonly stamp: Stamp;
  readonly byteOffset: number;
}

export interface CommitSample {
  /** In file order. */
  readonly commits: readonly LoggedCommit[];
  /** Whether only the sessions whose ids end in {@link SAMPLED_END} are listed. */
  readonly isThinned: boolean;
}

export const NO_COMMITS: CommitSample = { commits: [], isThinned: false };

/** Chooses one session in 256, and the same ones on every server, whatever its clock. */
const SAMPLED_END = '00';
/** A longer range is searched only if one of some probes has a commit. Versions before 3.6 log none. */
const MAX_UNPROBED_BYTES = 64 << 20;
const PROBES = 64;
const PROBE_BYTES = 128 << 10;

const DENSE_BYTES_PER_COMMIT = 512;

const KEY_PREFIX = sharedEventKey.sessionBegan('');

export const isCommit = (key: string | undefined): key is string => key?.startsWith(KEY_PREFIX) === true;

/**
 * Finds all commits in a range, or a sample if there are more than `max`. Rejects with the signal's reason or
 * an I/O error.
 */
export async function sampleCommits(
  source: ByteSource,
  dialect: Dialect,
  range: RecordRange,
  max: number,
  control: TaskControl = {},
): Promise<CommitSample> {
  const reader = dialect.sharedEventReader;
  const text = reader?.texts.find((candidate) => isCommit(reader.keyOfLine(`${candidate}1`, false)));
  if (!reader || text === undefined || !(await mayContain(source, text, range))) return NO_COMMITS;
  /** What follows the id in this layout. */
  let afterId = '';
  const search = async (
    needle: string,
    idEnd: string,
    limit: number,
    to = range.to,
  ): Promise<LoggedCommit[]> => {
    const commits: LoggedCommit[] = [];
    const add = ({ bytes, offset, line }: FoundLine): boolean => {
      const content = decoder.decode(bytes);
      const session = reader.keyOfLine(content, false);
      if (!bytes || !isCommit(session) || !session.endsWith(idEnd)) return true;
      afterId ||= `${content.slice(content.indexOf(text) + text.length)}\n`.replace(/^[\da-f]+/, '');
      const at = dialect.headerFinder(range.line + line).stampAt(bytes, 0, bytes.length);
      if (Number.isFinite(at)) commits.push({ session, byteOffset: offset, stamp: stamp(at) });
      return commits.length <= limit;
    };
    await findText(source, [Buffer.from(needle)], (lines) => lines.every(add), control, {
      from: range.from,
      to,
    });
    return commits;
  };
  // Dense commits reach the limit long before the end of the first chunk of a search.
  const firstEnd = Math.min(range.to, range.from + Math.ceil(max * DENSE_BYTES_PER_COMMIT));
  const first = await search(text, '', max, firstEnd);
  const all = first.length > max || firstEnd === range.to ? first : await search(text, '', max);
  return all.length <= max
    ? { commits: all, isThinned: false }
    : { commits: await search(SAMPLED_END + afterId.slice(0, 2), SAMPLED_END, Infinity), isThinned: true };
}

async function mayContain(source: ByteSource, text: string, { from, to }: RecordRange): Promise<boolean> {
  if (to - from <= MAX_UNPROBED_BYTES) return true;
  const bytes = Buffer.alloc(PROBE_BYTES);
  for (let probe = 0; probe <= PROBES; probe++) {
    await source.read(bytes, from + Math.floor((probe * (to - from - PROBE_BYTES)) / PROBES));
    if (bytes.includes(text)) return true;
  }
  return false;
}

const decoder = new TextDecoder();
