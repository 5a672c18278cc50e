// Tests the advice for one fault: starts an ensemble, injects the fault, follows the advice of log-lens, and
// checks that the ensemble recovers.
import { join } from 'node:path';
import { checkMarkers, checkOutages, checkServing, describeCauseAfterRepair, findGaps } from './checks.mjs';
import { diagnose, mainCause } from './diagnose.mjs';
import { Ensemble } from './ensemble.mjs';
import { followAdvice } from './followAdvice.mjs';
import { KafkaCluster } from './kafka/cluster.mjs';
import { judgeRecording } from './kafka/recording.mjs';
import { SecuredSite } from './secured/site.mjs';
import { poll, sleep } from './wait.mjs';
import { Workload } from './workload.mjs';

/**
 * @typedef {object} Lab The ensemble and its client, which faults and steps act on.
 * @property {Ensemble} ensemble
 * @property {Workload} workload
 * @property {KafkaCluster} [kafka]
 * @property {SecuredSite} [site]
 * @typedef {{ fault: string, cause?: string, longestGapMs?: number, causeAfterRepair?: string, failures: string[] }} Result
 */

/** The number of znodes that are created before the fault, and must survive the repair. */
const MARKERS = 50;
/** How long to wait for the expected cause. Some are reported only once the fault has lasted a while. */
const DIAGNOSIS_SECONDS = 40;

/**
 * @param {import('./faults/index.mjs').Fault} fault
 * @param {import('./runFaults.mjs').Plan} plan
 * @returns {Promise<Result>}
 */
export async function runFault(fault, { installation, kafkaJars, folder, keepFolder }) {
  const logs = join(keepFolder ?? folder, fault.name);
  const ensemble = new Ensemble(fault.servers ?? 3, join(folder, 'hosts'), logs);
  const lab = {
    ensemble,
    workload: new Workload(),
    kafka: fault.kafka && new KafkaCluster(ensemble),
    site: fault.isSecured && new SecuredSite(ensemble),
  };
  /** @type {Result} */
  const result = { fault: fault.name, failures: [] };
  try {
    await ensemble.create(installation);
    // The AdminServer slows down a start, and Kafka's distribution turns it off.
    if (fault.kafka) for (const server of ensemble.servers) server.set('admin.enableServer', 'false');
    await fault.prepare?.(lab);
    await ensemble.start();
    await lab.workload.createMarkers(ensemble.server(1), MARKERS);
    await lab.kafka?.start(kafkaJars);
    lab.workload.start(ensemble.servers);
    await fault.provoke(lab);
    const { cause, answer } = await findCause(fault, ensemble, join(logs, 'before'));
    result.cause = cause?.id;
    if (cause?.id !== fault.cause) result.failures.push(`The cause is ${fault.cause}`);
    const flaw = cause && fault.checkAnswer?.(answer);
    if (flaw) result.failures.push(flaw);
    await fault.afterCollection?.(lab);
    if (cause) await followAndCheck(cause, fault, lab, result);
    result.causeAfterRepair = describeCauseAfterRepair(
      await diagnose(ensemble, join(logs, 'after')),
      fault.cause,
    );
    if (fault.kafka) result.failures.push(...(await judgeRecording(logs, fault)).failures);
  } catch (error) {
    result.failures.push(`The lab failed: ${error.message}`);
    if (keepFolder) ensemble.collect(join(logs, 'after'));
  } finally {
    await lab.workload.stop();
    await ensemble.destroy();
  }
  return result;
}

/** @param {import('./faults/index.mjs').Fault} fault @param {Ensemble} ensemble @param {string} folder */
async function findCause(fault, ensemble, folder) {
  let answer;
  let cause;
  await poll(async () => {
    await sleep(cause ? 4000 : 1500);
    answer = await diagnose(ensemble, folder);
    cause = (fault.chooseCause ?? mainCause)(answer);
    return cause?.id === fault.cause;
  }, DIAGNOSIS_SECONDS);
  return { cause, answer };
}

/**
 * @param {import('./diagnose.mjs').Cause} cause
 * @param {import('./faults/index.mjs').Fault} fault
 * @param {Lab} lab
 * @param {Result} result
 */
async function followAndCheck(cause, fault, lab, result) {
  const { ensemble, workload } = lab;
  const failures = [];
  const { startedSteps, failure } = await followAdvice(cause, lab, fault.handlers ?? []);
  if (lab.site && cause.steps?.some(({ risk }) => risk === 'security'))
    failures.push('The advice weakens security');
  if (failure) failures.push(failure);
  else failures.push(...(await checkServing(ensemble)));
  if (failures.length === 0) {
    failures.push(...(await checkMarkers(ensemble, workload)));
    if (lab.kafka) failures.push(...(await lab.kafka.check()));
    const problem = await fault.checkRepaired?.(lab);
    if (problem) failures.push(problem);
  }
  const gaps = findGaps(workload.writes, startedSteps, Date.now());
  result.failures.push(...failures, ...checkOutages(gaps));
  if (gaps.length > 0) result.longestGapMs = Math.max(...gaps.map(({ ms }) => ms));
}
