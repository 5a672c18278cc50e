// Judges whether Correlate marks the other end of a line's connection or session.
import { absent, check } from './facts.mjs';

const fileOf = (place) => place.replace(/:\d+$/, '');

/** Returns `FILE:LINE` of a log's marked line, with the last three parts of its path. */
const markOf = ({ uri, marked }) => `${uri.split('/').slice(-3).join('/')}:${marked?.line}`;

/**
 * A mark in the log of the other end is false on any other line. So is any other line that claims to be that end.
 * @param {object} correlation @param {import('../pairs.mjs').Pair} pair @returns {import('./facts.mjs').Verdict[]}
 */
export function judgeMark({ logs }, { to, isNamed }) {
  const marking = logs.filter(({ marked }) => marked);
  const claimed = marking.filter(({ marked }) => marked.isOtherEnd).map(markOf);
  const inOwedLog = marking.map(markOf).filter((mark) => isNamed && fileOf(mark) === fileOf(to[0]));
  const marks = [...new Set([...claimed, ...inOwedLog])];
  if (marks.length === 0) return isNamed ? [absent(`a mark on ${to[0]}`)] : [];
  return marks.map((mark) => check(to.includes(mark), `it marks ${mark}`, `the other end is ${to[0]}`));
}
