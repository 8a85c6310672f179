export const words = {
  howWas: 'Jak było?',
  howWasWith: 'Jak przebiegła rozmowa ({name})?',
  chooseFirst: 'Najpierw wybierz jedną z trzech ocen',
  anythingToAdd: 'Chcesz coś dodać? (opcjonalnie)',
  sendRating: 'Wyślij ocenę',
  thanks: 'Dziękujemy. Twoja odpowiedź: {score}.',
  changeIt: 'Zmień',
  changeable: 'Możesz ją zmienić przez godzinę.',
};
