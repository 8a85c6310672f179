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
  patience:
    '{name} a votre message. La réponse peut prendre quelques minutes. Vous la trouverez ici, même si vous revenez plus tard.',
  keepsPlace: 'Continuez votre lecture si vous voulez. Votre place est gardée tant que cette page est ouverte.',
  overtaken: 'Une personne déjà venue passe d’abord ; vous ne perdez pas votre tour.',
  delayed: 'Il y a beaucoup de monde. Votre message est conservé et partira automatiquement.',
  askEmail: 'Quelle est votre adresse e-mail ? Nous pourrons ainsi vous écrire si vous quittez cette page.',
  emailKept: 'Merci. Nous pouvons vous joindre à l’adresse {email}.',
  endTicket: 'Retirer votre message ? Vous ne recevrez pas de réponse.',
  endWaiting: 'Terminer ? Vous perdez votre place dans la file',
  colleagueSoon: 'Si {name} n’est pas de retour à {time}, nous chercherons un autre membre de l’équipe.',
  losesPlace: 'Vous perdez alors votre place dans la file.',
};
