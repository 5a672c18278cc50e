import { existsSync } from 'node:fs';
import { rmdir } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { t } from '#translate';
import type { Job, Outcome } from '../collect/job.ts';
import { collectNamespace, currentContext } from '../collect/kubernetes.ts';
import { ProgramError } from '../collect/program.ts';
import { createFolder, saveFailure, saveNew } from '../collect/save.ts';
import { archiveNameOf, collectHost, quoteWord, readScript } from '../collect/ssh.ts';
import { fitToWidth } from '../output/wrap.ts';
import { COLLECTION_MARKER } from '../protocol/collect.ts';
import { formatDataSize } from '../protocol/dataSize.ts';
import { visibleText } from '../protocol/visibleText.ts';
import { mapConcurrently } from '../reading/promises.ts';
import { describeGaps } from '../zookeeper/collection.ts';
import { UsageError } from './arguments.ts';
import { type CollectArguments, parseCollectArguments } from './collectArguments.ts';
import { terminalWidth } from './display.ts';
import { help } from './help.ts';
import type { Print } from './outputBuffer.ts';
import { eraseProgress, withProgress } from './progress.ts';

const PARALLEL_HOSTS = 6;
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * Runs `log-lens collect`. Returns 0 if every host or namespace was collected, 1 if some were, 2 if none was,
 * and 130 if cancelled. The editor passes `scriptPath`, because its users may not have `log-lens`.
 */
export async function collect(argv: readonly string[], print: Print, scriptPath?: string): Promise<number> {
  const args = parseCollectArguments(argv);
  const width = terminalWidth(process.stdout);
  if (typeof args === 'string') {
    await print(args === 'script' ? readScript() : help('collect', width));
    return 0;
  }
  const say = (...lines: string[]): Promise<unknown> => {
    eraseProgress();
    return print(`${fitToWidth(lines.map(visibleText).join('\n'), width ?? Infinity)}\n`);
  };
  const controller = new AbortController();
  const cancel = (): void => controller.abort();
  for (const signal of SIGNALS) process.on(signal, cancel);
  try {
    const outcomes = await collectAll(args, controller.signal, say, scriptPath !== undefined || canAskUser());
    const saved = outcomes.filter((outcome) => 'bytes' in outcome).length;
    const missing = describeMissing(outcomes).map((line) =>
      scriptPath ? line.replace('log-lens collect --script', () => `cat ${quoteWord(scriptPath)}`) : line,
    );
    if (missing.length > 0) await say('', t('Missing'), ...missing.map((line) => `  ${line}`));
    if (saved === 0) await say('', t('Nothing was collected.'));
    else {
      // An earlier run may have written it.
      await saveNew(join(args.folder, COLLECTION_MARKER), '').catch(() => undefined);
      await say(
        '',
        t('Collected {0} of {1} into {2}', saved, outcomes.length, args.folder),
        t('The logs are not masked, and may hold secrets. Read them before you share them.'),
      );
      const folder = quoteWord(args.folder.replace(/^-/, './-'));
      if (!scriptPath) await say(t('To see what happened, run:'), `  $ log-lens incidents ${folder}`);
    }
    if (controller.signal.aborted) return 130;
    return saved === 0 ? 2 : Number(saved < outcomes.length);
  } finally {
    for (const signal of SIGNALS) process.off(signal, cancel);
  }
}

