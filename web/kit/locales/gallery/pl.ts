import type { words as english } from './en';

export const words: typeof english = {
  previous: 'Poprzedni obraz',
  next: 'Następny obraz',
  download: 'Pobierz',
  close: 'Zamknij',
  failed: 'Nie udało się wczytać obrazu',
};
