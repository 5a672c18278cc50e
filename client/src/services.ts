import type { ExtensionContext, Uri } from 'vscode';
import type { BundleView } from './bundles/bundles.ts';
import type { Correlations } from './correlation/correlations.ts';
import type { ServerProcess } from './connection/languageClient.ts';
import type { LargeLogs } from './detection/largeLogs.ts';
import type { PromptFiles } from './documents/promptFiles.ts';
import type { Slices } from './documents/slices.ts';
import type { AllLogs } from './views/allLogs/view.ts';
import type { CompactView } from './views/compact/view.ts';
import type { CorrelationMarks } from './views/correlationMarks.ts';
import type { FindInLog } from './views/findInLog.ts';
import type { IncidentsView } from './views/incidents/view.ts';
import type { Follow } from './views/lineUp/follow.ts';
import type { LineUp } from './views/lineUp/lineUp.ts';
import type { NotedLines } from './views/notedLines.ts';
import type { IncidentPage } from './views/page/panel.ts';
import type { Renewals } from './views/renewals.ts';

/** The extension's services, which are passed to every command. */
export interface Services {
  readonly context: Pick<ExtensionContext, 'extensionMode' | 'globalStorageUri'>;
  readonly server: ServerProcess;
  readonly correlations: Correlations;
  readonly slices: Slices;
  readonly largeLogs: LargeLogs;
  readonly find: FindInLog;
  readonly bundles: BundleView;
  readonly incidents: IncidentsView;
  readonly renewals: Renewals;
  readonly compact: CompactView;
  readonly follow: Follow;
  readonly lineUp: LineUp;
  readonly marks: CorrelationMarks;
  readonly allLogs: AllLogs;
  readonly notes: NotedLines;
  readonly prompts: PromptFiles;
  readonly page: IncidentPage;
  /** The extension's folder with the webview pages and sample archives. */
  readonly dist: Uri;
  /** Id of the "Correlated Logs" view. */
  readonly viewId: string;
}
