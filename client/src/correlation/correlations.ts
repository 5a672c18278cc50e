import * as vscode from 'vscode';
import { type CorrelateParams, type Correlation, type Hit, type IsInFile, logInFile } from '#protocol';
import { firstLineShown, locationInLog } from '../documents/slices.ts';
import type { WayBack } from '../navigation/places.ts';
import { type LineRange, rangeOfHit } from './lineRange.ts';

/** A range of lines in a file, as an editor shows it. */
export interface EditorLocation extends LineRange {
  readonly uri: vscode.Uri;
}

/** A correlation with the parameters that were sent for it. */
export interface CurrentCorrelation {
  readonly params: CorrelateParams;
  readonly answer: Correlation;
}

/** One use of Correlate: its answer, and where the user has gone since. */
export interface Visit {
  /** Absent once one of its logs has been replaced. */
  correlation: CurrentCorrelation | undefined;
  readonly wayBack: WayBack;
  /** Whether the correlation before it was still marked when it began. */
  readonly coversMarks: boolean;
  /** The lines that are marked in place of the moment's, by their file. */
  readonly marks: Map<string, EditorLocation>;
  /** The line that the user chose, and its log. */
  chosen?: { readonly uri: string; readonly location: EditorLocation };
  /** The log that *Next Correlated Log* continues from. Absent at the starting line. */
  stopUri?: string | undefined;
  /** The column that the starting editor is in now. */
  originColumn: vscode.ViewColumn;
}

/** The number of visits kept for going back. */
const MAX_VISITS = 20;

/** Holds the current correlation, the one marked line of each of its files, and the correlations before it. */
export class Correlations implements vscode.Disposable {
  readonly #changed = new vscode.EventEmitter<void>();
  readonly onDidChange = this.#changed.event;
  readonly #marksChanged = new vscode.EventEmitter<void>();
  readonly onDidChangeMarks = this.#marksChanged.event;
  #visit: Visit | undefined;
  /** The visits that *Back* can undo, the latest last. */
  #history: Visit[] = [];
  #isMarked = false;
  #previewed: EditorLocation | undefined;

  get current(): CurrentCorrelation | undefined {
    return this.#visit?.correlation;
  }

  get visit(): Visit | undefined {
    return this.#visit;
  }

  /** The answer whose lines the editors mark, if any. */
  get marked(): Correlation | undefined {
    return this.#isMarked ? this.current?.answer : undefined;
  }

  /** Makes a new correlation the current one. */
  begin(correlation: CurrentCorrelation, wayBack: WayBack): Visit {
    const coversMarks = this.marked !== undefined;
    const visit: Visit = {
      correlation,
      wayBack,
      coversMarks,
      marks: new Map(),
      originColumn: wayBack.column,
    };
    this.#history = [...this.#history, visit].slice(-MAX_VISITS);
    this.#show(visit);
    return visit;
  }

  /** Lets *Back* undo a jump that is no correlation. The marks stay. */
  remember(wayBack: WayBack): void {
    const visit: Visit = {
      correlation: undefined,
      wayBack,
      coversMarks: this.marked !== undefined,
      marks: new Map(),
      originColumn: wayBack.column,
    };
    this.#history = [...this.#history, visit].slice(-MAX_VISITS);
    void vscode.commands.executeCommand('setContext', 'logLens.hasJumped', true);
  }

  /**
   * Ends the latest visit, and returns it. The marks that it covered come back. If there were none, its answer stays
   * current, unmarked.
   */
  leave(): Visit | undefined {
    const visit = this.#history.pop();
    if (!visit) return undefined;
    const earlier = this.#history.findLast(({ correlation }) => correlation);
    visit.marks.clear();
    visit.stopUri = undefined;
    if (visit.coversMarks && earlier?.correlation) this.#show(earlier);
    else this.unmark();
    return visit;
  }

