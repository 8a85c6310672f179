export const words = {
  signInTitle: 'Connectez-vous pour discuter',
  signInText: 'Ce chat est réservé aux clients connectés sur ce site.',
  goneTitle: 'Le chat n’est pas disponible ici',
  goneText:
    'Cette page ne peut pas ouvrir le chat, ou il a été désactivé. Les autres moyens de nous joindre restent ouverts.',
  bannedTitle: 'Vous ne pouvez pas utiliser ce chat',
  bannedText: 'L’équipe a bloqué les messages d’ici. S’il s’agit d’une erreur, contactez-nous autrement.',
  bannedUntil:
    'L’équipe a bloqué les messages d’ici jusqu’au {time}. S’il s’agit d’une erreur, contactez-nous autrement.',
  oldTitle: 'Le chat a été renouvelé',
  oldText: 'Cette fenêtre date d’avant. Rechargez la page ; votre conversation est toujours là.',
  lookAgain: 'Regarder de nouveau',
  loadAgain: 'Recharger',
  archivedTitle: 'Ce chat est fermé',
  archivedText: 'Nous n’acceptons plus de nouvelles conversations ici. Veuillez nous contacter autrement.',
  unsent: 'Votre texte, qui n’a pas été envoyé',
};
