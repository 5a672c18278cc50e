import { t } from '@vscode/l10n';
import { quoteLog } from '../protocol/quoteLog.ts';
import { type Name, NAMES, supports, versionNote } from './names.ts';
import { commonValue, membersIn, namesOf, serversOf, type Site, type Targets } from './site.ts';
import { sentences, type AdviceStep, type Steps } from './step.ts';

/** Names the configuration file, by its path if all targets have the same. */
export function configName(site: Site, targets: Targets): string {
  const path = commonValue(site, targets, ({ configPath }) => configPath);
  return path === undefined ? 'zoo.cfg' : quoteLog(path);
}

export interface SettingOptions {
  /** A sentence that follows: what the change achieves, or what it gives up. */
  readonly note?: string | undefined;
  readonly risk?: AdviceStep['risk'];
  /** True if the fault shows that the version has the setting, or if an earlier step upgrades to one that does. */
  readonly isAvailable?: boolean;
}

/** Sets a key in zoo.cfg or a system property, whichever it is. There is no step if the logged version lacks it. A restart must follow. */
export function setting(
  site: Site,
  targets: Targets,
  name: Name,
  value: string | number | boolean,
  { note, risk, isAvailable }: SettingOptions = {},
): AdviceStep | undefined {
  if (!isAvailable && supports(site, name, targets) === false) return undefined;
  const [assignment, names] = [`${name}=${value}`, namesOf(site, targets)];
  return {
    words: sentences(
      NAMES[name][0] === 'zoo.cfg'
        ? t('Set {0} in {1} on {2}.', assignment, configName(site, targets), names)
        : t('Add {0} to the JVM options of {1}.', `-D${assignment}`, names),
      !isAvailable && versionNote(site, name, targets),
      note,
    ),
    risk,
    servers: serversOf(membersIn(site, targets)),
  };
}

/** A limit for jute.maxbuffer that leaves room above a length: the next whole MiB with a quarter to spare. */
export const bufferFor = (bytes: number): number => Math.ceil((1.25 * bytes) / 2 ** 20) * 2 ** 20;

/** Sets up the TLS port for clients. With the default connection factory, a server that has such a port does not start. */
export const clientTlsSettings = (site: Site, targets: Targets, note?: string): Steps =>
  setting(site, targets, 'serverCnxnFactory', 'org.apache.zookeeper.server.NettyServerCnxnFactory', {
    note: sentences(
      t(
        'Beside secureClientPort, also set ssl.keyStore.location and ssl.trustStore.location, each with its password.',
      ),
      note,
    ),
  });
