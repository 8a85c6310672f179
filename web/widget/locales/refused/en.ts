export const words = {
  signInTitle: 'Sign in to chat',
  signInText: 'This chat is for customers who are signed in on this site.',
  goneTitle: 'The chat is not available here',
  goneText: 'This page may not open the chat, or it was switched off. The other ways to reach us still work.',
  bannedTitle: 'You cannot use this chat',
  bannedText: 'The team has blocked messages from here. If this is a mistake, contact us another way.',
  bannedUntil: 'The team has blocked messages from here until {time}. If this is a mistake, contact us another way.',
  oldTitle: 'The chat has been renewed',
  oldText: 'This window is from before. Load the page again; your conversation is still there.',
  lookAgain: 'Look again',
  loadAgain: 'Load again',
};
