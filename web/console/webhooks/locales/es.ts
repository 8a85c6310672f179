export const words = {
  webhooksHint:
    'Un webhook informa a otro sistema de lo que ocurre aquí, con solicitudes firmadas. Las fallidas se repiten durante tres días.',
  newWebhook: 'Nuevo webhook',
  noWebhooks: 'Aún no hay webhooks',
  webhookUrl: 'Dirección del receptor',
  webhookName: 'Nombre',
  webhookNameHint: 'Opcional. Sin nombre se muestra el host de la dirección.',
  webhookEvents: 'Eventos',
  allEvents: 'Todos los eventos',
  webhookNotes: 'Enviar también las notas internas',
  webhookEnabled: 'Activado',
  webhookEnabledHint: 'Un webhook desactivado no recibe nada y se descartan las entregas pendientes.',
  webhookDisabled: 'Desactivado',
  stoppedGone: 'Desactivado el {time} porque el receptor respondió 410 Gone.',
  stoppedBacklog:
    'Desactivado el {time} porque había demasiadas entregas pendientes. Actívalo y vuelve a enviar los eventos.',
};
