const OPEN_BRACKET = 0x5b;
const CLOSE_BRACKET = 0x5d;
const EXIT_TAGS = Uint8Array.from('[gc,heap,exit', (letter) => letter.charCodeAt(0));
/** All decorators of a line end within this many columns. */
const MAX_DECORATORS_LENGTH = 300;

/** Whether the line has the tags `gc,heap,exit`, under which a JVM describes its heap when it exits. */
export function isExit(bytes: Uint8Array, start: number, end: number): boolean {
  const limit = Math.min(end, start + MAX_DECORATORS_LENGTH);
  let at = start;
  while (at < limit && bytes[at] === OPEN_BRACKET) {
    if (hasExitTags(bytes, at, end)) return true;
    while (at < limit && bytes[at] !== CLOSE_BRACKET) at++;
    at++;
  }
  return false;
}

function hasExitTags(bytes: Uint8Array, at: number, end: number): boolean {
  if (end - at <= EXIT_TAGS.length) return false;
  for (let index = 0; index < EXIT_TAGS.length; index++)
    if (bytes[at + index] !== EXIT_TAGS[index]) return false;
  return true;
}
