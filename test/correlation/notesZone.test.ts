import { timeInNotes } from '../../server/src/correlation/timeInNotes.ts';
import { table } from '../support/table.ts';

const timeWith =
  (reach: 'dated' | 'line' | 'above') =>
  (notes: string): string =>
    timeInNotes(notes.split('\n'), reach) ?? 'none';
const ENTRY = '\n- 2026-03-02 09:40 paged';
const IN_BERLIN = '2026-03-02 09:40 Europe/Berlin';

table('notes state their time zone', timeWith('above'), [
  ...[
    'All times are in',
    'all timestamps below',
    'All timestamp',
    'Times are',
    'Times are in',
    'The times in',
    '**Timezone:**',
    '- Time zone:',
  ].map((words) => [`with "${words}"`, `${words} Europe/Berlin${ENTRY}`, IN_BERLIN] as const),
  ...['| Time (', 'Timeline(', '时间(', '时间线 ('].map(
    (words) => [`with "${words}"`, `${words}Europe/Berlin)${ENTRY}`, IN_BERLIN] as const,
  ),
  ['as an offset', `All times +08:00${ENTRY}`, '2026-03-02 09:40 +08:00'],
  ['last before the line', `All times are UTC\nAll times are Europe/Berlin${ENTRY}`, IN_BERLIN],
  [
    "not with a server's time zone",
    `The server has the time zone: Europe/Berlin${ENTRY}`,
    '2026-03-02 09:40',
  ],
  [
    'not for a time that has its own',
    'All times are Europe/Berlin\n2026-03-02 09:40 UTC paged',
    '2026-03-02 09:40 UTC',
  ],
  [
    'not for a time with milliseconds',
    'All times are Europe/Berlin\n2026-03-02 09:40:01,250 WARN failed',
    '2026-03-02 09:40:01,250',
  ],
  ['not inside a fence', `All times are Europe/Berlin\n  ~~~${ENTRY}`, '2026-03-02 09:40'],
  [
    'also after a fence within a sentence',
    `All times are Europe/Berlin\nUse \`\`\` for logs${ENTRY}`,
    IN_BERLIN,
  ],
]);

table('a line of notes without a date', timeWith('above'), [
  ['has the time that it begins with', '- Then at 9:40 we were paged', '9:40'],
  ['has that time with its seconds', '- 09:40:15 paged', '09:40:15'],
  ['has no time after a number', '- On the 2nd at 09:40 we were paged', 'none'],
  ['has no time in an address', '- see zk1:21 and 10.0.0.1:2181', 'none'],
  ["has no log's time without its date", '09:40:15,250 WARN failed', 'none'],
  ['has the timestamp above it', `${ENTRY}\n  and restarted zk1:2181`, '2026-03-02 09:40'],
  ['has none from above a fence', `${ENTRY}\n~~~\nrestarted`, 'none'],
  ['has none from above another time', `${ENTRY}\nat 9:55 it failed again\nrestarted`, 'none'],
  ['has none from far above', ENTRY + '\nand so on'.repeat(200), 'none'],
]);

table('a line in a quoted record', timeWith('dated'), [
  ['has no time alone', '- 09:40 paged', 'none'],
  ['keeps the time zone of its log', `All times are Europe/Berlin${ENTRY}`, '2026-03-02 09:40'],
]);

table('a line beside quoted records', timeWith('line'), [
  ['takes no time from above', `${ENTRY}\nrestarted`, 'none'],
]);
