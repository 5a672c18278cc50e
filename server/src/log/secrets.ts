import { hasCommandSecret, type KnownNames, maskCommands } from './commandSecrets.ts';
import { isPlainArgument } from './plainWords.ts';
import { isAboutSecret, isClassName, isSecretName, MASK } from './secretNames.ts';

export { MASK };

/** One way in which secrets are written. */
interface SecretForm {
  /** Matches the text before a secret. */
  readonly before: RegExp;
  /** Matches the secret, which starts where `before` ends. */
  readonly value: RegExp;
  /** `original` is the text before any form was applied. */
  readonly condition?: (before: RegExpExecArray, original: string) => boolean;
}

// A value never crosses a line end, or the ” that ends a quotation in one of our sentences. Its closing quote
// is optional, because long lines are cut before they are masked.
const QUOTED = String.raw`\\+"(?:(?!\\+")[^\n”]){1,1000}(?:\\+")?|"(?:\\.|[^"\\\n”])+"?|'(?:\\.|''|[^'\\\n”])+'?`;
const LIST = String.raw`\[[^\]\n”]{1,500}\](?![^\s,;)}”])|\[["'][^\]\n”]*`;
/** Up to the next unescaped space, without the punctuation that closes the text around it. */
const BARE = String.raw`(?:\\ |[^\s”])*[^\s”"'\`\\,;)\]}]`;

/** Python's bytes, in which kazoo logs the password of a session. */
const BYTES = String.raw`bytearray\(b(?:${QUOTED})\)?|b(?:${QUOTED})`;

/** A quoted value that was masked before, and that the next field follows without a space. */
const MASKED = String.raw`\*{3}(?=,\\{0,3}["'])`;

const VALUE = new RegExp(`${MASKED}|${BYTES}|${QUOTED}|${LIST}|(?:Bearer |Basic )?${BARE}`, 'y');
/**
 * A value that cannot be an ordinary word: it is quoted, or contains a digit, a symbol or an inner capital.
 */
const PASSWORD_LIKE_VALUE = new RegExp(
  String.raw`${QUOTED}|(?=[A-Za-z]{0,80}(?:[a-z][A-Z]|[\d!@#%^&*+=_]))(?![a-z]{0,40}=|[a-z]{1,40}\.[a-z])${BARE}`,
  'y',
);
/** The password of a `user:password` that may be quoted as a whole. */
const PASSWORD = new RegExp(
  String.raw`(?<='[^\s'"]{1,200})[^'\n”]{1,200}(?=')|(?<="[^\s'"]{1,200})[^"\n”]{1,200}(?=")|${QUOTED}|${BARE}`,
  'y',
);

/** Text that appears in place of a secret: an empty value, a status word, or a reference. */
const NO_SECRET = new RegExp(
  String.raw`(?:""|''|\\"\\"|["'<([]?(?:null|nil|none|true|false|empty|unset|undefined|hidden|redacted|EOF)["'>)\]]?` +
    String.raw`|yes|no|not|incorrect|invalid|wrong|missing|expired|required|unknown|<set(?= to the key)` +
    String.raw`|"?\$\{\w{1,80}\}"?|<[a-z_-]{0,30}(?:password|secret|token)>)(?=$|[\s”\`]|[.,;)\]}]{1,4}(?:$|[\s”"'])|[,;&]\w{1,40}=)`,
  'iy',
);

const NAME = String.raw`(?<![\w.$-])([\w.$-]{2,200})`;
const QUOTE = String.raw`(?:\\{0,3}["']|&quot;)`;
const USER = String.raw`(?!\d+:|sha\d+:)[\w.@/-]{1,100}:`;

const hasSecretName = ([, name = '']: RegExpExecArray): boolean => isSecretName(name);

const isNamedProperty = ([, name = '']: RegExpExecArray): boolean =>
  name.includes('.') && isSecretName(name) && !isClassName(name);

