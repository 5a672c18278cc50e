/** What stands in the place of a secret. */
export const MASK = '***';

/** A name with one of these anywhere in it holds a secret, unless it ends in a word of {@link DESCRIPTIVE}. */
const SECRET_WORD = /passw(?:or)?d|passphrase|secret|token(?!iz|is)/i;

/** Words that mean a secret only at the end of a name: `ZK_PASS` and `api_key`, but not `bypass` or `keyStore`. */
const SECRET_ENDING =
  /(?:^| )(?:(?:store|key|keystore|truststore|srcstore|deststore|srckey|destkey|ssh)?pass|pwd?|credentials?|(?:api|access|private|account|license|auth|encryption|signing|master|keystore|props) ?key|auth payload)$/;

/** Last words of a name that is about a secret but does not hold it: `secretName`, `passwordPath`, `tokenCount`. */
const DESCRIPTIVE = new Set(
  `age algorithm cache callback class count dir directory enabled encoder endpoint error exception expiration expires
  expiry factory file filename format handler id interval issuer kind length lifetime limit location manager mode ms
  name names namespace num path policy prompt provider ref renewer required seconds service size source stdin store
  time timeout ttl type uri url user username util utils version`.split(/\s+/),
);

/** `org.apache.hadoop.security.token.SecretManager$InvalidToken`. */
const JAVA_CLASS = /^(?:[a-z]\w*\.){3,}[A-Z][\w$]*$/;

/** Whether a setting, variable, field or flag with this name holds a secret. */
export function isSecretName(name: string): boolean {
  const words = name
    .replaceAll(/(?<=[a-z])(?=[A-Z])/g, ' ')
    .toLowerCase()
    .match(/[a-z]+/g);
  if (!words) return false;
  if (SECRET_ENDING.test(words.slice(-2).join(' '))) return true;
  return SECRET_WORD.test(name) && !DESCRIPTIVE.has(words.at(-1) ?? '');
}

/** How many words before a value may name its setting. */
const MAX_SUBJECT_WORDS = 10;

/** Whether the last setting that a text names holds a secret, as in `the password of admin was changed`. */
export function isAboutSecret(text: string): boolean {
  const words = (text.match(/[a-z][\w.$-]*|密码|口令/gi) ?? []).slice(-MAX_SUBJECT_WORDS);
  for (let at = words.length - 1; at >= 0; at--) {
    const [previous = '', word = '', next = ''] = [words[at - 1], words[at], words[at + 1]];
    if (/^(?:密码|口令)$/.test(word)) return true;
    if (isSecretName(word) && !isClassName(word) && !/^(?:PWD|pass)$/.test(word))
      return next === 'user' || !DESCRIPTIVE.has(next);
    const isOtherSetting = /\w[._]\w/.test(word) && !/^(?:old|new|prev)/i.test(word);
    if (isOtherSetting && !/^(?:for|of|user|by|in|on)$/.test(previous)) return false;
  }
  return false;
}

/** Whether a name before a colon is that of a logger or an exception, so that a message follows it. */
export const isClassName = (name: string): boolean => JAVA_CLASS.test(name);
