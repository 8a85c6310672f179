export const words = {
  signInTitle: 'Melden Sie sich an, um zu chatten',
  signInText: 'Dieser Chat ist für Kunden, die auf dieser Website angemeldet sind.',
  goneTitle: 'Der Chat ist hier nicht verfügbar',
  goneText:
    'Diese Seite darf den Chat nicht öffnen, oder er wurde abgeschaltet. Die anderen Wege zu uns bleiben offen.',
  bannedTitle: 'Sie können diesen Chat nicht nutzen',
  bannedText:
    'Das Team hat Nachrichten von hier gesperrt. Wenn das ein Irrtum ist, schreiben Sie uns auf einem anderen Weg.',
  bannedUntil:
    'Das Team hat Nachrichten von hier gesperrt, bis {time}. Wenn das ein Irrtum ist, schreiben Sie uns auf einem anderen Weg.',
  oldTitle: 'Der Chat wurde erneuert',
  oldText: 'Dieses Fenster ist von vorher. Laden Sie die Seite neu; Ihr Gespräch ist noch da.',
  lookAgain: 'Noch einmal schauen',
  loadAgain: 'Neu laden',
  archivedTitle: 'Dieser Chat ist geschlossen',
  archivedText: 'Wir nehmen hier keine neuen Gespräche an. Bitte erreichen Sie uns auf einem anderen Weg.',
  unsent: 'Ihr Text, der nicht gesendet wurde',
};
