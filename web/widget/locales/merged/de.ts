export const words = {
  elsewhere: 'Wir haben diesen Chat mit Ihrem anderen Gespräch zusammengeführt und antworten dort',
  byEmail: 'Wir haben diesen Chat mit Ihrer anderen Anfrage zusammengeführt und antworten per E-Mail',
  open: 'Zu diesem Gespräch',
  undone: 'Dieses Gespräch geht hier weiter',
};
