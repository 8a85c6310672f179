package text

import (
	"maps"
	"slices"

	"parley/engine/locale"
)

// words are the texts of e-mails in one language. {name}, {login}, {inbox}, {number}, {subject} and {zone} are places for values.
type words struct {
	hello, helloNobody                                string
	unreadSubject, unread                             string
	transcriptSubject, transcript                     string
	link, answer, reply, customer, testSubject, tests string
	invitationSubject, invitation, signIn             string
	resetSubject, reset, setPassword                  string
}

// languages has the languages of the chat. Others get English.
var languages = map[string]words{
	"en": {
		"Hello {name},", "Hello,", "New messages from {inbox}", "You have new messages from {inbox}:", "Conversation {number} with {inbox}",
		"This is conversation {number} with {inbox}. All times are in the time zone {zone}.", "Continue the conversation", "You can also answer this e-mail.", "To reply, answer this e-mail.", "Customer",
		"Test e-mail from {inbox}", "This e-mail shows that {inbox} can send e-mail.",
		"Your invitation to {inbox}", "You are invited to answer the customers of {inbox}. Your sign-in name is {login}.\n\nThe link below signs you in once, within 7 days. You then set up your account. Do not pass this e-mail on.", "Sign in",
		"New password for {inbox}", "Somebody has asked for a new password for the account {login}. The link below works once, within 30 minutes.\n\nIf that was not you, ignore this e-mail.", "Set a new password",
	},
	"de": {
		"Guten Tag {name},", "Guten Tag,", "Neue Nachrichten von {inbox}", "Sie haben neue Nachrichten von {inbox}:", "Gespräch {number} mit {inbox}",
		"Das ist Gespräch {number} mit {inbox}. Alle Zeiten sind in der Zeitzone {zone}.", "Gespräch fortsetzen", "Sie können auch auf diese E-Mail antworten.", "Antworten Sie einfach auf diese E-Mail.", "Kunde",
		"Test-E-Mail von {inbox}", "Diese E-Mail zeigt, dass {inbox} E-Mails senden kann.",
		"Ihre Einladung zu {inbox}", "Sie sind eingeladen, die Kunden von {inbox} zu betreuen. Ihr Anmeldename ist {login}.\n\nDer folgende Link meldet Sie einmal an und gilt 7 Tage. Danach richten Sie Ihr Konto ein. Leiten Sie diese E-Mail nicht weiter.", "Anmelden",
		"Neues Passwort für {inbox}", "Für das Konto {login} wurde ein neues Passwort angefordert. Der folgende Link gilt einmal, innerhalb von 30 Minuten.\n\nWenn Sie das nicht waren, ignorieren Sie diese E-Mail.", "Neues Passwort festlegen",
	},
	"pl": {
		"Dzień dobry {name},", "Dzień dobry,", "Nowe wiadomości: {inbox}", "Masz nowe wiadomości: {inbox}", "Rozmowa {number}: {inbox}",
		"To jest rozmowa {number}: {inbox}. Wszystkie godziny są w strefie czasowej {zone}.", "Kontynuuj rozmowę", "Możesz też odpowiedzieć na ten e-mail.", "Aby odpisać, odpowiedz na ten e-mail.", "Klient",
		"E-mail testowy: {inbox}", "Ten e-mail pokazuje, że {inbox} może wysyłać e-maile.",
		"Zaproszenie: {inbox}", "Zapraszamy do obsługi klientów: {inbox}. Twój login to {login}.\n\nPoniższy link pozwala zalogować się raz w ciągu 7 dni. Potem skonfigurujesz swoje konto. Nie przekazuj tego e-maila dalej.", "Zaloguj się",
		"Nowe hasło: {inbox}", "Ktoś poprosił o nowe hasło do konta {login}. Poniższy link działa raz, w ciągu 30 minut.\n\nJeśli to nie Ty, zignoruj ten e-mail.", "Ustaw nowe hasło",
	},
	"fr": {
		"Bonjour {name},", "Bonjour,", "Nouveaux messages de {inbox}", "Vous avez de nouveaux messages de {inbox} :", "Conversation {number} avec {inbox}",
		"Voici la conversation {number} avec {inbox}. Toutes les heures sont dans le fuseau horaire {zone}.", "Poursuivre la conversation", "Vous pouvez aussi répondre à cet e-mail.", "Il suffit de répondre à cet e-mail.", "Client",
		"E-mail de test de {inbox}", "Cet e-mail montre que {inbox} peut envoyer des e-mails.",
		"Votre invitation à {inbox}", "Nous vous invitons à répondre aux clients de {inbox}. Votre identifiant est {login}.\n\nLe lien ci-dessous vous connecte une seule fois, dans les 7 jours. Vous configurez ensuite votre compte. Ne transférez pas cet e-mail.", "Se connecter",
		"Nouveau mot de passe pour {inbox}", "Un nouveau mot de passe a été demandé pour le compte {login}. Le lien ci-dessous fonctionne une seule fois, dans les 30 minutes.\n\nSi ce n’était pas vous, ignorez cet e-mail.", "Définir un mot de passe",
	},
	"es": {
		"Hola, {name}:", "Hola:", "Mensajes nuevos de {inbox}", "Tienes mensajes nuevos de {inbox}:", "Conversación {number} con {inbox}",
		"Esta es la conversación {number} con {inbox}. Todas las horas están en la zona horaria {zone}.", "Continuar la conversación", "También puedes responder a este correo.", "Para contestar, responde a este correo.", "Cliente",
		"Correo de prueba de {inbox}", "Este correo muestra que {inbox} puede enviar correos.",
		"Tu invitación a {inbox}", "Te invitamos a atender a los clientes de {inbox}. Tu nombre de usuario es {login}.\n\nEl siguiente enlace inicia tu sesión una sola vez, en un plazo de 7 días. Después, configurarás tu cuenta. No reenvíes este correo.", "Iniciar sesión",
		"Nueva contraseña para {inbox}", "Alguien ha pedido una nueva contraseña para la cuenta {login}. El siguiente enlace funciona una sola vez, en un plazo de 30 minutos.\n\nSi no has sido tú, ignora este correo.", "Establecer una contraseña",
	},
	"ar": {
		"مرحبًا {name}،", "مرحبًا،", "رسائل جديدة من {inbox}", "لديك رسائل جديدة من {inbox}:", "المحادثة {number} مع {inbox}",
		"هذه هي المحادثة {number} مع {inbox}. كل الأوقات بالمنطقة الزمنية {zone}.", "متابعة المحادثة", "يمكنك أيضًا الرد على هذه الرسالة.", "للرد، أجب على هذه الرسالة.", "العميل",
		"رسالة تجريبية من {inbox}", "تُظهر هذه الرسالة أن {inbox} يمكنها إرسال البريد الإلكتروني.",
		"دعوتك إلى {inbox}", "ندعوك إلى الرد على عملاء {inbox}. اسم تسجيل الدخول الخاص بك هو {login}.\n\nيسجّل الرابط أدناه دخولك مرة واحدة خلال 7 أيام. بعد ذلك تُعدّ حسابك. لا تُعد توجيه هذه الرسالة.", "تسجيل الدخول",
		"كلمة مرور جديدة لـ {inbox}", "طُلبت كلمة مرور جديدة للحساب {login}. يعمل الرابط أدناه مرة واحدة خلال 30 دقيقة.\n\nإذا لم تطلب ذلك، فتجاهل هذه الرسالة.", "تعيين كلمة مرور جديدة",
	},
}

var languageTags = slices.Sorted(maps.Keys(languages))

// words returns the best language for the recipient, such as de for de-AT, and its texts.
func (m *Mail) words() (string, words) {
	best, _ := locale.Match(languageTags, m.Language, m.Fallback, "en")
	return best, languages[best]
}
