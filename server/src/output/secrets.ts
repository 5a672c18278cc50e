import { t } from '#translate';
import { MASK } from '../log/secrets.ts';

export const maskedNote = (): string =>
  t('Possible secrets were replaced by {0}. The logs themselves are unchanged.', MASK);
