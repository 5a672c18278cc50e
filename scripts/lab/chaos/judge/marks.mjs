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
  const owedFiles = isNamed ? [...new Set(to.map(fileOf))] : [];
  const inOwedLogs = marking.map(markOf).filter((mark) => owedFiles.includes(fileOf(mark)));
  const marks = [...new Set([...claimed, ...inOwedLogs])];
  const rightIn = (file) => to.find((place) => fileOf(place) === file) ?? to[0];
  const unmarked = owedFiles.filter((file) => !marks.some((mark) => fileOf(mark) === file));
  return [
    ...marks.map((mark) =>
      check(to.includes(mark), `it marks ${mark}`, `the other end is ${rightIn(fileOf(mark))}`),
    ),
    ...unmarked.map((file) => absent(`a mark on ${rightIn(file)}`)),
  ];
}
