import { t } from '#translate';
import { type Instant, instant } from '../../log/instant.ts';
import type { SessionStepKind } from '../../log/session.ts';
import type { Ensemble, Member } from '../nodes/ensemble.ts';
import type { LifeStep, LoggedStep } from './sessionLife.ts';

/** The steps that come from transactions. Each server keeps every transaction in its own log. */
const KINDS: ReadonlySet<SessionStepKind> = new Set<SessionStepKind>([
  'creation-committed',
  'close-committed',
  'expiry-committed',
]);

export const isFromTransactionLog = ({ kind }: Pick<LoggedStep, 'kind'>): boolean => KINDS.has(kind);

/** A transaction log and the period that it covers. */
export interface TransactionSpan {
  readonly uri: string;
  readonly from: Instant;
  readonly to: Instant;
}

/**
 * Returns the transactions that begin and end a session, merged across servers. A deposed leader may log a
 * few more transactions that no other server gets, so one that other servers lack is marked as doubtful.
 */
export function committedSteps(
  logged: readonly LoggedStep[],
  spans: readonly TransactionSpan[],
  ensemble: Ensemble,
): LifeStep[] {
  const serverCount = ensemble.members.filter(({ node }) => node.myid !== undefined).length;
  // The leader sets a transaction's time, so it is the same in all logs.
  const copiesByTransaction = Map.groupBy(logged, ({ kind, at }) => `${kind} ${at}`);
  return [...copiesByTransaction.values()].flatMap((copies): LifeStep[] => {
    const [step] = copies;
    if (!step) return [];
    const holders = membersOf(copies, ensemble);
    const doubt = doubtOf(holders, witnessesAt(step.at, spans, ensemble), serverCount);
    return [{ ...step, member: undefined, times: holders.size || 1, ...(doubt ? { doubt } : {}) }];
  });
}

const membersOf = (items: readonly { readonly uri: string }[], ensemble: Ensemble): Set<Member | undefined> =>
  new Set(items.map(({ uri }) => ensemble.memberOf(uri)));

/** Returns the servers whose transaction logs cover an instant. */
function witnessesAt(
  at: Instant,
  spans: readonly TransactionSpan[],
  ensemble: Ensemble,
): Set<Member | undefined> {
  const byMember = Map.groupBy(spans, ({ uri }) => ensemble.memberOf(uri));
  const covering = [...byMember].filter(([, memberSpans]) => {
    const from = instant(Math.min(...memberSpans.map((span) => span.from)));
    const to = instant(Math.max(...memberSpans.map((span) => span.to)));
    return from <= at && at <= to;
  });
  return new Set(covering.map(([member]) => member));
}

function doubtOf(
  holders: ReadonlySet<Member | undefined>,
  witnesses: ReadonlySet<Member | undefined>,
  serverCount: number,
): LifeStep['doubt'] {
  const lackingCount = [...witnesses].filter((member) => !holders.has(member)).length;
  if (lackingCount === 0 || holders.size > serverCount / 2) return undefined;
  const total = holders.size + lackingCount;
  if (lackingCount > serverCount / 2)
    return {
      isCertain: true,
      text: t(
        'only {0} of {1} servers have this transaction; a deposed leader wrote it, and it was never committed',
        holders.size,
        total,
      ),
    };
  return {
    isCertain: false,
    text: t(
      'only {0} of {1} servers have this transaction, so it may never have been committed',
      holders.size,
      total,
    ),
  };
}
