export const words = {
  howWas: 'How was it?',
  howWasWith: 'How was it with {name}?',
  chooseFirst: 'Choose one of the three first',
  anythingToAdd: 'Anything to add? (optional)',
  sendRating: 'Send rating',
  thanks: 'Thank you. You said: {score}.',
  changeIt: 'Change it',
  changeable: 'You can change it for one hour.',
};
