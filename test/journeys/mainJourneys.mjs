/** The UI tests of the README's main actions, which `npm test` runs. `npm run test:all` adds the others. */
export const MAIN_JOURNEYS = ['correlate', 'expiredSession', 'hover', 'incidents', 'start', 'timeline'].map(
  (name) => `test/journeys/${name}.journey.mjs`,
);
