import type { MountedClaim } from '../../zookeeper/kubernetes/output.ts';
import type { Version } from '../../zookeeper/version.ts';
import { isServerUnit } from '../ends/endReport.ts';
import { plainText } from '../../log/copiedText.ts';
import { only } from '../../log/lists.ts';
import { bytesAt } from '../../reading/source/byteSource.ts';
import { notedVersion, versionIn } from '../../workspace/notedChanges.ts';
import { attachmentsOf } from '../attachments/attachments.ts';
import type { Cluster, Server } from '../cluster.ts';
import type { Container } from '../containers/containers.ts';
import { containersWithoutLog } from '../containers/otherContainers.ts';
import { podOf, serverContainerOf } from '../kubernetes/pods.ts';
import type { Message } from '../messages/messages.ts';
import { lastAddressIn, WILDCARD } from '../peers/addresses.ts';
import { startupOf } from '../peers/peers.ts';
import { bannerOf, lastFullBanner, propertyIn, runAt } from './banners.ts';
import { type Directories, lastDirectoriesOf } from './directories.ts';
import { type ServerConfig, settingsOf } from './settings.ts';
import { versionOf } from './versions.ts';

/** The service manager, container or script that starts and stops a server. */
export type Launcher =
  | { readonly kind: 'systemd'; readonly unit: string }
  | {
      readonly kind: 'pod';
      readonly name: string | undefined;
      readonly namespace: string | undefined;
      /** Set if the pod has several. */
      readonly container?: string | undefined;
      /** Absent unless the pod is described. */
      readonly claims?: readonly MountedClaim[] | undefined;
      /** Whether its container had ended when the pod was described, so that no command runs in it. */
      readonly isDown?: boolean;
    }
  | ({ readonly kind: 'container' } & Container)
  | { readonly kind: 'script' };

/** How one server is installed when its logs end. Whatever the files do not show is absent. All texts are untrusted. */
export interface Installation extends Directories {
  readonly version?: Version | undefined;
  /** The major version of Java: 8, 17. */
  readonly jdk?: number | undefined;
  readonly isWindows?: boolean;
  readonly isStandalone?: boolean;
  readonly hasQuorumTls?: boolean | undefined;
  readonly launcher?: Launcher | undefined;
  readonly settings?: ServerConfig | undefined;
  readonly configPath?: string | undefined;
  readonly hasAutopurge?: boolean | undefined;
  /**
   * What identifies the distribution: the lines `config=`, `host=`, `dataLogDir=` and `classPath=`, and then
   * what the start script printed.
   */
  readonly signs?: string;
  /** Where a command on its host reaches the client port. It `needsTls` if the server has no plain port. */
  readonly client?: { readonly host: string; readonly port: number; readonly needsTls?: true } | undefined;
  /** False if the AdminServer is turned off or missing. */
  readonly adminPort?: number | false | undefined;
  readonly maxHeapMb?: number | undefined;
  readonly maxSessionTimeoutMs?: number | undefined;
}

/** True if the last start had TLS between the servers, or the next one will. */
function hasQuorumTls(startup: readonly Message[], settings: ServerConfig | undefined): boolean | undefined {
  if (settings?.values.get('sslQuorum')?.value.toLowerCase() === 'true') return true;
  const logged = startup.findLast(({ text }) => text.endsWith('quorum communication'));
  if (logged) return !logged.text.includes('insecure');
  return settings?.isOwn ? false : undefined;
}

