export interface BrokersOptions {
  brokers?: number;
  hours: number;
  downHours: number;
  /** One of {@link FAILURES}. */
  failure?: string;
  layout?: 'kafka' | 'level-first';
  gzip?: boolean;
}

export const FAILURES: readonly string[];
export function writeBrokers(folder: string, options: BrokersOptions): number;
