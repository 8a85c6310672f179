export const words = {
  webhooksHint:
    'Ein Webhook meldet einem anderen System mit signierten Anfragen, was hier geschieht. Fehlgeschlagene werden drei Tage lang wiederholt.',
  newWebhook: 'Neuer Webhook',
  noWebhooks: 'Es gibt noch keine Webhooks',
  webhookUrl: 'Adresse des Empfängers',
  webhookName: 'Name',
  webhookNameHint: 'Optional. Ohne Namen wird der Host der Adresse angezeigt.',
  webhookEvents: 'Ereignisse',
  allEvents: 'Alle Ereignisse',
  webhookNotes: 'Auch interne Notizen senden',
  webhookEnabled: 'Aktiviert',
  webhookEnabledHint: 'Ein deaktivierter Webhook erhält nichts, und wartende Zustellungen entfallen.',
  webhookDisabled: 'Deaktiviert',
  stoppedGone: 'Am {time} deaktiviert, weil der Empfänger mit 410 Gone geantwortet hat.',
  stoppedBacklog:
    'Am {time} deaktiviert, weil zu viele Zustellungen gewartet haben. Aktivieren Sie ihn und senden Sie die Ereignisse erneut.',
};