export async function installationOf(server: Server, cluster: Cluster): Promise<Installation> {
  const run = runAt(server, undefined);
  const bannerLines = run ? await bannerOf(run, server) : [];
  const banner = [...(await lastFullBanner(server)), ...bannerLines];
  const settings = settingsOf(server, cluster);
  const scriptOutput = await scriptOutputOf(server, cluster);

  const container = serverContainerOf(podOf(server, cluster)?.described);
  const configPath = fieldIn(banner, 'process-started', 'path') ?? USED_CONFIG.exec(scriptOutput)?.[1];
  const directories = await lastDirectoriesOf(server, settings);
  const purge = banner.findLast(({ kind }) => kind === 'purge-task');
  const java = /^(?:1\.)?(\d{1,2})/.exec(propertyIn(banner, 'java') ?? '')?.[1];
  return {
    version:
      (await versionOf(server, cluster)) ??
      container?.version ??
      (await notedVersion(cluster.notesUris)) ??
      versionIn([server.logs[0]?.log.notesText ?? '']),
    jdk: java === undefined ? undefined : Number(java),
    isWindows: [propertyIn(banner, 'system'), configPath, directories.dataDir].some((text = '') =>
      /^(?:Windows|[A-Za-z]:[\\/])/.test(text),
    ),
    isStandalone: runsAlone(server, bannerLines),
    hasQuorumTls: hasQuorumTls(run ? await startupOf(server, run.from) : [], settings),
    launcher: await launcherOf(server, scriptOutput, cluster),
    settings,
    configPath,
    ...directories,
    hasAutopurge: purge
      ? !purge.text.includes('not scheduled')
      : Number(settings?.values.get('autopurge.purgeInterval')?.value) > 0 || undefined,
    signs: [
      `config=${configPath ?? ''}`,
      `host=${propertyIn(banner, 'host') ?? ''}`,
      `dataLogDir=${directories.dataLogDir ?? ''}`,
      `classPath=${propertyIn(banner, 'classPath') ?? ''}`,
      scriptOutput,
    ].join('\n'),
    client:
      clientAddress(server, banner, settings) ??
      (container?.clientPort ? { host: 'localhost', port: container.clientPort } : undefined),

    adminPort: adminPortOf(banner, bannerLines, settings),
    maxSessionTimeoutMs: banner
      .map(({ fields }) => Number(fields['maxSessionTimeout']))
      .findLast((ms) => ms > 0),
    maxHeapMb: parseInt(propertyIn(banner, 'maxHeap') ?? '', 10) || undefined,
  };
}

/**
 * Describes a server that has no log, if Compose printed the others' logs, or a start script's output. It is
 * `server`, or else the one that printed that output.
 */
export async function installationWithoutLog(
  cluster: Cluster,
  server?: Server,
): Promise<Pick<Installation, 'signs' | 'launcher'>> {
  if (server && server.logs.length > 0) return {};
  const unlogged = await containersWithoutLog(cluster);
  const hasOthers = unlogged.length > 0 || cluster.servers.some(({ container }) => container?.isCompose);
  const isOnlyOne = cluster.members.filter(({ logs }) => logs.length === 0).length <= 1;
  const container = (isOnlyOne ? only(unlogged) : undefined) ?? {
    isCompose: unlogged.every(({ isCompose }) => isCompose),
  };
  const outputs = cluster.servers.length > 0 ? [] : await attachmentsOf(cluster, 'output');
  const signs = outputs
    .flatMap(({ lines }) => lines.slice(0, SCRIPT_OUTPUT_LINES).map(({ text }) => text))
    .join('\n');
  if (hasOthers) return { launcher: { ...container, kind: 'container' }, signs };
  const pasted = cluster.ensemble.roster.attachments.map(({ notesText = '' }) => notesText);
  if ([signs, ...pasted].some((text) => KUBERNETES.test(text))) return { launcher: UNNAMED_POD, signs };
  return { ...(IMAGE_CONFIG.test(signs) && { launcher: UNNAMED_CONTAINER }), signs };
}

/** `kubectl logs --timestamps` puts its time before the line. */
const USED_CONFIG = /^(?:\d{4}-\S{15,31} )?Using config: (.+)/m;
/** An image has its configuration in this folder at the root, and no package for hosts does. */
const IMAGE_CONFIG = /^Using config: \/conf\/zoo\.cfg$/m;
const UNNAMED_CONTAINER = { kind: 'container', isCompose: false } as const;
/** Matches what a person pastes beside the lines of a pod: a command of Helm or kubectl, or its status. */
const KUBERNETES =
  /\b(?:helm (?:install|upgrade)|kubectl (?:logs|get|describe|apply)) .{0,200}(?:zoo|zk)|(?:zoo|zk).{0,100}\bCrashLoopBackOff/;
const UNNAMED_POD = { kind: 'pod', name: undefined, namespace: undefined } as const;
const SCRIPT_OUTPUT_BYTES = 8 << 10;
const SCRIPT_OUTPUT_LINES = 100;

