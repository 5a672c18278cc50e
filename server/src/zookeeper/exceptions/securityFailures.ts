import type { Failure } from './failure.ts';

/** Failures of TLS, Kerberos and JAAS. */
export const SECURITY_FAILURES = {
  trustStore: {
    pattern: /TrustManagerException|Failed to create TrustManager|trustAnchors/,
    category: 'tls',
    explainsItsCauses: true,
    title: 'Unusable trust store',
    meaning: 'The TLS trust store could not be loaded.',
    check:
      'Check the location, password and type of that store, and that this process can read it (keytool -list).',
  },
  keyStore: {
    pattern: /KeyManagerException|Failed to create KeyManager/,
    category: 'tls',
    explainsItsCauses: true,
    title: 'Unusable key store',
    meaning: 'The TLS key store could not be loaded.',
    check:
      'Check the location, password and type of that store, and that this process can read it (keytool -list).',
  },
  anyStore: {
    pattern: /SSLContextException|[Kk]ey[Ss]tore (?:password|was tampered|format)|^UnrecoverableKeyException/,
    category: 'tls',
    title: 'TLS setup failed',
    meaning: 'TLS could not be set up with this key store, trust store and protocol.',
    check:
      'Check the location, password and type of that store, and that this process can read it (keytool -list).',
  },
  certificateExpired: {
    pattern: /Certificate(?:Expired|NotYetValid)Exception|certificate_expired|validity check failed/,
    category: 'tls',
    title: 'Certificate not valid now',
    meaning: 'A certificate has expired or is not valid yet.',
    check: 'Check the dates of the certificates, and the clocks at both ends.',
  },
  untrusted: {
    pattern: /PKIX path building failed|unable to find valid certification path|does not chain with any/,
    inContext: /PKIX path building|signature check failed|[Nn]o trusted certificate|trust anchor/,
    category: 'tls',
    title: 'Certificate not trusted',
    meaning: 'This side does not trust the certificate of the other end.',
    check: "Check who issued that certificate, and whether this side's trust store has that CA.",
  },
  wrongHostName: {
    pattern:
      /No subject alternative|No name matching|match any of the subject alternative|match common name|Failed to verify both host/,
    category: 'tls',
    title: 'Host name not in the certificate',
    meaning: 'The certificate of the other end does not have the name or address that was used.',
    check: 'Use a name that the certificate has, or issue it with that name.',
  },
  certificateRejected: {
    pattern: /Received fatal alert: (?:bad_certificate|certificate_unknown|certificate_required|unknown_ca)/,
    category: 'tls',
    title: 'Certificate rejected',
    meaning: 'The other end rejected the certificate of this one, or got none. Its log has the reason.',
    check: 'Check its trust store and the host names in the certificate.',
  },
  notTls: {
    pattern: /^NotSslRecordException|[Uu]nrecognized SSL message/,
    category: 'tls',
    title: 'TLS on one side only',
    meaning: 'This side expects TLS, but the other end did not use it.',
    check: 'Check which program is at the other end, and that both ends use TLS on this port.',
  },
  needsNetty: {
    pattern: /SSL isn't supported in NIOServerCnxn/,
    meaning: 'secureClientPort is set, but the default connection factory does not support TLS.',
  },
  clockSkew: {
    pattern: /Clock skew too great|Ticket not yet valid/,
    category: 'auth',
    title: 'Kerberos clock skew',
    meaning:
      'Kerberos refused, because the clocks of the hosts differ too much (by default, over 5 minutes).',
    check: 'Synchronize the clocks of the clients, the servers and the Kerberos KDC (NTP).',
  },
  unknownService: {
    pattern: /Server (?:\S{1,200} )?not found in Kerberos database|UNKNOWN_SERVER\b|LOOKING_UP_SERVER/,
    category: 'auth',
    explainsItsCauses: true,
    title: 'Unknown service principal',
    meaning: "The KDC does not know the principal that was derived from the server's host name.",
    check:
      "Connect with the host name that is in the server's principal, and check reverse DNS. The KDC's log shows which principal was asked for.",
  },
  unknownPrincipal: {
    pattern:
      /Client (?:\S{1,200} )?not found in Kerberos database|credentials have been revoked|Password has expired/,
    category: 'auth',
    title: 'Principal unknown or locked',
    meaning: 'The principal that logs in does not exist in the KDC, or is locked or expired.',
    check: 'Compare the principal and realm in the JAAS file with the account in the KDC.',
  },
  noTicket: {
    pattern: /Failed to find any Kerberos (?:tgt|cred)|Ticket expired|TGT cannot be renewed/,
    category: 'auth',
    title: 'No valid Kerberos ticket',
    meaning: 'The Kerberos ticket is missing, has expired or cannot be renewed.',
    check:
      'Check it with klist, and get a new one with kinit. A process that runs for long should log in from a keytab.',
  },
  wrongKey: {
    pattern:
      /(?:Mechanism level|(?:Krb|KrbCrypto|Login|GeneralSecurity)Exception): Checksum failed|Pre-authentication information was invalid|Integrity check on decrypted|version of key is not available/,
    category: 'auth',
    title: 'Wrong Kerberos key',
    meaning: 'The key in the keytab does not match the one in the KDC.',
    check: 'Compare the principal and key version in the keytab (klist -kt) with those in the KDC (kvno).',
    server: {
      meaning: 'The keytab lacks the key that the KDC or a cached ticket uses.',
      check:
        'Compare the key versions in the keytab (klist -kt) with the one in the KDC (kvno). Merge keytabs with ktutil, so that it has the current key and the previous one, which cached tickets use until they expire.',
    },
  },
  encryptionType: {
    pattern:
      /no support for encryption type|Encryption type .{0,60} is not supported|Cannot find key of appropriate type|no supported default etypes/,
    category: 'auth',
    title: 'Kerberos encryption type',
    meaning: 'The keytab, the JVM and the KDC have no key of a common encryption type for this principal.',
    check: 'Compare the types in the keytab (klist -kte) with those that krb5.conf and the JDK allow.',
  },
  noKdc: {
    pattern:
      /Cannot (?:locate|get) (?:KDC|kdc|default realm)|(?:Mechanism level|(?:Login|Krb)Exception): .{0,100}(?:timed out|Connection refused|Unreachable|not known)/,
    category: 'auth',
    explainsItsCauses: true,
    title: 'KDC not reached',
    meaning: 'The Kerberos KDC could not be found or reached.',
    check: 'Check that the KDC in krb5.conf is right and running, and that this host reaches its port 88.',
  },
  noKeytab: {
    pattern:
      /being asked for a password|Unable to obtain (?:password|Princi?pal Name)|No key to store|LoginException: No password provided/,
    category: 'auth',
    title: 'No Kerberos key',
    meaning: 'The Kerberos login found no usable key or ticket.',
    check:
      'Check that the keytab in the JAAS file exists, that this process can read it, and that it has the principal (klist -kt).',
  },
  noNameRule: {
    pattern: /No rules applied to/,
    category: 'auth',
    title: 'No rule for the principal',
    meaning: 'No rule maps this Kerberos principal to a user name. It is usually from another realm.',
    check: "Check the server's auth_to_local rules and its default realm.",
  },
  emptyUser: {
    pattern: /^IllegalArgumentException/,
    frame: /\.NameCallback\./,
    category: 'auth',
    title: 'No SASL user',
    meaning: 'The SASL user name is empty.',
    check: 'Check the user name in the JAAS file, and any variable from which it is generated.',
  },
  wrongPassword: {
    pattern: /DIGEST-MD5: (?:digest response format violation|cannot acquire password)/,
    category: 'auth',
    title: 'Wrong SASL password',
    meaning: 'The SASL user is unknown, or its password is wrong.',
    check: 'Compare the user and password in the JAAS files of both ends.',
  },
  // A client goes on without SASL.
  jaas: {
    pattern: /Exception: .{0,200}(?:JAAS configuration|login configuration|Configuration Error)/,
    severity: 'routine',
    title: 'JAAS configuration',
    meaning: 'The JAAS file is missing or invalid, or lacks the section that is needed.',
    check: 'Check the file that java.security.auth.login.config names.',
  },
} satisfies Record<string, Failure>;

/** Whether a key store or trust store could not be loaded. */
export const isStoreFailure = (failure: Failure | undefined): boolean =>
  failure === SECURITY_FAILURES.keyStore ||
  failure === SECURITY_FAILURES.trustStore ||
  failure === SECURITY_FAILURES.anyStore;
