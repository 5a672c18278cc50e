import { t } from '#translate';
import {
  epochOfStamp,
  formatSessionId,
  parseSessionId,
  isCounterId,
  readSessionId,
  type DecodedSessionId,
} from '../../zookeeper/ids.ts';
import { clockErrorNotes } from '../../log/clock.ts';
import { instant } from '../../log/instant.ts';
import { formatMoment } from '../../log/zone.ts';
import type { SessionAnswer, SessionInLogs, SessionLocation, SessionStep } from '../../protocol/session.ts';
import type { SessionCatalogue, SessionMention as Seen } from '../../workspace/sessions/sessionCatalogue.ts';
import { memberName } from '../../workspace/nodes/memberName.ts';
import type { SessionStepKind } from '../../log/session.ts';
import type { Ensemble } from '../../workspace/nodes/ensemble.ts';
import type { HostBoot } from '../../workspace/sessions/hostBoots.ts';
import type { CreatorRoles, RoleRecords } from '../../workspace/sessions/creatorRoles.ts';
import { myidsText } from './decodedId.ts';

/** The catalogue of the sessions in the logs, and the display names of those logs. */
export interface SessionLookup {
  readonly catalogue: SessionCatalogue;
  readonly nameOf: (uri: string) => string;
}

/** Parses and explains a session id. Returns undefined if the text is not one. */
export function explainSessionId(text: string, lookup?: SessionLookup): SessionAnswer | undefined {
  const id = parseSessionId(text);
  return id === undefined ? undefined : sessionAnswer(id, lookup);
}

/** Decodes a session id, and adds what the logs show about it. */
export function sessionAnswer(id: bigint, fullLookup?: SessionLookup): SessionAnswer {
  const lookup = fullLookup && { ...fullLookup, catalogue: fullLookup.catalogue.forSession(id) };
  const decoded = readSessionId(id, lookup?.catalogue.mentionsOf(id)?.first?.at);
  const isSession = decoded.clock !== 'unknown' || isCounterId(id);
  if (!lookup || !isSession || lookup.catalogue.isEmpty) return { ...decoded };
  const clientName = fullLookup.catalogue.ensemble.addresses.clientOf(decoded.id);
  const { roleStart, ...roleStartDetails } = findRoleStart(id, decoded, lookup);
  return {
    ...decoded,
    ...(clientName !== undefined && { clientName }),
    ...(roleStart ? { roleStart } : {}),
    logs: { ...findInLogs(id, lookup), ...roleStartDetails },
  };
}

type RoleStartInfo = Pick<SessionAnswer, 'roleStart'> & Pick<SessionInLogs, 'noRoleStart' | 'boot'>;

/** Finds when the session's server took its role. The id's timestamp bits were read from its clock then. */
function findRoleStart(
  id: bigint,
  decoded: DecodedSessionId,
  { catalogue, nameOf }: SessionLookup,
): RoleStartInfo {
  if (decoded.clock === 'unknown') return {};
  if (decoded.clock === 'epoch') {
    const uri = catalogue.creatorOf(id)?.node.logs[0]?.uri ?? '';
    const ahead = catalogue.ensemble.clocks.get(uri)?.offsetMs ?? 0;
    return {
      roleStart: {
        instant: epochOfStamp(decoded.stampMs) - ahead,
        plusMinusMs: 1,
        reason: t('the timestamp in the id, from the wall clock of the server that created it'),
      },
    };
  }
  const roleBegan = catalogue.roleStartOf(id);
  if (typeof roleBegan === 'string') return { noRoleStart: noRoleStart(roleBegan, id, catalogue) };
  const { booted, roles } = roleBegan.boot;
  return {
    roleStart: {
      instant: roleBegan.at,
      plusMinusMs: roleBegan.plusMinusMs,
      reason: roleReason(roleBegan.records, roleBegan.boot, nameOf),
    },
    boot: {
      instant: (booted.from + booted.to) / 2,
      plusMinusMs: Math.max(1, Math.ceil((booted.to - booted.from) / 2)),
      reason: roles.size === 1 ? t('based on one role change') : t('based on {0} role changes', roles.size),
    },
  };
}

/** Says why the start of the role is unknown, and gives the id's first appearance as an upper bound. */
function noRoleStart(reason: string, id: bigint, catalogue: SessionCatalogue): string {
  const first = catalogue.mentionsOf(id)?.first;
  if (!first) return reason;
  const zone = catalogue.ensemble.clocks.get(first.uri)?.zone.name ?? 'UTC';
  return t('{0}; no later than {1}, when the id first appears', reason, formatMoment(first.at, zone));
}

