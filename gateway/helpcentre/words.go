package helpcentre

import (
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/language"
	"golang.org/x/text/language/display"

	"parley/engine/locale"
)

// words are the texts of the pages in one language.
type words struct {
	Tag string

	HelpCentre, Description, Welcome, Language   string
	Search, SearchHint, Results, Nothing, Empty  string
	All, More, OneArticle, Articles, First, Next string
	Contents, Helpful, Yes, No, Thanks           string
	NeedHelp, Chat, NoArticle, NoCategory        string
}

// Count returns a number of articles. Languages with several plurals have a label instead.
func (w *words) Count(n int) string {
	if n == 1 {
		return w.OneArticle
	}
	return strings.ReplaceAll(w.Articles, "{n}", strconv.Itoa(n))
}

// wordsFor returns the texts in the first wanted language that has them, or in English.
func wordsFor(wanted ...string) *words {
	var tags []string
	for _, w := range catalogues {
		tags = append(tags, w.Tag)
	}
	tag, _ := locale.Match(tags, wanted...)
	return catalogues[max(0, slices.Index(tags, tag))]
}

// nativeName returns the name of a language in that language.
func nativeName(tag string) string {
	name := display.Self.Name(language.Make(tag))
	if name == "" {
		return tag
	}
	return name
}

