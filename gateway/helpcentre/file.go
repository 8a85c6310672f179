package helpcentre

import (
	"bytes"
	"context"
	"net/http"
	"time"

	"parley/gateway/files"
	"parley/gateway/protocol"
	"parley/service"
)

// serveFile answers the link to a file that was not attached to its e-mail. The headers prevent
// browsers from running the file, and caches from keeping it after its message is deleted.
func (s *server) serveFile(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	setPolicies(h)
	h.Set("Cache-Control", "no-store")
	h.Set("X-Robots-Tag", "noindex, nofollow")
	f, err := s.openFile(r)
	if err != nil {
		s.refuseFile(w, r, err)
		return
	}
	defer f.Close()
	s.answers.WithLabelValues("file").Inc()
	h.Set("Content-Type", f.Type)
	h.Set("Content-Disposition", f.Disposition)
	h.Set("Content-Security-Policy", "default-src 'none'; sandbox")
	h.Set("Cross-Origin-Resource-Policy", "same-origin")
	http.ServeContent(w, r, "", time.Time{}, f)
}

// openFile opens the file of a request. Errors: rate_limited, and those of files.Store.OpenLinked.
func (s *server) openFile(r *http.Request) (*files.Linked, *protocol.Error) {
	if _, err := s.admit(r); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(r.Context(), pageWithin)
	defer cancel()
	return s.files.OpenLinked(ctx, r.PathValue("token"))
}

// refuseFile sends a page that says why a link has no file. It is the rating page without its form.
func (s *server) refuseFile(w http.ResponseWriter, r *http.Request, failed *protocol.Error) {
	p := newRatingPage(s.svc.Backend.Config(), r)
	words := fileCatalogues[p.Language]
	p.Title, p.Text = words.Unavailable, words.Deleted
	if failed.Code != protocol.NotFound {
		p.Text = ratingCatalogues[p.Language].TryAgain
	}
	var html bytes.Buffer
	if err := templates.ExecuteTemplate(&html, "rating.html", p); err != nil {
		s.refuse(w, service.Fault(err))
		return
	}
	s.answers.WithLabelValues(failed.Code).Inc()
	protocol.SetRetryAfter(w.Header(), failed)
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(failed.Row().Status)
	_, _ = w.Write(html.Bytes()) // the reader may have left
}

// fileCatalogues has the texts of that page for each language of catalogues.
var fileCatalogues = map[string]struct{ Unavailable, Deleted string }{
	"en": {"This file is not available", "The file has been deleted, or the link is not valid."},
	"de": {"Diese Datei ist nicht verfügbar", "Die Datei wurde gelöscht, oder der Link ist ungültig."},
	"pl": {"Ten plik jest niedostępny", "Plik został usunięty albo link jest nieprawidłowy."},
	"fr": {"Ce fichier n’est pas disponible", "Le fichier a été supprimé, ou le lien n’est pas valide."},
	"es": {"Este archivo no está disponible", "El archivo se ha eliminado o el enlace no es válido."},
	"ar": {"هذا الملف غير متاح", "حُذف الملف، أو الرابط غير صالح."},
}
