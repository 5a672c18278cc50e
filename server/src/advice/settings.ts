import { t } from '@vscode/l10n';
import { quoteLog } from '../protocol/quoteLog.ts';
import {
  commonValue,
  membersIn,
  formatTargets,
  serversOf,
  type Deployment,
  type Targets,
} from './deployment.ts';
import { type ZooKeeperName, ZOOKEEPER_NAMES, supports, versionNote } from './names.ts';
import { sentences, type AdviceStep, type Steps } from './step.ts';

/** Returns the path of the configuration file if it is the same for all targets, and otherwise `zoo.cfg`. */
export function configName(deployment: Deployment, targets: Targets): string {
  const path = commonValue(deployment, targets, ({ configPath }) => configPath);
  return path === undefined ? 'zoo.cfg' : quoteLog(path);
}

export interface SettingOptions {
  /** A sentence to append: what the change achieves, or what it costs. */
  readonly note?: string | undefined;
  readonly risk?: AdviceStep['risk'];
  /** Set if the fault shows that the setting exists, or if an earlier step upgrades the server. */
  readonly skipVersionCheck?: boolean;
}

/**
 * Advises setting a zoo.cfg key or a system property. Returns no step if the server's version lacks it. The
 * caller must add a restart.
 */
export function changeSetting(
  deployment: Deployment,
  targets: Targets,
  name: ZooKeeperName,
  value: string | number | boolean,
  { note, risk, skipVersionCheck }: SettingOptions = {},
): AdviceStep | undefined {
  if (!skipVersionCheck && supports(deployment, name, targets) === false) return undefined;
  const [assignment, names] = [`${name}=${value}`, formatTargets(deployment, targets)];
  return {
    text: sentences(
      ZOOKEEPER_NAMES[name][0] === 'zoo.cfg'
        ? t('Set {0} in {1} on {2}.', assignment, configName(deployment, targets), names)
        : t('Add {0} to the JVM options of {1}.', `-D${assignment}`, names),
      !skipVersionCheck && versionNote(deployment, name, targets),
      note,
    ),
    risk,
    servers: serversOf(membersIn(deployment, targets)),
  };
}

/** Suggests a jute.maxbuffer for a packet size: 25% more, rounded up to a whole MiB. */
export const suggestedMaxBuffer = (bytes: number): number => Math.ceil((1.25 * bytes) / 2 ** 20) * 2 ** 20;

/**
 * Advises the settings for TLS with clients. With the default connection factory, a server that has a
 * `secureClientPort` does not start.
 */
export const clientTlsSettings = (deployment: Deployment, targets: Targets, note?: string): Steps =>
  changeSetting(
    deployment,
    targets,
    'serverCnxnFactory',
    'org.apache.zookeeper.server.NettyServerCnxnFactory',
    {
      note: sentences(
        t(
          'Beside secureClientPort, also set ssl.keyStore.location and ssl.trustStore.location, each with its password.',
        ),
        note,
      ),
    },
  );
