'use strict';

const fs = require('node:fs');
const path = require('node:path');

const root = path.resolve(module.path, '../../..');

/** The sample incident, and the made-up hour that has tcpmon's exports. */
module.exports = {
  ...sampleIn('samples/recorded/incident', 'zk-5/zookeeper.log'),
  tcpmon: sampleIn('samples/incident', 'zk-9-node-143/zookeeper.log'),
};

/** A folder, its leader's log, and where that says that it heard nothing from a follower: line and column count from 1. */
function sampleIn(name, leaderLog) {
  const folder = path.join(root, name);
  const log = path.join(folder, leaderLog);
  return { folder, log, ...placeOf(' Read timed out', fs.readFileSync(log, 'utf8')) };
}

function placeOf(words, text) {
  const before = text.slice(0, text.indexOf(words)).split('\n');
  return { line: before.length, column: before.at(-1).length + 1 };
}
