import { t } from '#translate';
import { directoryNames } from '../../../advice/data.ts';
import { dataProcedure, ifStillOut } from '../../../advice/dataPlan.ts';
import { checkKernelLog } from '../../../advice/inspect.ts';
import { restart } from '../../../advice/restart.ts';
import { errorsAtOnset } from '../../../facts/state/outages/fatalErrors.ts';
import { statesFailure } from '../../../zookeeper/exceptions/failure.ts';
import { HOST_FAILURES } from '../../../zookeeper/exceptions/hostFailures.ts';
import { errorRule } from '../../errorRule.ts';

export const diskIoError = errorRule({
  id: 'disk/io-error',
  kind: 'disk',
  doc: {
    title: 'The disk returns errors',
    evidence:
      'A critical thread or a start ends with `Input/output error`, `Stale file handle` or a failed fsync.',
    lookalike:
      'The output of another program. Output that does not name ZooKeeper is used only if there is no server log.',
    fix: 'Check `dmesg`, and [copy and compare the data](#data). Then repair or replace the volume that holds `dataDir` and `dataLogDir`. [Restart](#restart) the server once the volume works.',
  },
  failures: [HOST_FAILURES.diskError],
  isAlsoInConsoleOutput: true,
  async describe(fault) {
    // A write that ran out of memory or space fails with further I/O errors.
    const others = fault.outage ? await errorsAtOnset(fault.outage) : [];
    const isEffect = others.some(({ reason }) =>
      statesFailure(reason, HOST_FAILURES.diskFull, HOST_FAILURES.outOfMemory),
    );
    if (isEffect && others.some(({ line }) => line === fault.error?.line)) return undefined;
    return {
      label: t('Disk error'),
      verbPhrase: t('had a disk I/O error'),
      fix: (deployment, servers) => [
        checkKernelLog(
          t(
            'Look for disk errors on {0}, in the volume that holds {1}.',
            fault.name,
            directoryNames(deployment, servers),
          ),
          servers,
        ),
        ifStillOut(deployment, servers, (out, opening) =>
          dataProcedure(
            deployment,
            [
              {
                text: t(
                  'Repair or replace that volume, and keep its files. If any are lost, go on only with a backup, or if a quorum of other servers has the data to keep.',
                ),
                risk: 'data',
                servers: out,
              },
              restart(deployment, out, false),
            ],
            opening,
          ),
        ),
      ],
    };
  },
});
