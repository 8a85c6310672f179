export const words = {
  keepOpen: 'Not sent yet. Keep this page open',
  patienceHere: '{name} has your message. An answer can take a few minutes. Keep this page open to see it.',
  changeEmail: 'Change e-mail address',
  cancel: 'Cancel',
  emailOfAccount: 'This address comes from your account on this site. Change it there.',
  emailRefused: 'The mail server has refused {email}.',
  startChat: 'Start a chat',
  solved: 'This was marked as solved',
};
