/** An answer that the logs may leave open. */
export type Known = 'yes' | 'no' | 'unknown';
