import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { explainTrialStart } from '../../scripts/lab/requirements.mjs';

const USAGE = 'Usage: ZooKeeperServerMain configfile | port datadir [ticktime] [maxcnxns]';

describe("the lab's check of a class path", () => {
  it('says that there is no logger', () =>
    assert.match(
      explainTrialStart(`SLF4J: Defaulting to no-operation (NOP) logger implementation\n${USAGE}`) ?? '',
      /^The class path has no logger/,
    ));

  it('names a class without which the server does not start', () =>
    assert.equal(
      explainTrialStart('Caused by: java.lang.ClassNotFoundException: org.slf4j.LoggerFactory'),
      'The class path lacks org.slf4j.LoggerFactory.',
    ));

  it('accepts a logger that is not configured yet', () =>
    assert.equal(explainTrialStart(`log4j:WARN No appenders could be found\n${USAGE}`), undefined));
});
