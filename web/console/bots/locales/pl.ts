export const words = {
  botsHint:
    'Bot odpowiada klientom jako pierwszy i przekazuje rozmowy konsultantom. Klient zawsze może poprosić o człowieka.',
  newBot: 'Nowy bot',
  noBots: 'Nie ma jeszcze botów',
  botName: 'Nazwa',
  botNameHint: 'Klienci i konsultanci widzą ją obok wiadomości bota.',
  botUrl: 'Adres bota',
  botTimeout: 'Sekundy na odpowiedź',
  botTimeoutHint: 'Od 1 do 300. Jeśli bot milczy dłużej, rozmowa trafia do kolejki.',
  botEnabled: 'Włączony',
  botEnabledHint: 'Gdy bot jest wyłączony, piszący klienci trafiają do kolejki.',
  botDisabled: 'Wyłączony',
  botInboxes: 'Skrzynki',
  botWithoutInbox: 'Żadna skrzynka nie używa jeszcze tego bota.',
  chooseBotInbox: 'Wybierz go w skrzynce',
};
