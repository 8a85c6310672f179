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
  patience:
    '{name} ma Twoją wiadomość. Odpowiedź może potrwać kilka minut. Znajdziesz ją tutaj, także gdy wrócisz później.',
  keepsPlace: 'Możesz spokojnie czytać dalej. Twoje miejsce czeka, dopóki ta strona jest otwarta.',
  overtaken: 'Najpierw wraca osoba, która już tu była; nie tracisz swojej kolejki.',
  delayed: 'Mamy bardzo duży ruch. Wiadomość jest zachowana i zostanie wysłana automatycznie.',
  askEmail: 'Jaki jest Twój adres e-mail? Dzięki niemu będziemy mogli do Ciebie napisać, gdy opuścisz tę stronę.',
  emailKept: 'Dziękujemy. Możemy pisać na adres {email}.',
  endTicket: 'Wycofać wiadomość? Nie otrzymasz odpowiedzi.',
  endWaiting: 'Zakończyć? Stracisz miejsce w kolejce',
  colleagueSoon: 'Jeśli {name} nie wróci do {time}, poszukamy kogoś innego z zespołu.',
  losesPlace: 'Stracisz wtedy miejsce w kolejce.',
};
