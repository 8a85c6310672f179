export const words = {
  meaningOff: 'Désactivée. Les articles sont trouvés par leurs mots uniquement.',
  meaningPaused: 'En pause après une restauration. Les articles sont trouvés par leurs mots uniquement.',
  meaningIndexing: 'Indexation en cours. En attendant, les articles sont trouvés par leurs mots uniquement.',
  meaningReady: 'Activée. Les articles sont trouvés par les mots et par le sens.',
  meaningSlow:
    'Le serveur répond trop tard pour les recherches, donc seul l’assistant l’utilise. Augmentez l’attente maximale.',
  meaningFailing:
    'Le serveur est en panne ou trop lent. En attendant, les articles sont trouvés par leurs mots uniquement.',
  meaningProgress: 'Articles indexés : {done} sur {all}',
  meaningHint: 'Un modèle d’embeddings trouve un article même si la question emploie d’autres mots.',
  meaningSends:
    'Les questions des clients et les recherches des conseillers sont envoyées à ce serveur, masquées comme dans la boîte de réception. Il reçoit aussi tous les articles, sauf les brouillons.',
  meaningUrlHint: 'Tout serveur proposant l’API d’embeddings d’OpenAI, par exemple https://api.openai.com/v1',
  meaningModelHint: 'Choisissez un modèle multilingue, sauf si tous les clients écrivent en anglais.',
  meaningWait: 'Attente maximale, ms',
  meaningWaitHint:
    'Durée pendant laquelle les recherches et les suggestions attendent le serveur : de 100 à 2 000. L’assistant attend toujours 2 000.',
  meaningRemove: 'Désactiver et supprimer ces paramètres',
  meaningTest: 'Tester le serveur',
  meaningTesting: 'En attente du serveur…',
  meaningTestPassed: 'Le serveur fonctionne. Il a répondu en {ms} ms.',
  meaningTestSlow: 'Le serveur a répondu en {ms} ms, mais une recherche n’attend que {wait} ms.',
  meaningTestFailed: 'Le test a échoué : {reason}',
};
