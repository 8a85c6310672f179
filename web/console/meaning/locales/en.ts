/** The settings of the search by meaning. */
export const words = {
  meaningOff: 'Off. Articles are found by their words alone.',
  meaningPaused: 'Paused after a restore. Articles are found by their words alone.',
  meaningIndexing: 'The articles are being indexed. Until then they are found by their words alone.',
  meaningReady: 'On. Articles are found by words and meaning.',
  meaningSlow: 'The server is slower than searches wait, so only the assistant uses it. Raise the maximum wait.',
  meaningFailing: 'The server is failing or too slow. Until it recovers, articles are found by their words alone.',
  meaningProgress: 'Articles indexed: {done} of {all}',
  meaningHint: 'An embeddings model finds an article even if the question uses other words.',
  meaningSends:
    'Customers’ questions and agents’ searches go to this server, masked as in the inbox. It also gets all articles except drafts.',
  meaningUrlHint: 'Any server with OpenAI’s embeddings API, such as https://api.openai.com/v1',
  meaningModelHint: 'Choose a multilingual model unless all customers write in English.',
  meaningWait: 'Maximum wait, ms',
  meaningWaitHint:
    'How long searches and suggestions wait for the server: 100 to 2,000. The assistant always waits 2,000.',
  meaningRemove: 'Turn off, and remove these settings',
  meaningTest: 'Test server',
  meaningTesting: 'Waiting for the server…',
  meaningTestPassed: 'The server works. It answered in {ms} ms.',
  meaningTestSlow: 'The server answered in {ms} ms, but a search waits only {wait} ms.',
  meaningTestFailed: 'The test failed: {reason}',
};
