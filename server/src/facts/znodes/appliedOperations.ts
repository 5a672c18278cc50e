import type { LogRecord } from '../../log/record.ts';

export interface AppliedOperations {
  readonly count: number;
  /** Those that the line lists with a path. */
  readonly listed: readonly { readonly name: string; readonly path: string }[];
}

/** Reads from a decoded transaction what it did to znodes. A failed `multi` did nothing. */
export function appliedOperations({ message, fields: { operation, path } }: LogRecord): AppliedOperations {
  if (typeof path === 'string') return { count: 1, listed: [{ name: String(operation), path }] };
  if (operation !== 'multi' || message.startsWith('multi failed:')) return { count: 0, listed: [] };
  const list = message.slice('multi '.length, message.search(/, \d{1,9} bytes, session 0x/));
  const [more = '', others = 0] = / and (\d{1,10}) more$/.exec(list) ?? [];
  const listed = list
    .slice(0, list.length - more.length)
    .split(/, (?=\w{1,20} \/)/)
    .flatMap((text) => {
      const space = text.indexOf(' /');
      const name = text.slice(0, space);
      return space < 0 || name === 'check' ? [] : { name, path: text.slice(space + 1) };
    });
  return { count: listed.length + Number(others), listed };
}
