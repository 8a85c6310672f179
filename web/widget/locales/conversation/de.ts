export const words = {
  keepOpen: 'Noch nicht gesendet. Lassen Sie diese Seite offen',
  patienceHere:
    '{name} hat Ihre Nachricht. Eine Antwort kann einige Minuten dauern. Lassen Sie diese Seite offen, um sie zu sehen.',
  changeEmail: 'E-Mail-Adresse ändern',
  cancel: 'Abbrechen',
  emailOfAccount: 'Diese Adresse stammt aus Ihrem Konto auf dieser Website. Ändern Sie sie dort.',
  emailRefused: 'Der Mailserver hat {email} abgelehnt.',
  startChat: 'Einen Chat beginnen',
  solved: 'Das wurde als gelöst markiert',
};
