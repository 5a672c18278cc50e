import type {
  Chart,
  ChartedMessage,
  ChosenEnsemble,
  LineLocation,
  PageTarget,
  Timeline,
  TimelineLine,
} from '#protocol';
import type { TimeSpan } from './span.ts';

/** An instant on one server, with the pointer's tolerance in ms. */
export interface ServerInstant {
  readonly node: string;
  readonly instant: number;
  readonly withinMs: number;
}

export type LineToOpen = LineLocation & { readonly text?: string };

/** A line that the user's notes quote. `words` is the comment, or else the line. */
export type TimelineNote = LineLocation & { readonly instant: number; readonly words: string };

/** Messages from the page to the extension. */
export type ToExtension =
  | { readonly type: 'ready' | 'renew' }
  /** Opens the most relevant line at an instant. With `focus`, the focus moves there too. */
  | { readonly type: 'open'; readonly serverInstant: ServerInstant; readonly focus: boolean }
  | { readonly type: 'openLine'; readonly line: LineToOpen }
  /** Shows the page of an incident, or the summary. */
  | { readonly type: 'details'; readonly target: PageTarget }
  | { readonly type: 'removeMessage'; readonly template: string }
  | { readonly type: 'ensemble'; readonly name: string }
  /** Requests the most relevant line at an instant, for the tooltip. */
  | { readonly type: 'requestLine'; readonly serverInstant: ServerInstant }
  /** Correlates a range, written as `FROM/TO` in the displayed time zone. */
  | { readonly type: 'correlate'; readonly interval: string }
  | { readonly type: 'merge' | 'report'; readonly span: TimeSpan };

/** Messages from the extension to the page. */
export type ToPage =
  | { readonly type: 'timeline'; readonly timeline: (Timeline & ChosenEnsemble) | null }
  | {
      readonly type: 'charts';
      readonly charts: readonly Chart[];
      readonly messages: readonly ChartedMessage[];
    }
  | { readonly type: 'notes'; readonly notes: readonly TimelineNote[] }
  /** Says up to when the logs were read. Empty if they have not changed since. */
  | { readonly type: 'behind'; readonly text: string }
  /** The translations of the page's texts. */
  | { readonly type: 'texts'; readonly texts: Record<string, string> }
  /** The answer to `requestLine`. */
  | { readonly type: 'line'; readonly serverInstant: ServerInstant; readonly line: TimelineLine | null }
  /** The time of the log line under the editor's cursor. */
  | { readonly type: 'cursor'; readonly instant: number }
  | TimelineTarget;

/** The target to show: an incident, identified by its start, a time range, or a message and one of its lines. */
export type TimelineTarget =
  | { readonly type: 'incident'; readonly incidentStart: number; readonly text: string }
  | (TimeSpan & { readonly type: 'span'; readonly text: string })
  | {
      readonly type: 'message';
      readonly template: string;
      readonly instant: number;
      readonly node?: string | undefined;
    };
