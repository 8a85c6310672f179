package text

import (
	"fmt"
	"html"

	"parley/engine/markup"
	"parley/engine/msg/conv"
)

// downloadLabels are the labels of a link to a file, for each of the languages.
var downloadLabels = map[string]string{
	"en": "Download %s",
	"de": "%s herunterladen",
	"pl": "Pobierz %s",
	"fr": "Télécharger %s",
	"es": "Descargar %s",
	"ar": "تنزيل %s",
}

// fileLine returns the line that stands for a file of a message: its link, or else its name.
func (m *Mail) fileLine(o markup.Renderer, f *conv.Attachment) string {
	link := m.Links[f]
	if link == "" {
		return o.Element("div", o.Text("["+line(f.Name)+"]"))
	}
	language, _ := m.words()
	label := o.Text(fmt.Sprintf(downloadLabels[language], line(f.Name)))
	if !o.HTML {
		return label + ":\n" + link
	}
	return `<div><a href="` + html.EscapeString(link) + `">` + label + "</a></div>"
}
