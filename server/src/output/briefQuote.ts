// Cuts the log text of a row of evidence to what it adds to the row's meaning. The whole text stays in `--all`.
import { truncated } from '../protocol/truncated.ts';
import { splitAtException } from './blocks.ts';

/** A lower limit would cut the reason off many messages, where it comes last. */
const MAX_LENGTH = 160;
/** What follows sentences of this length is mostly advice, such as `See the ZooKeeper troubleshooting guide`. */
const LONG_SENTENCES = /^.{80,150}?[.!](?= [A-Z])/;

const EXCEPTION_PACKAGE = /^(?:Caused by: )?(?:[a-z]\w{0,30}\.){1,10}(?=[\w$]{0,80}(?:Exception|Error)\b)/;
const EXCEPTION_NAME = /^(?:Caused by: )?[a-z]+\.[\w.$]+: (?!null$)/;
/** An address, a path or an id, unlike in `Unexpected exception, exiting abnormally`. */
const PARTICULAR = /[\d/]/;

/** Keeps a message if it names something, and the root cause of its exception. */
export function briefQuote(text: string): string {
  const [message = '', ...exceptions] = splitAtException(text);
  const root = exceptions.at(-1);
  if (root === undefined) return shortened(message);
  return PARTICULAR.test(message) ? `${message} … ${shortened(root)}` : shortened(root);
}

/** Keeps only the message of the last exception, or else its name. The meaning of an effect says the rest. */
export function lastMessageOf(text: string): string {
  const last = splitAtException(text).at(-1) ?? text;
  return shortened(last.replace(EXCEPTION_NAME, ''));
}

/** Cuts after a sentence or a word, because half of a number or an address would be another one. */
function shortened(whole: string): string {
  const text = whole.replace(EXCEPTION_PACKAGE, '');
  const [sentences] = LONG_SENTENCES.exec(text) ?? [];
  if (sentences !== undefined) return `${sentences} …`;
  if (text.length <= MAX_LENGTH) return text;
  const end = text.lastIndexOf(' ', MAX_LENGTH);
  return truncated(text, end > 0 ? end : MAX_LENGTH);
}
