export interface PropertyNames {
  /** Its names in all releases. `npm run releases` fails if a release has none of them. */
  readonly names: readonly string[];
  /** The first release that logs it. */
  readonly since?: string;
}

/** The properties in `Server environment:` that the engine reads. */
export const LOGGED_PROPERTIES = {
  host: { names: ['host.name'] },
  java: { names: ['java.version'] },
  classPath: { names: ['java.class.path'] },
  system: { names: ['os.name'] },
  workingDirectory: { names: ['user.dir'] },
  maxHeap: { names: ['os.memory.max', 'jvm.memory.max'], since: '3.5.0' },
} satisfies Record<string, PropertyNames>;

export type LoggedProperty = keyof typeof LOGGED_PROPERTIES;

/** Whether a name in a log is that of a property. */
export const isProperty = (name: unknown, property: LoggedProperty): boolean =>
  LOGGED_PROPERTIES[property].names.includes(String(name));