/** Collects each host or namespace, and shows the progress. */
async function collectAll(
  args: CollectArguments,
  signal: AbortSignal,
  say: (line: string) => Promise<unknown>,
  isAttended: boolean,
): Promise<Outcome[]> {
  const { hosts, namespaces, folder, since, selector } = args;
  const context =
    hosts.length > 0 ? '' : (args.context ?? (await currentContext(signal).catch(askForContext)));
  const isNew = await createFolder(folder).catch((error: unknown) => {
    throw new UsageError(`--output ${folder}: ${(error as Error).message}`);
  });
  if (context) await say(t('Kubernetes context: {0}', context));
  let bytes = 0;
  let done = 0;
  let isLoggingIn = false;
  const job: Job = {
    folder,
    since,
    signal,
    isAttended,
    onBytes: (count) => (bytes += count),
    onMessage: showMessage,
  };

  // ssh may ask a person for a passphrase or about a host key. So logins take turns with all output.
  let lastTurn: Promise<unknown> = Promise.resolve();
  const inTurn = (work: () => Promise<unknown>): Promise<unknown> =>
    isAttended ? (lastTurn = lastTurn.then(work)) : work();
  const fromHost = (host: string): Promise<Outcome> =>
    new Promise((resolve) => {
      void inTurn(async () => {
        isLoggingIn = true;
        if (!signal.aborted) await say(t('Connecting to {0}…', host));
        await new Promise<void>((loggedIn) =>
          resolve(collectHost(host, args, job, loggedIn).finally(loggedIn)),
        );
        isLoggingIn = false;
      });
    });
  const collectOne = async (name: string): Promise<Outcome> => {
    const outcome = await (hosts.length > 0
      ? fromHost(name)
      : collectNamespace(name, { context, selector }, job));
    done++;
    const result = 'bytes' in outcome ? formatDataSize(outcome.bytes) : t('not collected');
    await inTurn(() => say(t('{0}: {1}', name, result)));
    return outcome;
  };
  const names = [...hosts, ...namespaces];
  const outcomes = await withProgress(
    () => mapConcurrently(names, context ? 1 : PARALLEL_HOSTS, collectOne),
    process.stderr,
    () =>
      isLoggingIn
        ? undefined
        : t('Collecting… {0} of {1} done, {2}', done, names.length, formatDataSize(bytes)),
  );
  await recordFailures(outcomes, folder, isNew);
  return outcomes;
}

/** Leaves a record of each failure beside what was collected, or else removes the empty folder. */
async function recordFailures(outcomes: readonly Outcome[], folder: string, isNew: boolean): Promise<void> {
  const failed = outcomes.filter((outcome) => 'failure' in outcome);
  if (failed.length === outcomes.length) {
    const isNeededByRemedy = failed.some(({ remedy }) => remedy?.commands);
    // This fails if another run is writing there.
    if (isNew && !isNeededByRemedy) await rmdir(folder).catch(() => undefined);
    if (isNew || !existsSync(join(folder, COLLECTION_MARKER))) return;
  }
  for (const { name, failure } of failed) {
    const archive = archiveNameOf(name);
    const savedName = basename(archive, '.tar.gz');
    const isThere = [archive, savedName].some((file) => existsSync(join(folder, file)));
    if (!isThere) await saveFailure(folder, savedName, failure);
  }
}

/** ssh asks in the terminal, or with the program that SSH_ASKPASS names. */
const canAskUser = (): boolean =>
  [process.stdin, process.stdout, process.stderr].some(({ isTTY }) => isTTY) ||
  Boolean(process.env['SSH_ASKPASS']);

/** Shows what ssh and kubectl say. Lines are not wrapped, so that a link stays whole. */
function showMessage(name: string, line: string): void {
  eraseProgress();
  process.stderr.write(`${visibleText(t('{0}: {1}', name, line))}\n`);
}

function askForContext(error: unknown): never {
  const { message } = error as Error;
  throw new UsageError(
    error instanceof ProgramError
      ? `kubectl: ${message.replaceAll('\n', ' ')}. Name one with --context`
      : message,
  );
}

/** Lists the failures, each remedy once after those that it is for, and then the gaps. */
function describeMissing(outcomes: readonly Outcome[]): string[] {
  const failed = outcomes.filter((outcome) => 'failure' in outcome);
  const remedies = new Map(failed.map(({ remedy }) => [remedy?.text, remedy?.commands ?? []]));
  return [
    ...[...remedies].flatMap(([text, commands]) => [
      ...failed
        .filter(({ remedy }) => remedy?.text === text)
        .flatMap(({ name, failure }) => failure.split('\n').map((line) => t('{0}: {1}', name, line))),
      ...(text === undefined ? [] : [`  ${text}`]),
      ...commands.map((command) => `  $ ${command}`),
    ]),
    ...describeGaps(outcomes.filter((outcome) => 'gaps' in outcome)),
  ];
}