/** Whether `name=` or `name:` is followed by a secret. */
function isAssignment({ 0: before, 1: name = '', index, input }: RegExpExecArray): boolean {
  if (!isSecretName(name)) return false;
  const isColon = before.includes(':');
  const preceding = input.slice(Math.max(0, index - 2), index);
  // The end of a path, as in `/etc/passwd: Permission denied`.
  if (/[^\s/]\/$/.test(preceding)) return !isColon && /password$/i.test(name);
  const value = input.slice(index + before.length, index + before.length + 80);
  // An empty value before the next setting: `password= user=app`.
  if (/\S= $/.test(before) && /^[\w.-]+=[^\s=]/.test(value)) return false;
  // `PWD=/opt/zookeeper` is the working directory.
  if (name === 'PWD') return !value.startsWith('/');
  // A word of a sentence, as in `second pass: 12 ms`.
  if (name === 'pass' && isColon) return !/[a-z] $/.test(preceding);
  return !isColon || !isClassName(name);
}

/** How far from a value its setting or its user option may be, in characters. */
const MAX_CONTEXT = 200;

/** Returns the text before a match on its line, back to the last `boundary`. */
const textBefore = ({ index, input }: RegExpExecArray, boundary = /[\n“”]/): string =>
  input
    .slice(Math.max(0, index - MAX_CONTEXT), index)
    .split(boundary)
    .at(-1) ?? '';

const followsSecretName = (match: RegExpExecArray): boolean => isAboutSecret(textBefore(match));

const CHANGE = String.raw`(?:chang|updat|rotat|modif|replac|reconfigur|overrid|overwrit|switch|alter|(?:re)?set)[a-z]{0,5}`;
const HAS_CHANGE = new RegExp(String.raw`\b${CHANGE}\b`, 'i');
const ARROW = String.raw`(?:-{1,2}>|={1,2}>|→)`;
/** The first value of a change, once it is masked, or if there was none. */
const OLD_VALUE = String.raw`(?:\*{3}|""|''|\[\]|\b(?:null|nil|none|unset|empty|hidden|redacted))[\])>"']?`;

const isChangeOfSecret = (match: RegExpExecArray): boolean =>
  HAS_CHANGE.test(textBefore(match)) && followsSecretName(match);

/** Whether a value comes directly after the name of a secret, or after a verb such as `changed` that does. */
function isValueOfSecret(match: RegExpExecArray): boolean {
  const last = textBefore(match).split(' ').at(-1) ?? '';
  return HAS_CHANGE.test(last) ? followsSecretName(match) : isAboutSecret(last);
}

