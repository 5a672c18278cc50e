// Puts random markers under random keys into JVM arguments, zoo.cfg, logging configurations and crash reports.
// No marker may leave the host, and what the engine reads must arrive.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { writeFiles } from './fileChecks.mjs';
import { membersWith, readMembers } from './members.mjs';

const SEEDS = (process.env.SEEDS ?? '1,2,3,4,5,6').split(',');
const MAIN = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';
const PATTERN = "%d{yyyy-MM-dd'T'HH:mm:ss} [myid:%X{myid}] %-5p %C#%M - %m%n";
const ROUNDS = 3;
/** The parts of keys, some of which are also in known ones. */
const KEY_WORDS = [
  'acme',
  'ssl',
  'admin',
  'server',
  'log',
  'Port',
  'Limit',
  'url',
  'pin',
  'Store',
  'header',
  'id',
];

/** Draws keys and values, and remembers the marker in each value. */
class Secrets {
  /** @type {string[]} */
  markers = [];
  #count = 0;

  /** @param {string} seed */
  constructor(seed) {
    this.seed = seed;
  }

  #bytes() {
    return createHash('sha256')
      .update(`${this.seed}/${this.#count++}`)
      .digest();
  }

  #oneOf(all) {
    return all[this.#bytes()[0] % all.length];
  }

  #key() {
    const random = `k${this.#bytes().toString('hex', 0, 2)}`;
    const words = [this.#oneOf(KEY_WORDS), this.#oneOf(KEY_WORDS)].toSpliced(
      this.#oneOf([0, 1, 2]),
      0,
      random,
    );
    return words.join(this.#oneOf(['.', '', '_', '-']));
  }

  #value() {
    const bytes = this.#bytes();
    const marker = this.#oneOf([`m${bytes.toString('hex', 0, 8)}`, `9${bytes.readUIntBE(0, 6)}`]);
    this.markers.push(marker);
    const forms = [
      marker,
      marker,
      `two ${marker} words`,
      `/${marker}/a.log`,
      `${marker}==`,
      `a%d0${marker}`,
      `team=${marker},b=c`,
      `jdbc:oracle:thin:app/${marker}@db:1521:logs`,
      `https://example.test/in?file=${marker}/b&key=${marker}`,
    ];
    return this.#oneOf(forms);
  }

  /** Fills each form several times. `KEY` and `VALUE` stand for new ones. @param {string[]} forms @returns {string[]} */
  fill(...forms) {
    const fillOne = (form) =>
      form.replaceAll(/KEY|VALUE/g, (word) => (word === 'KEY' ? this.#key() : this.#value()));
    return forms.flatMap((form) => Array.from({ length: ROUNDS }, () => fillOne(form)));
  }
}

/**
 * For each syntax: the lines with the log's path and pattern, and the forms of other lines.
 * @type {Record<string, [string, string[]]>}
 */
const LOGGING = {
  'log4j.properties': [
    `log4j.appender.R.File=\${dir}/a.log\nlog4j.appender.R.layout.ConversionPattern=${PATTERN}`,
    ['log4j.appender.KEY=VALUE', 'KEY : VALUE', '#KEY=VALUE', 'KEY=a\\\n  VALUE'],
  ],
  'logback.xml': [
    `<KEY>VALUE</KEY><file>\${dir}/a.log</file><KEY>VALUE</KEY><pattern>${PATTERN}</pattern><KEY>VALUE</KEY>`,
    ['<KEY>VALUE</KEY>', '<KEY>\n  VALUE\n</KEY>', '<property name="KEY" value="VALUE"/>', '<!-- VALUE -->'],
  ],
  'log4j2.xml': [
    `<File KEY="VALUE" fileName="\${dir}/a.log" KEY='VALUE'><Layout KEY="VALUE" pattern="${PATTERN}" KEY="VALUE"/>`,
    ['<Http KEY="VALUE"/>', '  KEY="VALUE"', '<Property name="KEY">VALUE</Property>'],
  ],
  'log4j2.json': [
    `{"KEY":"VALUE","fileName":"\${dir}/a.log","KEY":"VALUE","layout":{"pattern":"${PATTERN}"},"KEY":"VALUE"}`,
    ['  "KEY": "VALUE",', '{"KEY": ["VALUE"]}'],
  ],
  'log4j2.yaml': [
    `  fileName: \${dir}/a.log # VALUE\n  layout: {KEY: 'VALUE', pattern: "${PATTERN}", KEY: VALUE}`,
    ['  KEY: VALUE', "  - KEY: 'VALUE'", '  KEY: |\n    VALUE'],
  ],
  'logback.groovy': [
    `KEY = "VALUE"; file = "\${dir}/a.log"\nencoder(Encoder) { KEY = 'VALUE'; pattern = "${PATTERN}"; KEY = "VALUE" }`,
    ['  KEY = "VALUE"', "def KEY = 'VALUE'", 'KEY("VALUE")', '// VALUE'],
  ],
};

const KNOWN_SETTINGS = ['tickTime=2000', 'server.1=zk1:2888:3888', 'snapCount : 50000'];
const SETTINGS = [
  'KEY=VALUE',
  ' KEY : VALUE',
  'KEY VALUE',
  '# VALUE',
  'KEY=a\\\n  dataDir=VALUE',
  'KEY=VALUE\r',
];
const ARGUMENTS = [
  '-DKEY=VALUE',
  '-Dzookeeper.KEY=VALUE',
  '-javaagent:/a.jar=KEY=VALUE',
  '-XX:OnError=send VALUE',
  '--KEY=VALUE',
];

/** @param {Secrets} secrets @returns {string} */
function crashReport(secrets) {
  const words = () => secrets.fill(...ARGUMENTS).join(' ');
  return [
    '#\n# A fatal error has been detected by the Java Runtime Environment:\n#\n#  SIGSEGV (0xb) at pc=0x1\n#\n',
    '---------------  S U M M A R Y ------------\n',
    `Command Line: -Xmx64m ${words()} ${MAIN} zoo.cfg ${words()}\n`,
    'Native frames: (J=compiled Java code)\nC  [libc.so.6+0x1]\n',
    'Register to memory mapping:',
    ...secrets.fill(' - string: "VALUE"', 'Event: 0.1 Exception <a KEY: VALUE>'),
    `jvm_args: ${words()}\njava_command: ${MAIN} zoo.cfg ${words()}\n\n[Global flags]`,
    ...secrets.fill('ccstrlist KEY = VALUE {product}'),
    '\nEnvironment Variables:',
    ...secrets.fill('KEY=VALUE', 'KEY=a\n\n# VALUE'),
  ].join('\n');
}

/** @param {Secrets} secrets @returns {string} */
function javacore(secrets) {
  return [
    '0SECTION       TITLE subcomponent dump routine',
    `1CICMDLINE     java ${secrets.fill(...ARGUMENTS).join(' ')}`,
    ...secrets.fill(...ARGUMENTS).map((word) => `2CIUSERARG               ${word}`),
    ...secrets.fill('2CIENVVAR      KEY=VALUE', '2CIENVVAR      KEY=a\nVALUE'),
    '3XMTHREADINFO      "main" J9VMThread:0x1',
  ].join('\n');
}

/** Writes the files of one server. @returns {string[]} its arguments */
function writeServer(server, folder, secrets) {
  const write = (name, text) => writeFiles(server, folder, [name], `${text}\n`);
  for (const [name, [known, others]] of Object.entries(LOGGING))
    write(name, secrets.fill(...others, known, ...others).join('\n'));
  write('zoo.cfg', [...KNOWN_SETTINGS, ...secrets.fill(...SETTINGS)].join('\n'));
  write('zoo.cfg.dynamic.100000000', [KNOWN_SETTINGS[1], ...secrets.fill(...SETTINGS)].join('\n'));
  for (const name of ['hs_err_pid7.log', 'added/crash-7.log']) write(name, crashReport(secrets));
  for (const name of ['javacore.20240131.101010.7.0001.txt', 'threads.txt'])
    write(`added/${name}`, javacore(secrets));
  return [
    '-Xmx64m',
    ...Object.keys(LOGGING).map((name) => `-Dlog4j.configurationFile=${folder}/${name}`),
    ...secrets.fill(...ARGUMENTS, '-DKEY=a\n-Xloggc:VALUE'),
    MAIN,
    `${folder}/zoo.cfg`,
    ...secrets.fill('VALUE'),
  ];
}

/** @type {typeof import('./checks.mjs').checks[string]} */
export async function knownParts(operator, ensemble) {
  const server = ensemble.server(2);
  let total = 0;
  for (const seed of SEEDS) {
    const folder = `/srv/known-${seed}`;
    const secrets = new Secrets(seed);
    const words = writeServer(server, folder, secrets).map((word) => `'${word}'`);
    const pid = await server.runOrThrow(
      `cd ${folder}; (exec -a java perl -e 'sleep 300' -- ${words.join(' ')}) &>/dev/null & echo $!`,
    );
    await operator.output(`log-lens collect zk2 --sudo --add ${folder}/added --output known-${seed}`);
    await operator.output(`log-lens collect zk2 --sudo --add ${folder}/log4j2.json --output named-${seed}`);
    await server.run(`kill ${pid}`);
    const members = readMembers(operator, `known-${seed}/zk2.tar.gz`);
    const leaks = secrets.markers.flatMap((marker) =>
      membersWith(members, marker).map((path) => `${marker} in ${path}`),
    );
    assert.deepEqual(leaks, [], `seed ${seed}`);

    const assertHas = (path, text) =>
      assert.ok(members.get(path)?.includes(text), `${path} lacks ${text}: ${members.get(path)}`);
    for (const name of Object.keys(LOGGING))
      for (const text of [`\npattern=${PATTERN}\n`, '=${dir}/a.log']) assertHas(`${folder}/${name}`, text);
    assertHas(`${folder}/zoo.cfg`, KNOWN_SETTINGS.join('\n'));
    for (const text of ['\n-Xmx64m\n', '\n-XX:OnError=***\n', `\n${MAIN}\n${folder}/zoo.cfg\n`])
      assertHas(`/jvm-${pid}.args`, text);
    for (const name of ['hs_err_pid7.log', 'added/crash-7.log'])
      for (const text of ['#  SIGSEGV', 'Command Line: -Xmx64m', `${MAIN} zoo.cfg`, '[libc.so.6'])
        assertHas(`${folder}/${name}`, text);
    assertHas(`${folder}/added/threads.txt`, '"main"');

    const named = readMembers(operator, `named-${seed}/zk2.tar.gz`);
    assert.equal(named.get(`${folder}/log4j2.json`), server.read(`${folder}/log4j2.json`));
    total += secrets.markers.length;
  }
  return `passed, ${total} markers of ${SEEDS.length} seeds`;
}