  /** Marks the current correlation again, so that *Back* undoes what follows. */
  resume(): void {
    if (this.#visit && !this.#history.includes(this.#visit)) this.#history.push(this.#visit);
    this.#isMarked = true;
    this.#marksChanged.fire();
  }

  unmark(): void {
    this.#isMarked = false;
    this.#previewed = undefined;
    this.#marksChanged.fire();
  }

  /** Replaces the current correlation with one that has other parameters or settings. */
  repeat(correlation: CurrentCorrelation): void {
    if (!this.#visit) return;
    this.#visit.correlation = correlation;
    this.#visit.marks.clear();
    this.#show(this.#visit);
  }

  /** Replaces the answer with a newer one to the same request. */
  replaceAnswer(answer: Correlation): void {
    const visit = this.#visit;
    if (!visit?.correlation) return;
    // These rows have a request of their own, and stay until it brings new ones.
    const before = answer.before ?? visit.correlation.answer.before;
    visit.correlation = { ...visit.correlation, answer: { ...answer, ...(before && { before }) } };
    this.#changed.fire();
  }

  /** Drops the correlations and starting lines that refer to a document that no longer has its lines. */
  forget(uri: vscode.Uri): void {
    this.forgetWhere((other) => fileOf(other).toString() === uri.toString());
  }

  /** Works like {@link forget} for the documents whose URIs match. */
  forgetWhere(matches: (uri: string) => boolean): void {
    const isGone = (uri: string | undefined): boolean => uri !== undefined && matches(uri);
    const { current } = this;
    for (const visit of [...this.#history, this.#visit])
      if (visit?.correlation && urisIn(visit.correlation.answer).some(isGone)) visit.correlation = undefined;
    this.#history = this.#history.filter(({ wayBack }) => !isGone(wayBack.origin?.uri.toString()));
    if (current === this.current) return;
    void vscode.commands.executeCommand('setContext', 'logLens.hasCorrelation', false);
    this.#changed.fire();
  }

  /** Returns the marked line of the log that a document shows. A log that misses the moment has none. */
  markIn(document: vscode.Uri): EditorLocation | undefined {
    const answer = this.marked;
    if (!answer) return undefined;
    const file = fileKey(document);
    const isPreviewed = this.#previewed && fileKey(this.#previewed.uri) === file;
    const chosen = isPreviewed ? this.#previewed : this.#visit?.marks.get(file);
    if (chosen && chosen.byte === undefined) return chosen;
    const { pivot } = answer;
    const isInFile = isShownBy(document);
    if (pivot.uri !== undefined && isInFile(pivot.uri)) return locationOfHit(pivot.uri, pivot);
    const log = logInFile(answer, isInFile);
    return log?.marked && locationOfHit(log.uri, log.marked);
  }

  /** Moves the mark of a file to a line, until the next call. */
  preview(location: EditorLocation | undefined): void {
    this.#previewed = location;
    this.#marksChanged.fire();
  }

  /** Moves the mark of a file to a line. Later answers leave it there. */
  fixMark(location: EditorLocation): void {
    this.#visit?.marks.set(fileKey(location.uri), location);
  }

  /** Records that the user chose a line of this log, so that the next step starts from it. */
  choose(uri: string, location: EditorLocation): void {
    if (!this.#visit) return;
    this.#visit.chosen = { uri, location };
    this.#visit.stopUri = uri;
    this.fixMark(location);
    this.resume();
  }

  dispose(): void {
    this.#changed.dispose();
    this.#marksChanged.dispose();
  }

  #show(visit: Visit): void {
    this.#visit = visit;
    this.#isMarked = true;
    this.#previewed = undefined;
    void vscode.commands.executeCommand('setContext', 'logLens.hasCorrelation', true);
    this.#changed.fire();
  }
}

const urisIn = ({
  pivot,
  logs,
  openLogs = [],
  keyLines = [],
  incident,
}: Correlation): (string | undefined)[] =>
  [pivot, ...logs, ...openLogs, ...keyLines, ...(incident?.lines ?? [])].map(({ uri }) => uri);

/** Is equal for a file and all its slices. */
const fileKey = (uri: vscode.Uri): string => locationInLog(uri, 0).uri.with({ fragment: '' }).toString();

/** Builds the test for the logs that a document shows, or of which it is a slice. */
export const isShownBy =
  (document: vscode.Uri): IsInFile =>
  (logUri) =>
    firstLineShown(document, logUri) !== undefined;

/** Returns the file of a log. If a file contains several logs, their uris differ in the fragment. */
export const fileOf = (uri: string): vscode.Uri => vscode.Uri.parse(uri).with({ fragment: '' });

/** Returns where a record of a correlation appears in an editor. */
export const locationOfHit = (uri: string, hit: Hit): EditorLocation => ({
  uri: fileOf(uri),
  ...rangeOfHit(hit),
});
