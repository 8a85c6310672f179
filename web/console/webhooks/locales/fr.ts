export const words = {
  webhooksHint:
    'Un webhook informe un autre système de ce qui se passe ici, par des requêtes signées. Celles qui échouent sont répétées pendant trois jours.',
  newWebhook: 'Nouveau webhook',
  noWebhooks: 'Il n’y a pas encore de webhook',
  webhookUrl: 'Adresse du destinataire',
  webhookName: 'Nom',
  webhookNameHint: 'Facultatif. Sans nom, l’hôte de l’adresse est affiché.',
  webhookEvents: 'Événements',
  allEvents: 'Tous les événements',
  webhookNotes: 'Envoyer aussi les notes internes',
  webhookEnabled: 'Activé',
  webhookEnabledHint: 'Un webhook désactivé ne reçoit rien, et les envois en attente sont abandonnés.',
  webhookDisabled: 'Désactivé',
  stoppedGone: 'Désactivé le {time}, car le destinataire a répondu 410 Gone.',
  stoppedBacklog:
    'Désactivé le {time}, car trop d’envois étaient en attente. Activez-le, puis renvoyez les événements.',
};
