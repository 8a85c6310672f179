export const words = {
  botsHint:
    'Un bot répond d’abord aux clients, puis passe la main aux agents. Les clients peuvent toujours demander une personne.',
  newBot: 'Nouveau bot',
  noBots: 'Il n’y a pas encore de bot',
  botName: 'Nom',
  botNameHint: 'Les clients et les agents le voient à côté des messages du bot.',
  botUrl: 'Adresse du bot',
  botTimeout: 'Secondes pour répondre',
  botTimeoutHint: 'De 1 à 300. Si le bot se tait plus longtemps, la conversation passe dans la file.',
  botEnabled: 'Activé',
  botEnabledHint: 'Tant que le bot est désactivé, les clients qui écrivent passent dans la file.',
  botDisabled: 'Désactivé',
  botInboxes: 'Boîtes de réception',
  botWithoutInbox: 'Aucune boîte de réception n’utilise encore ce bot.',
  chooseBotInbox: 'Le choisir dans une boîte de réception',
};