// catalogues has the languages of the chat, English first.
var catalogues = []*words{
	{
		Tag:         "en",
		HelpCentre:  "Help centre",
		Description: "Answers and guides from {name}.",
		Welcome:     "How can we help?",
		Language:    "Language",
		Search:      "Search",
		SearchHint:  "Search articles",
		Results:     "Search results",
		Nothing:     "Nothing found. Try other words.",
		Empty:       "There are no articles here yet.",
		All:         "All articles",
		More:        "More articles",
		OneArticle:  "1 article",
		Articles:    "{n} articles",
		First:       "First page",
		Next:        "Next page",
		Contents:    "On this page",
		Helpful:     "Was this helpful?",
		Yes:         "Yes",
		No:          "No",
		Thanks:      "Thank you for your feedback.",
		NeedHelp:    "Still need help?",
		Chat:        "Chat with us",
		NoArticle:   "This article is not available",
		NoCategory:  "This category is not available",
	},
	{
		Tag:         "de",
		HelpCentre:  "Hilfe-Center",
		Description: "Antworten und Anleitungen von {name}.",
		Welcome:     "Wie können wir helfen?",
		Language:    "Sprache",
		Search:      "Suchen",
		SearchHint:  "Artikel durchsuchen",
		Results:     "Suchergebnisse",
		Nothing:     "Nichts gefunden. Versuchen Sie andere Wörter.",
		Empty:       "Hier gibt es noch keine Artikel.",
		All:         "Alle Artikel",
		More:        "Weitere Artikel",
		OneArticle:  "1 Artikel",
		Articles:    "{n} Artikel",
		First:       "Erste Seite",
		Next:        "Nächste Seite",
		Contents:    "Auf dieser Seite",
		Helpful:     "War das hilfreich?",
		Yes:         "Ja",
		No:          "Nein",
		Thanks:      "Danke für Ihre Rückmeldung.",
		NeedHelp:    "Brauchen Sie weitere Hilfe?",
		Chat:        "Mit uns chatten",
		NoArticle:   "Dieser Artikel ist nicht verfügbar",
		NoCategory:  "Diese Kategorie ist nicht verfügbar",
	},
	{
		Tag:         "es",
		HelpCentre:  "Centro de ayuda",
		Description: "Respuestas y guías de {name}.",
		Welcome:     "¿Cómo podemos ayudar?",
		Language:    "Idioma",
		Search:      "Buscar",
		SearchHint:  "Buscar artículos",
		Results:     "Resultados de la búsqueda",
		Nothing:     "No se ha encontrado nada. Pruebe con otras palabras.",
		Empty:       "Aún no hay artículos aquí.",
		All:         "Todos los artículos",
		More:        "Más artículos",
		OneArticle:  "1 artículo",
		Articles:    "{n} artículos",
		First:       "Primera página",
		Next:        "Página siguiente",
		Contents:    "En esta página",
		Helpful:     "¿Le ha resultado útil?",
		Yes:         "Sí",
		No:          "No",
		Thanks:      "Gracias por su opinión.",
		NeedHelp:    "¿Necesita más ayuda?",
		Chat:        "Chatear con nosotros",
		NoArticle:   "Este artículo no está disponible",
		NoCategory:  "Esta categoría no está disponible",
	},
	{
		Tag:         "fr",
		HelpCentre:  "Centre d’aide",
		Description: "Réponses et guides de {name}.",
		Welcome:     "Comment pouvons-nous vous aider\u00a0?",
		Language:    "Langue",
		Search:      "Rechercher",
		SearchHint:  "Rechercher un article",
		Results:     "Résultats de la recherche",
		Nothing:     "Aucun résultat. Essayez d’autres mots.",
		Empty:       "Il n’y a pas encore d’articles ici.",
		All:         "Tous les articles",
		More:        "Autres articles",
		OneArticle:  "1 article",
		Articles:    "{n} articles",
		First:       "Première page",
		Next:        "Page suivante",
		Contents:    "Sur cette page",
		Helpful:     "Cet article vous a-t-il aidé\u00a0?",
		Yes:         "Oui",
		No:          "Non",
		Thanks:      "Merci pour votre avis.",
		NeedHelp:    "Encore besoin d’aide\u00a0?",
		Chat:        "Discuter avec nous",
		NoArticle:   "Cet article n’est pas disponible",
		NoCategory:  "Cette catégorie n’est pas disponible",
	},
	{
		Tag:         "pl",
		HelpCentre:  "Centrum pomocy",
		Description: "Odpowiedzi i poradniki: {name}.",
		Welcome:     "Jak możemy pomóc?",
		Language:    "Język",
		Search:      "Szukaj",
		SearchHint:  "Szukaj artykułów",
		Results:     "Wyniki wyszukiwania",
		Nothing:     "Nic nie znaleziono. Spróbuj innych słów.",
		Empty:       "Nie ma tu jeszcze artykułów.",
		All:         "Wszystkie artykuły",
		More:        "Więcej artykułów",
		OneArticle:  "1 artykuł",
		Articles:    "Artykuły: {n}",
		First:       "Pierwsza strona",
		Next:        "Następna strona",
		Contents:    "Na tej stronie",
		Helpful:     "Czy ten artykuł był pomocny?",
		Yes:         "Tak",
		No:          "Nie",
		Thanks:      "Dziękujemy za opinię.",
		NeedHelp:    "Nadal potrzebujesz pomocy?",
		Chat:        "Napisz do nas na czacie",
		NoArticle:   "Ten artykuł jest niedostępny",
		NoCategory:  "Ta kategoria jest niedostępna",
	},
	{
		Tag:         "ar",
		HelpCentre:  "مركز المساعدة",
		Description: "إجابات وأدلة من {name}.",
		Welcome:     "كيف يمكننا مساعدتك؟",
		Language:    "اللغة",
		Search:      "بحث",
		SearchHint:  "ابحث في المقالات",
		Results:     "نتائج البحث",
		Nothing:     "لم يُعثر على شيء. جرّب كلمات أخرى.",
		Empty:       "لا توجد مقالات هنا بعد.",
		All:         "كل المقالات",
		More:        "مقالات أخرى",
		OneArticle:  "مقال واحد",
		Articles:    "عدد المقالات: {n}",
		First:       "الصفحة الأولى",
		Next:        "الصفحة التالية",
		Contents:    "في هذه الصفحة",
		Helpful:     "هل كان هذا مفيدًا؟",
		Yes:         "نعم",
		No:          "لا",
		Thanks:      "شكرًا على ملاحظاتك.",
		NeedHelp:    "هل ما زلت بحاجة إلى مساعدة؟",
		Chat:        "تحدث معنا",
		NoArticle:   "هذا المقال غير متاح",
		NoCategory:  "هذه الفئة غير متاحة",
	},
}
