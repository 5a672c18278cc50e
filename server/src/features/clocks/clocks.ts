import { t } from '#translate';
import { type ServerStep, serverSteps } from '../../facts/clocks/serverSteps.ts';
import type { FileLocation } from '../../log/server.ts';
import type { ClocksAnswer, ClockStep, NodeClock, Skew, SkewEvidence } from '../../protocol/clocks.ts';
import { formatSpan } from '../../protocol/spans.ts';
import type { UnreadFile } from '../../protocol/unread.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { cachedSkews, clocksToMeasure, hasClockNote } from '../../workspace/clocks/clockNotes.ts';
import type { Bound } from '../../workspace/clocks/skew/bounds.ts';
import type { ClockMove } from '../../workspace/clocks/skew/clockMoves.ts';
import {
  nameOfReference,
  type NodeSkews,
  type ServerStepBack,
} from '../../workspace/clocks/skew/measureSkews.ts';
import { chooseReference } from '../../workspace/clocks/skew/reference.ts';
import type { Skews } from '../../workspace/clocks/skew/skews.ts';
import { clockStepText, messageText, skewText } from '../../workspace/clocks/skew/skewTexts.ts';
import { zoneByMessages } from '../../workspace/clocks/zoneByMessages.ts';
import { zoneBySockets } from '../../workspace/clocks/zoneBySockets.ts';
import { withEnsembleName } from '../../workspace/ensembles/joinEnsembles.ts';
import type { Ensemble, Member } from '../../workspace/nodes/ensemble.ts';
import { incompleteLines } from '../../workspace/partlyRead.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { listUnreadFiles } from '../../workspace/unreadFiles.ts';
import { unusedSettingNotes } from '../../workspace/unusedSettings.ts';
import { listFiles } from '../logs/listFiles.ts';
import { shiftedBy, withClockSteps } from './clockSteps.ts';
import { messageTitle } from './messageNames.ts';

/**
 * Answers `logLens.clocks` with the offsets between the clocks of all servers. Rejects with the signal's
 * reason.
 */
export async function clocks(
  snapshot: Snapshot,
  signal?: AbortSignal,
  unread: readonly UnreadFile[] = listUnreadFiles(snapshot),
): Promise<ClocksAnswer> {
  const { skippedNote, nameOf } = snapshot;
  const answers: Omit<ClocksAnswer, 'files' | 'unread'>[] = [];
  for (const ensembleSnapshot of await snapshot.ensembles(signal)) {
    const { reference, nodes, notes } = await measureClocks(await ensembleSnapshot.ensemble(signal), nameOf, {
      signal,
    });
    const ensemble = ensembleSnapshot.ensembleName;
    answers.push({
      ...(reference && { reference: { ...reference, node: withEnsembleName(ensemble, reference.node) } }),
      nodes: ensemble === undefined ? nodes : nodes.map((node) => ({ ...node, ensemble })),
      notes: notes.map((note) => withEnsembleName(ensemble, note)),
    });
  }
  const [reference, ...others] = answers.flatMap((answer) => answer.reference ?? []);
  return {
    ...(reference && { reference }),
    nodes: answers.flatMap(({ nodes }) => nodes),
    notes: [
      ...incompleteLines(snapshot),
      ...unusedSettingNotes(snapshot),
      ...others.map(({ node }) =>
        t('Another ensemble is measured against its own reference clock, {0}.', node),
      ),
      ...new Set(answers.flatMap(({ notes }) => notes)),
      ...(skippedNote === '' ? [] : [t('{0}.', skippedNote)]),
    ],
    files: await listFiles(snapshot, signal, unread),
    unread: [...unread],
  };
}

/** The maximum size of the server logs that are read to check clocks without a user request. */
const MAX_BACKGROUND_BYTES = 1 << 30;

/**
 * Lists the logs whose clocks are wrong and not corrected. Skips ensembles with more than 1 GiB of server
 * logs.
 */
export async function logsWithWrongClock(snapshot: Snapshot): Promise<string[]> {
  const uris: string[] = [];
  for (const ensembleSnapshot of await snapshot.ensembles()) {
    const ensemble = await ensembleSnapshot.ensemble();
    const logs = ensemble.members.flatMap(({ node }) => node.logs);
    const serverLogs = logs.filter(({ dialect }) => dialect.messages);
    if (serverLogs.reduce((sum, { size }) => sum + size, 0) > MAX_BACKGROUND_BYTES) continue;
    await cachedSkews(ensemble, snapshot.nameOf);
    uris.push(...logs.filter((log) => hasClockNote(log, ensemble.clocks.get(log.uri))).map(({ uri }) => uri));
  }
  return uris;
}

