// People interrupt a log to comment on it. This file decides whether the lines below a comment continue that log.
import { USUAL_DISORDER_MS } from '../../log/tolerances.ts';
import { MINUTE_MS } from '../../protocol/units.ts';
import { documentLinesOf } from '../paste/pastedLine.ts';
import { dateIn } from '../paste/prefix.ts';
import type { CleanLine } from './cleanLine.ts';
import type { Excerpt } from './excerpts.ts';
import { hasClientLines, isServerHeader } from './quotedLogs.ts';

/** After a longer time, an excerpt is about another event. */
const MAX_GAP_MS = 10 * MINUTE_MS;
/** A server may have changed its role in a longer gap, in lines that were left out. */
const MAX_SERVER_GAP_MS = MINUTE_MS;
/** The date of a record ends within this many columns. */
const DATE_COLUMNS = 40;

/** Matches a heading, a link, a shell prompt, or a name such as `zk-2`, `broker B` or `app.log`. */
const SOURCE_NAME = /^[#$]|\]\(|[A-Za-z][-_]?\d|\w[./@][a-z]|[a-z] [A-HJ-Z\d](?::| logs| shows)/m;
const ELSEWHERE =
  /\b(?:(?:an)?others?|(?:the|a) (?:second|third)(?! later)|different|meanwhile|same time)\b|另|其[他它]|同时/i;
const SERVER_WORD =
  /\b(?:on|from|(?:server|leader|follower|observer|peer|node|host|machine|pod|client)s?)\b|节点|服务[器端]|客户端|主机|机器/i;
const LATER = /\b(?:then|later|after|afterwards|next|finally|followed)\b|后|接着/i;
/** Fewer words are a label, which may be the name of a host. */
const MIN_SENTENCE_WORDS = 4;

/** Joins the excerpts that are parts of one log. */
export function joinContinuations(excerpts: readonly Excerpt[], document: readonly string[]): Excerpt[] {
  const runs: Excerpt[][] = [];
  for (const excerpt of excerpts) {
    const previous = runs.at(-1)?.at(-1);
    if (previous && continues(previous, excerpt, document)) runs.at(-1)?.push(excerpt);
    else runs.push([excerpt]);
  }
  return runs.map((run) => ({ host: run[0]?.host, lines: run.flatMap(({ lines }) => lines) }));
}

function continues(above: Excerpt, below: Excerpt, document: readonly string[]): boolean {
  const gapMs = gapBetween(above, below);
  if (below.host !== undefined || gapMs < -USUAL_DISORDER_MS || gapMs > MAX_GAP_MS) return false;
  const comment = commentBetween(above, below, document);
  if (SOURCE_NAME.test(comment) || ELSEWHERE.test(comment)) return false;
  if (comment.split(/\s+|(?=\p{Script=Han})/u).length < MIN_SENTENCE_WORDS && !LATER.test(comment))
    return false;
  const ofClients = [above, below].filter(({ lines }) => hasClientLines(lines));
  if (ofClients.length === 2) return true;
  const ofServers = [above, below].filter(({ lines }) => lines.some(({ text }) => isServerHeader(text)));
  if (ofClients.length === 1 && ofServers.some((excerpt) => !ofClients.includes(excerpt))) return false;
  if (ofClients.length === 0 && gapMs > MAX_SERVER_GAP_MS) return false;
  return !SERVER_WORD.test(comment);
}

/** Returns the time from the end of one excerpt to the start of another. Infinity unless they write dates alike. */
function gapBetween(above: Excerpt, below: Excerpt): number {
  const last = dateOn(above.lines.findLast(dateOn));
  const first = dateOn(below.lines[0]);
  if (!last || last.shape !== first?.shape) return Infinity;
  return first.wall - last.wall;
}

function dateOn(line: CleanLine | undefined): { wall: number; shape: string } | undefined {
  const start = line?.text.slice(0, DATE_COLUMNS) ?? '';
  const date = dateIn(start);
  return date && { wall: date.wall, shape: start.slice(0, date.end).replace(/\d/g, '0') };
}

function commentBetween(above: Excerpt, below: Excerpt, document: readonly string[]): string {
  const last = above.lines.at(-1);
  const [first] = below.lines;
  if (!last || !first) return '';
  const end = documentLinesOf(last).at(-1) ?? last.line;
  const lines = document.slice(end + 1, first.line).filter((line) => !/^\s*(?:```|~~~)/.test(line));
  const lead = document[first.line]?.slice(0, first.column) ?? '';
  return [...lines, lead].join('\n').trim();
}
