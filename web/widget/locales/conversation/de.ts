export const words = {
  keepOpen: 'Noch nicht gesendet. Lassen Sie diese Seite offen',
  patienceHere:
    '{name} hat Ihre Nachricht. Eine Antwort kann einige Minuten dauern. Lassen Sie diese Seite offen, um sie zu sehen.',
};
