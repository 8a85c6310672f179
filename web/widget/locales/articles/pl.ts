export const words = {
  title: 'Artykuły pomocy',
  back: 'Wstecz',
  backToChat: 'Wróć do czatu',
  contactUs: 'Napisz do nas',
  loading: 'Wczytywanie',
  results: 'Wyniki:',
  noneFound: 'Nie znaleziono artykułów. Użyj innych słów lub napisz do nas.',
  showMore: 'Pokaż więcej',
  language: 'Język artykułów',
  failed: 'W tej chwili nie można wczytać artykułów.',
  gone: 'Ten artykuł nie jest już dostępny.',

  mayHelp: 'To może pomóc',
  thatHelped: 'To pomogło',
  gladToHelp: 'Cieszymy się, że mogliśmy pomóc.',
  askElse: 'Zapytaj o coś innego',
  changeQuestion: 'Zmień pytanie',
};
