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
  patience:
    '{name} hat Ihre Nachricht. Eine Antwort kann einige Minuten dauern. Sie finden sie hier, auch wenn Sie später wiederkommen.',
  keepsPlace: 'Lesen Sie ruhig weiter. Ihr Platz bleibt Ihnen, solange diese Seite offen ist.',
  overtaken: 'Jemand, der schon hier war, kommt zuerst; Sie verlieren Ihren Platz nicht.',
  delayed: 'Gerade ist sehr viel los. Ihre Nachricht bleibt erhalten und wird automatisch gesendet.',
  askEmail: 'Wie lautet Ihre E-Mail-Adresse? Dann können wir Ihnen schreiben, wenn Sie diese Seite verlassen.',
  emailKept: 'Vielen Dank. Wir erreichen Sie unter {email}.',
  endTicket: 'Nachricht zurückziehen? Sie erhalten dann keine Antwort.',
  endWaiting: 'Beenden? Ihr Platz in der Reihe geht verloren',
  colleagueSoon: 'Ist {name} bis {time} nicht zurück, suchen wir jemand anderen aus dem Team.',
  losesPlace: 'Ihr Platz in der Reihe geht dann verloren.',
};
