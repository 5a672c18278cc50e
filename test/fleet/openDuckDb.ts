import { createRequire } from 'node:module';
import { join } from 'node:path';
import { npm } from '../support/npm.ts';

/** DuckDB is installed in a separate package, so that the rest of the project does not need its 70 MB. */
const PACKAGE_FOLDER = join(import.meta.dirname, 'duckdb');

/** The parts of `@duckdb/node-api` that the tests use. */
interface Connection {
  run(sql: string): Promise<unknown>;
  runAndReadAll(sql: string): Promise<{ getRowObjectsJson(): Record<string, unknown>[] }>;
  closeSync(): void;
}
interface Instance {
  connect(): Promise<Connection>;
  closeSync(): void;
}
interface Package {
  readonly DuckDBInstance: { create(path: string): Promise<Instance> };
}

/** An empty database in memory. */
export interface DuckDb {
  run(sql: string): Promise<unknown>;
  rows(sql: string): Promise<Record<string, unknown>[]>;
  close(): void;
}

/** Opens a database, after installing DuckDB if it is missing. */
export async function openDuckDb(): Promise<DuckDb> {
  // This is quick if the version in its package.json is already installed.
  npm(PACKAGE_FOLDER, 'install', '--no-save', '--ignore-scripts');
  const { DuckDBInstance } = createRequire(join(PACKAGE_FOLDER, 'package.json'))(
    '@duckdb/node-api',
  ) as Package;
  const instance = await DuckDBInstance.create(':memory:');
  const connection = await instance.connect();
  return {
    run: (sql) => connection.run(sql),
    rows: async (sql) => (await connection.runAndReadAll(sql)).getRowObjectsJson(),
    close: () => {
      connection.closeSync();
      instance.closeSync();
    },
  };
}
