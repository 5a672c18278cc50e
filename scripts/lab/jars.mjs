// Fetches the jars of a ZooKeeper or Kafka release with Maven.
import { basename } from 'node:path';
import { resolveJars } from '../maven.mjs';

export const DEFAULT_KAFKA = '3.9.1';

const JETTY = '9.4.57.v20241219';
/** What ZooKeeper's distribution contains, and its POM leaves to the user. */
const PROVIDED = [
  'io.dropwizard.metrics:metrics-core:4.1.12.1',
  'org.xerial.snappy:snappy-java:1.1.10.5',
  'commons-cli:commons-cli:1.5.0',
  'com.fasterxml.jackson.core:jackson-databind:2.15.2',
  `org.eclipse.jetty:jetty-servlet:${JETTY}`,
  `org.eclipse.jetty:jetty-client:${JETTY}`,
];
const RELOAD4J = 'org.slf4j:slf4j-reload4j:1.7.36';
const LOGBACK_FOR_SLF4J_2 = 'ch.qos.logback:logback-classic:1.3.15';

/** @param {string} version @returns {string[]} */
export function fetchZooKeeper(version) {
  const artifacts = [`org.apache.zookeeper:zookeeper:${version}`, ...PROVIDED];
  const jars = resolveJars(artifacts);
  const has = (/** @type {RegExp} */ name) => jars.some((jar) => name.test(basename(jar)));
  if (has(/^(?:logback-classic|slf4j-log4j12|slf4j-reload4j)-/)) return jars;
  return resolveJars([...artifacts, has(/^slf4j-api-1\./) ? RELOAD4J : LOGBACK_FOR_SLF4J_2]);
}

/** @param {string} version @returns {string[]} */
export const fetchKafka = (version) =>
  resolveJars([`org.apache.kafka:kafka_2.13:${version}`, RELOAD4J], {
    exclude: ['ch.qos.logback:*', 'org.slf4j:slf4j-log4j12', 'log4j:log4j'],
  });
