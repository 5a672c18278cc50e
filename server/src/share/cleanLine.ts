// Removes the secrets, colour codes and unknown fields from a line, without breaking its syntax.
import { knownArgument } from '../collect/knownSettings.ts';
import { jsonStart, jsonValuesIn } from '../formats/detect.ts';
import { withoutTerminalCodes } from '../log/copiedText.ts';
import { fieldsIn } from '../log/fieldNames.ts';
import { MASK } from '../log/secretNames.ts';
import type { Masker } from '../workspace/masker.ts';

/** In a GC log and a crash report. */
const JVM_ARGUMENTS = /(?<=CommandLine flags: |Command Line: |java_command: ).*/;
/** The fingerprint of a user's or a host's key. */
const FINGERPRINT = /(?<=\bSHA256:)[\w+/]{43}/g;
/** Spring Boot cuts the start off a thread's name, such as `main-SendThread(10.1.2.3:2181)`. */
const END_OF_ADDRESS = /(?<=\[)[\d.]{1,14}(?=:\d{4,5}\)\])/;
/** The fields of a record in JSON that its reader uses, beside those in `log/fieldNames.ts`. */
const OTHER_FIELDS = /(?:^|\.)(?:stream|myid|line_?number|(?:thrown|error|exception|cause)(?:\..*)?)$/i;

export function cleanLine(line: string, mask: Masker): string {
  const plain = withoutTerminalCodes(line);
  const start = plain.endsWith('}') ? jsonStart(plain) : undefined;
  const json = start === undefined ? undefined : cleanJson(plain.slice(start), mask);
  if (json !== undefined) return mask(plain.slice(0, start)) + json;
  return mask(plain)
    .replace(JVM_ARGUMENTS, (all) => all.replaceAll(/\S+/g, knownArgument))
    .replace(FINGERPRINT, MASK)
    .replace(END_OF_ADDRESS, MASK);
}

/** Cleans each text of a record by itself. Undefined if it is not a record in JSON. */
function cleanJson(json: string, mask: Masker): string | undefined {
  const values = jsonValuesIn(json);
  if (!values || !fieldsIn(values).message) return undefined;
  let cleaned = '';
  let copied = 0;
  for (const value of values) {
    const { name, text, columnOf } = value;
    const isKnown = OTHER_FIELDS.test(name) || Object.keys(fieldsIn([value])).length > 0;
    const isString = json[columnOf(0) - 1] === '"';
    const own = isKnown ? text.replaceAll(/.+/g, (line) => cleanLine(line, mask)) : MASK;
    if (own === text) continue;
    const quoted = JSON.stringify(own);
    cleaned += json.slice(copied, columnOf(0)) + (isString ? quoted.slice(1, -1) : quoted);
    copied = columnOf(text.length);
  }
  return cleaned + json.slice(copied);
}
