package export

import "slices"

// languages are those of the chat, in the order of the texts.
var languages = [...]string{"en", "de", "pl", "fr", "es", "ar"}

// HasLanguage reports whether pages can be written in a language, such as de.
func (Exporter) HasLanguage(language string) bool { return slices.Contains(languages[:], language) }

func wordsOf(language string) map[string]string {
	n, words := slices.Index(languages[:], language), map[string]string{}
	for key, all := range texts {
		words[key] = all[n]
	}
	return words
}

var texts = map[string][len(languages)]string{
	"title":         {"Personal data", "Personenbezogene Daten", "Dane osobowe", "Données personnelles", "Datos personales", "البيانات الشخصية"},
	"leftOut":       {"This export is incomplete. Conversations that the person who made it may not read:", "Dieser Export ist unvollständig. Gespräche, die die exportierende Person nicht lesen darf:", "Ten eksport jest niepełny. Rozmowy, których osoba eksportująca nie może czytać:", "Cet export est incomplet. Conversations que son auteur n’a pas le droit de lire :", "Esta exportación está incompleta. Conversaciones que quien la hizo no puede leer:", "هذا التصدير غير مكتمل. المحادثات التي لا يحق لمن أجراه قراءتها:"},
	"centre":        {"Stored by", "Gespeichert von", "Przechowuje", "Conservées par", "Almacenados por", "محفوظة لدى"},
	"exported":      {"Exported", "Exportiert", "Data eksportu", "Date de l’export", "Fecha de exportación", "تاريخ التصدير"},
	"zone":          {"Time zone", "Zeitzone", "Strefa czasowa", "Fuseau horaire", "Zona horaria", "المنطقة الزمنية"},
	"conversations": {"Conversations", "Gespräche", "Rozmowy", "Conversations", "Conversaciones", "المحادثات"},
	"erased":        {"Erased conversations", "Endgültig gelöschte Gespräche", "Trwale usunięte rozmowy", "Conversations effacées", "Conversaciones borradas", "المحادثات الممحوّة"},
	"withNotes":     {"With the team’s notes", "Mit Notizen des Teams", "Z notatkami zespołu", "Avec les notes de l’équipe", "Con las notas del equipo", "مع ملاحظات الفريق"},
	"record":        {"Customer record", "Kundendatensatz", "Rekord klienta", "Fiche client", "Ficha del cliente", "سجل العميل"},
	"merged":        {"Record that was merged into it", "Damit zusammengeführter Datensatz", "Rekord scalony z tym rekordem", "Fiche fusionnée avec celle-ci", "Ficha combinada con esta", "سجل دُمج فيه"},
	"signed_in":     {"Record from before signing in", "Datensatz von vor der Anmeldung", "Rekord sprzed zalogowania", "Fiche antérieure à la connexion", "Ficha anterior al inicio de sesión", "سجل سابق لتسجيل الدخول"},
	"entered":       {"Record of tickets for the same address", "Datensatz mit Tickets für dieselbe Adresse", "Rekord zgłoszeń dla tego samego adresu", "Fiche des tickets pour la même adresse", "Ficha de los tickets para la misma dirección", "سجل تذاكر للعنوان نفسه"},
	"id":            {"Identifier of the record", "Kennung des Datensatzes", "Identyfikator rekordu", "Identifiant de la fiche", "Identificador de la ficha", "معرّف السجل"},
	"name":          {"Name", "Name", "Imię i nazwisko", "Nom", "Nombre", "الاسم"},
	"email":         {"E-mail", "E-Mail", "E-mail", "E-mail", "Correo electrónico", "البريد الإلكتروني"},
	"siteID":        {"Identifier on the site", "Kennung auf der Website", "Identyfikator w witrynie", "Identifiant sur le site", "Identificador en el sitio", "المعرّف في الموقع"},
	"externalIDs":   {"Identifiers in the messaging channel", "Kennungen im Messaging-Kanal", "Identyfikatory w kanale wiadomości", "Identifiants dans le canal de messagerie", "Identificadores en el canal de mensajería", "المعرّفات في قناة المراسلة"},
	"verified":      {"Signed in on the site", "Auf der Website angemeldet", "Zalogowano w witrynie", "Connexion sur le site", "Sesión iniciada en el sitio", "مسجّل الدخول في الموقع"},
	"since":         {"Known since", "Bekannt seit", "W systemie od", "Connu depuis", "Conocido desde", "معروف منذ"},
	"labels":        {"Labels", "Labels", "Etykiety", "Étiquettes", "Etiquetas", "الوسوم"},
	"earlierNames":  {"Earlier names", "Frühere Namen", "Wcześniejsze nazwy", "Noms précédents", "Nombres anteriores", "الأسماء السابقة"},
	"earlierEmails": {"Earlier e-mail addresses", "Frühere E-Mail-Adressen", "Wcześniejsze adresy e-mail", "Adresses e-mail précédentes", "Correos anteriores", "عناوين البريد السابقة"},
	"earlierValues": {"Earlier values", "Frühere Werte", "Wcześniejsze wartości", "Valeurs précédentes", "Valores anteriores", "القيم السابقة"},
	"ban":           {"Ban", "Sperre", "Blokada", "Blocage", "Bloqueo", "حظر"},
	"setAside":      {"E-mails that are in no conversation", "E-Mails, die zu keinem Gespräch gehören", "E-maile, które nie należą do żadnej rozmowy", "E-mails qui ne font partie d’aucune conversation", "Correos que no pertenecen a ninguna conversación", "رسائل بريد لا تنتمي إلى أي محادثة"},
	"began":         {"Began", "Beginn", "Początek", "Début", "Inicio", "البداية"},
	"ended":         {"Ended", "Ende", "Koniec", "Fin", "Fin", "النهاية"},
	"until":         {"Until", "Bis", "Do", "Jusqu’au", "Hasta", "حتى"},
	"reason":        {"Reason", "Grund", "Powód", "Motif", "Motivo", "السبب"},
	"device":        {"Also the browser", "Auch der Browser", "Także przeglądarka", "Aussi le navigateur", "También el navegador", "المتصفح أيضًا"},
	"address":       {"Also the IP address", "Auch die IP-Adresse", "Także adres IP", "Aussi l’adresse IP", "También la dirección IP", "عنوان IP أيضًا"},
	"live":          {"Conversation", "Gespräch", "Rozmowa", "Conversation", "Conversación", "محادثة"},
	"ticket":        {"Ticket", "Ticket", "Zgłoszenie", "Ticket", "Ticket", "تذكرة"},
	"subject":       {"Subject", "Betreff", "Temat", "Objet", "Asunto", "الموضوع"},
	"deleted":       {"Deleted", "Gelöscht", "Usunięto", "Supprimé", "Eliminado", "محذوفة"},
	"inbox":         {"Inbox", "Posteingang", "Skrzynka", "Boîte de réception", "Bandeja de entrada", "صندوق الوارد"},
	"queue":         {"Queue", "Warteschlange", "Kolejka", "File d’attente", "Cola", "قائمة الانتظار"},
	"topic":         {"Topic", "Thema", "Kategoria", "Sujet", "Tema", "الفئة"},
	"page":          {"Page", "Seite", "Strona", "Page", "Página", "الصفحة"},
	"language":      {"Language", "Sprache", "Język", "Langue", "Idioma", "اللغة"},
	"consent":       {"Consent", "Einwilligung", "Zgoda", "Consentement", "Consentimiento", "الموافقة"},
	"customer":      {"Customer", "Kunde", "Klient", "Client", "Cliente", "العميل"},
	"note":          {"Note of the team", "Notiz des Teams", "Notatka zespołu", "Note de l’équipe", "Nota del equipo", "ملاحظة الفريق"},
	"file":          {"File:", "Datei:", "Plik:", "Fichier :", "Archivo:", "ملف:"},
	"rating":        {"Rating:", "Bewertung:", "Ocena:", "Évaluation :", "Valoración:", "التقييم:"},
	"bad":           {"bad", "schlecht", "zła", "mauvaise", "mala", "سيئ"},
	"fine":          {"fine", "in Ordnung", "w porządku", "correcte", "regular", "مقبول"},
	"good":          {"good", "gut", "dobra", "bonne", "buena", "جيد"},
	"yes":           {"yes", "ja", "tak", "oui", "sí", "نعم"},
	"no":            {"no", "nein", "nie", "non", "no", "لا"},
}
