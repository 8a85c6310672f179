// Package help serves the Markdown pages of docs/ at /help: rendered once at start, with contents, headings that can be
// linked, and a search that needs no script.
package help

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"mime"
	"net/http"
	"path"
	"strings"
)

// index is the page of /help itself.
const index = "index"

// Help is the rendered documentation; it never changes after New.
type Help struct {
	groups    []group
	pages     map[string]*page
	redirects map[string]*page  // by name without the folder, which was the address up to 0.3.0
	pictures  map[string][]byte // by path
	style     []byte
	tag       string // strong ETag of everything: pages change with the binary only
}

type group struct {
	Name  string
	Pages []*page
}

// New renders index.md and the .md files in the folders of files. style is the sheet of the pages' look; it is served beside them.
//
// Errors: a page that does not parse, a page without a title, a link between pages that leads nowhere, a missing picture: all of them, joined.
func New(files fs.FS, style []byte) (*Help, error) {
	h := &Help{pages: map[string]*page{}, redirects: map[string]*page{}, pictures: map[string][]byte{}, style: style}
	names, err := fs.Glob(files, "*/*.md")
	if err != nil {
		return nil, fmt.Errorf("help: list pages: %w", err)
	}
	sum := sha256.New()
	sum.Write(style)
	sum.Write(themeScript)
	var faults []error
	for _, name := range append(names, index+".md") {
		source, err := fs.ReadFile(files, name)
		if err != nil {
			return nil, fmt.Errorf("help: read %s: %w", name, err)
		}
		sum.Write(source)
		p, err := render(strings.TrimSuffix(name, ".md"), source)
		if err != nil {
			faults = append(faults, err)
			continue
		}
		h.pages[p.Name] = p
		for _, picture := range p.pictures {
			if h.pictures[picture], err = fs.ReadFile(files, picture); err != nil {
				faults = append(faults, fmt.Errorf("help: picture of %s: %w", name, err))
			}
			sum.Write(h.pictures[picture])
		}
	}
	h.tag = `"` + hex.EncodeToString(sum.Sum(nil)[:12]) + `"`
	faults = append(faults, h.arrange()...)
	faults = append(faults, h.check()...)
	return h, errors.Join(faults...)
}

// arrange builds the navigation.
func (h *Help) arrange() (faults []error) {
	unlisted := maps.Clone(h.pages)
	for _, folder := range folders {
		g := group{Name: folder.title}
		for _, base := range folder.pages {
			name := path.Join(folder.name, base)
			if base == index {
				name = index // it is in no folder
			}
			p := h.pages[name]
			if p == nil {
				faults = append(faults, fmt.Errorf("help: there is no page %s.md", name))
				continue
			}
			delete(unlisted, name)
			g.Pages = append(g.Pages, p)
			h.redirects[base] = p
		}
		h.groups = append(h.groups, g)
	}
	for name := range unlisted {
		faults = append(faults, fmt.Errorf("help: %s.md is not listed in pages.go", name))
	}
	return faults
}

// check follows every link between pages.
func (h *Help) check() (faults []error) {
	for _, p := range h.pages {
		for _, l := range p.links {
			to := h.pages[l.page]
			if to == nil {
				faults = append(faults, fmt.Errorf("help: %s.md links to %s.md, which is not there", p.Name, l.page))
			} else if l.anchor != "" && !to.anchors[l.anchor] {
				faults = append(faults, fmt.Errorf("help: %s.md links to %s.md#%s, which is not there", p.Name, l.page, l.anchor))
			}
		}
	}
	return faults
}

// ServeHTTP answers /help, /help/FOLDER/NAME, /help/search?q=, /help/help.css, /help/theme.js and the pictures. Policies are the gateway's, as for all pages.
func (h *Help) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	name := strings.Trim(strings.TrimPrefix(path.Clean(r.URL.Path), "/help"), "/")
	head := w.Header()
	head.Set("X-Content-Type-Options", "nosniff")
	head.Set("Cache-Control", "no-cache")
	if name == "search" {
		h.serveSearch(w, r)
		return
	}
	name = cmp.Or(strings.TrimSuffix(name, ".md"), index)
	if to := h.redirects[name]; to != nil && to.Name != name {
		head.Set("Location", root(r)+"help/"+to.Name) // http.Redirect would make it absolute
		w.WriteHeader(http.StatusMovedPermanently)
		return
	}
	head.Set("ETag", h.tag)
	if r.Header.Get("If-None-Match") == h.tag {
		w.WriteHeader(http.StatusNotModified)
		return
	}
	if name == "help.css" {
		head.Set("Content-Type", "text/css; charset=utf-8")
		_, _ = w.Write(h.style) // the reader is gone, there is nobody to tell
		return
	}
	if name == "theme.js" {
		head.Set("Content-Type", "text/javascript; charset=utf-8")
		_, _ = w.Write(themeScript)
		return
	}
	if picture := h.pictures[name]; picture != nil {
		head.Set("Content-Type", mime.TypeByExtension(path.Ext(name)))
		_, _ = w.Write(picture)
		return
	}
	p := h.pages[name]
	if p == nil {
		head.Del("ETag")
		h.show(w, r, http.StatusNotFound, view{Title: "There is no such page", Missing: true})
		return
	}
	h.show(w, r, http.StatusOK, view{Title: p.Title, Page: p})
}

func (h *Help) serveSearch(w http.ResponseWriter, r *http.Request) {
	q := strings.TrimSpace(r.URL.Query().Get("q"))
	v := view{Title: "Search", Query: q, Searched: true}
	if q != "" {
		v.Title = "Search: " + q
		v.Hits = h.search(q)
	}
	h.show(w, r, http.StatusOK, v)
}

// root is the relative path from the request's address to "/". Links and redirects begin with it, because a proxy may serve parley
// below a path.
func root(r *http.Request) string {
	return cmp.Or(strings.Repeat("../", strings.Count(r.URL.Path, "/")-1), "./")
}

// show writes a page.
func (h *Help) show(w http.ResponseWriter, r *http.Request, status int, v view) {
	v.Groups = h.groups
	var out bytes.Buffer
	if err := layout.Execute(&out, v); err != nil {
		// The template and its data are both ours and constant.
		panic("help: " + err.Error())
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(status)
	_, _ = w.Write(bytes.ReplaceAll(out.Bytes(), []byte(`="/`), []byte(`="`+root(r)))) // the reader is gone, there is nobody to tell
}
