import { t } from '@vscode/l10n';

/** Names a log excerpt in Markdown notes after its 1-based line. Used if its host and server are unknown. */
export const excerptName = (line: number): string => t('excerpt at line {0}', line);

/** Whether a server name is only the placeholder for an excerpt. */
export const isExcerptName = (name: string): boolean => name === excerptName(Number(/\d+/.exec(name)?.[0]));
