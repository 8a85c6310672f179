export const words = {
  meaningOff: 'Wyłączone. Artykuły są wyszukiwane tylko według słów.',
  meaningPaused: 'Wstrzymane po przywróceniu kopii. Artykuły są wyszukiwane tylko według słów.',
  meaningIndexing: 'Trwa indeksowanie artykułów. Na razie są wyszukiwane tylko według słów.',
  meaningReady: 'Włączone. Artykuły są wyszukiwane według słów i znaczenia.',
  meaningFailing: 'Serwer nie działa lub jest zbyt wolny. Na razie artykuły są wyszukiwane tylko według słów.',
  meaningProgress: 'Zindeksowane artykuły: {done} z {all}',
  meaningHint: 'Model embeddingów znajduje artykuł nawet wtedy, gdy w pytaniu użyto innych słów.',
  meaningSends:
    'Pytania klientów i wyszukiwania konsultantów trafiają do tego serwera, zamaskowane jak w skrzynce. Otrzymuje on też wszystkie artykuły oprócz szkiców.',
  meaningUrlHint: 'Dowolny serwer z API embeddings OpenAI, na przykład https://api.openai.com/v1',
  meaningModelHint: 'Wybierz model wielojęzyczny, chyba że wszyscy klienci piszą po angielsku.',
  meaningRemove: 'Wyłącz i usuń te ustawienia',
  meaningTest: 'Przetestuj serwer',
  meaningTesting: 'Oczekiwanie na serwer…',
  meaningTestPassed: 'Serwer działa. Odpowiedział w {ms} ms.',
  meaningTestSlow: 'Serwer odpowiedział w {ms} ms, ale wyszukiwanie czeka tylko 300 ms.',
  meaningTestFailed: 'Test się nie powiódł: {reason}',
};
