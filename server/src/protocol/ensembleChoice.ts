/**
 * Selects the ensemble to draw: the one named `ensemble`, or else the one that the log `uri` belongs to, or
 * else the first.
 */
export interface EnsembleChoice {
  ensemble?: string | undefined;
  uri?: string | undefined;
}

export interface ChosenEnsemble {
  /** Present only if the logs come from several ensembles: their names, and which one is shown. */
  ensembles?: { all: string[]; shown: string };
}
