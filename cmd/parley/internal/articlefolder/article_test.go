package articlefolder_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"parley/cmd/parley/internal/articlefolder"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// convert writes a file, and describes its article or the error.
func convert(t *testing.T, dir, file, content string) string {
	t.Helper()
	must(t, os.WriteFile(filepath.Join(dir, file), []byte(content), 0o600))
	f, err := articlefolder.Open(dir)
	must(t, err)
	defer f.Close()
	picture := func([]byte) (string, error) { return "picture:1", nil }
	a, err := f.Convert(file, articlefolder.Addresses{Picture: picture})
	if err != nil {
		return err.Error()
	}
	return fmt.Sprintf("%s|%s|%s|%s|%s", a.Title, a.Text, a.Language, a.State, a.Problems)
}

func TestFilesAsPeopleSaveThem(t *testing.T) {
	for _, c := range []struct{ file, content, want string }{
		{"bom.md", "\ufeff---\r\ntitle: 404\r\nlang: no\r\ndraft: true\r\n---\r\n# 404\r\na\r\nb", "404|a b|no|draft|[]"},
		{"toml.md", "+++\ntitle = \"A: b\"\ndraft = true\n+++\n# Other\nc", "A: b|# Other\n\nc||draft|[]"},
		{"typed.md", "---\nTitle:\u00a0A\nDraft:true\n---\nb", "A|b||draft|[]"},
		{"quoted.md", "---\npublished: \"False\"\n---\nb", "Quoted|b||draft|[]"},
		{"spaces.md", "+++\ntitle =\u00a0\"A\"\n  Draft = true\n+++\nb", "A|b||draft|[]"},
		{"open.md", "---\nid: 1\ndraft: true\n\nb", "its front matter needs one line"},
		{"twice.md", "---\n---\ndraft: true\n---\nb", "its front matter needs one line"},
		{"utf16.md", "\xff\xfe#\x00 \x00\xe4\x00\n\x00b\x00", "ä|b|||[]"},
		{"ansi.md", "# Gr\xf6\xdfe\n5 \x80", "Größe|5 €|||[it is not in UTF-8"},
		{"01-late_orders.MD", "## a\n## b", "Late orders|## a\n\n## b|"},
		{"01-returns.html", "<title>01-returns</title>a", "Returns|a|"},
		{"rule.md", "---\na\n\n---\nb", "Rule|---\n\na\n\n---\n\nb|"},
		{"polish.htm", "<meta charset=windows-1250><title>Z\xb3oty</title>a", "Złoty|a|||[]"},
		{"site.html", "<html lang=de><title>Shop</title><nav>x</nav><main><h1>A</h1>b</main>y", "A|b|de||[]"},
		{"broken.md", "---\ntitle: [a\n---\nb", "its front matter is not valid: [2:"},
		{"binary.md", "PK\x03\x04\x00", "it is not text"},
	} {
		if got := convert(t, t.TempDir(), c.file, c.content); !strings.HasPrefix(got, c.want) {
			t.Errorf("%s: got %q, want %q", c.file, got, c.want)
		}
	}
}

// convertAll converts the files of a folder twice, as an import does.
func convertAll(t *testing.T, files fstest.MapFS) []*articlefolder.Article {
	t.Helper()
	dir := t.TempDir()
	must(t, os.CopyFS(dir, files))
	f, err := articlefolder.Open(dir)
	must(t, err)
	defer f.Close()
	address := func(file string) string { return "https://new.test/" + file }
	all := make([]*articlefolder.Article, len(f.Articles))
	for range 2 {
		for i, file := range f.Articles {
			all[i], err = f.Convert(file, articlefolder.Addresses{Article: address})
			must(t, err)
		}
	}
	return all
}

func TestQuestionsInTOML(t *testing.T) {
	const text = "+++\nquestions = [\n  \"Why [not]?\",\n  'How?',\n]\ntags = ['a']\n+++\nb"
	got := convertAll(t, fstest.MapFS{"a.md": {Data: []byte(text)}})[0].Questions
	if fmt.Sprint(got) != "&[Why [not]? How?]" {
		t.Errorf("got %v", got)
	}
}

func TestPositionsAreNoPartOfNames(t *testing.T) {
	for names, want := range map[string]string{
		"01-a 09-30-days 10_c":    "[A 30 days C]",
		"01-a/x 02-b/1-click":     "[A X B 1 click]",
		"1-year-plan 2-year-plan": "[1 year plan 2 year plan]",
		"2-factors 3-d":           "[2 factors 3 d]",
		"1.1-notes 2.0-notes":     "[1.1 notes 2.0 notes]",
		"403-error 404-error":     "[403 error 404 error]",
	} {
		files := fstest.MapFS{}
		for name := range strings.FieldsSeq(names) {
			files[name+".md"] = &fstest.MapFile{}
		}
		var got []string
		for _, a := range convertAll(t, files) {
			if a.Category != nil {
				got = append(got, *a.Category)
			}
			got = append(got, a.Title)
		}
		if fmt.Sprint(got) != want {
			t.Errorf("%s: got %q, want %s", names, got, want)
		}
	}
}

func TestLinksToTheHeadingsOfASavedPage(t *testing.T) {
	const page = "https://help.test/en/articles/1234567"
	all := convertAll(t, fstest.MapFS{
		"a.md": {Data: []byte("[a](b.html#h_1f) [b](" + page + "-old#h_1f) [c](" + page + "8#h_1f)")},
		"b.html": {Data: []byte(`<link rel=canonical href="` + page + `-new"><h1>B</h1>` +
			`<a href="` + page + `#h_1f">d</a><h2 id=h_1f>Costs</h2>`)},
	})
	want := "[a](https://new.test/b.html#h-costs) [b](https://new.test/b.html#h-costs) " +
		"[c](" + page + "8#h_1f)|[d](#h-costs)\n\n## Costs"
	if got := all[0].Text + "|" + all[1].Text; got != want {
		t.Errorf("got  %q\nwant %q", got, want)
	}
}

func TestDraftsOfJekyllAreLeftOut(t *testing.T) {
	dir := t.TempDir()
	must(t, os.CopyFS(dir, fstest.MapFS{"_drafts/prices.md": {}, "_posts/returns.md": {}}))
	f, err := articlefolder.Open(dir)
	must(t, err)
	defer f.Close()
	if fmt.Sprint(f.Articles) != "[_posts/returns.md]" || len(f.Problems) != 1 {
		t.Errorf("articles %q, problems %q", f.Articles, f.Problems)
	}
}

func TestNothingOutsideTheFolderIsRead(t *testing.T) {
	outside := filepath.Join(t.TempDir(), "private.gif")
	dir := filepath.Join(filepath.Dir(outside), "help")
	must(t, os.Mkdir(dir, 0o700))
	must(t, os.WriteFile(outside, []byte("GIF89a"), 0o600))
	must(t, os.WriteFile(filepath.Join(dir, "My Map.GIF"), []byte("GIF89a"), 0o600))
	must(t, os.Symlink(outside, filepath.Join(dir, "link.gif")))
	for src, want := range map[string]bool{
		"my%20map.gif": true, "/My%20Map.GIF?raw=1": true,
		"../private.gif": false, "link.gif": false, outside: false, "file://" + outside: false,
	} {
		got := convert(t, dir, "a.md", "![]("+src+")")
		if strings.Contains(got, "picture:1") != want || strings.Contains(got, "left out") == want {
			t.Errorf("%s: %s", src, got)
		}
	}
}
