export const words = {
  keepOpen: 'Jeszcze nie wysłano. Nie zamykaj tej strony',
  patienceHere:
    '{name} ma Twoją wiadomość. Odpowiedź może potrwać kilka minut. Nie zamykaj tej strony, aby ją zobaczyć.',
  changeEmail: 'Zmień adres e-mail',
  cancel: 'Anuluj',
  emailOfAccount: 'Ten adres pochodzi z Twojego konta w tej witrynie. Zmień go tam.',
  emailRefused: 'Serwer poczty odrzucił adres {email}.',
  startChat: 'Rozpocznij czat',
  solved: 'Sprawa została oznaczona jako rozwiązana',
};
