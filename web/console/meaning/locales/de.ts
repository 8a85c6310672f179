export const words = {
  meaningOff: 'Aus. Artikel werden nur über ihre Wörter gefunden.',
  meaningPaused: 'Nach einer Wiederherstellung pausiert. Artikel werden nur über ihre Wörter gefunden.',
  meaningIndexing: 'Die Artikel werden indexiert. Bis dahin werden sie nur über ihre Wörter gefunden.',
  meaningReady: 'An. Artikel werden über Wörter und Bedeutung gefunden.',
  meaningSlow:
    'Der Server braucht länger, als Suchen warten, daher nutzt ihn nur der Assistent. Erhöhen Sie die maximale Wartezeit.',
  meaningFailing: 'Der Server ist gestört oder zu langsam. So lange werden Artikel nur über ihre Wörter gefunden.',
  meaningProgress: 'Indexierte Artikel: {done} von {all}',
  meaningHint: 'Ein Embedding-Modell findet einen Artikel auch dann, wenn die Frage andere Wörter verwendet.',
  meaningSends:
    'Fragen von Kunden und Suchen von Agenten gehen an diesen Server, maskiert wie im Posteingang. Er erhält auch alle Artikel außer Entwürfen.',
  meaningUrlHint: 'Jeder Server mit der Embeddings-API von OpenAI, etwa https://api.openai.com/v1',
  meaningModelHint: 'Wählen Sie ein mehrsprachiges Modell, wenn nicht alle Kunden Englisch schreiben.',
  meaningWait: 'Maximale Wartezeit, ms',
  meaningWaitHint:
    'Wie lange Suchen und Vorschläge auf den Server warten: 100 bis 2.000. Der Assistent wartet immer 2.000.',
  meaningRemove: 'Ausschalten und diese Einstellungen entfernen',
  meaningTest: 'Server testen',
  meaningTesting: 'Warten auf den Server …',
  meaningTestPassed: 'Der Server funktioniert. Er hat in {ms} ms geantwortet.',
  meaningTestSlow: 'Der Server hat in {ms} ms geantwortet, aber eine Suche wartet nur {wait} ms.',
  meaningTestFailed: 'Der Test ist fehlgeschlagen: {reason}',
};
