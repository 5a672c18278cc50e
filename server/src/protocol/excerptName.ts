import { t } from '@vscode/l10n';

type Writer = 'server' | 'client' | 'other';

/** Names the writer of an excerpt after its 1-based line in the notes. Used if its host and myid are unknown. */
export const excerptName = (writer: Writer, line: number | string): string =>
  writer === 'server'
    ? t('server at line {0}', line)
    : writer === 'client'
      ? t('client at line {0}', line)
      : t('excerpt at line {0}', line);

/** Whether a name is only the placeholder for the writer of an excerpt. */
export const isExcerptName = (name: string): boolean =>
  (['server', 'client', 'other'] as const).some((writer) => {
    // A translation may put the number anywhere.
    const [before = '', after = ''] = excerptName(writer, '\0').split('\0');
    return (
      name.startsWith(before) &&
      name.endsWith(after) &&
      /^\d+$/.test(name.slice(before.length, name.length - after.length))
    );
  });
