export const words = {
  howWas: 'Wie war es?',
  howWasWith: 'Wie war es mit {name}?',
  chooseFirst: 'Wählen Sie zuerst eines der drei',
  anythingToAdd: 'Möchten Sie etwas hinzufügen? (freiwillig)',
  sendRating: 'Bewertung senden',
  thanks: 'Danke. Ihre Antwort: {score}.',
  changeIt: 'Ändern',
  changeable: 'Sie können sie eine Stunde lang ändern.',
};
