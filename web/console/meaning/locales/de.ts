export const words = {
  meaningOff: 'Aus. Artikel werden nur über ihre Wörter gefunden.',
  meaningPaused: 'Nach einer Wiederherstellung pausiert. Artikel werden nur über ihre Wörter gefunden.',
  meaningIndexing: 'Die Artikel werden indexiert. Bis dahin werden sie nur über ihre Wörter gefunden.',
  meaningReady: 'An. Artikel werden über Wörter und Bedeutung gefunden.',
  meaningFailing: 'Der Server ist gestört oder zu langsam. So lange werden Artikel nur über ihre Wörter gefunden.',
  meaningProgress: 'Indexierte Artikel: {done} von {all}',
  meaningHint: 'Ein Embedding-Modell findet einen Artikel auch dann, wenn die Frage andere Wörter verwendet.',
  meaningSends:
    'Fragen von Kunden und Suchen von Agenten gehen an diesen Server, maskiert wie im Posteingang. Er erhält auch alle Artikel außer Entwürfen.',
  meaningUrlHint: 'Jeder Server mit der Embeddings-API von OpenAI, etwa https://api.openai.com/v1',
  meaningModelHint: 'Wählen Sie ein mehrsprachiges Modell, wenn nicht alle Kunden Englisch schreiben.',
  meaningRemove: 'Ausschalten und diese Einstellungen entfernen',
  meaningTest: 'Server testen',
  meaningTesting: 'Warten auf den Server …',
  meaningTestPassed: 'Der Server funktioniert. Er hat in {ms} ms geantwortet.',
  meaningTestSlow: 'Der Server hat in {ms} ms geantwortet, aber eine Suche wartet nur 300 ms.',
  meaningTestFailed: 'Der Test ist fehlgeschlagen: {reason}',
};
