export const words = {
  keepOpen: 'Pas encore envoyé. Gardez cette page ouverte',
  patienceHere:
    '{name} a votre message. La réponse peut prendre quelques minutes. Gardez cette page ouverte pour la voir.',
  changeEmail: 'Modifier l’adresse e-mail',
  cancel: 'Annuler',
  emailOfAccount: 'Cette adresse provient de votre compte sur ce site. Modifiez-la dans ce compte.',
  emailRefused: 'Le serveur de messagerie a refusé {email}.',
  startChat: 'Démarrer un chat',
  solved: 'Ceci a été marqué comme résolu',
};
