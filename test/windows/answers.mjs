// Usage: node answers.mjs FOLDER OUTPUT. Writes this system's answers about the logs in FOLDER as JSON.
import fs from 'node:fs';
import path from 'node:path';
import { commandAnswers } from './commands.mjs';
import { editorAnswers } from './editor.mjs';

const [folder, output] = process.argv.slice(2);
const temporary = `${output}.tmp`;
fs.mkdirSync(temporary);
Object.assign(process.env, {
  TZ: 'America/New_York',
  LC_ALL: 'C.UTF-8',
  LOG_LENS_CACHE: `${output}.cache`,
  TMPDIR: temporary,
  TEMP: temporary,
});

const answers = { ...commandAnswers(folder), ...(await editorAnswers(folder)) };
answers['no temporary file is left'] = { error: fs.readdirSync(temporary)[0] };

/** What precedes the folder's name in paths, URIs and links. It differs between the systems. */
const parent = path.dirname(folder);
const PARENTS =
  process.platform === 'win32'
    ? ['/c%3A', '/C:', '%2Fc%253A', '%2Fc%5Cu00253A', '%252Fc%25253A', /\bc:(?=\/)/gi]
    : [parent, encodeURIComponent(parent), encodeURIComponent(encodeURIComponent(parent))];

/** Removes the drive and the kind of slash, and splits a text into lines for a readable difference. */
function comparable(_, value) {
  if (typeof value !== 'string') return value;
  const text = PARENTS.reduce((rest, start) => rest.replaceAll(start, ''), value.replace(/\\+/g, '/'));
  return text.includes('\n') ? text.split('\n') : text;
}

fs.writeFileSync(output, JSON.stringify(answers, comparable));