function findInLogs(id: bigint, { catalogue, nameOf }: SessionLookup): SessionInLogs {
  const { ensemble } = catalogue;
  const creator = catalogue.creatorOf(id);
  const seen = catalogue.mentionsOf(id);
  const roles = catalogue.rolesOf(readSessionId(id).myid)?.roles;
  const zone = ensemble.clocks.get(creator?.node.logs[0]?.uri ?? '')?.zone.name ?? 'UTC';
  const formatInstant = (ms: number): string => formatMoment(instant(ms), zone);
  const { myid, isOfAnyServer } = readSessionId(id);
  const shared = sharedMyids(id, catalogue);
  const nameInId = isOfAnyServer ? t('an unknown server') : t('server {0}', myidsText({ myid, ...shared }));
  const creatorName = creator ? memberName(creator) : nameInId;
  const toLocation = (at: Seen): SessionLocation => toSessionLocation(at, catalogue);
  const omissions = catalogueOmissions(catalogue, nameOf);
  return {
    ...(creator
      ? {
          mintedBy: {
            name: creator.node.name,
            ...(creator.node.myid === undefined ? {} : { myid: creator.node.myid }),
            addresses: [...creator.node.addresses],
            logs: creator.node.logs.map(({ uri }) => uri),
          },
        }
      : {}),
    ...shared,
    ...(seen
      ? {
          seen: {
            logs: seen.logs,
            lines: seen.lines,
            ...(seen.first ? { first: toLocation(seen.first) } : {}),
            ...(seen.last ? { last: toLocation(seen.last) } : {}),
          },
        }
      : {}),
    sharesHashWith: catalogue.withSameHashCode(id).map(formatSessionId),
    life: catalogue.life(id).map(({ kind, member, timeoutMs, times, doubt, ...at }): SessionStep => ({
      ...toLocation(at),
      kind,
      words: sessionStepText(kind, member ? memberName(member) : nameOf(at.uri), creatorName, timeoutMs),
      ...(timeoutMs === undefined ? {} : { timeoutMs }),
      times,
      ...(doubt ? { doubt: { certain: doubt.isCertain, words: doubt.text } } : {}),
    })),
    ...(omissions.length > 0 && { omissions }),
    notes: [
      ...(roles && creator ? bootNotes(roles, memberName(creator), formatInstant) : []),
      ...catalogueNotes(catalogue, nameOf),
    ],
    pending: catalogue.pending.map(({ uri }) => uri),
  };
}

/** Lists the servers that may have created a session, if its first byte fits several. */
export function sharedMyids(id: bigint, catalogue: SessionCatalogue): Pick<SessionInLogs, 'possibleMyids'> {
  const possibleMyids = catalogue.myidsEndingIn(readSessionId(id).myid);
  return possibleMyids.length > 1 ? { possibleMyids } : {};
}

/** Converts the location of a line that mentions a session to its protocol form. */
export function toSessionLocation(
  { uri, line, byteOffset, at }: Seen,
  { ensemble }: SessionCatalogue,
): SessionLocation {
  const node = serverLabelOf(ensemble, uri);
  return { uri, line, byteOffset, instant: at, ...(node === undefined ? {} : { node }) };
}

/** Describes a step in a session's history. `server` logged the step, and `creator` created the session. */
export function sessionStepText(
  kind: SessionStepKind,
  server: string,
  creator: string,
  timeoutMs: number | undefined,
): string {
  const text = stepDescription(kind, server, creator);
  return timeoutMs === undefined ? text : t('{0} (timeout {1} ms)', text, timeoutMs);
}

function stepDescription(kind: SessionStepKind, server: string, creator: string): string {
  switch (kind) {
    case 'created':
      return server === creator
        ? t('created on {0}', creator)
        : t('created on {0} (logged by {1})', creator, server);
    case 'established':
      return t('established on {0}', server);
    case 'requested':
      return t('requested on {0}', server);
    case 'renewing':
      return t('renewal requested on {0}', server);
    case 'upgraded':
      return t('upgraded to a global session on {0}', server);
    case 'moved':
      return t('client reconnecting to {0}', server);
    case 'refused':
      return t('refused by {0} (session no longer valid)', server);
    case 'password-wrong':
      return t('refused by {0} (wrong password)', server);
    case 'expired':
      return t('expired by {0}', server);
    case 'ended':
      return t('termination processed by {0}', server);
    case 'closing':
      return t('closed by the client on {0}', server);
    case 'closed-by-server':
      return t('closed by {0}, not by the client', server);
    case 'expired-by-force':
      return t('expired on {0} by an administrator', server);
    case 'client-left':
      return t('client left {0} before the leader validated the session', server);
    case 'disconnected':
      return t('connection to {0} closed', server);
    case 'creation-committed':
      return t('createSession');
    case 'close-committed':
      return t('closeSession (requested by the client)');
    case 'expiry-committed':
      return t('closeSession (expired)');
  }
}