/** Measures the clocks of an ensemble's servers against each other. Rejects with the signal's reason. */
export async function measureClocks(
  ensemble: Ensemble,
  nameOf: (uri: string) => string,
  control: TaskControl = {},
): Promise<Omit<ClocksAnswer, 'files' | 'unread'>> {
  const nodeSkews = await cachedSkews(ensemble, nameOf, control);
  const clocks = clocksToMeasure(ensemble);
  const steps = new Map<Member, ServerStep[]>();
  for (const member of nodeSkews.members) {
    const logs = member.node.logs.flatMap((log) => {
      const clock = clocks.get(log.uri);
      return clock ? { log, clock } : [];
    });
    const memberSteps = await serverSteps(logs, member.periods);
    if (memberSteps.length > 0) steps.set(member, memberSteps);
  }
  const reference = chooseReference(nodeSkews.members, nodeSkews.skews, new Set(steps.keys()));
  const measured = { ...nodeSkews, reference };
  const nodes: NodeClock[] = [];
  for (const member of ensemble.members.filter(({ node }) => node.logs.length > 0)) {
    const measuredZone =
      zoneByMessages(member, clocks, measured) ?? (await zoneBySockets(member.node.logs, clocks, control));
    const node = nodeClock(member, clocks, measured, measuredZone);
    const { error } = ensemble.clocks.get(serverLogUriOf(member)) ?? {};
    nodes.push({
      ...withClockSteps(node, steps.get(member) ?? []),
      ...(error?.isCorrected && error.aheadMs !== 0 && { correctedMs: error.aheadMs }),
    });
  }
  return {
    ...(reference ? { reference: { node: nameOfReference(measured), reason: reference.reason } } : {}),
    nodes,
    notes: [...measured.notes, ...skewNotes(measured)],
  };
}

function skewNotes({ skews, reference, members }: NodeSkews): string[] {
  const { slack, outliers } = skews;
  return [
    ...(slack > 0
      ? [
          t(
            'The clocks drifted apart by up to {0} during these logs, so every skew has that much extra uncertainty.',
            formatSpan(slack),
          ),
        ]
      : []),
    ...(outliers.length > 0
      ? [
          t(
            'Messages ignored as outliers: {0}. Their send and receive lines may have been paired incorrectly.',
            outliers.length,
          ),
        ]
      : []),
    ...(reference || members.length < 2
      ? []
      : [t('Clock skew cannot be measured, because these logs show no messages between servers.')]),
  ];
}

const serverLogUriOf = ({ node: { logs } }: Member): string =>
  (logs.find(({ dialect }) => dialect.messages) ?? logs[0])?.uri ?? '';

function nodeClock(
  member: Member,
  clocks: Ensemble['clocks'],
  measured: NodeSkews,
  measuredZone: NodeClock['zoneTold'],
): NodeClock {
  const { node } = member;
  const { members, skews, reference } = measured;
  const index = members.indexOf(member);
  const logs = node.logs.flatMap(({ uri, dialect }) => {
    const clock = clocks.get(uri);
    return clock && !dialect.describesState
      ? [{ uri, zone: { ...clock.zone }, offsetMs: clock.offsetMs }]
      : [];
  });
  const offsetMs = clocks.get(serverLogUriOf(member))?.offsetMs ?? 0;
  const memberEras = skews.eras.flatMap((era, eraIndex) =>
    era.node === index ? [{ era, eraIndex, skew: skewOf(measured, eraIndex, offsetMs) }] : [],
  );
  const steps = [
    ...measured.steps.filter((step) => step.node === index && step.to < step.from).map(toProtocolStep),
    ...skews.moves.filter((move) => move.node === index).map((move) => toProtocolMove(move, members)),
  ];
  const isReference =
    reference !== undefined && memberEras.some(({ eraIndex }) => eraIndex === reference.era);
  const [only] = memberEras;
  const skew = memberEras.length === 1 ? only?.skew : undefined;
  const base = {
    node: node.name,
    ...(node.myid === undefined ? {} : { myid: node.myid }),
    logs,
    offsetMs,
    ...(skew ? { skew } : {}),
    ...(memberEras.length > 1
      ? {
          eras: memberEras.map(({ era, skew: eraSkew }) => ({
            from: era.from,
            to: era.to,
            ...(eraSkew ? { skew: eraSkew } : {}),
          })),
        }
      : {}),
    steps,
    ...(measuredZone ? { zoneTold: measuredZone } : {}),
  };
  return { ...base, words: describeClock(base, isReference, nameOfReference(measured)) };
}

