import { t } from '#translate';
import { verifyLogsAreClean } from '../../../advice/inspect.ts';
import { type ServerStep, serverSteps, signedSpan, stepLines } from '../../../facts/clocks/serverSteps.ts';
import { stepsBackOf } from '../../../facts/clocks/steppedClocks.ts';
import type { Cluster, Server } from '../../../facts/cluster.ts';
import { type Evidence, asEvidence } from '../../../facts/evidence.ts';
import { serverName } from '../../../facts/names.ts';
import { lastFullBanner, propertyIn } from '../../../facts/setup/banners.ts';
import { type Instant, instant, type Span } from '../../../log/instant.ts';
import { formatSpan } from '../../../protocol/spans.ts';
import type { ProblemFinding, Rule } from '../../rule.ts';

export const clockStep: Rule = {
  id: 'clock/step',
  kind: 'unknown',
  doc: {
    title: 'The clock of a server stepped',
    evidence:
      "chronyd or ntpd logs a step of 3 s or more. Or the server logs `Committing global session` at least 5 s earlier or later than before, compared with the other servers. Or its messages in elections and joins show such a change. Or the dates in its GC log leap against the JVM's uptime. A constant offset and a daylight saving change are no steps.",
    lookalike:
      'A suspended virtual machine, whose dates leap too. The server then loses its role as it resumes. On macOS, and for a single server on an unknown system, a leap forward of a minute or more counts as sleep.',
    fix: 'Let NTP or chrony slew the clock instead of stepping it: limit `makestep` to the first updates after boot, or run `ntpd -x`. Remove `ntpdate` jobs, and turn off time sync by the hypervisor.',
  },
  async problems(cluster) {
    const problems: ProblemFinding[] = [];
    for (const server of cluster.servers) {
      const steps = await withoutSleep(
        await serverSteps([...server.logs, ...server.gcLogs], server.periods, server.omissions),
        server,
        cluster.members.length <= 1,
      );
      const [first] = steps;
      const last = steps.at(-1);
      if (!first || !last) continue;
      const name = serverName(server);
      const from = await timeOf(first, server);
      // A step larger than the server's timeout cannot be network delay, because the leader would have
      // dropped a follower that lagged so much.
      const isProven =
        first.source === 'time daemon' ||
        (first.source !== 'uptime' && Math.abs(first.byMs) > server.timeoutMs);
      problems.push({
        certainty: isProven ? 'proven' : 'likely',
        servers: [server],
        label: `${t('Clock step')} ${signedSpan(first.byMs)}`,
        sentences: [stepSentence(first, name), effectSentence(first)],
        fix: () => [
          t(
            'Check NTP on the host of {0}, and let it slew the clock instead of stepping it (chrony: makestep only at boot; ntpd: -x). Remove ntpdate jobs and time sync by the hypervisor.',
            name,
          ),
          verifyLogsAreClean(),
        ],
        evidence: await evidenceOf(first, server, from, cluster),
        from,
        to: instant(Math.max(from, await timeOf(last, server))),
        count: steps.length,
      });
    }
    return problems;
  },
};

const MIN_SLEEP_MS = 60_000;

/** Drops the leaps of a host that may have slept: a Mac, or a single server's unknown system. Uptime stops in sleep. */
async function withoutSleep(
  steps: readonly ServerStep[],
  server: Server,
  isAlone: boolean,
): Promise<readonly ServerStep[]> {
  const others = steps.filter(({ source, byMs }) => source !== 'uptime' || byMs < MIN_SLEEP_MS);
  if (others.length === steps.length) return steps;
  const system = propertyIn(await lastFullBanner(server), 'system');
  const mayHaveSlept = system ? system.startsWith('Mac') : isAlone;
  return mayHaveSlept ? others : steps;
}

/** Returns the time of the last record before a step, with the clock correction applied. */
async function timeOf(step: ServerStep, server: Server): Promise<Instant> {
  if (step.source === 'uptime') {
    // A server log has more lines than a GC log, and so brackets the step more closely.
    const isSame = ({ to }: Span): boolean => step.after <= to && to <= step.before - step.byMs;
    return instant((await stepsBackOf(server)).find(isSame)?.to ?? step.after);
  }
  const { clock, after } = step;
  return clock.toInstant((clock.uncorrected ?? clock).toStamp(after));
}

function stepSentence({ byMs }: ServerStep, name: string): string {
  const size = formatSpan(byMs);
  return byMs > 0
    ? t('The clock of {0} stepped forward by {1}.', name, size)
    : t('The clock of {0} stepped back by {1}.', name, size);
}

function effectSentence(step: ServerStep): string {
  if (step.source === 'uptime' || !step.isCorrected) return t('Its times are not corrected for the step.');
  return step.isLocated
    ? t('Its times are corrected here.')
    : t('Its times are corrected here, except around the step.');
}

async function evidenceOf(
  step: ServerStep,
  { node }: Server,
  at: Instant,
  cluster: Cluster,
): Promise<(Evidence | undefined)[]> {
  if (step.source === 'uptime')
    return [asEvidence(step.location, t("the date leaps against the JVM's uptime"))];
  if (step.logged) {
    const { text, uri, line } = step.logged;
    return [{ uri, line, title: t('the time daemon stepped the clock'), quote: { text, node, instant: at } }];
  }
  const [first, second] = await stepLines(step, cluster);
  if (step.source === 'messages')
    return [
      asEvidence(first, t('last message between servers before the step')),
      asEvidence(second, t('first message between servers after the step')),
    ];
  return [
    asEvidence(first, t('first session committed after the step')),
    asEvidence(second, t('the same session on another server')),
  ];
}
