import { t } from '#translate';
import * as vscode from 'vscode';
import {
  grownSlice,
  requests,
  type LogDisplayInfo,
  type LogDisplayInfoParams,
  type Slice,
  SLICE_SCHEME,
  type SliceAnswer,
  parseSliceUri,
  type SliceParams,
  type SliceState,
  type SliceStateParams,
} from '#protocol';
import { withProgress } from '../connection/serverRequests.ts';
import type { ServerProcess } from '../connection/languageClient.ts';
import { hasDocument, isLarge, opensAsSlice } from '../detection/largeFiles.ts';
import { setLogLanguage } from '../detection/logLanguage.ts';
import { openDocument, type OpenOptions } from '../navigation/openDocument.ts';

/** The server's answer for a slice, without its text. */
export type SliceInfo = Omit<SliceAnswer, 'text'> & {
  readonly state?: SliceState;
  /** The URI of all its lines, if its document has followed the end of the log. */
  readonly grownUri?: string;
};

/** A line of a log. `byte` is its offset, if its number is not known yet. */
export interface LogLine {
  readonly uri: vscode.Uri;
  readonly line: number;
  readonly byte?: number;
}

/** A line of a document, and the column in which that document is already open. */
interface DocumentLine {
  readonly uri: vscode.Uri;
  readonly line: number;
  readonly viewColumn?: vscode.ViewColumn;
}

/** The number of slices kept, for open tabs and for the editor's navigation history. */
const MAX_REMEMBERED = 200;

/** Requests, caches and shows slices: read-only parts of logs that are binary or too large for an editor. */
export class Slices implements vscode.Disposable {
  readonly #server: ServerProcess;
  readonly #infos = new Map<string, SliceInfo>();
  /** The text of the slice that was just requested, by uri, until an editor asks for it. */
  readonly #texts = new Map<string, string>();
  readonly #changed = new vscode.EventEmitter<void>();
  /** Fires when a slice was read, or its log has changed. */
  readonly onDidChange = this.#changed.event;
  readonly #grown = new vscode.EventEmitter<vscode.FileChangeEvent[]>();
  readonly onDidGrow = this.#grown.event;

  constructor(server: ServerProcess) {
    this.#server = server;
  }

  /**
   * Requests a slice, and shows progress if that is slow. Returns undefined if the user cancels. Rejects with
   * the server's message.
   */
  async request(params: SliceParams): Promise<SliceAnswer | undefined> {
    const answer = await withProgress(t('Reading the log…'), async (token) => {
      const client = await this.#server.client();
      return client.request(requests.slice, { bytes: sliceBytes(), ...params }, token);
    });
    if (answer) this.#remember(answer);
    return answer;
  }

