export const words = {
  signInTitle: 'Zaloguj się, aby rozmawiać',
  signInText: 'Ten czat jest dla klientów zalogowanych na tej stronie.',
  goneTitle: 'Czat nie jest tu dostępny',
  goneText: 'Ta strona nie może otworzyć czatu albo został on wyłączony. Inne sposoby kontaktu nadal działają.',
  bannedTitle: 'Nie możesz korzystać z tego czatu',
  bannedText: 'Zespół zablokował wiadomości z tego miejsca. Jeśli to pomyłka, skontaktuj się z nami w inny sposób.',
  bannedUntil:
    'Zespół zablokował wiadomości z tego miejsca do {time}. Jeśli to pomyłka, skontaktuj się z nami w inny sposób.',
  oldTitle: 'Czat został odnowiony',
  oldText: 'To okno jest sprzed zmiany. Wczytaj stronę ponownie; Twoja rozmowa nadal tu jest.',
  lookAgain: 'Sprawdź ponownie',
  loadAgain: 'Wczytaj ponownie',
  archivedTitle: 'Ten czat jest zamknięty',
  archivedText: 'Nie przyjmujemy tu nowych rozmów. Skontaktuj się z nami w inny sposób.',
  unsent: 'Twój tekst, który nie został wysłany',
};
