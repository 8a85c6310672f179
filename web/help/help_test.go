package help_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/fstest"

	"parley/docs"
	"parley/web/help"
)

const tokens = ":root {\n  --ink: #000;\n}\n[data-theme=\"dark\"] {\n  --ink: #fff;\n}\n.rest { }\n"

func made(t *testing.T) *help.Help {
	t.Helper()
	h, err := help.New(docs.Files, help.Style(tokens))
	if err != nil {
		t.Fatal(err)
	}
	return h
}

func get(h http.Handler, target string, header ...string) *httptest.ResponseRecorder {
	r := httptest.NewRequest(http.MethodGet, target, nil)
	for i := 0; i+1 < len(header); i += 2 {
		r.Header.Set(header[i], header[i+1])
	}
	w := httptest.NewRecorder()
	h.ServeHTTP(w, r)
	return w
}

// Every page exists and every link in the pages is valid. New checks this.
func TestPages(t *testing.T) {
	h := made(t)
	for _, tc := range []struct {
		name, target string
		status       int
		want         string
	}{
		{"the first page", "/help", 200, "<h1"},
		{"with a slash", "/help/", 200, "<h1"},
		{"a page", "/help/operations", 200, `<h1 id="running-a-node">`},
		{"as the repository names it", "/help/operations.md", 200, `<h1 id="running-a-node">`},
		{"a link between pages", "/help/operations", 200, `href="../help/configuration"`},
		{"where one is", "/help/operations", 200, `aria-current="page"`},
		{"contents", "/help/operations", 200, `<a href="#the-data-folder">`},
		{"tables scroll by key", "/help/configuration", 200, `tabindex="0"><table>`},
		{"a page with a picture", "/help/architecture", 200, `<img src="../help/pictures/architecture.svg"`},
		{"the picture", "/help/pictures/architecture.svg", 200, "<svg"},
		{"none", "/help/nothing", 404, "no such page"},
		{"not out of the folder", "/help/../../etc/passwd", 404, "no such page"},
		{"the sheet", "/help/help.css", 200, "prefers-color-scheme: dark) { :root {"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			w := get(h, tc.target)
			if w.Code != tc.status || !strings.Contains(w.Body.String(), tc.want) {
				t.Fatalf("%s: %d, without %q", tc.target, w.Code, tc.want)
			}
		})
	}
}

func TestSearch(t *testing.T) {
	h := made(t)
	for _, tc := range []struct{ name, query, want string }{
		{"a word", "disk_full", `href="../help/operations#when-the-disk-is-full"`},
		{"any case, several words", "BACKUP%20folder", "the-data-folder"},
		{"nothing", "xyzzy", "Nothing has all the words"},
		{"no question", "", "Type a word or two"},
		{"a text that is none", "%3Cscript%3Ealert(1)%3C/script%3E", "&lt;script&gt;"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			body := get(h, "/help/search?q="+tc.query).Body.String()
			if !strings.Contains(body, tc.want) || strings.Contains(body, "<script>") {
				t.Fatalf("%q: without %q:\n%s", tc.query, tc.want, body)
			}
		})
	}
}

func TestAskedAgain(t *testing.T) {
	h := made(t)
	tag := get(h, "/help/rules").Header().Get("ETag")
	if w := get(h, "/help/rules", "If-None-Match", tag); tag == "" || w.Code != http.StatusNotModified || w.Body.Len() > 0 {
		t.Fatalf("tag %s: %d with %d bytes", tag, w.Code, w.Body.Len())
	}
}

// Invalid links, pages without a title and HTML in a text are reported when the pages are loaded.
func TestFaults(t *testing.T) {
	for _, tc := range []struct{ name, text, want string }{
		{"no page", "# A\n[x](gone.md)", "gone.md, which is not there"},
		{"no anchor", "# A\n[x](#gone)", "a.md#gone"},
		{"no picture", "# A\n![x](gone.svg)", "picture of a.md"},
		{"no title", "text", "has no title"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			_, err := help.New(fstest.MapFS{"a.md": {Data: []byte(tc.text)}}, nil)
			if err == nil || !strings.Contains(err.Error(), tc.want) {
				t.Fatalf("got %v, want %q", err, tc.want)
			}
		})
	}
	h, _ := help.New(fstest.MapFS{"index.md": {Data: []byte("# A\n\n<script>alert(1)</script>\n\n[x](javascript:alert(1))")}}, nil)
	if body := get(h, "/help").Body.String(); strings.Contains(body, "<script") || strings.Contains(body, "javascript:") {
		t.Fatal("a text brought code in")
	}
}
