export const words = {
  panelEmpty: 'Aucune information sur ce client.',
  panelFailed: 'Le panneau a échoué : {reason}.',
  panelReload: 'Recharger',
  panelWaiting: 'En attente de la réponse…',
  panelPressUnknown: 'Le bouton a peut-être agi. Vérifiez avant d’appuyer de nouveau.',
  panelsHint:
    'Un panneau affiche dans la fiche client des données de votre système, comme les commandes, avec des liens et des boutons.',
  newPanel: 'Nouveau panneau',
  noPanels: 'Il n’y a pas encore de panneau',
  panelName: 'Titre',
  panelUrl: 'Adresse de votre système',
  panelInboxes: 'Seulement dans ces canaux',
  panelInboxesHint: 'Sans choix, il apparaît dans tous.',
  panelShown: 'Afficher aux conseillers',
  panelHidden: 'Masqué',
  panelPreview: 'Aperçu',
  panelTestEmail: 'Adresse e-mail d’un client d’exemple',
  panelTestId: 'Identifiant du client sur votre site',
  panelTestIdHint:
    'Avec un identifiant, le client est considéré comme vérifié. Les boutons de l’aperçu sont sans effet.',
  panelTest: 'Envoyer un test',
};
