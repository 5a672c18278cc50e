import assert from 'node:assert/strict';
import { LogCatalogue } from '../../server/src/files/catalogue.ts';
import { clocksOf } from '../../server/src/workspace/clocks/zones.ts';
import { missingBetween, rotatedLogs } from '../../server/src/workspace/rotation/rotationParts.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';

const SETTINGS = { ...DEFAULT_SETTINGS, zones: [{ pattern: '*', value: 'UTC' }] };

export interface FoundSet {
  readonly name: string;
  readonly parts: string[];
  /** The file names that are missing from the rotation sequence. */
  readonly missing: string[];
}

/** Groups files into rotated logs. Reads them in full first if `isRead`, and otherwise only their start. */
export async function rotationsIn(
  uris: readonly string[],
  isRead: boolean,
  catalogue = new LogCatalogue(),
): Promise<FoundSet[]> {
  const { logs, unusable } = await catalogue.findAll(uris);
  assert.deepEqual(unusable, []);
  if (isRead) await Promise.all(logs.map((log) => log.timeIndex()));
  const clocks = await clocksOf(logs, SETTINGS);
  const rotated = await rotatedLogs(logs.map((log) => ({ log, clock: clocks.get(log.uri)! })));
  return rotated.map((log) => ({
    name: log.name,
    parts: log.parts.map(({ name }) => name),
    missing: log.parts.slice(1).flatMap((part, index) => missingBetween(log, log.parts[index]!, part)),
  }));
}

/** The expected result for a rotated log that lacks no part. */
export const complete = (name: string, ...parts: string[]): FoundSet => ({ name, parts, missing: [] });
