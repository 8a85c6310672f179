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
		{"utf16.md", "\xff\xfe#\x00 \x00\xe4\x00\n\x00b\x00", "ä|b|||[]"},
		{"ansi.md", "# Gr\xf6\xdfe\n5 \x80", "Größe|5 €|||[it is not in UTF-8"},
		{"01-late_orders.MD", "## a\n## b", "Late orders|## a\n\n## b|"},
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
