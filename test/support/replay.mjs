import fs from 'node:fs';
import path from 'node:path';

/** Writes the text logs of a recording into growing files. The recording must be within one hour. */
export class Replay {
  /** The lines that are not written yet, with their minute and second, by the path of their new file. */
  #unwritten = new Map();
  #rotations = 0;

  constructor(recording, pathOf) {
    const names = fs.readdirSync(recording, { recursive: true }).filter((name) => name.endsWith('.log'));
    for (const name of names.sort()) {
      let time = '00:00';
      const lines = fs.readFileSync(path.join(recording, name), 'utf8').split(/(?<=\n)/);
      const timed = lines.map((text) => {
        time = /^\[?[\d-]{10}[ T]\d\d:(\d\d:\d\d)/.exec(text)?.[1] ?? time;
        return { text, time };
      });
      this.#unwritten.set(pathOf(name.replaceAll(path.sep, '/')), timed);
    }
  }

  /** Appends the lines up to `MM:SS`, and the first characters of each next line. Returns whether there were any. */
  until(time, characters = 0) {
    let hasGrown = false;
    for (const [file, lines] of this.#unwritten) {
      const due = lines.splice(0, lines.findLastIndex((line) => line.time <= time) + 1);
      if (due.length === 0) continue;
      const begun = lines[0]?.text.slice(0, characters) ?? '';
      if (lines[0]) lines[0].text = lines[0].text.slice(begun.length);
      fs.mkdirSync(path.dirname(file), { recursive: true });
      fs.appendFileSync(file, due.map(({ text }) => text).join('') + begun);
      hasGrown = true;
    }
    return hasGrown;
  }

  /** Rotates a log as a logger does, or as logrotate's `copytruncate`. */
  rotate(file, truncates = false) {
    (truncates ? fs.copyFileSync : fs.renameSync)(file, `${file}.${++this.#rotations}`);
    fs.writeFileSync(file, '');
  }
}
