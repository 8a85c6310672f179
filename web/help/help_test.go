package help_test

import (
	"net/http"
	"net/http/httptest"
	"net/url"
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
		{"a page", "/help/operate/operations", 200, `<h1 id="running-a-node">`},
		{"as the repository names it", "/help/operate/operations.md", 200, `<h1 id="running-a-node">`},
		{"a link between pages", "/help/operate/operations", 200, `href="../../help/reference/configuration"`},
		{"where one is", "/help/operate/operations", 200, `aria-current="page"`},
		{"contents", "/help/operate/operations", 200, `<a href="#the-data-folder">`},
		{"tables scroll by key", "/help/reference/configuration", 200, `tabindex="0"><table>`},
		{"a page with a picture", "/help/internals/architecture", 200, `<img src="../../help/pictures/architecture.svg"`},
		{"the picture", "/help/pictures/architecture.svg", 200, "<svg"},
		{"none", "/help/nothing", 404, "no such page"},
		{"not out of the folder", "/help/../../etc/passwd", 404, "no such page"},
		{"the sheet", "/help/help.css", 200, `[data-theme="dark"] {`},
		{"the theme without a script", "/help/help.css", 200, "(prefers-color-scheme: dark) { :root:not([data-theme]) {\n  --ink: #fff;\n} }"},
		{"the theme is chosen first", "/help/operate/operations", 200, `<script src="../../help/theme.js">`},
		{"the theme of the console", "/help/theme.js", 200, "mantine-color-scheme-value"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			w := get(h, tc.target)
			if w.Code != tc.status || !strings.Contains(w.Body.String(), tc.want) {
				t.Fatalf("%s: %d, without %q", tc.target, w.Code, tc.want)
			}
		})
	}
}

// A browser shows a picture only with its type, because the answers forbid sniffing.
func TestPicturesHaveTheirType(t *testing.T) {
	h := made(t)
	for name, want := range map[string]string{"architecture.svg": "image/svg+xml", "dashboard.webp": "image/webp"} {
		w := get(h, "/help/pictures/"+name)
		if got := w.Header().Get("Content-Type"); w.Code != http.StatusOK || got != want {
			t.Errorf("%s: %d with the type %q, want %q", name, w.Code, got, want)
		}
	}
}

// The addresses of 0.3.0 lead to their pages, also behind a proxy that serves parley below a path.
func TestOldAddressesRedirect(t *testing.T) {
	h := made(t)
	for name := range strings.FieldsSeq(`administration agents api architecture assistant attachments automation backup benchmarks bots
		centre-files channels cluster configuration development email install kubernetes moving operations page-api panels privacy
		redaction repair roles rules sdk sign-in simulation sizing supervisors tour troubleshooting webhooks whatsapp`) {
		for _, suffix := range []string{"", ".md", "/"} {
			old := "/help/" + name + suffix
			w := get(h, old)
			to := (&url.URL{Path: "/chat" + old}).ResolveReference(&url.URL{Path: w.Header().Get("Location")})
			target, below := strings.CutPrefix(to.Path, "/chat")
			if w.Code != http.StatusMovedPermanently || !below || !strings.HasSuffix(target, "/"+name) || get(h, target).Code != http.StatusOK {
				t.Errorf("%s: %d to %s", old, w.Code, to)
			}
		}
	}
}

func TestSearch(t *testing.T) {
	h := made(t)
	for _, tc := range []struct{ name, query, want string }{
		{"a word", "disk_full", `href="../help/operate/operations#when-the-disk-is-full"`},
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

func TestSearchFindsWordsWithUnusedMarks(t *testing.T) {
	// The error lists the other pages, which are missing.
	h, _ := help.New(fstest.MapFS{"index.md": {Data: []byte("# A\n\nSet max_open_ or a*b here.")}}, nil)
	for _, query := range []string{"max_open_", "a*b"} {
		if body := get(h, "/help/search?q="+query).Body.String(); !strings.Contains(body, "<mark>"+query+"</mark>") {
			t.Errorf("%q is not found:\n%s", query, body)
		}
	}
}

func TestAskedAgain(t *testing.T) {
	h := made(t)
	tag := get(h, "/help/internals/rules").Header().Get("ETag")
	if w := get(h, "/help/internals/rules", "If-None-Match", tag); tag == "" || w.Code != http.StatusNotModified || w.Body.Len() > 0 {
		t.Fatalf("tag %s: %d with %d bytes", tag, w.Code, w.Body.Len())
	}
}

// Invalid links, pages without a title and HTML in a text are reported when the pages are loaded.
func TestFaults(t *testing.T) {
	for _, tc := range []struct{ name, text, want string }{
		{"no page", "# A\n[x](gone.md)", "gone.md, which is not there"},
		{"no anchor", "# A\n[x](#gone)", "index.md#gone"},
		{"no picture", "# A\n![x](gone.svg)", "picture of index.md"},
		{"wrong folder", "# A\n[x](guides/new.md)", "guides/new.md, which is not there"},
		{"not in the navigation", "# A", "start/new.md is not listed"},
		{"no title", "text", "has no title"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			_, err := help.New(fstest.MapFS{"index.md": {Data: []byte(tc.text)}, "start/new.md": {Data: []byte("# New")}}, nil)
			if err == nil || !strings.Contains(err.Error(), tc.want) {
				t.Fatalf("got %v, want %q", err, tc.want)
			}
		})
	}
	h, _ := help.New(fstest.MapFS{"index.md": {Data: []byte("# A\n\n<script>alert(1)</script>\n\n[x](javascript:alert(1))")}}, nil)
	if body := get(h, "/help").Body.String(); strings.Contains(body, "<script>") || strings.Contains(body, "javascript:") {
		t.Fatal("a text brought code in")
	}
}
