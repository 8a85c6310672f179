/** The page of bots. */
export const words = {
  botsHint: 'A bot answers customers first and hands over to agents. Customers can always ask for a person.',
  newBot: 'New bot',
  noBots: 'No bots yet',
  botName: 'Name',
  botNameHint: 'Customers and agents see it beside the bot’s messages.',
  botUrl: 'Endpoint URL',
  botTimeout: 'Reply timeout, in seconds',
  botTimeoutHint: 'From 1 to 300. If the bot is silent for longer, the conversation goes to the queue.',
  botEnabled: 'Enabled',
  botEnabledHint: 'While the bot is disabled, customers who write go to the queue.',
  botDisabled: 'Disabled',
  botInboxes: 'Inboxes',
  botWithoutInbox: 'No inbox uses this bot yet.',
  chooseBotInbox: 'Choose it in an inbox',
};
