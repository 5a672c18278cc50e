import { t } from '@vscode/l10n';
import { verifyLogsAreClean } from '../../../advice/inspect.ts';
import type { Server } from '../../../facts/cluster.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import { serverName } from '../../../facts/names.ts';
import {
  inSeries,
  longestOf,
  pausesWithoutOutage,
  spanOfPauses,
  totalMs,
} from '../../../facts/pauses/pauseSeries.ts';
import { formatDuration } from '../../../protocol/spans.ts';
import type { ProblemFinding, Rule } from '../../rule.ts';

export const cpuStarved: Rule = {
  id: 'cpu-starved/short-pauses',
  kind: 'stood-still',
  doc: {
    title: 'A server gets too little CPU',
    evidence:
      'The pause monitor (`jvm.pause.monitor=true`) reports five or more pauses without a GC, which together take a tenth of the time.',
    lookalike:
      'Frequent GC pauses, for which the pause monitor lists a GC. Swapping also keeps the process off the CPU, and shows in `vmstat`.',
    fix: 'Raise the CPU limit of the container, or move other load off the host. `nr_throttled` in `cpu.stat`, and steal time and swapping in `vmstat`, show which it is.',
  },
  problems: async ({ servers }) => (await Promise.all(servers.map(findStarvation))).flat(),
};

async function findStarvation(server: Server): Promise<ProblemFinding[]> {
  const pauses = inSeries((await pausesWithoutOutage(server)).filter(({ cause }) => cause !== 'gc'));
  const longest = longestOf(pauses);
  if (!longest) return [];
  const [name, duration] = [serverName(server), formatDuration(longest.to - longest.from)];
  return [
    {
      ...spanOfPauses(pauses),
      count: pauses.length,
      longestStallMs: longest.to - longest.from,
      certainty: 'likely',
      servers: [server],
      label: t('CPU starvation'),
      sentences: [
        t('The process of {0} probably got too little CPU.', name),
        t(
          'It froze {0} times without a GC, for {1} in total.',
          pauses.length,
          formatDuration(totalMs(pauses)),
        ),
      ],
      hedgedTexts: ['sentences'],
      fix: () => [
        {
          text: t(
            'Raise the CPU limit of {0}, or move other load off its host. Check nr_throttled in cpu.stat, and steal time and swapping in vmstat.',
            name,
          ),
          command: 'vmstat 5 3',
          servers: [server],
        },
        verifyLogsAreClean(),
      ],
      evidence: [
        asEvidence(
          longest.location,
          t('{0} detected a JVM or host pause of {1}', name, duration),
          pauses.length,
        ),
      ],
    },
  ];
}
