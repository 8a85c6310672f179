package helpcentre

// ratingWords are the texts of the rating page in one language.
type ratingWords struct {
	NotYet, Replaces     string
	Comment, Send        string
	Incomplete, TryAgain string

	// The titles and texts of the pages without a form.
	Thanks, Saved       string
	AlreadyRated, Final string
	Expired, TooLate    string
	Invalid, CheckLink  string
}

// ratingCatalogues has an entry for each language of catalogues.
var ratingCatalogues = map[string]ratingWords{
	"en": {
		NotYet:       "Your rating counts once you send it.",
		Replaces:     "You have already sent a rating. A new one replaces it and its comment.",
		Comment:      "Comment (optional)",
		Send:         "Send rating",
		Thanks:       "Thank you",
		Saved:        "Your rating has been saved. You can close this page.",
		Incomplete:   "Choose a face, and write at most 2,000 characters.",
		TryAgain:     "That did not work. Try again in a minute.",
		AlreadyRated: "You have already sent a rating",
		Final:        "It can no longer be changed. Thank you for your feedback.",
		Expired:      "This link has expired",
		TooLate:      "The time to rate this conversation is over.",
		Invalid:      "This link is not valid",
		CheckLink:    "It is incomplete, or the conversation can no longer be rated.",
	},
	"de": {
		NotYet:       "Ihre Bewertung zählt, sobald Sie sie senden.",
		Replaces:     "Sie haben schon bewertet. Eine neue Bewertung ersetzt die alte samt Kommentar.",
		Comment:      "Kommentar (freiwillig)",
		Send:         "Bewertung senden",
		Thanks:       "Vielen Dank",
		Saved:        "Ihre Bewertung ist gespeichert. Sie können diese Seite schließen.",
		Incomplete:   "Wählen Sie ein Gesicht und schreiben Sie höchstens 2.000 Zeichen.",
		TryAgain:     "Das hat nicht geklappt. Versuchen Sie es in einer Minute noch einmal.",
		AlreadyRated: "Sie haben schon bewertet",
		Final:        "Die Bewertung lässt sich nicht mehr ändern. Danke für Ihre Rückmeldung.",
		Expired:      "Dieser Link ist abgelaufen",
		TooLate:      "Die Zeit zum Bewerten dieses Gesprächs ist vorbei.",
		Invalid:      "Dieser Link ist ungültig",
		CheckLink:    "Er ist unvollständig, oder das Gespräch kann nicht mehr bewertet werden.",
	},
	"pl": {
		NotYet:       "Ocena liczy się dopiero po wysłaniu.",
		Replaces:     "Ocena została już wysłana. Nowa zastąpi ją wraz z komentarzem.",
		Comment:      "Komentarz (opcjonalnie)",
		Send:         "Wyślij ocenę",
		Thanks:       "Dziękujemy",
		Saved:        "Twoja ocena została zapisana. Możesz zamknąć tę stronę.",
		Incomplete:   "Wybierz buźkę i wpisz najwyżej 2000 znaków.",
		TryAgain:     "Nie udało się. Spróbuj ponownie za minutę.",
		AlreadyRated: "Ocena została już wysłana",
		Final:        "Nie można jej już zmienić. Dziękujemy za opinię.",
		Expired:      "Ten link wygasł",
		TooLate:      "Czas na ocenę tej rozmowy minął.",
		Invalid:      "Ten link jest nieprawidłowy",
		CheckLink:    "Jest niepełny albo tej rozmowy nie można już ocenić.",
	},
	"fr": {
		NotYet:       "Votre avis compte une fois envoyé.",
		Replaces:     "Vous avez déjà donné un avis. Le nouveau le remplace, commentaire compris.",
		Comment:      "Commentaire (facultatif)",
		Send:         "Envoyer l’avis",
		Thanks:       "Merci",
		Saved:        "Votre avis est enregistré. Vous pouvez fermer cette page.",
		Incomplete:   "Choisissez un visage et écrivez au plus 2\u00a0000 caractères.",
		TryAgain:     "Cela n’a pas fonctionné. Réessayez dans une minute.",
		AlreadyRated: "Vous avez déjà donné un avis",
		Final:        "Il ne peut plus être modifié. Merci pour votre retour.",
		Expired:      "Ce lien a expiré",
		TooLate:      "Le délai pour évaluer cette conversation est passé.",
		Invalid:      "Ce lien n’est pas valide",
		CheckLink:    "Il est incomplet, ou la conversation ne peut plus être évaluée.",
	},
	"es": {
		NotYet:       "Tu valoración cuenta cuando la envías.",
		Replaces:     "Ya has enviado una valoración. La nueva la sustituye, junto con su comentario.",
		Comment:      "Comentario (opcional)",
		Send:         "Enviar la valoración",
		Thanks:       "Gracias",
		Saved:        "Tu valoración se ha guardado. Puedes cerrar esta página.",
		Incomplete:   "Elige una cara y escribe como máximo 2000 caracteres.",
		TryAgain:     "No ha funcionado. Inténtalo de nuevo en un minuto.",
		AlreadyRated: "Ya has enviado una valoración",
		Final:        "Ya no se puede cambiar. Gracias por tu opinión.",
		Expired:      "Este enlace ha caducado",
		TooLate:      "El plazo para valorar esta conversación ha pasado.",
		Invalid:      "Este enlace no es válido",
		CheckLink:    "Está incompleto, o la conversación ya no se puede valorar.",
	},
	"ar": {
		NotYet:       "يُحتسب تقييمك بعد إرساله.",
		Replaces:     "سبق أن أرسلت تقييمًا. يحل التقييم الجديد محله ومحل تعليقه.",
		Comment:      "تعليق (اختياري)",
		Send:         "إرسال التقييم",
		Thanks:       "شكرًا لك",
		Saved:        "تم حفظ تقييمك. يمكنك إغلاق هذه الصفحة.",
		Incomplete:   "اختر وجهًا، واكتب 2000 حرف على الأكثر.",
		TryAgain:     "لم ينجح ذلك. حاول مرة أخرى بعد دقيقة.",
		AlreadyRated: "سبق أن أرسلت تقييمًا",
		Final:        "لم يعد تغييره ممكنًا. شكرًا على رأيك.",
		Expired:      "انتهت صلاحية هذا الرابط",
		TooLate:      "انتهى وقت تقييم هذه المحادثة.",
		Invalid:      "هذا الرابط غير صالح",
		CheckLink:    "الرابط ناقص، أو لم يعد تقييم المحادثة ممكنًا.",
	},
}
