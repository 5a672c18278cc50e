// These load together on first use, so that `incidents` does not wait for their code.
export { clocks } from './clocks.ts';
export { correlate } from './correlate.ts';
export { detect } from './detect.ts';
export { merge } from './merge.ts';
export { nodes } from './nodes.ts';
export { records } from './records.ts';
export { report } from './report.ts';
export { sessionInLogs } from './sessionInLogs.ts';
export { sessions } from './sessions.ts';
