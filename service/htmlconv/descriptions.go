package htmlconv

import (
	"regexp"
	"strings"

	"golang.org/x/net/html"
)

var (
	// generatedNote matches the sentence that Office appends to a description that it has guessed.
	generatedNote = regexp.MustCompile(`(?is)\s*(?:` + strings.Join([]string{
		`Description automatically generated`, `Description generated with \w+ .*confidence`,
		`AI-generated content may be incorrect`,
		`Automatisch generierte Beschreibung`, `KI-generierte Inhalte können fehlerhaft sein`,
		`Descripción generada automáticamente`, `El contenido generado por IA puede ser`,
		`Description générée automatiquement`, `Le contenu généré par l.IA peut être`,
		`Opis wygenerowany automatycznie`, `Zawartość wygenerowana przez AI`,
	}, "|") + `).*`)
	// lastParagraph matches that sentence in any language, as it is on the clipboard.
	lastParagraph = regexp.MustCompile(`\n\s*\n.+$`)
	// fileName matches what Office writes if a picture has no description.
	fileName = regexp.MustCompile(`(?i)^(?:cid:|[a-z]:\\)|\.(?:png|jpe?g|gif)$`)
)

// description returns the description of a picture, and whether a program has written it.
func description(picture *html.Node) (text string, generated bool) {
	alt := attribute(picture, "alt")
	text = generatedNote.ReplaceAllString(alt, "")
	fromOffice := strings.HasPrefix(attribute(picture, "src"), "file:")
	if fromOffice && text == alt {
		text = lastParagraph.ReplaceAllString(alt, "")
	}
	generated = text != alt || fromOffice && fileName.MatchString(alt)
	return strings.Join(strings.Fields(text), " "), generated
}
