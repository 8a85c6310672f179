export const words = {
  title: 'Help articles',
  back: 'Back',
  backToChat: 'Back to the chat',
  contactUs: 'Write to us',
  loading: 'Loading',
  results: 'Results:',
  noneFound: 'No articles found. Try other words, or write to us.',
  showMore: 'Show more',
  language: 'Language of the articles',
  failed: 'Articles cannot be loaded at the moment.',
  gone: 'This article is no longer available.',

  mayHelp: 'This may help',
  thatHelped: 'This solved it',
  gladToHelp: 'Glad we could help.',
  askElse: 'Ask something else',
  changeQuestion: 'Change the question',
};
