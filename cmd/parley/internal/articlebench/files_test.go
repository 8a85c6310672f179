package articlebench_test

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"parley/cmd/parley/internal/articlebench"
)

func readQuestions(t *testing.T, content string) (string, error) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "questions")
	if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	sets, err := articlebench.ReadQuestions(file)
	var b strings.Builder
	for _, s := range sets {
		for _, q := range s.Questions {
			fmt.Fprintf(&b, "%s=%s|", q.Text, q.Article)
		}
	}
	return b.String(), err
}

func TestQuestionsAsSpreadsheetsSaveThem(t *testing.T) {
	const plain = "question,article\n\"Hi, a refund?\",Rückgabe\nA job?,\n"
	const tabs = "question\tarticle\r\nHi, a refund?\tRückgabe\r\nA job?\t\r\n"
	little, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(tabs)
	big, _ := unicode.UTF16(unicode.BigEndian, unicode.UseBOM).NewEncoder().String(tabs)
	var packed bytes.Buffer
	w := gzip.NewWriter(&packed)
	_, _ = w.Write([]byte(plain))
	_ = w.Close()
	const set = `{"questions": [{"text": "Hi, a refund?", "article": "Rückgabe"}], "unanswerable": ["A job?"]}`
	for name, content := range map[string]string{
		"plain":              plain,
		"BOM and CRLF":       "\ufeff" + strings.ReplaceAll(plain, "\n", "\r\n"),
		"CR":                 strings.ReplaceAll(plain, "\n", "\r"),
		"semicolons":         "sep=;\nQuestion ; Article title;\nHi, a refund?; Rückgabe ;\n;;\nA job?",
		"UTF-16":             little,
		"UTF-16, big endian": big,
		"gzip":               packed.String(),
		"a title above":      "Our \"best\" questions\n\n" + plain,
		"from Markdown":      "```csv\n" + plain + "```\n",
		"other columns":      "id,article,note,question\n1,Rückgabe,x,\"Hi, a refund?\"\n2,,,A job?\n",
		"one set":            set,
		"a named set":        "\ufeff" + `{"shop": ` + set + "}",
	} {
		if got, err := readQuestions(t, content); err != nil || got != "Hi, a refund?=Rückgabe|A job?=|" {
			t.Errorf("%s: got %q and %v", name, got, err)
		}
	}
}

func TestFaultsOfAFileAreNamed(t *testing.T) {
	for _, c := range []struct{ content, want string }{
		{"\ufeff\r\n", "the file is empty"},
		{"question,article\n", "there are no questions"},
		{"A refund?,Returns\n", "the header is missing"},
		{"question,article\nHi, a refund?,Returns\n", "line 2 has more cells than the header"},
		{"question,article\n\"A refund?,Returns\nA job?,\n", "line 2 has a quotation mark"},
		{"question,article\nA refund?,R\xfcckgabe\n", "line 2 is not in the encoding UTF-8"},
		{"q\x00u\x00", "line 1 is not in the encoding UTF-8"},
		{"PK\x03\x04", "a workbook"},
		{"\x1f\x8b\x08", "cannot be unpacked"},
		{"{\n\"questions\": [}", "line 2 is not valid JSON"},
		{`{"questions": [{"text": "A refund?", "articel": "a"}]}`, `unknown field "articel"`},
		{`["A refund?"]`, "A set is"},
		{`{}`, "there are no questions"},
		{`{"shop": {"articles": [{"title": "Returns"}]}}`, `set "shop": article 1 lacks a title or a text`},
	} {
		if _, err := readQuestions(t, c.content); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: got %v, want %q", c.content, err, c.want)
		}
	}
}