const COMMAND_END = /[\n“”|;]|&&/;
const USER_OPTION = /\s(?:-[uU](?! -)|-D ["']?\w{1,8}=|--?(?:[a-z]{1,20}-)?(?:user(?:name)?|login)\b)/;
/** The `-u` of these is a unit, or the account that runs another command. */
const NO_LOGIN =
  /\b(?:sudo|runuser|journalctl|systemd-run|(?:docker|podman) (?:run|exec|create))(?: -\S{1,80}(?: [^\s-]\S{0,80})?){0,12}/g;
/** What else follows `-p` or `-w`: another option, a path, a port or a process id. */
const NO_PASSWORD = String.raw`(?![\s/-]|(?:[\d.]{1,15}:){0,2}\d{1,5}(?:/\w{3})?(?![^\s”)]))`;

/** Whether the command around an option logs in as a user. */
function hasUserOption(match: RegExpExecArray): boolean {
  const [rest = ''] = match.input.slice(match.index, match.index + MAX_CONTEXT).split(COMMAND_END, 1);
  return USER_OPTION.test((textBefore(match, COMMAND_END) + rest).replaceAll(NO_LOGIN, ''));
}

const form = (before: string, value = VALUE, condition?: SecretForm['condition']): SecretForm => ({
  before: new RegExp(before, 'gi'),
  value,
  ...(condition && { condition }),
});

/** Builds the pattern for a flag that takes a password only in some programs, such as `-p` of mysql. */
const flagOf = (programs: string, flag: string): string =>
  String.raw`\b(?:${programs})(?: [^\n|;]{0,500}?)? ${flag}`;

const FORMS: readonly SecretForm[] = [
  // Must be first: in `secret=-----BEGIN …`, a later form would mask the header that identifies the key.
  form(String.raw`-BEGIN [A-Z ]{0,20}PRIVATE KEY-----`, /[^\n”-]+/y),
  // The first value of a change. In `password: changed from …`, the next form would mask the verb.
  form(String.raw`\bfrom(?: value)?[:= ] ?(?=[^\n]{1,200} (?:to\b|${ARROW}))`, VALUE, isChangeOfSecret),
  form(String.raw`(?<![,;]) (?=[^\s:=]{1,200}={0,2} ?${ARROW} ?[^\s./])`, VALUE, isValueOfSecret),
  // password=…, ZK_PASS:  …, "token" : …, 'secret' => …
  form(String.raw`${NAME}(?:${QUOTE}\]?)?[ \t]{0,80}(?:=>|:=|\\?[=:：]|%3D)[ \t]{0,80}`, VALUE, isAssignment),
  // A property in one of Kafka's Scala maps, or in ZooKeeper's "… set to …". A symbolic link has the same
  // arrow.
  form(String.raw`${NAME} (?:->|set to) (?![./])`, VALUE, isNamedProperty),
  // The other values of a change: old=… new=…, changed to …, … -> …, (was …).
  form(
    String.raw`\b(?:(?:old|new|previous|prev|current)(?:[ _-]?val(?:ue)?)?|before|after|(?:from|to)(?=["'=]))${QUOTE}? ?[:=] ?|\b(?:old|new|previous) value (?:is |was )?(?![:=]|is |was )`,
    VALUE,
    followsSecretName,
  ),
  form(String.raw`\b${CHANGE} to:? (?![./]|(?:the|an?|be|expire) )`, VALUE, followsSecretName),
  form(' (?:was|(?:is )?now) ', PASSWORD_LIKE_VALUE, isValueOfSecret),
  form(
    String.raw`(?<!\*)${OLD_VALUE}(?: ?${ARROW} ?|(?: ?\(|, )(?:was|previously|(?:is )?now):? )|\bto \*{3} \(?from `,
    VALUE,
    followsSecretName,
  ),
  form(
    String.raw`\b(?:from(?: value)?[:= ] ?[[(<"']?${OLD_VALUE},? to(?: value)?)[:= ] ?`,
    VALUE,
    followsSecretName,
  ),
  form(' to ', PASSWORD_LIKE_VALUE, (match) => isChangeOfSecret(match) && isValueOfSecret(match)),
  form(
    String.raw`(?:[从由](?= ?[!-~]{1,200} ?[修更变]?[改更新][为成])|[改更新][为成])[：:]? ?`,
    /[!-~]+/y,
    followsSecretName,
  ),
  // The name and the value as two fields, as in a pod's environment or Hadoop's XML.
  form(
    String.raw`\bname["']?[:=>] ?["']?([\w.-]{2,200})(?:["']|</name>)?[, ]{0,40}["'<]?value["']?[:=>] ?`,
    VALUE,
    hasSecretName,
  ),
  form(String.raw`<([\w.:-]{2,200})(?: [^<>\n]{1,200})?>(?! )`, /[^<\n”]+(?=<\/|…|$)/my, hasSecretName),
  form(String.raw`<\w{1,40} (?:key|name)="([\w.-]{2,200})">`, /[^<\n”]+/y, hasSecretName),
  form(String.raw`${NAME}\((?=["'])`, VALUE, hasSecretName),
  // The start script of Kafka images.
  form(String.raw`'([\w.-]{2,200})' with (?=')`, VALUE, hasSecretName),
  // Kafka takes the rest of a badly quoted password for a key.
  form(String.raw`Value not specified for key (?=')(?!'(?:username|password)')`),
  // --password …, -storepass …
  form(String.raw`(?<![\w-])--?(?!no-|ask-)([a-z][\w.-]{1,80}) {1,8}(?![ -])`, VALUE, hasSecretName),
  // The same in a list of arguments, as Ansible logs it.
  form(String.raw`["']--?(?!no-|ask-)([a-z][\w.-]{1,80})["'], ?(?=["'][^-])`, VALUE, hasSecretName),
  form(String.raw`-pass(?:in|out) pass:`),
  form(
    String.raw`${flagOf('curl', '(?:-[a-z]{0,6}u ?|--(?:proxy-)?user[ =])')}["']?[^\s:"']{0,100}:`,
    PASSWORD,
  ),
  // A password beside a user option, in any command.
  form(
    String.raw` (?:-u ?|--?(?:[a-z]{1,20}-)?(?:user(?:name)?|login)[ =])["']?(?!\d+:)[\w.@\\-]{1,100}[:%](?!//|\d{2,5}(?![^\s/,”]))`,
    PASSWORD,
    hasUserOption,
  ),
  form(String.raw` -[pw](?: {1,8}|=)${NO_PASSWORD}`, VALUE, hasUserOption),
  // In capitals, as the tools of management controllers have them, -P is never a port.
  form(String.raw` -U \S{1,100} -P (?!-)`, VALUE, ([options]) => / -U .* -P $/.test(options)),
  form(String.raw` -(?:p|a )(?!=)${NO_PASSWORD}`, PASSWORD_LIKE_VALUE, hasUserOption),
  form(flagOf('sshpass|(?:docker|podman|registry) login', '-p ?')),
  form(flagOf('mysql|mysqldump', '-p(?! )')),
  form(flagOf('redis-cli', '-a ')),
  form(flagOf('keytool', '-new ')),
  form(flagOf('ldap(?:search|add|modify|whoami)', '-w (?!-)')),
  form(flagOf(String.raw`kafka-delegation-tokens(?:\.sh)?`, '--hmac[ =]')),
  form(flagOf('cli_[ms]t', String.raw`(?:--ssl|-s) (?:[^\s,]{1,200},){3}`)),
  form(String.raw`\becho (?:-n )?(?=[^\n|]{1,200}\| ?kinit\b)`),
  form(String.raw`\bhtpasswd -(?:(?=\w{0,8}n)\w{0,8}b\w{0,8}|\w{0,8}b\w{0,8} \S{1,200}) \S{1,100} `),
  // HTTP headers.
  form(String.raw`\bauthorization["']?[:=] ?["']?(?:basic|bearer|negotiate|token|apikey) `),
  form(
    String.raw`\bauthorization["']?[:=] ?(?!["']?[a-z]{1,20} )|\b(?:bearer|basic) (?=[\w+/=.-]{8})`,
    PASSWORD_LIKE_VALUE,
  ),
  form(String.raw`\bauthorization: digest (?=\w{1,20}=)`, /[^\n”']+/y),
  form(String.raw`\bcookie: (?=[\w.-]{1,80}=)`, /[^\n”"']+/y),
  // The accounts of a JAAS file.
  form(String.raw`\buser_(?!(?:name|id|agent)\b)[\w.@-]{1,60} {0,8}= {0,8}(?=${QUOTE})`),
  form(String.raw` user_(?<=LoginModule [^\n;]{0,300})[\w.@-]{1,60}=`),
  form(String.raw`(?<![^\n])[ \t]{1,16}user_[\w.@-]{1,60}=(?=[a-z][\w.-]{0,100};)`),
  // The accounts of jmxremote.password. jmxremote.access lists the same names with their rights.
  form(
    String.raw`(?<![^\n“])(?:monitor|control)Role[ \t]{1,16}(?!read(?:only|write)\b)(?=\S{1,200}(?![^\r\n”]))`,
  ),
  // Kafka's SCRAM credentials, and the login of its Schema Registry.
  form(String.raw`\bstored_key=|,server_key=(?=[\w+/=*]{1,200},iterations=)`, /[\w+/=]+/y),
  form(String.raw`\bauth[._]user[._]info["']? ?[=:] ?["']?${USER}`, PASSWORD),
  // Kerberos keys in the debug output of the JDK and in klist -K, and the response of DIGEST-MD5.
  form(String.raw`\bkeyBytes \(hex dump\)= ?(?:0000: )?`, /[\dA-F]{2} [^\n”]+/y),
  form(String.raw`\((?:aes|des|arcfour|camellia)[\w-]{0,40}\) {1,4}\(0x`, /[\da-f]{16,}/y),
  form(String.raw`,response=`, /[\da-f]{32}\b/y),
  // Digest ids, which are user:password or user:hash.
  form(
    String.raw`digest(?:[\\"' ,:=]{1,8}(?:auth|id|credential))?[\\"' ,:=]{1,8}(?:[b(]["'])?${USER}`,
    PASSWORD,
  ),
  form(
    String.raw`(?:\bDigestAuthenticationProvider |\baddauth \w{1,20} |(?:\b|_)auth(?:${QUOTE})?[:=] ?["']?)(?!digest:)${USER}(?!//)`,
    PASSWORD,
  ),
  form(
    String.raw`\b(?:echo|printf) (?:-n )?["']?${USER}(?=[^\n|]{1,200}\| ?(?:openssl|base64|sha\d{1,3}sum)\b)`,
    PASSWORD,
  ),
  form(String.raw`<identity>${USER}`, /[^<\n”]+/y),
  // DigestAuthenticationProvider prints user:password->user:hash.
  form(String.raw`(?<![\w.@-])([\w.@-]{1,100}):(?=\S{1,200}->\1:[a-z\d+/]{27,86}=)`, /\S{1,200}(?=->)/y),
  // The hash is SHA-1, or has 256 bits with another digestAlg.
  form(String.raw`\w:(?<!sha-?256:|\bh1:)`, /[A-Za-z\d+/]{27}(?:[A-Za-z\d+/]{16})?=/y),
  // The bytes of user:password, as Curator's AuthInfo and ZooKeeper's AuthPacket print them.
  form(String.raw`\bscheme='digest', auth=\[`, /-?\d[\d, -]*/y),
  form(String.raw`'digest,#`, /[\da-f]+/y),
  // URLs. A port is not a password, and a truncated line may have lost the @.
  form(
    String.raw`://[^\s/:["']{0,100}:(?!\d{1,5}(?:[\s/,?"'”…]|$))`,
    /[^\s”"]{1,200}(?=@)|[^\s/”"]{1,200}(?=…)|[^\s/”"]{1,200}$/y,
  ),
  form(String.raw`://`, /[\w-]{20,200}(?=@)/y),
  form(String.raw`[?&](?:sig|(?:x-amz-|x-goog-)?signature)=`, /[\w%+/=-]{16,}/y),
  form(String.raw`jdbc:oracle:\w{1,8}:\w{1,60}/`, /[^\s@”]+/y),
  // Sentences in notes.
  form(String.raw`\bnew pass(?:word|phrase) is:? (?!(?:in|the|now|too|set) )`),
  form(
    String.raw`pass(?:word|wd|phrase)(?: (?:is|was|now|set|changed|reset|to)){0,3}:? (?!["']\W)`,
    PASSWORD_LIKE_VALUE,
  ),
  form(String.raw`(?:密码|口令)(?:[是为：:=]|改为|改成){1,2} ?`, /[!-~]+/y),
  // Recognisable without a name: private keys in the Base64 of Kubernetes, Jetty's passwords and JSON web
  // tokens.
  form(String.raw`\bLS0tLS1CRUdJTiB(?=QUklWQVRF|SU0EgUFJJVkFUR|FQyBQUklWQVRF|FTkNSWVBURUQg)`, /[\w+/=]+/y),
  form(String.raw`\bOBF:`, /[\da-z]{8,}/y),
  form(String.raw`\beyJ[\w-]{8,500}\.`, /[\w.-]+/y),
  // A failed request in hex, with the data of its znode.
  form(String.raw`Dumping request buffer[^:\n]{0,60}: `),
];

const SLASH = String.raw`(?:\\?/|%2F)`;
const REST_OF_URL = /[^\s”"'`<>]*[^\s”"'`<>\\.,:;)\]}]/y;
/** Slack, Teams, Discord, Google Chat and PagerDuty. Some clients log the path without the host. */
const WEBHOOKS = [
  String.raw`hooks\.slack(?:-gov)?\.com/(?:[a-z]{1,20}/)?|/services/(?=T[A-Z\d]{2,14}/B[A-Z\d]{2,14}/)`,
  String.raw`/webhookb2/|outlook\.office(?:365)?\.com/webhook/`,
  String.raw`discord(?:app)?\.com/api/(?:v\d\d?/)?webhooks/|/api/webhooks/(?=\d{15,20}/)`,
  String.raw`/v1/spaces/[\w-]{1,40}/messages\?(?=(?:key|token|threadKey)=)`,
  String.raw`events\.(?:eu\.)?pagerduty\.com/(?:integration|x-ere)/|/integration/(?=\w{32}/enqueue)`,
].join('|');

/** A word that may continue a value. It is no option, path, field, arrow or bracket. */
const LATER_WORD = String.raw`(?![-=→/|<>([{*“│…&]|PRIVATE KEY-|\S{1,20} \*{3}|\./|\S{1,200}=|\w{1,80}: )[^\s”]*[^\s”"'\`\\,;)\]}]`;

/** Whether a masked value is a secret's, had no quotation marks, and is no argument, which a space would end. */
function mayHaveLaterWords(match: RegExpExecArray, original: string): boolean {
  const [before, name = ''] = match;
  if (!isSecretName(name) || name.startsWith('-') || /(?:^| )--?[a-z]{1,20} $/.test(textBefore(match)))
    return false;
  const values = original.split(before).slice(1);
  return values.some((value) => !/^(?:b?\\{0,3}["']|\[|\*{3})/.test(value));
}

const isGenerated = ([, value = '']: RegExpExecArray): boolean => !isPlainArgument(value, true);

/** Message templates keep these secrets, because stored filters compare them. A new form belongs here. */
const FORMS_OUTSIDE_TEMPLATES: readonly SecretForm[] = [
  form(WEBHOOKS.replaceAll('/', SLASH), REST_OF_URL),
  // Any other webhook, unless the rest of its URL has only words, as that of Kubernetes has.
  form(
    String.raw`(?::${SLASH}{2}|\burl: (?=/))(?:[^\s"'?]{0,200}?${SLASH})?(?:hooks?\.[\w.:-]{1,100}|(?:incoming-?)?(?:web)?hooks?)${SLASH}(?=([\w/?=&%.*…\\-]{1,200}))`,
    REST_OF_URL,
    (match) => isGenerated(match) || match[1]?.startsWith(MASK) === true,
  ),
  form(String.raw`${SLASH}bot\d{6,12}:`, /[\w*…-]+/y),
  form(String.raw`\b(?:routing|integration|service)_key${QUOTE}? ?[:=] ?${QUOTE}?`, /[a-z\d]{32}\b/iy),
  // A token in place of a URL's user, in a line that was cut before the @.
  form(String.raw`://(?=([\w-]{6,200})…)`, /[\w-]+/y, isGenerated),
  // Vault's tokens. The older ones look like the abbreviated name of a logger.
  form(String.raw`(?<![a-z\d])hv[sbr]\.`, /(?=[\w-]{0,40}[A-Z])[\w…-]{4,}|\*{3}/y),
  form(
    String.raw`(?<![\w.$-])[sbr]\.(?=([a-z\d]{24}(?![\w$(])|AAAAAQ[\w-]{20}))`,
    /(?=\w{0,23}[A-Z])[\w-]+/y,
    isGenerated,
  ),
  // Red Hat's subscriptions, and the cookie of a session.
  form(String.raw`\bactivation[_-]?keys?=|--activation-?keys? (?!-)`),
  form(String.raw`\bcookie: ?${QUOTE}?(?=[\w.-]{1,80}=)|\b(?:JSESSIONID|PHPSESSID)=`, /[^\s”"'\\]+/y),
  // A database's address without a scheme, as Go writes it, and the password of an SQL account.
  form(String.raw`(?<![\w.@:/-])[\w.-]{1,100}:(?!//)`, /[^\s”]{1,200}(?=@(?:tcp[46]?|unix)\()/y),
  form(
    String.raw`\b(?:identified (?:with \w{1,60} )?(?:by|as)(?: password)?|with (?:encrypted )?password) (?!\\')`,
  ),
  // The later words of a value without quotation marks. It ends at the next field or option.
  form(
    String.raw`${NAME}(?:${QUOTE}\]?)?[ \t]{0,80}[=:][ \t]{0,80}(?=\*{3}[ \t])`,
    new RegExp(String.raw`\*{3}(?:[ \t]{1,8}${LATER_WORD}){1,40}`, 'y'),
    mayHaveLaterWords,
  ),
  // Solr's users with their passwords, from the first password on.
  form(
    String.raw`\bset-user${QUOTE}? ?[:=] ?\{ {0,8}(?:${QUOTE}?[\w.@-]{1,100}${QUOTE}? ?[:=] ?)?`,
    /(?=[\\"'])[^\n”]{3,2000}?(?=(?<=["'] {0,8})\}|[\n”]|$)|[^}\n”]+/y,
  ),
];
const ALL_FORMS: readonly SecretForm[] = [...FORMS, ...FORMS_OUTSIDE_TEMPLATES];

/** Applies each form in turn, and counts the secrets that were masked. */
function maskAndCount(
  original: string,
  forms = ALL_FORMS,
): { readonly text: string; readonly count: number } {
  let text = original;
  let count = 0;
  for (const { before, value, condition } of forms) {
    let result = '';
    let copied = 0;
    before.lastIndex = 0;
    for (let match; (match = before.exec(text));) {
      const start = before.lastIndex;
      NO_SECRET.lastIndex = value.lastIndex = start;
      if (condition?.(match, original) === false || NO_SECRET.test(text) || !value.test(text)) continue;
      result += text.slice(copied, start) + MASK;
      copied = before.lastIndex = value.lastIndex;
      count++;
    }
    text = result + text.slice(copied);
  }
  return { text, count };
}

/**
 * Masks passwords, tokens and request dumps in a text. It cannot recognise every secret. Most are found by
 * the name before them, such as `password=`, so call it before such names are changed or removed.
 */
export const maskSecrets = (text: string): string => maskSecretsExcept(undefined, text);

/** Like {@link maskSecrets}, but some names stay readable among the arguments of a command. */
export const maskSecretsExcept = (names: KnownNames | undefined, text: string): string =>
  maskCommands(maskAndCount(text).text, names);

/** Like {@link maskSecrets}, but leaves the other arguments of a command. */
export const maskWrittenSecrets = (text: string): string => maskAndCount(text).text;

/** Masks only the {@link FORMS}. For message templates, which stored filters compare, so they must not change. */
export const maskNamedSecrets = (text: string): string => maskAndCount(text, FORMS).text;

/** A secret in a message template, in which `…` has replaced its name. */
const MASKED_IN_TEMPLATE = /…[=:] ?\*{3}(?!\*)/;

/** Whether a text contains a secret, even one that is already masked. */
export const hasSecret = (text: string): boolean =>
  maskAndCount(text).count > 0 || MASKED_IN_TEMPLATE.test(text) || hasCommandSecret(text);
