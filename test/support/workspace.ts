import type { CorrelationScope } from '../../server/src/correlation/correlateLogs.ts';
import { correlate } from '../../server/src/features/correlate/correlate.ts';
import { Bundles } from '../../server/src/files/archives/bundles.ts';
import type { LogFile, Unusable } from '../../server/src/files/logFile.ts';
import type { CorrelateParams, Correlation } from '../../server/src/protocol/correlation.ts';
import type { ServerOfLog } from '../../server/src/workspace/clocks/zones.ts';
import { DEFAULT_SETTINGS, type Settings } from '../../server/src/workspace/settings.ts';
import { Snapshot } from '../../server/src/workspace/snapshot.ts';
import { Workspace } from '../../server/src/workspace/workspace.ts';
import type { LogFolder } from './logFolder.ts';

/** Creates a workspace of one folder, in +08:00 unless the settings say otherwise. */
export function createWorkspace(folder: Pick<LogFolder, 'uri'>, settings: Partial<Settings> = {}): Workspace {
  const workspace = new Workspace({ unsaved: () => undefined });
  workspace.update({
    folders: [folder.uri()],
    settings: { ...DEFAULT_SETTINGS, zones: [{ pattern: '*', value: '+08:00' }], ...settings },
  });
  return workspace;
}

/** Creates a correlation scope from these logs. `servers` gives the server of each log, if known. */
export function scopeOf(
  logs: readonly LogFile[],
  settings: Settings = DEFAULT_SETTINGS,
  { unusable = [], servers }: { unusable?: readonly Unusable[]; servers?: ServerOfLog | undefined } = {},
): CorrelationScope {
  const context = { settings, bundles: new Bundles(), nameOf: (uri: string) => uri };
  const snapshot = new Snapshot({ logs, unusable }, { ...context, servers: { serverOfLog: servers } });
  return { snapshot, logs, unusable, scope: { name: 'paths', reason: 'the logs of this test' } };
}

/** Correlates in a workspace, as an editor would. */
export async function correlateIn(workspace: Workspace, params: CorrelateParams): Promise<Correlation> {
  const snapshot = await workspace.snapshot('uri' in params ? params.uri : '');
  return correlate(snapshot, params, workspace.setup.openUris);
}

/** Correlates all logs in a folder around a 0-based line of a file, and waits for the complete answer. */
export function correlateAt(
  folder: Pick<LogFolder, 'uri'>,
  name: string,
  line: number,
  overrides: Partial<CorrelateParams> = {},
  workspace = createWorkspace(folder),
): Promise<Correlation> {
  return correlateIn(workspace, { uri: folder.uri(name), line, provisional: false, ...overrides });
}
