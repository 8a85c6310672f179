export const words = {
  keepOpen: 'Pas encore envoyé. Gardez cette page ouverte',
  patienceHere:
    '{name} a votre message. La réponse peut prendre quelques minutes. Gardez cette page ouverte pour la voir.',
};
