import assert from 'node:assert/strict';
import { clocks } from '../../../server/src/features/clocks/clocks.ts';
import type { ClocksAnswer, NodeClock } from '../../../server/src/protocol/clocks.ts';
import { DEFAULT_SETTINGS, type Settings } from '../../../server/src/workspace/settings.ts';
import { Workspace } from '../../../server/src/workspace/workspace.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { type SimulatedClock, shiftTimestamps } from '../../support/shiftedLog.ts';

/** Runs the clock analysis on logs whose timestamps are shifted. `shifts` has each folder's clock. */
export async function clocksOf(
  files: Readonly<Record<string, string>>,
  shifts: Readonly<Record<string, SimulatedClock>> = {},
  settings: Partial<Settings> = {},
): Promise<ClocksAnswer> {
  const folder = new LogFolder(
    Object.fromEntries(
      Object.entries(files).map(([path, text]) => {
        const isLog = /\.log/.test(path);
        return [path, isLog ? shiftTimestamps(text, shifts[path.split('/')[0]!] ?? {}) : text];
      }),
    ),
  );
  const workspace = new Workspace({ unsaved: () => undefined });
  workspace.update({ folders: [folder.uri('')], settings: { ...DEFAULT_SETTINGS, ...settings } });
  return clocks(await workspace.snapshot());
}

export const withZone = (value: string): Partial<Settings> => ({ zones: [{ pattern: '*', value }] });

export const clockOf = (answer: ClocksAnswer, name: string): NodeClock =>
  answer.nodes.find(({ node }) => node === name)!;

/** Asserts that a server's estimated clock skew range contains `truth` and is at most `width` wide, in ms. */
export function assertSkew(answer: ClocksAnswer, name: string, truth: number, width: number): void {
  const { skew } = clockOf(answer, name);
  assert.ok(skew, `${name}: ${clockOf(answer, name).words}`);
  const { from = -Infinity, to = Infinity } = skew;
  assert.ok(from <= truth && truth <= to, `${name}: ${truth} is not in ${from} to ${to}`);
  assert.ok(to - from <= width, `${name}: ${from} to ${to} is wider than ${width}`);
}
