export const words = {
  botsHint:
    'Ein Bot antwortet Kunden zuerst und übergibt an Agenten. Kunden können jederzeit nach einem Menschen fragen.',
  newBot: 'Neuer Bot',
  noBots: 'Es gibt noch keine Bots',
  botName: 'Name',
  botNameHint: 'Kunden und Agenten sehen ihn neben den Nachrichten des Bots.',
  botUrl: 'Adresse des Bots',
  botTimeout: 'Sekunden für eine Antwort',
  botTimeoutHint: 'Von 1 bis 300. Schweigt der Bot länger, geht das Gespräch in die Warteschlange.',
  botEnabled: 'Aktiviert',
  botEnabledHint: 'Solange der Bot deaktiviert ist, kommen Kunden, die schreiben, in die Warteschlange.',
  botDisabled: 'Deaktiviert',
  botInboxes: 'Posteingänge',
  botWithoutInbox: 'Noch kein Posteingang verwendet diesen Bot.',
  chooseBotInbox: 'In einem Posteingang auswählen',
};
