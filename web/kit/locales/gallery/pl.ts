export const words = {
  previous: 'Poprzedni obraz',
  next: 'Następny obraz',
  download: 'Pobierz',
  close: 'Zamknij',
  failed: 'Nie udało się wczytać obrazu',
};
