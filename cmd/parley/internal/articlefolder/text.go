package articlefolder

import (
	"errors"
	"strings"
	"unicode/utf8"

	"golang.org/x/net/html/charset"

	"parley/service/htmlconv"
)

var lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n")

// decode returns a file as UTF-8 with line feeds. guessed is set if Windows-1252 was assumed.
func decode(data []byte) (text string, guessed bool, err error) {
	if !utf8.Valid(data) {
		encoding, name, marked := charset.DetermineEncoding(data, "")
		if name == "utf-8" {
			return "", false, errors.New("it mixes UTF-8 with another encoding; save it as UTF-8")
		}
		guessed = !marked && !strings.Contains(string(data), "charset=")
		data, err = encoding.NewDecoder().Bytes(data)
	}
	text = lineEnds.Replace(strings.TrimLeft(string(data), "\ufeff"))
	if err != nil || strings.Contains(text, "\x00") {
		return "", false, errors.New("it is not text in a known encoding; save it as UTF-8")
	}
	return text, guessed, nil
}

// readPage returns the front matter of a file and its text. Empty lines stand for the front
// matter, so that lines keep their numbers. guessed is that of decode.
func (f *Folder) readPage(file string) (m frontMatter, text string, guessed bool, err error) {
	data, err := f.read(file, htmlconv.MaxBytes)
	if err != nil {
		return m, "", false, err
	}
	whole, guessed, err := decode(data)
	if err != nil {
		return m, "", false, err
	}
	m, text, err = cutFrontMatter(whole)
	lines := strings.Count(whole[:len(whole)-len(text)], "\n")
	return m, strings.Repeat("\n", lines) + text, guessed, err
}
