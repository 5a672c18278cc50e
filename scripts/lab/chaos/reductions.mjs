// The ways in which logs are collected badly. The chaos mode and the tests both use them.

/** @typedef {Record<string, string>} Files */

/** @param {string} path */
export const isServerLog = (path) => /(?:zookeeper|server|zk-\d)\.log$/.test(path);

/** The folder or file name that the files of one server share. @param {string} path */
const ownerOf = (path) => path.split(/[\\/]/)[0];

/** @param {Files} files */
const ownersIn = (files) => [...new Set(Object.keys(files).filter(isServerLog).map(ownerOf))];

/**
 * Changes the list of records in the server logs of some owners.
 * @param {Files} files @param {string[]} owners @param {(records: string[]) => string[]} change
 */
const withRecords = (files, owners, change) =>
  Object.fromEntries(
    Object.entries(files).map(([path, text]) => [
      path,
      isServerLog(path) && owners.includes(ownerOf(path))
        ? change(text.split(/^(?=\[?\d{4}-\d\d-\d\d)/m)).join('')
        : text,
    ]),
  );

/** @param {Files} files @param {string[]} owners */
const without = (files, owners) =>
  Object.fromEntries(Object.entries(files).filter(([path]) => !owners.includes(ownerOf(path))));

/** @param {string[]} records */
const warningsIn = (records) => records.filter((record) => /^.{0,50}\b(?:WARN|ERROR)\b/.test(record));

/**
 * Returns reduced copies of a recording, by their description.
 * @param {Files} files @param {number} seed chooses the servers, and where logs are cut
 * @returns {Record<string, Files>}
 */
export function reductionsOf(files, seed) {
  let state = seed * 7_919 + 104_729;
  const random = () => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647;
  const all = ownersIn(files);
  const one = all[Math.floor(random() * all.length)];
  const others = all.filter((owner) => owner !== one);
  const start = (records) => records.slice(0, 1 + random() * records.length);
  const end = (records) => records.slice(random() * records.length);
  return {
    [`without ${one}`]: without(files, [one]),
    [`only ${one}`]: without(files, others),
    [`${one} ends early`]: withRecords(files, [one], start),
    [`${one} at WARN`]: withRecords(files, [one], warningsIn),
    [`${one} begins late, without ${others[0]}`]: withRecords(without(files, [others[0]]), [one], end),
    'all end early': withRecords(files, all, start),
    'all begin late': withRecords(files, all, end),
    'all at WARN': withRecords(files, all, warningsIn),
  };
}
