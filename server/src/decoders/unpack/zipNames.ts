import { type Entry, getFileNameLowLevel } from 'yauzl';
import { encodingOf } from '../../reading/text/encodings.ts';

/**
 * The flag for a UTF-8 name, and the extra field that repeats a name in UTF-8 (APPNOTE.TXT 6.3.10, 4.4.4 and
 * 4.6.9).
 */
const UTF8_FLAG = 0x800;
const UTF8_FIELD = 0x7075;

/** Where the format asks for a DOS code page, macOS writes UTF-8, and Windows in East Asia one of the others. */
const UNMARKED_ENCODINGS = ['UTF-8', 'GB18030', 'Big5', 'Shift_JIS', 'EUC-KR'];

/** Decodes the names in a zip, with `/` between folders. All unmarked names together show their encoding. */
export function zipNames(files: readonly RawName[]): (file: RawName) => string {
  const encoding = encodingOf(Buffer.from(files.flatMap((file) => file.unmarked ?? []).join('\n'), 'latin1'));
  const decoder = UNMARKED_ENCODINGS.includes(encoding) ? new TextDecoder(encoding) : undefined;
  return ({ name, unmarked }) =>
    decoder && unmarked ? decoder.decode(Buffer.from(unmarked, 'latin1')).replaceAll('\\', '/') : name;
}

/** A name as the format defines it. If it is neither marked nor ASCII, `unmarked` has its bytes as Latin-1. */
export interface RawName {
  readonly name: string;
  readonly unmarked?: string;
}

export function rawNameOf(file: Entry): RawName {
  if (isMarked(file)) return { name: markedName(file) };
  const unmarked = file.fileNameRaw.toString('latin1');
  return /^[ -~]*$/.test(unmarked)
    ? { name: unmarked.replaceAll('\\', '/') }
    : { name: markedName(file), unmarked };
}

const isMarked = ({ generalPurposeBitFlag, extraFields }: Entry): boolean =>
  (generalPurposeBitFlag & UTF8_FLAG) !== 0 || extraFields.some(({ id }) => id === UTF8_FIELD);

/** Without `strictFileNames` a backslash, which Windows writes, divides folders. */
const markedName = ({ generalPurposeBitFlag, fileNameRaw, extraFields }: Entry): string =>
  getFileNameLowLevel(generalPurposeBitFlag, fileNameRaw, extraFields, false);

/** Whether a listed file is a folder: its name ends in a slash of either kind. */
export const isFolder = ({ fileNameRaw }: Entry): boolean => [0x2f, 0x5c].includes(fileNameRaw.at(-1) ?? 0);
