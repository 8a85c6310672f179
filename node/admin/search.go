package admin

import "net/http"

func (s *Server) searchPages() map[string]http.HandlerFunc {
	return map[string]http.HandlerFunc{
		"GET /search": func(w http.ResponseWriter, _ *http.Request) { writeJSON(w, s.opts.Core.Search.Status()) },
		"POST /search/rebuild": func(w http.ResponseWriter, r *http.Request) {
			if readRequest(w, r, &struct{}{}) {
				s.opts.Core.Search.Rebuild()
				w.WriteHeader(http.StatusNoContent)
			}
		},
	}
}