/** Adds to a step's description how often it was logged or happened. */
export function withRepeatCount(text: string, kind: string, times: number): string {
  if (times === 1) return text;
  if (kind.endsWith('-committed')) return t('{0}, in the transaction logs of {1} servers', text, times);
  return kind === 'created' ? t('{0}, logged {1} times', text, times) : t('{0}, {1} times', text, times);
}

/** Formats `2 logs, 14 lines`. */
export function countText(logs: number, lines: number): string {
  const logsText = logs === 1 ? t('1 log') : t('{0} logs', logs);
  const linesText = lines === 1 ? t('1 line') : t('{0} lines', lines);
  return t('{0}, {1}', logsText, linesText);
}

/** Returns the table label of a log's server: its id if known, or else its name. */
export function serverLabelOf(ensemble: Ensemble, uri: string): string | undefined {
  const node = ensemble.memberOf(uri)?.node;
  return node && String(node.myid ?? node.name);
}

/** Names the records from which the start of a role is derived. */
export function roleReason(
  { uri, after, before }: RoleRecords,
  { roles }: HostBoot<RoleRecords>,
  nameOf: (uri: string) => string,
): string {
  const lines =
    before && before.line !== after.line ? `${after.line + 1}–${before.line + 1}` : after.line + 1;
  const location = `${nameOf(uri)}:${lines}`;
  const text = before
    ? t('between "{0}" and "{1}", {2}', after.mark.text, before.mark.text, location)
    : t('after "{0}", {1}', after.mark.text, location);
  const others = roles.size - 1;
  if (others === 0) return text;
  return others === 1
    ? t("{0}; another role change confirms the host's boot time", text)
    : t("{0}; {1} other role changes confirm the host's boot time", text, others);
}

/** Explains in sentences why a server's roles imply different boot times of its host. */
export function bootNotes(
  { boots }: CreatorRoles,
  server: string,
  formatInstant: (ms: number) => string,
): string[] {
  return boots.slice(1).map((boot, index) => {
    const before = boots[index];
    const previousBoot = before?.booted.from ?? 0;
    const nextBoot = boot.booted.from;
    const last = previousBoot + Math.max(...(before?.roles.keys() ?? [0]));
    if (nextBoot > last)
      return t(
        'The host of {0} rebooted at {1}. Ids created before and after the reboot count uptime from different starting points.',
        server,
        formatInstant(nextBoot),
      );
    const ms = Math.round(Math.abs(nextBoot - previousBoot));
    return nextBoot > previousBoot
      ? t(
          'The clock of {0} jumped forward by {1} ms between two role changes, or one of its logs is read in the wrong time zone.',
          server,
          ms,
        )
      : t(
          'The clock of {0} jumped back by {1} ms between two role changes, or one of its logs is read in the wrong time zone.',
          server,
          ms,
        );
  });
}

/** Returns notes on clock errors, assumed time zones, and the logs or sessions that were not indexed. */
export function catalogueNotes(catalogue: SessionCatalogue, nameOf: (uri: string) => string): string[] {
  return [
    ...clockErrorNotes(catalogue.ensemble.clocks.values()),
    ...zoneNote(catalogue, nameOf),
    ...catalogueOmissions(catalogue, nameOf),
  ];
}

export function catalogueOmissions(catalogue: SessionCatalogue, nameOf: (uri: string) => string): string[] {
  return [
    ...catalogue.skipped.map(({ log, why }) => t('{0}: {1}.', nameOf(log.uri), why)),
    ...(catalogue.isCut
      ? [t('The logs contain too many sessions. Only the newest sessions of each log were indexed.')]
      : []),
  ];
}

/** Names the logs whose time zone is only assumed. */
function zoneNote({ logsWithAssumedZone }: SessionCatalogue, nameOf: (uri: string) => string): string[] {
  const [assumed, ...others] = logsWithAssumedZone;
  if (!assumed) return [];
  const name = nameOf(assumed.log.uri);
  const withOthers =
    others.length === 1 ? t('{0} and another log', name) : t('{0} and {1} other logs', name, others.length);
  const logs = others.length === 0 ? name : withOthers;
  return [t('No time zone found for {0}. Assuming {1}.', logs, assumed.clock.zone.name)];
}