  /**
   * Returns the text of a slice, reading it again unless it was just requested. Rejects if its log has
   * changed.
   */
  async text(uri: vscode.Uri): Promise<string> {
    const key = uri.toString();
    const text = this.#texts.get(key);
    this.#texts.delete(key);
    if (text !== undefined) return text;
    const client = await this.#server.client();
    const params: SliceParams = { slice: this.#infos.get(key)?.grownUri ?? key };
    const answer = await client.request(requests.slice, params);
    if (params.slice === key) this.#remember(answer, key);
    this.#texts.delete(key);
    return answer.text;
  }

  /** Extends the document of a slice to the end of its log. Returns a new slice instead if it would be too long. */
  async extend(uri: vscode.Uri): Promise<SliceInfo | undefined> {
    const info = this.get(uri);
    if (!info) return undefined;
    const params: SliceParams = { slice: info.grownUri ?? info.uri, step: 'end', bytes: sliceBytes() };
    const answer = await (await this.#server.client()).request(requests.slice, params);
    if (answer.slice.fromByte !== info.slice.fromByte) {
      this.#remember(answer);
      return answer;
    }
    if (answer.slice.toByte === info.slice.toByte) return undefined;
    this.#remember({ ...answer, uri: info.uri, grownUri: answer.uri }, uri.toString());
    this.#grown.fire([{ type: vscode.FileChangeType.Changed, uri }]);
    return undefined;
  }

  /** Returns the slice that a document shows, or undefined for other documents. */
  get(uri: vscode.Uri): SliceInfo | undefined {
    return uri.scheme === SLICE_SCHEME ? this.#infos.get(uri.toString()) : undefined;
  }

  /** Shows a slice with a line of its log in the centre. */
  async show(answer: SliceInfo, line: number, options: OpenOptions = {}): Promise<vscode.Uri> {
    const uri = vscode.Uri.parse(answer.uri);
    await this.loadDocument(uri, answer.languageId);
    await openDocument(uri, Math.max(0, line - answer.slice.fromLine), options);
    return uri;
  }

  /** Loads a document and sets its language before it is shown. */
  async loadDocument(uri: vscode.Uri, languageId: string): Promise<void> {
    const document = await vscode.workspace.openTextDocument(uri);
    if (document.languageId !== languageId) {
      await vscode.languages.setTextDocumentLanguage(document, languageId);
    }
    await this.#enable(document);
  }

  /** Asks the server whether the logs of these slices have changed. */
  async checkLogs(uris: readonly vscode.Uri[]): Promise<void> {
    for (const uri of uris) {
      const info = this.get(uri);
      if (!info) continue;
      const client = await this.#server.client();
      const params: SliceStateParams = { slice: info.grownUri ?? info.uri, isEnd: info.isEnd };
      const state = await client.request(requests.sliceState, params);
      if (state.words === info.state?.words || info !== this.get(uri)) continue;
      this.#infos.set(uri.toString(), { ...info, state });
      this.#changed.fire();
    }
  }

  /** Asks the server for a log's size, and whether it is text. */
  async requestLogInfo(uri: vscode.Uri): Promise<LogDisplayInfo> {
    const client = await this.#server.client();
    const params: LogDisplayInfoParams = { uri: uri.toString() };
    return client.request(requests.showing, params);
  }

  /**
   * Chooses the document for a line of a log: an open tab, else the log itself, or a slice if the log is too
   * large.
   */
  async documentFor(location: LogLine): Promise<DocumentLine> {
    if (location.uri.scheme === SLICE_SCHEME) return location;
    // The logs that share a file open in one tab.
    const uri = location.uri.scheme === 'file' ? location.uri.with({ fragment: '' }) : location.uri;
    const lineInLog = await this.#withLineNumber({ ...location, uri });
    const logInfo = await this.requestLogInfo(uri).catch(() => undefined);
    const isSliced = logInfo && (!logInfo.isText || opensAsSlice(uri, logInfo.bytes));
    const hasTab = tabsOf(uri).some(({ slice }) => slice === undefined);
    if (hasTab && (hasDocument(uri) || !isSliced)) return lineInLog;
    if (isSliced || openSliceWith(lineInLog)) return this.sliceFor(lineInLog);
    // An unreadable file is left to the editor, which shows its own error. So is one that it takes for binary.
    if (logInfo) await this.#loadWholeLog(uri, logInfo).catch(() => undefined);
    return lineInLog;
  }

  /** Returns an open slice with a line of a log, or else a new one. Rejects if the user cancels. */
  async sliceFor(lineOrByte: LogLine): Promise<DocumentLine> {
    const location = await this.#withLineNumber(lineOrByte);
    const open = openSliceWith(location);
    if (open) return open;
    const answer = await this.request({ source: location.uri.toString(), at: { line: location.line } });
    if (!answer) throw new vscode.CancellationError();
    const uri = vscode.Uri.parse(answer.uri);
    await this.loadDocument(uri, answer.languageId);
    return { uri, line: answer.line - answer.slice.fromLine };
  }

  /** Whether a slice of this log was shown lately. */
  hasSliceOf(log: vscode.Uri): boolean {
    return [...this.#infos.values()].some(({ slice }) => isSameFile(vscode.Uri.parse(slice.source), log));
  }

  dispose(): void {
    this.#changed.dispose();
    this.#grown.dispose();
  }

  /** Settles a log's language before it is shown, because that decides where its messages are drawn. */
  async #loadWholeLog(uri: vscode.Uri, { languageId, bytes }: LogDisplayInfo): Promise<void> {
    if (languageId === undefined || isLarge(uri, bytes)) return;
    const document = await vscode.workspace.openTextDocument(uri);
    await setLogLanguage(document, languageId);
    await this.#enable(document);
  }

  /** Gives the log of another program its hovers and the compact view. */
  async #enable(document: vscode.TextDocument): Promise<void> {
    if (document.languageId === 'log') await this.#server.enableIn(document);
  }

  #remember({ text, ...info }: SliceAnswer & SliceInfo, key = vscode.Uri.parse(info.uri).toString()): void {
    this.#infos.delete(key);
    this.#infos.set(key, info);
    this.#texts.clear();
    this.#texts.set(key, text);
    for (const oldestKey of this.#infos.keys()) {
      if (this.#infos.size <= MAX_REMEMBERED) break;
      this.#infos.delete(oldestKey);
    }
    this.#changed.fire();
  }

  /** Finds the number of a line that is given by its offset, which may scan the log. Rejects if the user cancels. */
  async #withLineNumber({ uri, line, byte }: LogLine): Promise<LogLine> {
    if (byte === undefined) return { uri, line };
    const params: LogDisplayInfoParams = { uri: uri.toString(), byte };
    const answer = await withProgress(t('Reading the log…'), async (token) => {
      const client = await this.#server.client();
      return client.request(requests.showing, params, token);
    });
    if (answer?.line === undefined) throw new vscode.CancellationError();
    return { uri, line: answer.line };
  }
}

