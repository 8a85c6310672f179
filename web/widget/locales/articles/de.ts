export const words = {
  title: 'Hilfeartikel',
  back: 'Zurück',
  backToChat: 'Zurück zum Chat',
  contactUs: 'Schreiben Sie uns',
  loading: 'Wird geladen',
  results: 'Ergebnisse:',
  noneFound: 'Keine Artikel gefunden. Versuchen Sie andere Wörter oder schreiben Sie uns.',
  showMore: 'Mehr anzeigen',
  language: 'Sprache der Artikel',
  failed: 'Artikel können gerade nicht geladen werden.',
  gone: 'Dieser Artikel ist nicht mehr verfügbar.',

  mayHelp: 'Das könnte helfen',
  thatHelped: 'Das hat geholfen',
  gladToHelp: 'Schön, dass wir helfen konnten.',
  askElse: 'Etwas anderes fragen',
  changeQuestion: 'Frage ändern',
};
