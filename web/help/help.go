// Package help serves the Markdown pages of docs/ at /help: rendered once at start, with contents, headings that can be
// linked, and a search that needs no script. See DESIGN.md.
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
	"net/http"
	"path"
	"slices"
	"strings"
)

// index is the page of /help itself.
const index = "index"

// Help is the rendered documentation; it never changes after New.
type Help struct {
	groups   []group
	pages    map[string]*page
	pictures map[string][]byte // SVG, by path
	style    []byte
	tag      string // strong ETag of everything: pages change with the binary only
}

type group struct {
	Name  string
	Pages []*page
}

// New renders every .md file of files. style is the sheet of the pages' look; it is served beside them.
//
// Errors: a page that does not parse, a page without a title, a link between pages that leads nowhere, a missing picture: all of them, joined.
func New(files fs.FS, style []byte) (*Help, error) {
	h := &Help{pages: map[string]*page{}, pictures: map[string][]byte{}, style: style}
	names, err := fs.Glob(files, "*.md")
	if err != nil {
		return nil, fmt.Errorf("help: list pages: %w", err)
	}
	sum := sha256.New()
	sum.Write(style)
	var faults []error
	for _, name := range names {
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

// arrange puts the pages on the shelf.
func (h *Help) arrange() (faults []error) {
	placed := map[string]bool{}
	for _, s := range shelf {
		g := group{Name: s.Group}
		for _, name := range s.Names {
			placed[name] = true
			p := h.pages[name]
			if p == nil {
				faults = append(faults, fmt.Errorf("help: there is no page %s.md", name))
				continue
			}
			g.Pages = append(g.Pages, p)
		}
		h.groups = append(h.groups, g)
	}
	last := &h.groups[len(h.groups)-1]
	for _, name := range slices.Sorted(maps.Keys(h.pages)) {
		if !placed[name] {
			last.Pages = append(last.Pages, h.pages[name])
		}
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

// ServeHTTP answers /help, /help/NAME, /help/search?q=, /help/help.css and the pictures. Policies are the gateway's, as for all pages.
func (h *Help) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	name := strings.Trim(strings.TrimPrefix(path.Clean(r.URL.Path), "/help"), "/")
	head := w.Header()
	head.Set("X-Content-Type-Options", "nosniff")
	head.Set("Cache-Control", "no-cache")
	if name == "search" {
		h.serveSearch(w, r)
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
	if picture := h.pictures[name]; picture != nil {
		head.Set("Content-Type", "image/svg+xml")
		_, _ = w.Write(picture)
		return
	}
	if name == "" {
		name = index
	}
	p := h.pages[strings.TrimSuffix(name, ".md")]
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

// show writes a page. Its links are relative to the address, for a proxy may serve the help below a path.
func (h *Help) show(w http.ResponseWriter, r *http.Request, status int, v view) {
	v.Groups = h.groups
	var out bytes.Buffer
	if err := layout.Execute(&out, v); err != nil {
		// The template and its data are both ours and constant.
		panic("help: " + err.Error())
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(status)
	up := cmp.Or(strings.Repeat("../", strings.Count(r.URL.Path, "/")-1), "./")
	_, _ = w.Write(bytes.ReplaceAll(out.Bytes(), []byte(`="/`), []byte(`="`+up))) // the reader is gone, there is nobody to tell
}