const sliceBytes = (): number =>
  vscode.workspace.getConfiguration('logLens').get('slice.megabytes', 2) * 1024 * 1024;

function shownSlice(uri: vscode.Uri): Slice | undefined {
  const key = uri.toString();
  const slice = parseSliceUri(key);
  return (
    slice &&
    grownSlice(slice, vscode.workspace.textDocuments.find((other) => other.uri.toString() === key)?.lineCount)
  );
}

/** Translates a line of a document, which may be a slice, to the line of its log. */
export function locationInLog(uri: vscode.Uri, line: number): { uri: vscode.Uri; line: number } {
  const slice = shownSlice(uri);
  if (!slice) return { uri, line };
  const last = Math.max(slice.fromLine, slice.toLine - 1);
  return { uri: vscode.Uri.parse(slice.source), line: Math.min(slice.fromLine + line, last) };
}

/**
 * Returns the log line at which a document starts: 0 unless it is a slice. Undefined if it shows another log.
 */
export function firstLineShown(document: vscode.Uri, log: string): number | undefined {
  const slice = parseSliceUri(document.toString());
  const shownLog = slice ? vscode.Uri.parse(slice.source) : document;
  return isSameFile(shownLog, vscode.Uri.parse(log)) ? (slice?.fromLine ?? 0) : undefined;
}

/** Whether two logs are in one file. The logs that share a file differ in their fragments. */
export const isSameFile = (a: vscode.Uri, b: vscode.Uri): boolean =>
  a.with({ fragment: '' }).toString() === b.with({ fragment: '' }).toString();

function openSliceWith({ uri, line }: LogLine): DocumentLine | undefined {
  const tab = tabsOf(uri).find(({ slice }) => slice && slice.fromLine <= line && line < slice.toLine);
  return tab?.slice && { uri: tab.uri, line: line - tab.slice.fromLine, viewColumn: tab.viewColumn };
}

/** Returns the tabs that show a log or slices of it. */
function tabsOf(
  log: vscode.Uri,
): { uri: vscode.Uri; viewColumn: vscode.ViewColumn; slice: Slice | undefined }[] {
  return textTabs()
    .map((tab) => ({ ...tab, slice: shownSlice(tab.uri) }))
    .filter(({ uri, slice }) => (slice ? vscode.Uri.parse(slice.source) : uri).toString() === log.toString());
}

function textTabs(): { uri: vscode.Uri; viewColumn: vscode.ViewColumn }[] {
  return vscode.window.tabGroups.all.flatMap(({ tabs, viewColumn }) =>
    tabs.flatMap(({ input }) =>
      input instanceof vscode.TabInputText ? [{ uri: input.uri, viewColumn }] : [],
    ),
  );
}
