export const words = {
  elsewhere: 'We have combined this chat with your other conversation, and will answer there',
  byEmail: 'We have combined this chat with your other request, and will answer by e-mail',
  open: 'Go to that conversation',
  undone: 'This conversation continues here',
};
