// What the editor and `log-lens collect` agree on.

/** Whether ssh can only take a text for `[USER@]HOST`, also where its configuration passes that to a shell. */
export const isSshTarget = (text: string): boolean => /^(?:\w[\w.@-]{0,99}@)?[\w:][\w.:-]{0,199}$/.test(text);

/** Whether a text is a valid name of a namespace, pod or container. It is then neither a path nor an option. */
export const isKubernetesName = (text: string): boolean => /^[a-z\d][a-z\d.-]{0,252}$/.test(text);

export const isCollectRange = (text: string): boolean => /^[1-9]\d{0,4}[dhm]$/.test(text);

/** The variable in which the editor passes the arguments, as JSON in base64, so that nothing expands them. */
export const COLLECT_ARGUMENTS = 'LOG_LENS_COLLECT';

/** An empty file that starts the extension in a collected folder, whose archives can have any name. */
export const COLLECTION_MARKER = '.log-lens';
