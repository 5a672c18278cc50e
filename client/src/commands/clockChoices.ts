import { t } from '#translate';
import * as vscode from 'vscode';
import {
  type ClocksAnswer,
  formatDelta,
  formatSpan,
  MAX_OFFSET_MINUTES,
  type NodeClock,
  zoneLabel,
} from '#protocol';
import { escapeLabel } from '../views/labels.ts';
import type { ChosenFiles } from './chooseFiles.ts';
import { type LogSettings, omitKeys, serverSettingsKeys, type SettingsChange } from './logSettings.ts';

/** A quick pick item that changes the time zone or clock offset of a log. */
export interface ClockChoice extends vscode.QuickPickItem {
  /**
   * Returns the settings to change and the message to show, or undefined if the user cancels. Absent on a
   * heading. `typed` is what the user typed to find it.
   */
  readonly apply?: (typed: string) => Promise<SettingsChange | undefined>;
  /** Matches a value that the user may type into the list, instead of choosing this item first. */
  readonly takes?: RegExp;
}

/**
 * Returns the choices that apply the time zone or clock offset measured from the messages between servers.
 * There are none for the files of several servers.
 */
export function measuredChoices(
  { nodes, reference }: ClocksAnswer,
  files: ChosenFiles,
  { zones, clockOffsets }: LogSettings,
): ClockChoice[] {
  const node = serverOf(nodes, files);
  if (!node) return [];
  const name = escapeLabel(node.myid === undefined ? node.node : `${node.myid} · ${node.node}`);
  const keys = keysOf(node);
  const measuredZone = node.zoneTold;
  // `byMs` is the difference between the measured time zone and the assumed one.
  if (measuredZone && measuredZone.byMs !== 0)
    return [
      {
        label: `$(globe) ${t('Use time zone {1} for {0}', name, measuredZone.name)}`,
        description: escapeLabel(measuredZone.reason),
        apply: () =>
          Promise.resolve({
            changed: { zones: files.set(zones, measuredZone.name) },
            message: t('The time zone of {0} is set to {1}.', name, measuredZone.name),
          }),
      },
    ];
  const offset = offsetToSet(node);
  const referenceName = reference ? escapeLabel(reference.node) : '';
  const choices: ClockChoice[] = [];
  if (offset !== undefined && Math.abs(offset - node.offsetMs) >= 1)
    choices.push({
      label: `$(clock) ${
        node.correctedMs === undefined
          ? t('Correct the clock of {0} by {1}', name, formatDelta(-offset))
          : t('Save the automatic correction of {0} ({1}) as a setting', name, formatDelta(-offset))
      }`,
      description: escapeLabel(node.words),
      ...(reference
        ? { detail: escapeLabel(t('Measured against {0}: {1}', referenceName, reference.reason)) }
        : {}),
      apply: () =>
        Promise.resolve({
          changed: {
            clockOffsets: {
              ...omitKeys(files.set(clockOffsets), keys),
              ...Object.fromEntries(
                keys.map((settingKey) => [settingKey, `${offset >= 0 ? '+' : ''}${offset}ms`]),
              ),
            },
          },
          message: t(
            offset < 0
              ? 'Timestamps of {0} are corrected for a clock that is {1} behind.'
              : 'Timestamps of {0} are corrected for a clock that is {1} ahead.',
            name,
            formatSpan(offset),
          ),
        }),
    });
  else choices.push({ label: `$(info) ${name}: ${escapeLabel(node.words)}` });
  return choices;
}

const serverOf = (nodes: readonly NodeClock[], files: ChosenFiles): NodeClock | undefined =>
  nodes.find(({ logs }) => {
    const own = new Set(logs.map(({ uri }) => uri));
    return files.uris.every((uri) => own.has(uri.toString()));
  });

const keysOf = ({ node, logs }: NodeClock): string[] =>
  serverSettingsKeys(
    node,
    logs.map(({ uri }) => uri),
  );

/** Returns the choices that remove the stored offset of some files, and that of their server. */
export function removalChoices(
  nodes: readonly NodeClock[],
  files: ChosenFiles,
  { clockOffsets }: LogSettings,
): ClockChoice[] {
  const choice = (name: string, offset: string, remaining: LogSettings['clockOffsets']): ClockChoice => ({
    label: `$(discard) ${t('Remove the clock offset of {0}', escapeLabel(name))}`,
    description: offset,
    apply: () =>
      Promise.resolve({
        changed: { clockOffsets: remaining },
        message: t('The clock offset of {0} was removed.', name),
      }),
  });
  const node = serverOf(nodes, files);
  const keys = node ? keysOf(node) : [];
  const ofServer = keys.map((key) => clockOffsets[key]).find((offset) => offset !== undefined);
  const ofFiles = files.get(clockOffsets);
  return [
    ...(ofFiles === undefined ? [] : [choice(files.name, ofFiles, files.set(clockOffsets))]),
    ...(node && ofServer !== undefined ? [choice(node.node, ofServer, omitKeys(clockOffsets, keys))] : []),
  ];
}

