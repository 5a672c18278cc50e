// The quick pick's fold of the changes on all hosts.
import { t } from '#translate';
import { type Correlation, hostChangesText, type ListedLine, unreadChangesText } from '#protocol';

export interface ChangesFold {
  readonly text: string;
  readonly note: string;
  /** In time order. */
  readonly lines: (ListedLine & { readonly hosts: readonly string[] })[];
}

/** Returns the fold of the changes. If they come late, it has its row before they do, and even if there are none. */
export function changesFold({ before, pivot }: Correlation, isLate: boolean): ChangesFold | undefined {
  const changes = before?.changes;
  if (!changes)
    return isLate
      ? { text: t('Changes on all hosts'), note: before ? t('none found') : t('still being read'), lines: [] }
      : undefined;
  return {
    text: hostChangesText(changes),
    note: unreadChangesText(changes).join(' '),
    lines: changes.rows.flatMap(({ instant, hosts, source, text, lines: [first] }) => {
      if (!first) return [];
      const { named: _, ...line } = first;
      return { ...line, hosts, source, text, title: '', deltaMs: instant - pivot.instant, isUnusual: true };
    }),
  };
}
