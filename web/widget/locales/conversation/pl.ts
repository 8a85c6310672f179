export const words = {
  keepOpen: 'Jeszcze nie wysłano. Nie zamykaj tej strony',
  patienceHere:
    '{name} ma Twoją wiadomość. Odpowiedź może potrwać kilka minut. Nie zamykaj tej strony, aby ją zobaczyć.',
};
