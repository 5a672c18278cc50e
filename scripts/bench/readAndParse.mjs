/** A baseline: reads the files that are named, parses each record's header, and counts the records by class. */
import { createReadStream } from 'node:fs';

const HEADER = /^(\S+) (\S+),(\d+) \[myid:\d*\] - (\w+) +\[[^@\n]*:([\w$]+)@\d+\] - /gm;

const counts = new Map();
for (const path of process.argv.slice(2)) {
  let rest = '';
  for await (const chunk of createReadStream(path, 'latin1')) {
    const end = chunk.lastIndexOf('\n') + 1;
    for (const match of (rest + chunk.slice(0, end)).matchAll(HEADER))
      counts.set(match[5], (counts.get(match[5]) ?? 0) + 1);
    rest = chunk.slice(end);
  }
}
console.log(counts);
