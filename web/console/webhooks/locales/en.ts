/** The page of webhooks. */
export const words = {
  webhooksHint:
    'A webhook tells another system what happens here, with signed requests. Failed ones are repeated for three days.',
  newWebhook: 'New webhook',
  noWebhooks: 'There are no webhooks yet',
  webhookUrl: 'Address of the receiver',
  webhookName: 'Name',
  webhookNameHint: 'Optional. Without one, the host of the address is shown.',
  webhookEvents: 'Events',
  allEvents: 'All events',
  webhookNotes: 'Send internal notes too',
  webhookEnabled: 'Enabled',
  webhookEnabledHint: 'A disabled webhook gets nothing, and deliveries that wait are dropped.',
  webhookDisabled: 'Disabled',
  stoppedGone: 'Disabled on {time}, because the receiver answered 410 Gone.',
  stoppedBacklog: 'Disabled on {time}, because too many deliveries were waiting. Enable it, and send the events again.',
};
