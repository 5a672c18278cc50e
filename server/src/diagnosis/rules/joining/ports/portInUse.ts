import { t } from '#translate';
import { findListener } from '../../../../advice/inspect.ts';
import { restartIfStillOut } from '../../../../advice/restart.ts';
import { settingName } from '../../../../advice/settings.ts';
import type { Advice } from '../../../../advice/step.ts';
import { asEvidence } from '../../../../facts/evidence.ts';
import { recordsOfServer } from '../../../../facts/excerpts/excerptRecords.ts';
import { serverName } from '../../../../facts/names.ts';
import { serverSentence } from '../../../errorRule.ts';
import { boundAddress, startErrors, fullText } from '../../../../facts/peers/joinLog.ts';
import type { ExcerptRule } from '../../../excerptRule.ts';
import { configEvidence, failedStartFields } from '../findingParts.ts';

/**
 * Matches "Address already in use", after its translation. A failure to bind an unprivileged
 * port on all addresses also counts, because it has no other cause.
 */
const IN_USE =
  /Address already in use|Only one usage of each socket address|Failed to bind to (?:\S+$|\S{0,20}0\.0\.0\.0:\d{4}(?![^]*(?:denied|forbidden)))/;

export const portInUse: ExcerptRule = {
  id: 'bind-address/port-in-use',
  kind: 'crashed',
  blocksJoining: true,
  doc: {
    title: 'A port is already in use',
    evidence: '`BindException: Address already in use` for the client, quorum, election or AdminServer port.',
    fix: 'Find the process with `ss -ltnp`. If it is a running ZooKeeper, this was only a second start: leave it alone. Otherwise free the port, and [restart](#restart) the server. For the AdminServer (8080), set `admin.serverPort` or `admin.enableServer=false`.',
  },
  async whyNotJoined(outage, cluster) {
    const { server } = outage;
    const explicitErrors = await startErrors(outage, cluster, IN_USE);
    // A paste may end before the "Caused by" that gives the reason.
    const errors =
      explicitErrors.length > 0
        ? explicitErrors
        : (await startErrors(outage, cluster, /Problem starting AdminServer/)).filter(
            ({ exceptions }) => exceptions.length < 2,
          );
    const last = errors.at(-1);
    if (!last) return undefined;
    const port = (await boundAddress(last, outage, cluster))?.port;
    const isAdmin = fullText(last).includes('AdminServer');
    const ownKey = last.kind === 'start-failed' ? 'clientPort' : server;
    const key = isAdmin ? 'admin.serverPort' : ownKey;
    const portText = port === undefined ? t('one of its ports') : t('port {0}', port);
    return {
      ...failedStartFields(errors, outage, configEvidence(server, key, cluster)),
      ...(explicitErrors.length === 0 && {
        certainty: 'possible',
        guess: {
          label: t('AdminServer failed'),
          verbPhrase: t('could not start its AdminServer'),
          verbPhraseForAll: () => t('could not start their AdminServers'),
          suspects: t('a port in use, or an address that the host does not have'),
          checks: (deployment, servers) =>
            findListener(
              t(
                'Read the "Caused by" below that error, and check whether another process uses {0} ({1}).',
                portText,
                settingName(deployment, servers, 'admin.serverPort'),
              ),
              port,
              servers,
            ),
        },
      }),
      label: t('Port in use'),
      verbPhrase: isAdmin
        ? t('could not start its AdminServer, because {0} was in use', portText)
        : t('could not listen on {0}, which was in use', portText),

      verbPhraseForAll: () => t('could not listen on a port that was in use'),
      fix: (deployment, servers) => [
        isAdmin
          ? moveAdminServer(deployment, servers)
          : findListener(
              t(
                'Find the process that uses {0}. If it is this ZooKeeper, already running, leave it alone and skip any restart. Otherwise move that program to another port, or stop it.',
                portText,
              ),
              port,
              servers,
            ),
        restartIfStillOut(deployment, servers),
      ],
    };
  },
  // A member of an ensemble only warns, and goes on without its AdminServer.
  async inExcerpt(server, cluster) {
    const warning = (await recordsOfServer(server, cluster)).findLast(
      ({ message, causes = [] }) =>
        message.startsWith('Problem starting AdminServer') && IN_USE.test(causes.join('\n')),
    );
    const port = /\bport (\d{1,5})/.exec(String(warning?.fields['exception']))?.[1];
    if (!warning || port === undefined) return undefined;
    const phrase = t('could not start its AdminServer, because {0} was in use', t('port {0}', port));
    return {
      certainty: 'proven',
      servers: [server],
      from: warning.at,
      to: warning.at,
      count: 1,
      label: t('Port in use'),
      sentences: [
        serverSentence(serverName(server), phrase),
        t('Clients and the ensemble are not affected.'),
      ],
      fix: (deployment) => moveAdminServer(deployment, [server]),
      evidence: [asEvidence(warning, t('Port in use'))],
    };
  },
};

const moveAdminServer: Advice = (deployment, servers) =>
  t(
    'Set {0} to a free port, or set admin.enableServer=false.',
    settingName(deployment, servers, 'admin.serverPort'),
  );
