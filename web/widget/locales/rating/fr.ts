export const words = {
  howWas: 'Comment était-ce ?',
  howWasWith: 'Comment était-ce avec {name} ?',
  chooseFirst: 'Choisissez d’abord l’un des trois',
  anythingToAdd: 'Quelque chose à ajouter ? (facultatif)',
  sendRating: 'Envoyer l’avis',
  thanks: 'Merci. Votre réponse : {score}.',
  changeIt: 'Modifier',
  changeable: 'Vous pouvez le modifier pendant une heure.',
};
