/** The packed incidents that come with the extension, in `dist`. */
export const SAMPLE_INCIDENT = 'sample-incident.tar.zst';
export const TCPMON_INCIDENT = 'tcpmon-incident.tar.zst';
