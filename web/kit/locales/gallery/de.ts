export const words = {
  previous: 'Vorheriges Bild',
  next: 'Nächstes Bild',
  download: 'Herunterladen',
  close: 'Schließen',
  failed: 'Das Bild konnte nicht geladen werden',
};
