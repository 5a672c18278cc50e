import { t } from '#translate';
import { sep } from 'node:path';
import { localPath } from '../files/fileUris.ts';
import { folderOwnerOf } from '../files/genericFolder.ts';
import { nodeNames } from './nodes/nodeNames.ts';
import { type NamedFile, type NodeSetting, settingOfLog } from './settings.ts';
import type { Snapshot } from './snapshot.ts';

/** Names each stored time zone, clock offset and server that has no effect, such as after a folder was renamed. */
export function unusedSettingNotes(snapshot: Snapshot): string[] {
  const { settings, logs, otherLogs, nonLogFiles, pending, isCut } = snapshot;
  const invalid = settings.invalid.map(({ pattern, value }) =>
    t('"{0}" in {1} is ignored, because its value is invalid.', pattern, value),
  );
  // A file that has not been read may match.
  if (pending.length > 0 || isCut) return invalid;
  const names = new Map([...nodeNames([...logs, ...otherLogs]), ...nodeNames(logs)]);
  const files: NamedFile[] = [
    ...logs,
    ...otherLogs,
    ...nonLogFiles.map(({ uri, attachment }) => ({ uri, path: attachment?.path ?? localPath(uri) })),
  ];
  const applies = (setting: NodeSetting<unknown>, file: NamedFile): boolean =>
    setting.pattern === file.uri ||
    [names.get(file.path ?? ''), folderOwnerOf(file.path ?? sep)].some((name) =>
      settingOfLog([setting], file, name),
    );
  const entries: Record<string, readonly NodeSetting<unknown>[]> = {
    'logLens.zones': settings.zones,
    'logLens.clockOffsets': settings.offsets,
    'logLens.servers': settings.servers,
  };
  const unused = Object.entries(entries).flatMap(([name, all]) =>
    all
      .filter((setting) => !files.some((file) => applies(setting, file)))
      .map(({ pattern }) => t('"{0}" in {1} matches no file.', pattern, name)),
  );
  return [...invalid, ...unused];
}
