import type { words as english } from './en';

export const words: typeof english = {
  previous: 'Vorheriges Bild',
  next: 'Nächstes Bild',
  download: 'Herunterladen',
  close: 'Schließen',
  failed: 'Das Bild konnte nicht geladen werden',
};
