import type { Ref } from 'react';
import { t } from '../../i18n';

/** The hidden control that a button clicks to let the agent choose files. */
export function FileInput({ ref, add }: { ref: Ref<HTMLInputElement>; add: (files: File[]) => void }) {
  return (
    <input
      ref={ref}
      type="file"
      multiple
      hidden
      aria-label={t('filesToAttach')}
      onChange={(e) => {
        add([...(e.target.files ?? [])]);
        e.target.value = '';
      }}
    />
  );
}
