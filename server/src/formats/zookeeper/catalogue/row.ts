import type { ScanMode } from '../../../log/catalogue.ts';
import type { Level } from '../../../log/record.ts';

/**
 * One message that ZooKeeper prints, in all the wordings that it has had. To add a message, add a row, and
 * a sample line to test/formats/zookeeperCatalogueSamples.ts.
 *
 * A template is the message as printed, with placeholders:
 * ```
 * Expiring session {session}, timeout of {ms}ms exceeded
 * Connection broken for id {peer}, my id = {myid}, error = {error:rest}
 * ```
 * - `{type}` or `{name:type}` fills a field, by default the one that placeholders.ts gives for the type.
 *   The first session, zxid and address of a message also fill `sessionId`, `zxid` and `address`.
 * - `…` matches any text, possibly empty, and discards it.
 * - The number of spaces may differ from the template, because ZooKeeper's own varies (`latency.File`,
 *   `My id =  `).
 * - The whole message must match. A final `{…:rest}` or `…` accepts any remainder, and so does a
 *   `distinctive` row if no other matches.
 */
export interface CatalogueRow {
  /** Identifies the row in tests: `C10`. Variants of a message add a letter. */
  readonly id: string;
  /** The record's kind: `session-expired`. */
  readonly kind: string;
  /** The hover title, if `kind` does not read as plain English. A row with `landmark` uses that instead. */
  readonly title?: string;
  /** The levels it has been printed at. */
  readonly levels: readonly Level[];
  /** The classes that print it, without package and inner class. */
  readonly classes: readonly string[];
  readonly templates: readonly string[];
  /** Templates of an optional next line that completes the message. */
  readonly nextLineTemplates?: readonly string[];
  /** The versions that print it, as readable text. */
  readonly versions: string;
  /** The message's meaning, in one to three short sentences with the answer first. Hovers show it. */
  readonly meaning: string;
  /** Advice on what to check next, in Markdown. Only docs/reference/zookeeper-messages.md shows it. */
  readonly whatToCheck?: string;
  /**
   * Its label in the outline, if it is an important event. `{field}` is filled in, and `[: {field}]` only if
   * known.
   */
  readonly landmark?: string;
  /** The minimum `durationMs` at which it gets that label. */
  readonly landmarkMinMs?: number;
  /** True if a stack trace below the message does not indicate a problem on this server. */
  readonly harmless?: true;
  /** True if the text alone identifies the message, whatever class prints it. */
  readonly distinctive?: true;
  /** True if the templates match almost any message of these classes, so that the level must match too. */
  readonly requiresLevel?: true;
  /** True if the message is logged at the end of the period in `durationMs`. */
  readonly loggedAtEnd?: true;
  /**
   * Set if the whole log is scanned for this message, however large it is. `true` keeps a few thousand
   * occurrences, enough as evidence for a cause. Role changes use `unlimited`. Do not set it for a message
   * that a healthy server logs for every session.
   */
  readonly scan?: ScanMode;
  /**
   * The text to search for, if the longest fixed text of a template is a poor choice. Every wording must
   * contain it.
   */
  readonly searchText?: string;
  /**
   * Set if the message states an address, version or setting of a server. One without a text to search for is read
   * only at the ends of a large log.
   */
  readonly describesServer?: true | 'at ends';
}
