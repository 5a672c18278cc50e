import { t } from '@vscode/l10n';
import type { IncidentCause, LinePlace } from '../protocol/incidents.ts';
import { lasted } from '../protocol/spans.ts';
import type { DatedTrouble, Server } from './cluster.ts';
import type { ServerOutage } from './outages.ts';
import type { FoundStandstill } from './standstills.ts';

/** A line, and what it proves. */
export interface Proof extends LinePlace {
  readonly title: string;
}

/** An outage with what caused it. */
export interface ExplainedOutage extends ServerOutage {
  readonly cause: IncidentCause;
  /** True where the fault lay with this server, and not with its leader or the others. */
  readonly isOwnFault: boolean;
  readonly standstill?: FoundStandstill;
  /** The cause without how one knows, where its words tell both. */
  readonly brief?: string;
  /** The first and the last line that tell of packets lost before it. */
  readonly lostPackets?: readonly Proof[];
  /** Where its JVM came to an orderly end. */
  readonly jvmEnd?: LinePlace;
  /** Whom it followed, where it went out for the fault of that one. */
  readonly leader?: Server;
  /** Of a process that ended: how, as far as anything tells. One that `vanished` left its connections open. */
  readonly end?: 'stopped' | 'killed' | 'unclear' | 'vanished';
}

/** What went wrong with a server, and the line that shows it. */
export type Fault = Omit<IncidentCause, 'at'> & { readonly at?: LinePlace | undefined };

/** Blames an outage on its own server. */
export function faultOf(outage: ServerOutage, { at, ...cause }: Fault): ExplainedOutage {
  return { ...outage, isOwnFault: true, cause: { ...cause, ...(at ? { at: placeOf(at) } : {}) } };
}

export const crashOf = (failure: DatedTrouble): Fault => ({
  kind: 'crashed',
  words: /OutOfMemoryError.*/.exec(failure.text)?.[0] ?? failure.text,
  at: failure,
});

export const faultOfDisk = (sync: DatedTrouble): Fault => ({
  kind: 'disk',
  words: t('the disk stalled for {0} in fsync', lasted(sync.ms ?? 0)),
  at: sync,
});

export const placeOf = ({ uri, line }: LinePlace): LinePlace => ({ uri, line });
