export const words = {
  webhooksHint:
    'Webhook informuje inny system o tym, co się tu dzieje, podpisanymi żądaniami. Nieudane są ponawiane przez trzy dni.',
  newWebhook: 'Nowy webhook',
  noWebhooks: 'Nie ma jeszcze webhooków',
  webhookUrl: 'Adres odbiorcy',
  webhookName: 'Nazwa',
  webhookNameHint: 'Opcjonalna. Bez niej wyświetlany jest host z adresu.',
  webhookEvents: 'Zdarzenia',
  allEvents: 'Wszystkie zdarzenia',
  webhookNotes: 'Wysyłaj też notatki wewnętrzne',
  webhookEnabled: 'Włączony',
  webhookEnabledHint: 'Wyłączony webhook niczego nie dostaje, a oczekujące dostarczenia przepadają.',
  webhookDisabled: 'Wyłączony',
  stoppedGone: 'Wyłączony {time}, ponieważ odbiorca odpowiedział 410 Gone.',
  stoppedBacklog: 'Wyłączony {time}, ponieważ czekało zbyt wiele dostarczeń. Włącz go i wyślij zdarzenia ponownie.',
};
