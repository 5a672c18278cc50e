import { t } from '@vscode/l10n';
import { clientsWithoutServerLogs } from '../../../facts/sessions/clientLogs.ts';
import { listsBy } from '../../../log/listsBy.ts';
import { quoteLog } from '../../../protocol/quoteLog.ts';
import type { Rule } from '../../rule.ts';
import { clientProblem } from './clientProblem.ts';

/** For each error code: what it means for a znode, and what to check. */
const ERROR_CODE_TEXTS: Readonly<Record<string, (znode: string) => readonly [text: string, fix: string]>> = {
  NoNode: (znode) => [
    t(
      'A request failed because {0} or its parent does not exist (NoNode). ZooKeeper itself answered normally.',
      znode,
    ),
    t(
      'Check the path and the chroot in the connect string, and that the program which creates the znode is running. Many applications expect this error and handle it.',
    ),
  ],
  NodeExists: (znode) => [
    t('A request failed because {0} exists already (NodeExists). ZooKeeper itself answered normally.', znode),
    t(
      'Check whether another instance uses the same id. After a quick restart, an ephemeral znode remains until the old session expires.',
    ),
  ],
  BadVersion: (znode) => [
    t(
      'A request failed because {0} was changed since the client read it (BadVersion). ZooKeeper itself answered normally.',
      znode,
    ),
    t(
      'The application should read the znode again and retry. If it keeps failing, look for a second instance that writes the same znode.',
    ),
  ],
  NotEmpty: (znode) => [
    t(
      'A request to delete {0} failed because it has children (NotEmpty). ZooKeeper itself answered normally.',
      znode,
    ),
    t('Check what still uses its children. Many applications expect this error and handle it.'),
  ],
  NoChildrenForEphemerals: (znode) => [
    t('A request for {0} failed because its parent is ephemeral (NoChildrenForEphemerals).', znode),
    t('Create the parent as a persistent or container znode.'),
  ],
  Unimplemented: (znode) => [
    t('The server does not support a request for {0} (Unimplemented).', znode),
    t(
      'Compare the versions: a client library that is newer than the server may send requests that the server does not know.',
    ),
  ],
  InvalidACL: (znode) => [
    t('The server rejected the ACL in a request for {0} (InvalidACL).', znode),
    t(
      'Check that the client has authenticated before it uses the auth scheme, and that the servers have a provider for each scheme in the ACL.',
    ),
  ],
  LoginFailed: () => [
    t("The client's Kerberos login found no usable key or ticket, so it cannot authenticate."),
    t(
      "Check that the keytab in the client's JAAS file exists, that the application can read it, and that it has the principal (klist -kt).",
    ),
  ],
  AuthFailed: (znode) => [
    t('A request for {0} failed because the client could not authenticate (AuthFailed).', znode),
    t(
      "Compare the client's authentication scheme and credentials with what the servers accept. The server's log has the reason.",
    ),
  ],
};

const missingSaslTexts = (): readonly [text: string, fix: string] => [
  t(
    'The application reported an authentication failure, because the SASL configuration of its client failed.',
  ),
  t(
    "If the servers require SASL, correct the Client section of the JAAS file. Otherwise add -Dzookeeper.sasl.client=false to the JVM options of the client, or set ZOOKEEPER_SASL_ENABLED=false in Confluent's images.",
  ),
];

export const clientRequestFailed: Rule = {
  id: 'client-request/failed',
  kind: 'clients',
  doc: {
    title: 'A request of the client failed',
    evidence:
      "`KeeperErrorCode = ` with `NoNode`, `NodeExists`, `BadVersion`, `NotEmpty`, `NoChildrenForEphemerals`, `Unimplemented`, `InvalidACL` or `AuthFailed` in the client's log, or `Could not login` with Kerberos.",
    fix: 'Check the path, the versions or the credentials, depending on the code.',
  },
  problems: (cluster) =>
    clientsWithoutServerLogs(cluster).flatMap((client) =>
      [...listsBy(client.notices, ({ code = '' }) => code)].flatMap(([code, lines]) => {
        const textsFor = Object.hasOwn(ERROR_CODE_TEXTS, code) ? ERROR_CODE_TEXTS[code] : undefined;
        if (!textsFor) return [];
        return clientProblem(client, lines, t('a request failed'), ({ path }) => {
          const lacksSasl =
            code === 'AuthFailed' && client.notices.some(({ kind }) => kind === 'sasl-not-configured');
          const [text, fix] = lacksSasl ? missingSaslTexts() : textsFor(path ? quoteLog(path) : t('a znode'));
          return { label: t('Request failed ({0})', code), text, fix: () => fix };
        });
      }),
    ),
};
