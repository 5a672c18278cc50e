import type { CatalogueRow } from './row.ts';

/** Kerberos tickets and names. Clients log the messages of `Login` too. */
export const kerberos = [
  {
    id: 'A40',
    kind: 'ticket-missing',
    title: 'No Kerberos ticket',
    levels: ['WARN'],
    classes: ['Login'],
    templates: ['No TGT found: will try again at…'],
    versions: '3.4 and later',
    meaning:
      'The process has no Kerberos ticket, and will try again. Until then, it cannot authenticate to a server.',
    scan: true,
  },
  {
    id: 'A41',
    kind: 'ticket-not-renewable',
    title: 'Kerberos ticket not renewable',
    levels: ['ERROR'],
    classes: ['Login'],
    templates: ['The TGT cannot be renewed beyond the next expiry date:…'],
    versions: '3.4 and later',
    meaning:
      'New connections will fail to authenticate once the ticket expires. Log in from a keytab instead of the ticket cache.',
  },
  {
    id: 'A42',
    kind: 'ticket-refresh-delayed',
    title: 'Kerberos login postponed',
    levels: ['WARN'],
    classes: ['Login'],
    templates: [
      'TGT refresh thread time adjusted from :…',
      'Not attempting to re-login since the last re-login was attempted…',
    ],
    versions: '3.4 and later',
    meaning:
      'The next Kerberos login waits for the minimum interval. If this repeats, tickets are very short-lived or logins fail.',
  },
  {
    id: 'A43',
    kind: 'ticket-times-wrong',
    title: 'Kerberos ticket times do not fit',
    levels: ['ERROR'],
    classes: ['Login'],
    templates: [
      'next refresh:… is later than expiry…',
      'nextRefresh:… is in the past: exiting refresh thread…',
    ],
    versions: '3.4 and later',
    meaning:
      "The ticket is no longer renewed, because its times do not fit this host's clock. Compare that clock with the KDC's.",
  },
  {
    id: 'A44',
    kind: 'ticket-refresh-interrupted',
    title: 'Kerberos renewal stopped',
    levels: ['WARN', 'ERROR'],
    classes: ['Login'],
    templates: [
      'TGT renewal thread has been interrupted and will exit.',
      'Interrupted while renewing TGT, exiting Login thread',
      'Interrupted during login retry after LoginException…',
      'error while waiting for Login thread to shutdown…',
    ],
    versions: '3.4 and later',
    meaning:
      'The thread that renews the Kerberos ticket was stopped. This is normal when a client is closed or a server stops.',
  },
  {
    id: 'A45',
    kind: 'ticket-refresh-failed',
    title: 'Kerberos renewal failed',
    levels: ['ERROR', 'WARN'],
    classes: ['Login'],
    templates: [
      'Failed to refresh TGT…',
      'Could not refresh TGT for principal…',
      'Could not renew TGT due to problem running shell command…',
    ],
    versions: '3.4 and later',
    meaning:
      'The Kerberos ticket was not renewed, so new connections may fail to authenticate. Check the KDC, the keytab and kinit.',
  },
  {
    id: 'A46',
    kind: 'principal-not-mapped',
    title: 'No rule for the principal',
    levels: ['ERROR'],
    classes: ['SaslServerCallbackHandler'],
    templates: ['Failed to set name based on Kerberos authentication rules…'],
    versions: '3.4 and later',
    meaning:
      "No auth_to_local rule maps the client's principal to a short name, so ACLs with that name do not match it.",
  },
] as const satisfies readonly CatalogueRow[];
