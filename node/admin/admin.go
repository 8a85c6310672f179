package main

import (
	"encoding/json"
	"errors"
	"maps"
	"net/http"
	"strings"

	"parley/actors"
	"parley/cluster/steward"
)

// opsPages are the pages for operators beside metrics and health.
func (n *node) opsPages() map[string]http.HandlerFunc {
	pages := map[string]http.HandlerFunc{}
	maps.Copy(pages, n.clusterPages())
	maps.Copy(pages, n.replacePages())
	maps.Copy(pages, n.entityPages())
	maps.Copy(pages, n.searchPages())
	maps.Copy(pages, n.erasurePages())
	return pages
}

// maxOrder bounds the body of a request, in bytes.
const maxOrder = 4 << 10

// order reads the body of a request. It returns false when the request was answered already. Requests from web pages, which
// have an Origin, are refused.
func order(w http.ResponseWriter, r *http.Request, into any) bool {
	if r.Header.Get("Origin") != "" || !strings.HasPrefix(r.Header.Get("Content-Type"), "application/json") {
		http.Error(w, "only the parley command can use this address, not a browser", http.StatusForbidden)
		return false
	}
	if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, maxOrder)).Decode(into); err != nil {
		http.Error(w, "invalid request: "+err.Error(), http.StatusBadRequest)
		return false
	}
	return true
}

// refuseOrder answers with the error of a request.
func refuseOrder(w http.ResponseWriter, err error) {
	code := http.StatusBadGateway
	switch {
	case errors.Is(err, steward.ErrNoSuchNode), errors.Is(err, errNoEntity):
		code = http.StatusNotFound
	case errors.Is(err, steward.ErrStillAlive), errors.Is(err, steward.ErrLastCopy), errors.Is(err, steward.ErrHeldBack), errors.Is(err, errNotSo):
		code = http.StatusConflict
	case errors.Is(err, actors.ErrNotHere), errors.Is(err, actors.ErrBusy):
		code = http.StatusServiceUnavailable
	}
	http.Error(w, err.Error(), code)
}
