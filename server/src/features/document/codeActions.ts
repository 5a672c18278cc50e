import { t } from '#translate';
import type { CodeAction, Range } from 'vscode-languageserver-types';
import { CORRELATE_COMMAND } from '../../output/markdownText.ts';

export const correlateTitle = (): string => t('Correlate Around This Line');

/** Returns the only code action for a log line: correlate around it. */
export function codeActions(uri: string, range: Range): CodeAction[] {
  return [
    {
      title: correlateTitle(),
      command: {
        title: correlateTitle(),
        command: CORRELATE_COMMAND,
        arguments: [{ uri, line: range.start.line }],
      },
    },
  ];
}
