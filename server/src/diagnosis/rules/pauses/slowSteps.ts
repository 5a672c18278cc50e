import { t } from '#translate';
import { sentences } from '../../../advice/step.ts';
import type { Server } from '../../../facts/cluster.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import { type SlowStep, slowStepsAt, slowStepsOf } from '../../../facts/excerpts/slowSteps.ts';
import { serverName } from '../../../facts/names.ts';
import { quoteLog } from '../../../protocol/quoteLog.ts';
import { formatDuration } from '../../../protocol/spans.ts';
import { serverSentence } from '../../errorRule.ts';
import type { ExcerptRule } from '../../excerptRule.ts';
import type { OutageFinding } from '../../rule.ts';
import { checkStall } from './stallStep.ts';

const MAX_QUOTE_LENGTH = 50;

export const slowSteps: ExcerptRule = {
  id: 'frozen/slow-steps',
  kind: 'stood-still',
  lacksRootCause: true,
  stall: 'freeze',
  doc: {
    title: 'A thread stalls between two steps',
    evidence:
      'In a short excerpt, one thread takes 10 s or more between steps of a start, a shutdown or a role change that normally follow at once. In a longer log, only the steps that end a role count.',
    lookalike:
      'Lines of two different events, with those in between left out. Steps count only in their usual order, and one gap makes a stall only possible.',
    fix: 'Check the GC log, and the host for swapping, CPU throttling and a slow disk. A thread dump shows what the thread waits for.',
  },
  async whyDown(outage, cluster) {
    const { server, from } = outage;
    const steps = await slowStepsAt(outage, cluster);
    const [first, second] = steps;
    // One slow step after the role ended does not show that the server was slow before.
    if (!first || !second || second.before.at - first.after.at > server.timeoutMs) return undefined;
    return Math.abs(first.before.at - from) <= server.timeoutMs ? describe(steps, server) : undefined;
  },
  async inExcerpt(server, cluster) {
    const steps = await slowStepsOf(server, cluster);
    const first = steps[0];
    const last = steps.at(-1);
    if (!first || !last) return undefined;
    const { verbPhrase, detail, ...finding } = await describe(steps, server);
    const opening = serverSentence(serverName(server), verbPhrase);
    return {
      ...finding,
      sentences: [opening, detail],
      from: first.before.at,
      to: last.after.at,
      count: steps.length,
    };
  },
};

async function describe(steps: readonly SlowStep[], server: Server): Promise<OutageFinding> {
  const { before, after, ms } = steps.reduce((slowest, step) => (step.ms > slowest.ms ? step : slowest));
  const [from = '', to = ''] = [before, after].map(({ message }) =>
    quoteLog(message.slice(0, MAX_QUOTE_LENGTH)),
  );
  const check = await checkStall(server, { from: before.at, to: after.at });
  return {
    certainty: steps.length > 1 ? 'likely' : 'possible',
    guess: { label: t('Slow step'), suspects: t('a stall, or lines that are missing in between') },
    servers: [server],
    label: t('Stall'),
    verbPhrase: steps.length > 1 ? t('stalled') : t('logged two steps {0} apart', formatDuration(ms)),
    detail: sentences(
      t('It took {0} from {1} to {2}. Such steps normally take milliseconds.', formatDuration(ms), from, to),
      steps.length > 1 &&
        t(
          '{0} steps each took {1} or more.',
          steps.length,
          formatDuration(Math.min(...steps.map((step) => step.ms))),
        ),
    ),
    fix: () => [
      check,
      t(
        'If it happens again, take a thread dump. It shows whether the thread waits for the disk, DNS or a socket, or loads a large snapshot.',
      ),
    ],
    evidence: [
      asEvidence(after, t('{0} later', formatDuration(ms))),
      asEvidence(before, t('the slowest step began')),
    ],
  };
}
