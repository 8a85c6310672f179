import type { words as english } from './en';

export const words: typeof english = {
  previous: 'Image précédente',
  next: 'Image suivante',
  download: 'Télécharger',
  close: 'Fermer',
  failed: 'L’image n’a pas pu être chargée',
};
