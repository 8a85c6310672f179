/**
 * What calls of other chat widgets are called here. The loader asks for this file when a page calls something that it
 * does not know.
 */
const HERE: Record<string, string> = {
  // Chatwoot
  setLabel: 'addLabel',
  deleteCustomAttribute: 'removeCustomAttribute',
  setConversationCustomAttributes: 'setCustomAttributes',
  deleteConversationCustomAttribute: 'removeCustomAttribute',
  popoutChatWindow: 'popout',
  // Intercom
  boot: 'setUser',
  update: 'setUser',
  shutdown: 'logout',
  show: 'open',
  hide: 'close',
  showNewMessage: 'open',
  onShow: "on('visibility_changed', …)",
  onHide: "on('visibility_changed', …)",
  onUnreadCountChange: "on('unread', …)",
  // Zendesk
  identify: 'setUser',
  loginUser: 'setUser',
  logoutUser: 'logout',
  conversationTags: 'addLabel',
  conversationFields: 'setCustomAttributes',
  // LiveChat
  maximize: 'open',
  minimize: 'close',
  set_customer_name: 'setUser',
  set_customer_email: 'setUser',
  set_session_variables: 'setCustomAttributes',
  update_session_variables: 'setCustomAttributes',
  // Crisp
  do: 'open, close or logout',
  set: 'setUser or setCustomAttributes',
  is: "get('state')",
};

export default function explain(name: string): void {
  const here = Object.hasOwn(HERE, name) ? HERE[name] : '';
  console.warn(here ? `parley: there is no ${name}; use ${here}` : `parley: no ${name}`);
}
