export const words = {
  meaningOff: 'Wyłączone. Artykuły są wyszukiwane tylko według słów.',
  meaningPaused: 'Wstrzymane po przywróceniu kopii. Artykuły są wyszukiwane tylko według słów.',
  meaningIndexing: 'Trwa indeksowanie artykułów. Na razie są wyszukiwane tylko według słów.',
  meaningReady: 'Włączone. Artykuły są wyszukiwane według słów i znaczenia.',
  meaningSlow:
    'Serwer odpowiada zbyt wolno dla wyszukiwania, więc korzysta z niego tylko asystent. Zwiększ maksymalny czas oczekiwania.',
  meaningFailing: 'Serwer nie działa lub jest zbyt wolny. Na razie artykuły są wyszukiwane tylko według słów.',
  meaningProgress: 'Zindeksowane artykuły: {done} z {all}',
  meaningHint: 'Model embeddingów znajduje artykuł nawet wtedy, gdy w pytaniu użyto innych słów.',
  meaningSends:
    'Pytania klientów i wyszukiwania konsultantów trafiają do tego serwera, zamaskowane jak w skrzynce. Otrzymuje on też wszystkie artykuły oprócz szkiców.',
  meaningUrlHint: 'Dowolny serwer z API embeddings OpenAI, na przykład https://api.openai.com/v1',
  meaningModelHint: 'Wybierz model wielojęzyczny, chyba że wszyscy klienci piszą po angielsku.',
  meaningWait: 'Maksymalny czas oczekiwania, ms',
  meaningWaitHint:
    'Jak długo wyszukiwanie i podpowiedzi czekają na serwer: od 100 do 2000. Asystent zawsze czeka 2000.',
  meaningRemove: 'Wyłącz i usuń te ustawienia',
  meaningTest: 'Przetestuj serwer',
  meaningTesting: 'Oczekiwanie na serwer…',
  meaningTestPassed: 'Serwer działa. Odpowiedział w {ms} ms.',
  meaningTestSlow: 'Serwer odpowiedział w {ms} ms, ale wyszukiwanie czeka tylko {wait} ms.',
  meaningTestFailed: 'Test się nie powiódł: {reason}',
};
