package articlebench

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"

	"parley/engine/spelling"
)

// ReadQuestions reads a table with the columns question and article, and optionally handover, tool
// and arguments, or sets in JSON, which may have their own articles.
func ReadQuestions(file string) ([]Set, error) {
	sets, err := read(file, func(text string) (s Set, _ error) {
		rows, err := readTable(text, []column{
			{"question", "questions", "text", "query"},
			{"article", "articles", "article title", "article id", "title", "id"},
			{"handover"}, {"tool"}, {"arguments"},
		}, 2)
		for _, r := range rows {
			s.Questions = append(s.Questions, Question{
				Text: r.cells[0], Article: r.cells[1],
				Handover: Cell(r.cells[2]), Tool: r.cells[3], Arguments: Cell(r.cells[4]),
				place: fmt.Sprintf("%s:%d", file, r.line),
			})
		}
		return s, err
	})
	for _, s := range sets {
		if len(s.Questions) == 0 {
			return nil, fmt.Errorf("%s: there are no questions", where(file, s.Name))
		}
	}
	return sets, err
}

// ReadArticles reads a table with the columns title and text, and optionally id, language and
// questions (one in each line of the cell), or one set in JSON.
func ReadArticles(file string) ([]Article, error) {
	sets, err := read(file, func(text string) (s Set, _ error) {
		rows, err := readTable(text, []column{{"title"}, {"text", "body"}, {"id"}, {"language"}, {"questions"}}, 2)
		for _, r := range rows {
			a := Article{Title: r.cells[0], Text: r.cells[1], ID: r.cells[2], Language: r.cells[3]}
			for line := range strings.Lines(r.cells[4]) {
				a.Questions = append(a.Questions, strings.TrimSpace(line))
			}
			s.Articles = append(s.Articles, a)
		}
		return s, err
	})
	switch {
	case err != nil:
		return nil, err
	case len(sets) > 1:
		return nil, fmt.Errorf("%s: there are %d sets, and --articles takes one", file, len(sets))
	case len(sets[0].Articles) == 0:
		return nil, fmt.Errorf("%s: there are no articles", file)
	}
	return sets[0].Articles, nil
}

// read returns at least one set. fromTable reads a file that is not JSON.
func read(file string, fromTable func(text string) (Set, error)) ([]Set, error) {
	data, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	sets := make([]Set, 1)
	text, err := decode(data)
	switch begin := strings.TrimSpace(text); {
	case err != nil:
	case begin == "":
		err = errors.New("the file is empty")
	case begin[0] == '{' || begin[0] == '[' && json.Valid([]byte(text)):
		sets, err = readJSON(file, text)
	default:
		sets[0], err = fromTable(text)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	for i, s := range sets {
		sets[i].Source = "the articles of " + file
		if n := slices.IndexFunc(s.Articles, func(a Article) bool { return spelling.Blank(a.Title) || spelling.Blank(a.Text) }); n >= 0 {
			return nil, fmt.Errorf("%s: article %d lacks a title or a text", where(file, s.Name), n+1)
		}
	}
	return sets, nil
}

func where(file, set string) string {
	if set == "" {
		return file
	}
	return fmt.Sprintf("%s, set %q", file, set)
}

// maxUnpacked limits a gzipped file, in bytes.
const maxUnpacked = 256 << 20

var lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n")

// decode returns the text of a file in UTF-8 or UTF-16, which may be gzipped. Other encodings cannot be told apart.
func decode(data []byte) (string, error) {
	begins := func(prefix string) bool { return bytes.HasPrefix(data, []byte(prefix)) }
	if begins("\x1f\x8b") {
		r, err := gzip.NewReader(bytes.NewReader(data))
		if err == nil {
			data, err = io.ReadAll(io.LimitReader(r, maxUnpacked+1))
		}
		if err != nil {
			return "", fmt.Errorf("the file cannot be unpacked: %w", err)
		}
		if len(data) > maxUnpacked {
			return "", fmt.Errorf("the file has more than %d MiB", maxUnpacked>>20)
		}
	}
	const advice = `save it as "CSV UTF-8"`
	switch {
	case begins("PK\x03\x04"), begins("\xd0\xcf\x11\xe0"):
		return "", errors.New("this is a workbook or an archive; " + advice)
	case begins("\xff\xfe"), begins("\xfe\xff"):
		data, _ = unicode.UTF16(unicode.LittleEndian, unicode.ExpectBOM).NewDecoder().Bytes(data) // it fails only without the mark
	}
	text := lineEnds.Replace(strings.TrimLeft(string(data), "\ufeff"))
	for n, line := range strings.Split(text, "\n") {
		if !utf8.ValidString(line) || strings.Contains(line, "\x00") {
			return "", fmt.Errorf("line %d is not in the encoding UTF-8; %s", n+1, advice)
		}
	}
	return text, nil
}

// jsonSet is a set as a file has it. A file has one, or an object with several by their names.
type jsonSet struct {
	Articles     []Article  `json:"articles"`
	Questions    []Question `json:"questions"`
	Unanswerable []string   `json:"unanswerable"`
}

func readJSON(file, text string) (sets []Set, _ error) {
	var fields map[string]json.RawMessage
	if err := json.Unmarshal([]byte(text), &fields); err != nil {
		if syntax, is := errors.AsType[*json.SyntaxError](err); is {
			return nil, fmt.Errorf("line %d is not valid JSON: %w", 1+strings.Count(text[:max(0, syntax.Offset-1)], "\n"), err)
		}
	}
	if !slices.ContainsFunc(slices.Collect(maps.Values(fields)), func(v json.RawMessage) bool { return v[0] == '{' }) {
		fields = map[string]json.RawMessage{"": json.RawMessage(text)}
	}
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		var read jsonSet
		d := json.NewDecoder(bytes.NewReader(fields[name]))
		d.DisallowUnknownFields() // a misspelt "article" would turn its question into one without an article
		if err := d.Decode(&read); err != nil {
			return nil, fmt.Errorf(`%w. A set is {"articles": [{"id", "title", "text"}], "questions": [{"text", "article"}], "unanswerable": [TEXT]}`, err)
		}
		s := Set{Name: name, Articles: read.Articles}
		for n, q := range read.Questions {
			q.place = fmt.Sprintf("%s, question %d", where(file, name), n+1)
			s.Questions = append(s.Questions, q)
		}
		for n, text := range read.Unanswerable {
			s.Questions = append(s.Questions, Question{Text: text, place: fmt.Sprintf("%s, unanswerable question %d", where(file, name), n+1)})
		}
		sets = append(sets, s)
	}
	return sets, nil
}