/** Reads what a start script printed: before the first record of a container's log, or into a file of its own. */
async function scriptOutputOf({ logs, node }: Server, cluster: Cluster): Promise<string> {
  const log = logs.at(-1)?.log;
  // An unreadable log is reported elsewhere.
  const head = await log
    ?.read((source) => bytesAt(source, 0, Math.min(source.size, SCRIPT_OUTPUT_BYTES)))
    .catch(() => undefined);
  const lines = (head?.toString() ?? '').split('\n').map((line) => log?.dialect.unwrap?.(line).text ?? line);
  const files = (await attachmentsOf(cluster, 'output')).filter(({ server }) => server?.node === node);
  return [
    plainText(lines.join('\n')).split(/^\[?\d{4}-\d\d-\d\d /m, 1)[0],
    ...files.flatMap(({ lines }) => lines.slice(0, SCRIPT_OUTPUT_LINES).map(({ text }) => text)),
  ].join('\n');
}

/**
 * Whether a server is standalone. A member of an ensemble that started standalone by mistake does not count.
 */
function runsAlone({ periods }: Server, banner: readonly Message[]): boolean {
  if (
    periods.some(
      ({ role, isSplitBrain }) => isSplitBrain ?? /^(?:looking|following|leading|observing)$/.test(role),
    )
  )
    return false;
  return (
    periods.some(({ role }) => role === 'standalone') ||
    banner.some(
      ({ kind, fields }) =>
        kind === 'standalone-started' || String(fields['class']).endsWith('ZooKeeperServerMain'),
    )
  );
}

function fieldIn(banner: readonly Message[], kind: Message['kind'], name: string): string | undefined {
  const value = banner.findLast((line) => line.kind === kind && name in line.fields)?.fields[name];
  return value === undefined ? undefined : String(value).trim();
}

function clientAddress(
  { myid }: Server,
  banner: readonly Message[],
  settings: ServerConfig | undefined,
): Installation['client'] {
  const configuredPort =
    Number(settings?.values.get('clientPort')?.value) ||
    settings?.servers.find(({ id }) => id === myid)?.client?.port;
  // The plain port is bound before the TLS port.
  const first = banner.findLast(
    ({ kind }, index) => kind === 'client-port-bound' && banner[index - 1]?.kind !== kind,
  );
  const boundAddress = lastAddressIn(first?.text ?? '');
  const port = configuredPort ?? boundAddress?.port;
  const host = boundAddress?.ip === undefined || boundAddress.ip === WILDCARD ? 'localhost' : boundAddress.ip;
  const needsTls = port === Number(settings?.values.get('secureClientPort')?.value);
  return port === undefined ? undefined : { host, port, ...(needsTls && { needsTls }) };
}

/** A start that logs all of these has passed the point at which the AdminServer starts. */
const COMPLETE_START = ['process-started', 'environment', 'client-port-bound', 'server-created'];

function adminPortOf(
  banner: readonly Message[],
  lastStart: readonly Message[],
  settings: ServerConfig | undefined,
): number | false | undefined {
  if (settings?.values.get('admin.enableServer')?.value === 'false') return false;
  const port =
    fieldIn(banner, 'admin-server-started', 'port') ?? settings?.values.get('admin.serverPort')?.value;
  if (Number(port) > 0) return Number(port);
  // Kafka ships admin.enableServer=false, which logs nothing.
  const isComplete = COMPLETE_START.every((wanted) => lastStart.some(({ kind }) => kind === wanted));
  return isComplete || banner.some(({ kind }) => kind === 'admin-server-missing') ? false : undefined;
}

async function launcherOf(
  server: Server,
  scriptOutput: string,
  cluster: Cluster,
): Promise<Launcher | undefined> {
  const linesOf = async (kind: 'unit-status' | 'output'): Promise<string[]> =>
    (await attachmentsOf(cluster, kind))
      .filter((file) => file.server?.node === server.node)
      .flatMap(({ lines }) => lines.map(({ text }) => text));
  const pod = podOf(server, cluster);
  if (pod) {
    const { name, namespace, described } = pod;
    const own = serverContainerOf(described);
    return {
      kind: 'pod',
      name,
      namespace,
      container: described?.containers[1] && own?.name,
      claims: own?.claims,
      isDown: own?.isRunning === false,
    };
  }
  // A log of errors only has no host name, but the start script may list the servers by their cluster DNS names.
  const listed = /\.([\w-]{1,63})\.svc(?:\.[\w.-]{1,100})?:\d{1,5}:\d/.exec(scriptOutput);
  if (listed) return { kind: 'pod', name: undefined, namespace: listed[1] };
  if (server.container) return { ...server.container, kind: 'container' };
  const log = server.logs[0]?.log;
  if (KUBERNETES.test(log?.notesText ?? log?.unsavedText ?? '')) return UNNAMED_POD;
  const { launcher } = await installationWithoutLog(cluster, server);
  if (launcher) return launcher;
  const unit = (await linesOf('unit-status'))
    .flatMap((line) => /^.{0,4}?([\w@.-]{1,80})\.service\b/.exec(line)?.[1] ?? [])
    .find(isServerUnit);
  if (unit !== undefined) return { kind: 'systemd', unit };
  if (IMAGE_CONFIG.test(scriptOutput)) return UNNAMED_CONTAINER;
  // Only `zkServer.sh start` prints this. A service manager runs the server in the foreground.
  const isScript = (await linesOf('output')).some((line) => line.startsWith('Starting zookeeper ...'));
  return isScript ? { kind: 'script' } : undefined;
}