/**
 * Returns the middle of a clock's measured offset range, in whole ms. Undefined if the range is open or
 * includes 0.
 */
function offsetToSet({ skew }: NodeClock): number | undefined {
  if (skew?.from === undefined || skew.to === undefined || (skew.from <= 0 && skew.to >= 0)) return undefined;
  return Math.round((skew.from + skew.to) / 2);
}

/** Returns the choice that asks the user to enter an offset. */
export const offsetChoice = (files: ChosenFiles, { clockOffsets }: LogSettings): ClockChoice => ({
  label: `$(clock) ${t('Enter a clock offset…')}`,
  description: t('for example +3.2s (ahead) or -47.5s (behind)'),
  takes: /^[+-]?\d[^:]*$/,
  apply: async (typed) => {
    const text = await vscode.window.showInputBox({
      value: offsetIn(typed),
      title: t('How far is the clock of {0} ahead of the true time?', files.name),
      placeHolder: '+3.2s',
      validateInput: (entered) =>
        /^\s*[+-]?\d+(?:\.\d+)?\s*(?:ms|s|min|h)\s*$/.test(entered)
          ? undefined
          : t(
              'Enter an offset such as +120ms, -47.5s or +2min. Use a negative value if the clock is behind.',
            ),
    });
    if (text === undefined) return undefined;
    const value = text.trim();
    return {
      changed: { clockOffsets: files.set(clockOffsets, value) },
      message: t(
        value.startsWith('-')
          ? 'Timestamps of {0} are corrected for a clock that is {1} behind.'
          : 'Timestamps of {0} are corrected for a clock that is {1} ahead.',
        files.name,
        value.replace(/^[+-]/, ''),
      ),
    };
  },
});

/** Returns the change that sets the time zone of some files. */
export const zoneChange = (
  files: ChosenFiles,
  zone: string,
  zones: LogSettings['zones'],
): SettingsChange => ({
  changed: { zones: files.set(zones, zone) },
  message: t('The time zone of {0} is set to {1}.', files.name, zone),
});

/** Lists all time zones, starting with those of the other logs. */
export function zoneChoices(
  files: ChosenFiles,
  zoneInUse: string | undefined,
  zonesOfOtherLogs: readonly string[],
  { zones }: LogSettings,
): ClockChoice[] {
  const configuredZone = files.get(zones);
  const localZone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  const currentZone = zoneInUse && zoneLabel(zoneInUse);
  const otherZones = zonesOfOtherLogs.map(zoneLabel);
  const zoneChoice = (zone: string): ClockChoice => ({
    label: zone,
    ...(zone === currentZone && { description: t('in use') }),
    apply: () => Promise.resolve(zoneChange(files, zone, zones)),
  });
  return [
    ...(configuredZone
      ? [
          {
            label: `$(discard) ${t('Remove the time zone setting')}`,
            description: configuredZone,
            apply: () =>
              Promise.resolve({
                changed: { zones: files.set(zones) },
                message: t('The time zone setting of {0} was removed.', files.name),
              }),
          },
        ]
      : []),
    ...[...new Set([...(currentZone ? [currentZone] : []), ...otherZones, 'UTC', localZone])].map((zone) => ({
      ...(otherZones.includes(zone) && { description: t('used by other logs') }),
      ...zoneChoice(zone),
    })),
    {
      label: `$(edit) ${t('Enter a UTC offset…')}`,
      description: t('for example +08:00'),
      takes: /^[+-]\d\d:/,
      apply: async (typed) => {
        const offset = await vscode.window.showInputBox({
          value: offsetIn(typed),
          title: t('UTC offset of {0}', files.name),
          placeHolder: '+08:00',
          validateInput: (text) =>
            isUtcOffset(text) ? undefined : t('Enter an offset such as +08:00 or -05:00.'),
        });
        return offset === undefined ? undefined : zoneChange(files, offset, zones);
      },
    },
    { label: '', kind: vscode.QuickPickItemKind.Separator },
    ...Intl.supportedValuesOf('timeZone').map(zoneChoice),
  ];
}

/** Keeps an offset that the user has already typed into the list. */
const offsetIn = (typed: string): string => (/^[+-]?\d/.test(typed) ? typed : '');

function isUtcOffset(text: string): boolean {
  const match = /^[+-](\d\d):([0-5]\d)$/.exec(text);
  return match !== null && Number(match[1]) * 60 + Number(match[2]) <= MAX_OFFSET_MINUTES;
}
