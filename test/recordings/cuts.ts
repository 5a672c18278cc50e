import { oneOf, randomInt } from '../log/random.ts';
import { linesIn } from './collected.ts';

/** A record of a server, with the top of its stack trace. */
export interface CutRecord {
  readonly server: string;
  readonly time: number;
  readonly text: string;
}

/** Some records of one moment, as a person would quote them. */
export interface Cut {
  readonly records: readonly CutRecord[];
  readonly form: keyof typeof FORMS;
}

const DATE = /^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3} /;
const NOTABLE = / (?:WARN|ERROR) |Shutdown called|ELECTION TOOK|Refusing session|Detected pause/;
const MAX_RECORD_LINES = 6;
const NEAR_MS = 30_000;

/** Reads the records of each server log in a folder. */
export const serverRecordsIn = (folder: string): CutRecord[][] =>
  linesIn(folder, /zookeeper\.log$/).map(([server, lines]) =>
    lines
      .join('')
      .split(/^(?=\d{4}-\d\d-\d\d )/m)
      .filter((text) => DATE.test(text))
      .map((text) => ({
        server,
        time: Date.parse(`${text.slice(0, 23).replace(' ', 'T').replace(',', '.')}Z`),
        text: text
          .split(/(?<=\n)/)
          .filter((line, at) => at < MAX_RECORD_LINES || line.startsWith('Caused by'))
          .join(''),
      })),
  );

export const isNotable = ({ text }: CutRecord): boolean => NOTABLE.test(text);

/** Returns a key that is equal for the repeats of a message. */
export const templateOf = ({ text }: CutRecord): string => text.replaceAll(/0x[\da-f]+|\d+/g, '');

/** Picks a record so that a rare message is as likely as a flood. */
const pickByTemplate = (random: () => number, records: readonly CutRecord[]): CutRecord =>
  oneOf(random, oneOf(random, [...Map.groupBy(records, templateOf).values()]));

/** Cuts a warning and its neighbours from the logs: adjacent records, or other warnings, of one to three servers. */
export function cutFrom(logs: readonly CutRecord[][], random: () => number): Cut | undefined {
  const notable = logs.flat().filter(isNotable);
  if (notable.length === 0) return undefined;
  const pivot = pickByTemplate(random, notable);
  const near = notable.filter(({ time }) => Math.abs(time - pivot.time) <= NEAR_MS);
  const chosen = new Set([pivot]);
  for (let count = randomInt(random, 0, 4); count > 0; count--) chosen.add(pickByTemplate(random, near));
  const context = chosen.size === 1 ? 5 : oneOf(random, [0, 0, 2, 5]);
  const records = logs.flatMap((log) => {
    const places = [...chosen].map((record) => log.indexOf(record)).filter((at) => at >= 0);
    const [before, after] = [randomInt(random, 0, context), randomInt(random, 0, context)];
    return log.filter((_, at) => places.some((place) => place - before <= at && at <= place + after));
  });
  return { records, form: oneOf(random, Object.keys(FORMS) as Cut['form'][]) };
}

const joined = (records: readonly CutRecord[]): string => records.map(({ text }) => text).join('');

const FORMS = {
  'one server after another': joined,
  'in time order': (records) => joined(records.toSorted((a, b) => a.time - b.time)),
  'without dates': (records) => records.map(({ text }) => text.replace(DATE, '')).join(''),
  'in notes': (records) =>
    [...Map.groupBy(records, ({ server }) => server).values()]
      .map((own) => `One of the servers logged this:\n\n\`\`\`\n${joined(own)}\`\`\`\n`)
      .join('\n'),
} satisfies Record<string, (records: readonly CutRecord[]) => string>;

export const textOf = ({ records, form }: Cut): string => FORMS[form](records);