function describeClock(
  { skew, eras, zoneTold: measuredZone, logs }: Omit<NodeClock, 'words'>,
  isReference: boolean,
  referenceName: string,
): string {
  if (measuredZone && measuredZone.byMs !== 0) {
    const zone = logs.find(({ zone: { assumed } }) => assumed)?.zone.name ?? t('the assumed time zone');
    const text = t('the assumed time zone {0} is wrong: {1}', zone, measuredZone.reason);
    return skew
      ? t('{0}; in that time zone, the clock is {1}', text, skewText(shiftedBy(skew, -measuredZone.byMs)))
      : text;
  }
  const text = isReference ? t('reference for the other clocks') : describeSkew(skew, eras, referenceName);
  return measuredZone ? t('{0}; the time zone is assumed, but {1}', text, measuredZone.reason) : text;
}

/** Describes a clock's offset from the clock of `referenceName`. */
function describeSkew(skew: Skew | undefined, eras: NodeClock['eras'], referenceName: string): string {
  if (eras) {
    const skewTexts = eras.map((era) => (era.skew ? skewText(era.skew) : t('unknown')));
    return t('the clock was changed during the log: {0}', skewTexts.join(t(', then ')));
  }
  if (!skew) return t('skew unknown');
  return t('{0}, based on {1}', skewText(skew, referenceName), messageText(skew.messages));
}

/**
 * Returns a clock's skew against the reference in one era (the time between two clock steps). The configured
 * offset is added back. Undefined if no message shows the skew.
 */
function skewOf({ skews, reference, members }: NodeSkews, era: number, offsetMs: number): Skew | undefined {
  if (!reference || skews.eras[era]?.counts.size === 0) return undefined;
  const { from, to } = skews.ahead(era, reference.era);
  if (era !== reference.era && !Number.isFinite(from) && !Number.isFinite(to)) return undefined;
  return {
    ...(Number.isFinite(from) ? { from: from + offsetMs } : {}),
    ...(Number.isFinite(to) ? { to: to + offsetMs } : {}),
    messages: Object.fromEntries(skews.eras[era]?.counts ?? []),
    evidence: evidenceOf(skews, era, reference.era, members),
  };
}

function evidenceOf(
  skews: Skews,
  era: number,
  referenceEra: number,
  members: readonly Member[],
): SkewEvidence[] {
  if (era === referenceEra) return [];
  const toLocation = (at: FileLocation, node: number): SkewEvidence['sent'] => ({
    uri: at.uri,
    ...(at.line === undefined ? {} : { line: at.line }),
    byteOffset: at.byteOffset,
    node: members[node]?.node.name ?? '',
  });
  return skews.evidence(era, referenceEra).map(({ cause, effect, atMost }: Bound) => ({
    what: messageTitle(cause.key),
    sent: toLocation(cause.location, cause.node),
    received: toLocation(effect.location, effect.node),
    atMost,
  }));
}

/** A longer step back is not a change of time zone or clock: the file was concatenated out of order. */
const MAX_STEP_MS = 26 * 3_600_000;

function toProtocolStep({ uri, step, from, to }: ServerStepBack): ClockStep {
  const by = to - from;
  const is = by < -MAX_STEP_MS ? 'order' : 'back';
  return {
    is,
    by,
    after: from,
    before: to,
    at: { uri, line: step.line, byteOffset: step.byteOffset },
    words: clockStepText({ is, by }),
  };
}

function toProtocolMove(
  { after, before, atLeast, against }: ClockMove,
  members: readonly Member[],
): ClockStep {
  const names = against.map((node) => members[node]?.node.name ?? '').join(t(', '));
  const words = t('{0} relative to {1}', clockStepText({ is: 'moved', by: atLeast }), names);
  return {
    is: 'moved',
    by: atLeast,
    after,
    before,
    words:
      against.length === 1 ? t("{0}; or the other server's clock may be the one that jumped", words) : words,
  };
}
