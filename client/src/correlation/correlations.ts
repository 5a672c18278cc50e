import { t } from '@vscode/l10n';
import * as vscode from 'vscode';
import { type CorrelateParams, type Correlation, type Hit, type ListedLine } from '#protocol';
import type { Places } from '../navigation/places.ts';
import { escapeLabel, fileAndLine } from '../views/labels.ts';
import { distanceText, logsToVisit } from '../views/pickLines.ts';

/** A range of lines in a file, as an editor shows it. */
export interface EditorLocation {
  readonly uri: vscode.Uri;
  /** 0-based. */
  readonly line: number;
  readonly endLine: number;
  /** The byte offset of the line. Set if the log is not indexed yet, so that its line numbers are unknown. */
  readonly byte?: number;
  /** The line's message, which is scrolled into view after a jump. */
  readonly message?: string;
}

/** A location that "Next Correlated Log" stops at, with the status bar text to show there. */
export interface JumpStop extends EditorLocation {
  readonly statusText: string;
  /** Identifies it in a later answer, which may have it at another index. */
  readonly logUri?: string;
  /** Whether this is the line that the correlation started from. */
  readonly isPivot?: true;
}

/** A line that a correlation was started from, and the column of its editor at that time. */
export interface Origin extends EditorLocation {
  readonly column: vscode.ViewColumn;
  /** Where the other logs were before they were lined up. */
  readonly places: Places;
}

/** A correlation with the parameters that were sent for it. */
export interface CurrentCorrelation {
  readonly params: CorrelateParams;
  readonly answer: Correlation;
}

/** The number of origins kept for going back. */
const MAX_ORIGINS = 20;

/** Holds the current correlation, which of its logs the user is viewing, and where correlations started. */
export class Correlations implements vscode.Disposable {
  readonly #changed = new vscode.EventEmitter<void>();
  readonly onDidChange = this.#changed.event;
  readonly #marksChanged = new vscode.EventEmitter<void>();
  readonly onDidChangeMarks = this.#marksChanged.event;
  #current: CurrentCorrelation | undefined;
  #stopIndex = 0;
  /** The line that the user went to, and its log. */
  #chosen: { readonly uri: string; readonly location: EditorLocation } | undefined;
  #isMarked = false;
  #origins: Origin[] = [];
  /** The column of the editor that the current correlation was started from. */
  originColumn: vscode.ViewColumn | undefined;

  get current(): CurrentCorrelation | undefined {
    return this.#current;
  }

  /** Whether editors mark the lines of the current correlation. */
  get isMarked(): boolean {
    return this.#isMarked;
  }

  /** Shows or hides the marks. Going to a line of the correlation shows them again. */
  mark(isMarked: boolean): void {
    if (this.#isMarked === isMarked) return;
    this.#isMarked = isMarked;
    this.#marksChanged.fire();
  }

  /** Drops the correlation and origins that refer to a document that no longer has its lines. */
  forget(uri: vscode.Uri): void {
    const isGone = (other: string | undefined): boolean =>
      other !== undefined && fileOf(other).toString() === uri.toString();
    this.#origins = this.#origins.filter((origin) => !isGone(origin.uri.toString()));
    const { pivot, logs = [], keyLines = [], incident } = this.#current?.answer ?? {};
    if (![pivot, ...logs, ...keyLines, ...(incident?.lines ?? [])].some((part) => isGone(part?.uri))) return;
    this.#current = undefined;
    void vscode.commands.executeCommand('setContext', 'logLens.hasCorrelation', false);
    this.#changed.fire();
  }

  set(current: CurrentCorrelation): void {
    this.#current = current;
    this.#chosen = undefined;
    this.#isMarked = true;
    // A correlation around a time has no starting line, so the first step must go to index 0.
    this.#stopIndex = current.answer.pivot.uri === undefined ? -1 : 0;
    void vscode.commands.executeCommand('setContext', 'logLens.hasCorrelation', true);
    this.#changed.fire();
  }

  /** Replaces the answer with a newer one to the same request. The user stays in the same log. */
  replaceAnswer(answer: Correlation): void {
    if (!this.#current) return;
    const logUri = this.stops()[this.#stopIndex]?.logUri;
    // These rows have a request of their own, and stay until it brings new ones.
    const before = answer.before ?? this.#current.answer.before;
    this.#current = { ...this.#current, answer: { ...answer, ...(before && { before }) } };
    const index = this.stops().findIndex((stop) => stop.logUri === logUri);
    if (logUri !== undefined && index >= 0) this.#stopIndex = index;
    this.#changed.fire();
  }

  /** Returns the locations to step through: the starting line, the chosen one, and one in every other log. */
  stops(): JumpStop[] {
    const { answer } = this.#current ?? {};
    if (!answer) return [];
    const { pivot } = answer;
    const pivotStop =
      pivot.uri === undefined
        ? []
        : [{ ...locationOfHit(pivot.uri, pivot), statusText: t('Starting line'), isPivot: true as const }];
    const { uri: chosenUri = '', location } = this.#chosen ?? {};
    const chosen = location
      ? [{ ...location, statusText: escapeLabel(fileAndLine(chosenUri, undefined)) }]
      : [];
    const others = logsToVisit(answer, chosenUri).flatMap(({ name, uri, line }) => {
      if (!line) return [];
      const statusText = escapeLabel([name, distanceText(line.deltaMs)].filter(Boolean).join(' · '));
      return { ...locationOfHit(uri, line), statusText, logUri: uri };
    });
    return [...pivotStop, ...chosen, ...others];
  }

  /** Steps to the next or previous location, wrapping around. Returns undefined if there is none. */
  step(step: 1 | -1): JumpStop | undefined {
    const stops = this.stops();
    if (stops.length === 0) return undefined;
    this.mark(true);
    const fromIndex = this.#stopIndex < 0 && step < 0 ? 0 : this.#stopIndex;
    this.#stopIndex = (fromIndex + step + stops.length) % stops.length;
    return stops[this.#stopIndex];
  }

  /** Records that the editor now shows this log, so that the next step starts from it. */
  moveTo(uri: string, location: EditorLocation): void {
    this.mark(true);
    this.#chosen = { uri, location };
    this.#stopIndex = this.#current?.answer.pivot.uri === undefined ? 0 : 1;
  }

  /** Records the line that a correlation was started from. */
  rememberOrigin(origin: Origin): void {
    this.#origins.push(origin);
    if (this.#origins.length > MAX_ORIGINS) this.#origins.shift();
  }

  /** Returns the line that the last correlation was started from. Each call goes one further back. */
  takeOrigin(): Origin | undefined {
    return this.#origins.pop();
  }

  dispose(): void {
    this.#changed.dispose();
    this.#marksChanged.dispose();
  }
}

/** Returns the file of a log. If a file contains several logs, their uris differ in the fragment. */
export const fileOf = (uri: string): vscode.Uri => vscode.Uri.parse(uri).with({ fragment: '' });

/** Returns where a record of a correlation appears in an editor. */
export function locationOfHit(uri: string, hit: Hit | ListedLine): EditorLocation {
  const line = hit.line ?? 0;
  if (!('byteOffset' in hit)) return { uri: fileOf(uri), line, endLine: line, message: hit.text };
  const location = { uri: fileOf(uri), line, endLine: hit.endLine ?? line, message: hit.text };
  return hit.line === undefined ? { ...location, byte: hit.byteOffset } : location;
}
