// Faults of an ensemble that requires Kerberos or client certificates.
import { copyFileSync } from 'node:fs';
import { KERBEROS_ENV, KEYTAB } from '../secured/kdc.mjs';
import { principalOf } from '../secured/site.mjs';
import { nothingToDo } from '../sentenceHandlers.mjs';
import { sleep } from '../wait.mjs';
import { restartWith } from './restartWith.mjs';

/** ZooKeeper renews a ticket after 80% of its lifetime, but at most once a minute. */
const TICKET_LIFETIME = '80s';
const CERTIFICATE_SECONDS = 60;
const [OLD_KEYTAB, NEW_KEYTAB] = ['/srv/home/old.keytab', '/srv/home/new.keytab'];

/** @type {import('../followAdvice.mjs').SentenceHandler[]} */
const clientHandlers = [
  { sentence: /^Then restart the client, /, act: ({ lab }) => lab.site.application.restart() },
  { sentence: /^The servers need no change\.$/, act: nothingToDo },
  {
    sentence: /^It worked if new logs no longer have these lines\.$/,
    act: ({ lab }) => lab.site.application.waitForLog(' committed'),
  },
];

/**
 * The interruption of the connection may be a finding of its own.
 * @param {string} id @returns {typeof import('../diagnose.mjs').mainCause} */
const causeWithId =
  (id) =>
  ({ problems }) =>
    problems.find(({ cause }) => cause.id === id)?.cause;

/**
 * Replaces the key of server 1 in the KDC, and restarts that server.
 * @param {import('../runFault.mjs').Lab} lab
 * @param {string} keytab the one that it then has
 * @param {string} line what it then logs
 */
async function rotateKey(lab, keytab, line) {
  await lab.site.application.restart();
  const rotate = async (server) => {
    copyFileSync(server.path(KEYTAB), server.path(OLD_KEYTAB));
    copyFileSync(await lab.site.kdc.createKey(principalOf(server)), server.path(NEW_KEYTAB));
    copyFileSync(server.path(keytab), server.path(KEYTAB));
  };
  await restartWith(lab, rotate, line);
}

/** @type {import('../followAdvice.mjs').SentenceHandler[]} */
const keytabHandlers = [
  {
    sentence: /Compare the key versions in the keytab /,
    act: ({ lab }) => lab.ensemble.server(1).runOrThrow(`${KERBEROS_ENV} klist -kt ${KEYTAB}`),
  },
  {
    sentence: /^Merge keytabs with ktutil, so that it has the current key and the previous one, /,
    act: ({ lab }) =>
      lab.ensemble
        .server(1)
        .runOrThrow(
          `${KERBEROS_ENV} rm ${KEYTAB}; printf 'rkt %s\\nrkt %s\\nwkt %s\\n' ${OLD_KEYTAB} ${NEW_KEYTAB} ${KEYTAB} | ktutil`,
        ),
  },
];

/** @param {import('../runFault.mjs').Lab} lab */
const checkRepaired = ({ site }) => site.check();

/** @type {import('./index.mjs').Fault[]} */
export const securedFaults = [
  {
    name: 'kdc-down',
    title: "The KDC is down while the application's ticket expires",
    cause: 'auth/session',
    // The client of 3.8.0 goes on without SASL, and gets NoAuth.
    releases: 'from 3.10',
    isSecured: true,
    prepare: ({ site }) => site.requireKerberos(TICKET_LIFETIME),
    async provoke({ ensemble, site: { application, kdc } }) {
      await application.restart();
      await kdc.stop();
      await application.waitForLog('No TGT found', 0, 120);
      await application.interruptConnection(ensemble.servers);
      await application.waitForLog('AuthFailed');
    },
    chooseCause: causeWithId('auth/session'),
    handlers: [
      { sentence: /^Check that the KDC is running, /, act: ({ lab }) => lab.site.kdc.start() },
      {
        sentence: /^Test the login with kinit -kt, /,
        act: ({ lab }) => lab.site.application.runOrThrow(`${KERBEROS_ENV} kinit -kt ${KEYTAB} application`),
      },
      ...clientHandlers,
    ],
    checkRepaired,
  },
  {
    name: 'keytab-rotated',
    title: 'The KDC has a new key for server 1, which still has the old one',
    cause: 'auth/login',
    isSecured: true,
    prepare: ({ site }) => site.requireKerberos(),
    provoke: (lab) => rotateKey(lab, OLD_KEYTAB, 'LoginException'),
    handlers: keytabHandlers,
    checkRepaired,
  },
  {
    name: 'keytab-replaced',
    title: 'Server 1 has only its new key, and its peers have tickets for the old one',
    cause: 'auth/quorum-sasl',
    isSecured: true,
    prepare: ({ site }) => site.requireKerberos(),
    provoke: (lab) => rotateKey(lab, NEW_KEYTAB, 'Failed to authenticate using SASL'),
    handlers: keytabHandlers,
    checkRepaired,
  },
  {
    name: 'client-cert-expired',
    title: "The application's certificate expires while it is connected",
    cause: 'tls/client-handshake',
    isSecured: true,
    prepare: ({ site }) => site.requireCertificates(),
    async provoke({ ensemble, site }) {
      const { application } = site;
      await site.issueCertificate([application], CERTIFICATE_SECONDS);
      await Promise.all([application.restart(), sleep(CERTIFICATE_SECONDS * 1000)]);
      await application.interruptConnection(ensemble.servers);
      await application.waitForLog('SSLHandshakeException');
      await sleep(5000);
    },
    chooseCause: causeWithId('tls/client-handshake'),
    handlers: [
      { sentence: /^Check the dates of the client's certificate /, act: nothingToDo },
      {
        sentence: /^Renew the one that is not valid now\.$/,
        act: ({ lab: { site } }) => site.issueCertificate([site.application]),
      },
      ...clientHandlers,
    ],
    checkRepaired,
  },
];
