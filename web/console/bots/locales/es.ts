export const words = {
  botsHint:
    'Un bot responde primero a los clientes y los pasa a los agentes. Los clientes siempre pueden pedir hablar con una persona.',
  newBot: 'Nuevo bot',
  noBots: 'Aún no hay bots',
  botName: 'Nombre',
  botNameHint: 'Los clientes y los agentes lo ven junto a los mensajes del bot.',
  botUrl: 'Dirección del bot',
  botTimeout: 'Segundos para responder',
  botTimeoutHint: 'De 1 a 300. Si el bot tarda más, la conversación pasa a la cola.',
  botEnabled: 'Activado',
  botEnabledHint: 'Mientras el bot está desactivado, los clientes que escriben pasan a la cola.',
  botDisabled: 'Desactivado',
  botInboxes: 'Bandejas de entrada',
  botWithoutInbox: 'Ninguna bandeja usa aún este bot.',
  chooseBotInbox: 'Elegirlo en una bandeja',
};
