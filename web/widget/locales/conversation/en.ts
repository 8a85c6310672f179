export const words = {
  keepOpen: 'Not sent yet. Keep this page open',
  patienceHere: '{name} has your message. An answer can take a few minutes. Keep this page open to see it.',
};
