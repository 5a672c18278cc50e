import type { Clock } from '../../log/clock.ts';
import type { Dialect } from '../../log/format.ts';
import type { LineSource } from '../../log/lineSource.ts';
import type { SessionAnswer } from '../../protocol/session.ts';
import type { OtherLogsInfo } from './otherLogsInfo.ts';
import type { Popup } from './popup.ts';

/** The document and log of a hover, and what other logs add to it. */
export interface HoverContext {
  readonly source: LineSource;
  readonly dialect: Dialect;
  readonly clock: Clock;
  /** True in Markdown notes, where the neighbouring entries are only those that somebody quoted. */
  readonly isExcerpt?: boolean;
  /** The time zones of the other logs. A timestamp is also shown in these. */
  readonly zones: readonly string[];
  /** Builds a link that shows all logs around the time of a 0-based line. Absent without editor support. */
  readonly correlateLink?: (line: number) => string;
  /** Builds a link to all references to the token at a position. Absent without editor support. */
  readonly referencesLink?: (line: number, character: number) => string;
  /** Present if the logs were searched for the session. */
  readonly sessions?: HoverSessions;
  /** The 1-based number of the packet on this line. Present only in a capture. */
  readonly frame?: number;
  /** Information from other logs about the hovered endpoint, zxid or ping. */
  readonly otherLogs?: OtherLogsInfo;
  /** Present if the editor shows hovers in a box of limited size, which the content must fit. */
  readonly popup?: Popup | undefined;
}

/** The logs' information about the hovered session, and the links that the hover may offer. */
export interface HoverSessions {
  /** The session's decoded id and history. Undefined until the logs' sessions are available. */
  readonly answer: SessionAnswer | undefined;
  /** True while the causes of its disruptions are still being found. */
  readonly isPartial?: boolean;
  /** How many logs could not be searched. */
  readonly skippedLogs: number;
  /** Builders of command links. Present if the editor has the commands. */
  readonly links?: {
    /** Links to all references to the id at this position. `character` counts UTF-16 units. */
    references(line: number, character: number): string;
    history(id: string): string;
    copy(text: string): string;
    correlate(uri: string, line: number): string;
  };
}
