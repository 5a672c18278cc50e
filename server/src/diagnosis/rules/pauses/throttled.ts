import { t } from '#translate';
import { checkThrottling } from '../../../advice/inspect.ts';
import { checkServing } from '../../../advice/restart.ts';
import { sentences } from '../../../advice/step.ts';
import { serverName } from '../../../facts/names.ts';
import { isStarved, signsOf, starvationOf } from '../../../facts/pauses/starvation.ts';
import type { Rule } from '../../rule.ts';

export const throttled: Rule = {
  id: 'cpu-starved/throttled',
  kind: 'stood-still',
  doc: {
    title: 'A server drops out because it gets too little CPU',
    evidence:
      "Two of these: its threads log only in short bursts at fixed times, or it stalls again just after a freeze; several steps of a role change take a second or more; several GCs get almost no CPU time; a command set the `CPUQuota` or `--cpus` of ZooKeeper's unit or container below one core. A single slow step or GC, or packets that its host acknowledged and the server did not answer, together count as one more.",
    lookalike:
      'A single freeze, which delays only one step. Swapping also slows steps and GCs, and shows in `vmstat`. With only one sign, too little CPU is named as a possible cause.',
    fix: 'Check `nr_throttled` in `cpu.stat`, and raise or remove the CPU limit. If it has none, check steal time, swapping and other load on its cores.',
  },
  async whyDown(outage, cluster) {
    const starvation = await starvationOf(outage, cluster);
    if (!isStarved(starvation)) return undefined;
    const { server, isOpen, isEndUnknown } = outage;
    const name = serverName(server);
    const signs = signsOf(starvation);
    return {
      certainty: 'likely',
      servers: [server],
      label: t('Too little CPU'),
      verbPhrase: t('got too little CPU time'),
      detail: sentences(...signs.slice(0, 2).map(({ text }) => text)),
      fix: (deployment) => [
        checkThrottling(server),
        t(
          'If {0} has a CPU limit, raise or remove it: CPUQuota of its systemd unit, or the limit of its container.',
          name,
        ),
        {
          text: t('If it has none, check its host for steal time, swapping and other load on its cores.'),
          command: 'vmstat 5 3',
          servers: [server],
        },
        isOpen && !isEndUnknown && checkServing(deployment, [server]),
      ],
      evidence: signs.map(({ evidence }) => evidence),
    };
  },
};
