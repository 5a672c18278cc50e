/** The sample archives in `dist`. */
export const SAMPLE_INCIDENT = 'sample-incident.tar.zst';
export const TCPMON_INCIDENT = 'tcpmon-incident.tar.zst';
