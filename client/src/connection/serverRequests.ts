import { t } from '#translate';
import * as vscode from 'vscode';
import { ProgressType } from 'vscode-languageclient/node';
import {
  type ClocksAnswer,
  commands,
  type CorrelateParams,
  type BeforeParams,
  type Correlation,
  type IncidentsAnswer,
  type LogHits,
  type MembersParams,
  type MergedLog,
  type MergedParams,
  type NodesAnswer,
  type NodesParams,
  type Request,
  requests,
  type Unusual,
  type UpdateOptions,
} from '#protocol';
import type { ServerProcess } from './languageClient.ts';
import { sendOpenTabs } from './openTabs.ts';
import { withDelayedProgress } from '../scheduling/delayedProgress.ts';

/**
 * Requests a correlation, and shows progress if that is slow, including the server's startup.
 *
 * Returns undefined if the user cancels. Rejects with the server's message.
 */
export async function requestCorrelation(
  server: ServerProcess,
  params: CorrelateParams,
): Promise<Correlation | undefined> {
  return withProgress(t('Correlating logs…'), async (token) => {
    await sendOpenTabs(server);
    const answer = await requestCorrelationSilently(server, { ...params, isUpdate: false }, token);
    // Without other logs there is only the cause to show, so wait for it.
    const awaitsCause = answer.logs.length === 0 && answer.still === undefined;
    return awaitsCause
      ? requestCorrelationSilently(server, { ...params, provisional: false }, token)
      : answer;
  });
}

/** Requests a correlation in the background, without showing progress. */
export async function requestCorrelationSilently(
  server: ServerProcess,
  params: CorrelateParams & UpdateOptions,
  token?: vscode.CancellationToken,
): Promise<Correlation> {
  const client = await server.client();
  const partialResultToken = `logs ${++requestCount}`;
  const parts: LogHits[][] = [];
  const listener = client.onProgress(LOGS_PROGRESS, partialResultToken, (part) => void parts.push(part));
  try {
    const argument = { before: false, isUpdate: true, ...params, partialResultToken };
    const answer = await client.execute(commands.correlate, argument, token);
    return { ...answer, logs: [...parts.flat(), ...answer.logs] };
  } finally {
    listener.dispose();
  }
}

const LOGS_PROGRESS = new ProgressType<LogHits[]>();
/** A counter that makes partial result tokens unique. */
let requestCount = 0;

/** Requests the offsets between the servers' clocks. Rejects with the server's message, or when cancelled. */
export async function requestClocks(
  server: ServerProcess,
  token: vscode.CancellationToken,
): Promise<ClocksAnswer> {
  return (await server.client()).execute(commands.clocks, {}, token);
}

/** Requests the list of ZooKeeper servers. Rejects with the language server's message. */
export async function requestNodes(
  server: ServerProcess,
  params: NodesParams & UpdateOptions,
): Promise<NodesAnswer> {
  return (await server.client()).execute(commands.nodes, params);
}

/** Requests the incidents. Rejects with the server's message. */
export async function requestIncidents(
  server: ServerProcess,
  options: UpdateOptions,
): Promise<IncidentsAnswer> {
  return (await server.client()).execute(commands.incidents, options);
}

/** Returns the correlation with the server of each log added, or null until the servers are identified. */
export async function requestMembers(
  server: ServerProcess,
  correlation: Correlation,
): Promise<Correlation | null> {
  const client = await server.client();
  const params: MembersParams = { correlation, before: 'ifQuick' };
  return client.request(requests.members, params);
}

/** Requests what was unusual before a correlation's line. Rejects with the server's message, or when cancelled. */
export async function requestRowsBefore(
  server: ServerProcess,
  { pivot, incident, keyLines }: Correlation,
  token: vscode.CancellationToken,
): Promise<Unusual> {
  const params: BeforeParams = { pivot, incident, keyLines };
  return (await server.client()).request(requests.before, params, token);
}

/** Requests the rows of All Logs, with progress. Undefined if cancelled. Rejects with the server's message. */
export const requestMerged = (
  server: ServerProcess,
  params: MergedParams,
  cancel: vscode.CancellationTokenSource,
): Promise<MergedLog | undefined> => requestWithProgress(server, requests.merged, params, cancel);

/** Sends a request that may read all logs, and shows how far it is. Undefined if the user or `cancel` cancels it. */
export function requestWithProgress<Params extends { progressToken?: string }, Answer>(
  server: ServerProcess,
  method: Request<Params, Answer>,
  params: NoInfer<Params>,
  cancel: vscode.CancellationTokenSource,
  title = t('Reading logs…'),
): Promise<Answer | undefined> {
  return withProgress(title, async (token, report) => {
    token.onCancellationRequested(() => cancel.cancel());
    await sendOpenTabs(server);
    const client = await server.client();
    const progressToken = `share ${++requestCount}`;
    const listener = client.onProgress(SHARE_PROGRESS, progressToken, report);
    try {
      const answer = await client.request(method, { ...params, progressToken }, cancel.token);
      return cancel.token.isCancellationRequested ? undefined : answer;
    } catch (error) {
      if (cancel.token.isCancellationRequested) return undefined;
      throw error;
    } finally {
      listener.dispose();
    }
  });
}

const SHARE_PROGRESS = new ProgressType<number>();

/**
 * Runs `work`, and shows progress with a cancel button if it is slow. Returns undefined as soon as the user
 * cancels.
 */
export async function withProgress<Result>(
  title: string,
  work: (token: vscode.CancellationToken, report: (share: number) => void) => Promise<Result>,
): Promise<Result | undefined> {
  const cancel = new vscode.CancellationTokenSource();
  const options = { location: vscode.ProgressLocation.Notification, title, cancellable: true };
  let bar: vscode.Progress<{ message: string }> | undefined;
  const report = (share: number): void => bar?.report({ message: `${Math.floor(100 * share)}%` });
  const show = (done: Promise<void>, stop: () => void): void => {
    void vscode.window.withProgress(options, (progress, token) => {
      bar = progress;
      token.onCancellationRequested(() => {
        stop();
        cancel.cancel();
      });
      return done;
    });
  };
  try {
    return await withDelayedProgress(() => work(cancel.token, report), show);
  } finally {
    cancel.dispose();
  }
}
