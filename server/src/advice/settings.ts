import { t } from '@vscode/l10n';
import { quoteLog } from '../protocol/quoteLog.ts';
import { commonValue, membersIn, namesOf, serversOf, type Deployment, type Targets } from './deployment.ts';
import { type Name, NAMES, supports, versionNote } from './names.ts';
import { sentences, type AdviceStep, type Steps } from './step.ts';

/** Names the configuration file, by its path if all targets have the same. */
export function configName(deployment: Deployment, targets: Targets): string {
  const path = commonValue(deployment, targets, ({ configPath }) => configPath);
  return path === undefined ? 'zoo.cfg' : quoteLog(path);
}

export interface SettingOptions {
  /** A sentence to append: what the change achieves, or what it costs. */
  readonly note?: string | undefined;
  readonly risk?: AdviceStep['risk'];
  /**
   * Skips the version check: the fault shows that the setting exists, or an earlier step upgrades the server.
   */
  readonly isAvailable?: boolean;
}

/** Sets a key in zoo.cfg or a system property, whichever it is. There is no step if the logged version lacks it. A restart must follow. */
export function setting(
  deployment: Deployment,
  targets: Targets,
  name: Name,
  value: string | number | boolean,
  { note, risk, isAvailable }: SettingOptions = {},
): AdviceStep | undefined {
  if (!isAvailable && supports(deployment, name, targets) === false) return undefined;
  const [assignment, names] = [`${name}=${value}`, namesOf(deployment, targets)];
  return {
    text: sentences(
      NAMES[name][0] === 'zoo.cfg'
        ? t('Set {0} in {1} on {2}.', assignment, configName(deployment, targets), names)
        : t('Add {0} to the JVM options of {1}.', `-D${assignment}`, names),
      !isAvailable && versionNote(deployment, name, targets),
      note,
    ),
    risk,
    servers: serversOf(membersIn(deployment, targets)),
  };
}

/** Suggests a jute.maxbuffer for a packet size: 25% more, rounded up to a whole MiB. */
export const bufferFor = (bytes: number): number => Math.ceil((1.25 * bytes) / 2 ** 20) * 2 ** 20;

/** Sets up the TLS port for clients. With the default connection factory, a server that has such a port does not start. */
export const clientTlsSettings = (deployment: Deployment, targets: Targets, note?: string): Steps =>
  setting(deployment, targets, 'serverCnxnFactory', 'org.apache.zookeeper.server.NettyServerCnxnFactory', {
    note: sentences(
      t(
        'Beside secureClientPort, also set ssl.keyStore.location and ssl.trustStore.location, each with its password.',
      ),
      note,
    ),
  });
