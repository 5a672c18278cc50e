import type { ParsedClientLine } from '../../log/clientEvent.ts';
import { plainText } from '../../log/copiedText.ts';
import type { LooseRecord, LooseText, TextLine } from '../../log/looseRecord.ts';
import type { Level } from '../../log/record.ts';
import { recogniseAttachment } from '../../zookeeper/attachments.ts';
import { errorCodeOf } from '../../zookeeper/exceptions/errorCodes.ts';
import { reactionOn } from '../clients/programLines.ts';
import { clientReader } from '../clients/reader.ts';
import { knownMessageIn } from '../paste/messages.ts';
import { suffixStart } from '../paste/prefix.ts';
import { type ClassifiedLine, readLine } from '../paste/readLine.ts';
import { CLICKHOUSE_KEEPER } from '../refusal.ts';
import { divideText } from './excerpts.ts';
import { knownPart } from './knownPart.ts';

const MAX_LINE_LENGTH = 2_000;

/** Matches a level as most loggers write it: `ZOO_ERROR`, `<Error>`, `level=error`, or `E0302` in glog. */
const LEVEL =
  /(?<![A-Za-z.-])(FATAL|CRIT(?:ICAL)?|SEVERE|ERR(?:OR?)?|WARN(?:ING)?|INFO|DEBUG|TRACE)(?![\w-])|(?:[<[\t]|level"?[=:] ?"?)([Ff]atal|[Ee]rror|[Ww]arn(?:ing)?|[Ii]nfo(?:rmation)?|[Dd]ebug|[Tt]race)[>\]"\s]|\b([IWEF])(?:\d{4,8} \d\d:|! )/;
const LEVELS: Readonly<Record<string, Level>> = { W: 'WARN', I: 'INFO', D: 'DEBUG', T: 'TRACE' };
/** Matches an error as a program words it, and a person does not. */
const PRINTED_ERROR =
  /(?:Exception|Error)(?:: |\(|\[)|^\W{0,9}(?:error|fatal|panic|ERROR|FATAL|FAILED) ?[:\]]|\berr(?:or)?(?:=|": ?)(?!0|null|<?nil|false|"")/;
const ERROR_WORD =
  /(?<![\w/.+-])(?<!\b(?:no|0|without) )(?:error|failed|fatal|cannot|can't|could not|unable|not found|does not exist)\b(?![=.-]\w)/i;
/** Matches source code, comments and settings, which name the same errors. */
const SOURCE_CODE =
  /(?:\);|\{)$|^\s*(?:[#}*]|\/[/*]|<[a-z/]|(?:if|case|catch|except|import|from|raise|throw|return|echo|grep)\b|[\w.-]+(?:\(["']| ?= ?\S*$|: \w+$))/;
/** Matches what only a person writes. */
const PERSONAL = /\b(?:I|[Ww]e|[Mm]y|[Oo]ur|[Mm]aybe|[Pp]lease|[Ii]f|[Ww]hy|[Hh]ow) |\?$|^#/;
/** So few lines were selected as a message, and need no fence. */
const MAX_BARE_LINES = 3;
const TIME = /\d:\d\d:\d\d/;
/** Matches the frames that `readLine` does not know, as those of Python, JavaScript and C++. */
const OTHER_FRAME = /^\s*(?:at \S|File "|\d{1,3}[.#] )/;
/** Matches a frame of ClickHouse by its address. Its number may have been taken for a list marker. */
const NATIVE_FRAME = /^(?!.*Code: \d).* @ 0x[\da-f]{6}/;

const isOutput = (lines: readonly TextLine[]): boolean =>
  lines.length > 0 &&
  recogniseAttachment(
    '',
    lines.map(({ text }) => text),
  )?.kind === 'output';

/** Finds what programs wrote in a text, whichever they are. */
export async function readLooseText(document: string): Promise<LooseText> {
  const lines = plainText(document).split(/\r\n|\r|\n/);
  if (lines.some((line) => CLICKHOUSE_KEEPER.test(line))) return { records: [], outputs: [] };
  const { restored, excerpts, fenced } = await divideText(lines);
  const quoted = new Set(excerpts.flatMap((excerpt) => excerpt.lines.map(({ line }) => line)));
  const inFence = new Set(fenced.map(({ line }) => line));
  const isBare = fenced.length === 0 && restored.filter(({ text }) => text !== '').length <= MAX_BARE_LINES;
  const isQuotation = ({ line, text }: TextLine): boolean =>
    inFence.has(line) || (isBare && !PERSONAL.test(text));
  // A program's error can be a whole sentence, which passes for prose.
  const sentences = restored
    .filter(({ isRemark }) => !isRemark)
    .map(({ line, text }) => ({ line, text: text.slice(0, MAX_LINE_LENGTH).replace(/^[\s>]+/, '') }))
    .filter(({ line, text }) => text !== '' && !quoted.has(line) && !inFence.has(line))
    .filter(
      (line) =>
        isQuotation(line) || PRINTED_ERROR.test(line.text.split(' ', 4).join(' ')) || isOutput([line]),
    );
  const byExcerpt = [...excerpts.map((excerpt) => excerpt.lines), sentences].map((own) =>
    recordsIn(own, isQuotation),
  );
  // A start script prints no date.
  const isPrinted = ({ writer, lines: [first] }: LooseRecord): boolean =>
    !writer && !/\d[-/.]\d\d[ T]\d\d:\d\d/.test(first?.text ?? '');
  return {
    records: byExcerpt.flat().sort((a, b) => a.line - b.line),
    outputs: byExcerpt.map((own) => own.filter(isPrinted).flatMap((record) => record.lines)).filter(isOutput),
  };
}

function recordsIn(excerpt: readonly TextLine[], isQuotation: (line: TextLine) => boolean): LooseRecord[] {
  const groups: { first: ClassifiedLine; level: Level | undefined; lines: [TextLine, ...TextLine[]] }[] = [];
  let endsInFrame = false;
  for (const { line, text: whole } of excerpt) {
    const text = whole.slice(0, MAX_LINE_LENGTH).trimEnd();
    if (text === '' || NATIVE_FRAME.test(text)) continue;
    const read = readLine(text);
    const last = groups.at(-1);
    const isFrame = read.kind === 'frame' || OTHER_FRAME.test(text);
    const isException =
      read.kind === 'exception' ||
      (!TIME.test(text) && /(?:Exception|[a-z]Error|Caused by|^(?:\w+\.){2,12}\w+): /.test(text));
    // After Java's frames, only a cause continues the trace.
    const isNewTrace = endsInFrame && !/Caused by|Suppressed/.test(text);
    endsInFrame = read.kind === 'frame';
    if (
      last &&
      (isFrame || (isException && !isNewTrace && (last.level === 'WARN' || last.level === 'ERROR')))
    )
      last.lines.push({ line, text });
    else
      groups.push({
        first: read,
        level: levelOn(text, read, isQuotation({ line, text })),
        lines: [{ line, text }],
      });
  }
  return groups.map(({ first, level, lines }) => {
    const [{ line, text }] = lines;
    const header = first.kind === 'header' ? first.header : undefined;
    const end = suffixStart(text);
    const texts = level ? lines.map((own) => own.text) : [];
    const client = clientLineIn(texts);
    const isInServer = texts.some((own) => /zookeeper\.server\.[\w.$<>]{1,200}\(/.test(own));
    return {
      line,
      lines,
      level,
      isQuotable: lines.every((own) => knownPart(own.text) === own.text),
      message: first.text.trim(),
      writer: header?.writer ?? (isInServer ? 'server' : client && 'client'),
      code: client?.code,
      hasUnknownError: client?.code ? !errorCodeOf(client.code) : client?.failure === 'unstated',
      known: header?.isKnown
        ? knownMessageIn(text.slice(0, end), text.slice(end))?.classified.row
        : undefined,
      reaction: texts.map(reactionOn).find(Boolean),
    };
  });
}

function levelOn(text: string, { kind }: ClassifiedLine, isQuoted: boolean): Level | undefined {
  if (kind === 'exception') return 'ERROR';
  const hasTime = TIME.test(text);
  if (!hasTime && SOURCE_CODE.test(text)) return undefined;
  const isLogged = isQuoted || kind === 'header';
  const letter = (isLogged || hasTime) && LEVEL.exec(text)?.slice(1).find(Boolean)?.[0];
  if (letter) return LEVELS[letter.toUpperCase()] ?? 'ERROR';
  if (PRINTED_ERROR.test(text) || (isLogged && ERROR_WORD.test(text))) return 'ERROR';
  return isLogged ? 'INFO' : undefined;
}

const clientLineIn = (texts: readonly string[]): ParsedClientLine | undefined =>
  texts
    .map((text, at) => clientReader.parseLine(text, texts.slice(at + 1, at + 12).join('\n')))
    .find((parsed) => parsed && !parsed.isAmbiguous);
