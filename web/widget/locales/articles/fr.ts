export const words = {
  title: 'Articles d’aide',
  back: 'Retour',
  backToChat: 'Retour au chat',
  contactUs: 'Nous écrire',
  loading: 'Chargement',
  results: 'Résultats :',
  noneFound: 'Aucun article trouvé. Essayez d’autres mots ou écrivez-nous.',
  showMore: 'Afficher plus',
  language: 'Langue des articles',
  failed: 'Impossible de charger les articles pour le moment.',
  gone: 'Cet article n’est plus disponible.',

  mayHelp: 'Ceci peut vous aider',
  thatHelped: 'Cela a résolu le problème',
  gladToHelp: 'Ravis d’avoir pu vous aider.',
  askElse: 'Poser une autre question',
  changeQuestion: 'Modifier la question',
};
