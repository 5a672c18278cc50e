import { t } from '#translate';
import { asEvidence } from '../../../facts/evidence.ts';
import { readExceptionOf, thrownBy } from '../../../facts/messages/stackTrace.ts';
import { thrownAt } from '../../../facts/sessions/clientLogs.ts';
import { clientEvidence } from '../../../facts/sessions/disruption.ts';
import { errorsAtOnset } from '../../../facts/state/outages/fatalErrors.ts';
import type { FailureCategory } from '../../../zookeeper/exceptions/failure.ts';
import { exceptionTexts } from '../../../zookeeper/exceptions/readException.ts';
import type { Rule } from '../../rule.ts';
import { failedPhrase, quoteThrown } from './texts.ts';

/** Makes the rule for the exceptions that state a cause of one category. */
const statedCause = (
  category: FailureCategory,
  kind: Rule['kind'],
  title: string,
  examples: string,
): Rule => ({
  id: `${category}/exception`,
  kind,
  doc: {
    title,
    evidence: `${examples}, under any message.`,
    fix: 'The answer says what to check, and on which side.',
  },
  async whyDown(outage) {
    const error = (await errorsAtOnset(outage)).find(
      (other) => thrownBy(other)?.failure?.category === category,
    );
    const exception = error && (await readExceptionOf(error));
    if (!exception) return undefined;
    const { title: label, meaning, check } = exceptionTexts(exception, exception.actor);
    return {
      certainty: 'proven',
      // Any rule that knows the context says more.
      isSymptom: true,
      servers: [outage.server],
      label,
      verbPhrase: failedPhrase(exception),
      ...(meaning && { detail: meaning }),
      fix: () => check,
      evidence: [asEvidence(error, label)],
    };
  },
  whyDisrupted(disruption) {
    const event = disruption.events.find(
      (other) => other.failure === 'unstated' && thrownAt(other)?.failure?.category === category,
    );
    const thrown = thrownAt(event);
    if (!thrown) return undefined;
    const { title: label, meaning, check } = exceptionTexts(thrown, 'client');
    return {
      certainty: 'proven',
      servers: [],
      label,
      text: t('it failed with {0}', quoteThrown(thrown)),
      ...(meaning && { detail: meaning }),
      fix: () => check,
      evidence: [clientEvidence(event, disruption, label)],
    };
  },
});

/** Rules for exceptions that no other rule explains. `excerptProblems.ts` reports under the same ids. */
export const EXCEPTION_RULES: Readonly<Record<FailureCategory | 'unknown', Rule>> = {
  memory: statedCause('memory', 'crashed', 'A process has no memory or threads left', '`OutOfMemoryError`'),
  'file-limit': statedCause(
    'file-limit',
    'crashed',
    'A process has no file descriptors left',
    '`Too many open files`',
  ),
  disk: statedCause(
    'disk',
    'disk',
    'A file cannot be used',
    '`No space left on device`, `Input/output error` or `Permission denied`',
  ),
  'data-damaged': statedCause(
    'data-damaged',
    'crashed',
    'A data file cannot be loaded',
    '`CRC corruption`, `Invalid Datatree` or the early end of a file',
  ),
  'internal-error': statedCause(
    'internal-error',
    'crashed',
    'A JAR is missing or does not fit',
    '`NoClassDefFoundError`, `NoSuchMethodError` or `UnsatisfiedLinkError`',
  ),
  tls: statedCause(
    'tls',
    'network',
    'TLS fails',
    '`Failed to create KeyManager`, `PKIX path building failed` or another TLS error',
  ),
  auth: statedCause(
    'auth',
    'network',
    'Kerberos or SASL fails',
    '`Clock skew too great`, `Server not found in Kerberos database` or another failed login',
  ),
  dns: statedCause('dns', 'network', 'A name does not resolve', '`UnknownHostException`'),
  'bind-address': statedCause('bind-address', 'network', 'A port cannot be opened', '`BindException`'),
  network: {
    ...statedCause(
      'network',
      'network',
      'The own host prevents a connection',
      '`Cannot assign requested address` or `Permission denied` on a socket',
    ),
    lacksRootCause: true,
  },
  unknown: {
    id: 'unknown/exception',
    kind: 'unknown',
    doc: {
      title: 'An exception shows what failed, but not why',
      evidence:
        'A timeout, a bug or an unknown exception in a single short excerpt that has no other finding. In a longer log, only a timeout while connecting to the leader.',
      fix: 'The answer says what to check, and on which side.',
    },
  },
};
