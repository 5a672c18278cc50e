import { CLOSE_BRACKET, COMMA, OPEN_BRACKET } from '../../../log/ascii.ts';

const EXIT_TAG = Uint8Array.from(',exit', (letter) => letter.charCodeAt(0));
/** All decorators of a line end within this many columns. */
const MAX_DECORATORS_LENGTH = 300;

/** Whether the line has the tag of a JVM that exits: `gc,heap,exit`, or `gc,exit` in JDK 25. */
export function isExit(bytes: Uint8Array, start: number, end: number): boolean {
  const limit = Math.min(end, start + MAX_DECORATORS_LENGTH);
  for (let at = start; at < limit && bytes[at] === OPEN_BRACKET; at++)
    for (; at < limit && bytes[at] !== CLOSE_BRACKET; at++)
      if (bytes[at] === COMMA && hasExitTag(bytes, at, end)) return true;
  return false;
}

function hasExitTag(bytes: Uint8Array, at: number, end: number): boolean {
  if (end - at <= EXIT_TAG.length) return false;
  for (let index = 1; index < EXIT_TAG.length; index++)
    if (bytes[at + index] !== EXIT_TAG[index]) return false;
  return true;
}
