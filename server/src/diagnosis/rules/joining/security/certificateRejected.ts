import { t } from '#translate';
import type { Deployment } from '../../../../advice/deployment.ts';
import { listCertificates } from '../../../../advice/inspect.ts';
import { restart } from '../../../../advice/restart.ts';
import { sentences, type Steps } from '../../../../advice/step.ts';
import { SECURITY_FAILURES } from '../../../../zookeeper/exceptions/securityFailures.ts';
import { failedWith } from '../../../../facts/messages/stackTrace.ts';
import { serverName } from '../../../../facts/names.ts';
import { tlsFailures } from '../../../../facts/peers/handshakes.ts';
import { filterByPattern } from '../../../../facts/peers/joinLog.ts';
import type { Rule } from '../../../rule.ts';
import {
  configEvidence,
  errorSentence,
  handshakeEvidence,
  lookInPeerLogs,
  reverseDnsNote,
} from '../findingParts.ts';

const REASONS = [SECURITY_FAILURES.certificateExpired, SECURITY_FAILURES.untrusted];

export const certificateRejected: Rule = {
  id: 'tls/quorum-certificate-rejected',
  kind: 'network',
  blocksJoining: true,
  doc: {
    title: 'Peers reject a quorum certificate',
    evidence:
      'The server gets the alert `bad_certificate` or `certificate_unknown`, or `Broken pipe` during the handshake. Its peers log `SSL_NULL_WITH_NULL_NULL`, or with TLS 1.3 the protocol `NONE`, but not the reason.',
    lookalike:
      'A proxy that closes the connections, or a port scanner. Without an alert, a peer must log failed handshakes that come from this server.',
    fix: 'Check the dates, issuer and names of the certificate with `keytool -list -v`. Replace it, and [restart](#restart) that server. `-Djavax.net.debug=ssl:handshake` on a peer logs the reason.',
  },
  async whyNotJoined(outage, cluster) {
    const failures = await tlsFailures(outage, cluster);
    const alerts = filterByPattern(failures, /fatal alert: \w*certificate/);
    const aborted = filterByPattern(failures, /SSL_NULL| - NONE - /);
    const broken = filterByPattern(failures, /Broken pipe/);
    const last =
      alerts.at(-1) ?? (aborted.length + broken.length > 1 ? (broken.at(-1) ?? aborted.at(-1)) : undefined);
    // Another rule has the reason, if the other end logged it.
    if (!last || failures.some((line) => failedWith(line, ...REASONS))) return undefined;
    // Only an alert shows which end refused.
    const owner = alerts.length > 0 ? last.server : outage.server;
    const isUnsure = alerts.length === 0 && aborted.length === 0;
    const listCertificate = (deployment: Deployment): Steps =>
      listCertificates(
        deployment,
        [owner],
        'ssl.quorum.keyStore.location',
        sentences(
          t('List the certificate in ssl.quorum.keyStore.location of {0}.', serverName(owner)),
          reverseDnsNote(deployment),
        ),
      );
    const withoutAlert = isUnsure ? 'possible' : 'likely';
    return {
      certainty: alerts.length > 0 ? 'proven' : withoutAlert,
      guess: {
        label: t('TLS handshake failed'),
        verbPhrase: t('lost its connections during the TLS handshake'),
        verbPhraseForAll: () => t('failed their TLS handshakes'),
        suspects: t('a certificate that the peers reject, or a proxy that closes the connections'),
        checks: (deployment) => [lookInPeerLogs(), listCertificate(deployment)],
      },
      servers: [owner],
      label: t('Certificate rejected'),
      verbPhrase:
        owner === outage.server
          ? t('had its TLS certificate rejected by its peers')
          : t('rejected the TLS certificate of {0}', serverName(owner)),
      verbPhraseForAll: () => t("rejected each other's TLS certificates"),
      ...(alerts.length > 0 && { detail: errorSentence(last) }),
      fix: (deployment) => [
        listCertificate(deployment),
        t(
          'Replace it if it has expired, if its CA is not in the truststores of the peers, or if it does not name its host.',
        ),
        restart(deployment, [owner]),
      ],
      evidence: [
        handshakeEvidence(alerts.length > 0 ? alerts : broken),
        handshakeEvidence(aborted),
        configEvidence(owner, 'ssl.quorum.keyStore.location', cluster),
      ],
    };
  },
};
