// Package admin is the API for operators on the operations port of a node: cluster, backups, attachments, entities, search, erasures, sign-in links and the pause.
// It has the server, and the client that the commands of parley use.
package admin

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"parley/actors"
	"parley/cluster/filestore"
	"parley/cluster/member"
	"parley/cluster/rebalancer"
	"parley/cluster/replica"
	"parley/engine/id"
	"parley/engine/msg/era"
	"parley/node/core"
	"parley/node/keystore"
	"parley/node/status"
)

// Options are the parts of a node that the pages show and control.
type Options struct {
	Core           *core.Core
	Replicas       *replica.Host
	Cluster        *Cluster                                      // nil: the node is alone, and has no pages about the cluster and backups
	Erasures       func(context.Context) ([]*era.Erasure, error) // returns all entries of the register of erasures
	FileStore      *filestore.Store                              // nil: this node keeps attachments on the replicas
	Operator       Operator
	Version        string // of the program
	ClusterVersion func() uint32
	Now            func() time.Time
	Rand           io.Reader
	Logger         *slog.Logger
}

// Cluster is what a node knows of the others.
type Cluster struct {
	Self       id.ID
	Keys       keystore.Keys
	Members    *member.Cluster
	Requests   *member.PeerRequests
	Rebalancer *rebalancer.Rebalancer
	Leader     func(shard uint16) (node id.ID, term uint64)
	Drain      func(on bool) error // makes this node hand over its shards and clients, or take part again
	Leave      func() error        // makes it hand over its replicas too

	Status     func(context.Context) status.Status
	Registerer prometheus.Registerer // of the metric that follows from Status
}

// Server answers the requests of operators, and those that other nodes pass on for them.
type Server struct {
	opts     Options
	pages    map[string]http.HandlerFunc
	backups  *backups          // nil: the node is alone
	problems *status.Collector // likewise
}

// New returns a Server, and registers its answers to the requests of other nodes.
func New(o Options) *Server {
	s := &Server{opts: o, pages: map[string]http.HandlerFunc{}}
	maps.Copy(s.pages, s.clusterPages())
	maps.Copy(s.pages, s.entityPages())
	maps.Copy(s.pages, s.searchPages())
	maps.Copy(s.pages, s.attachmentPages())
	maps.Copy(s.pages, s.erasurePages())
	maps.Copy(s.pages, s.operatorPages())
	return s
}

// Pages returns the handlers by their pattern, for ops.Server.
func (s *Server) Pages() map[string]http.HandlerFunc { return s.pages }

// Close ends the backups under way, because their pins would keep the log open.
func (s *Server) Close() {
	if s.opts.Cluster != nil {
		s.problems.Close()
		s.backups.coordinator.Close()
	}
}

// maxRequest bounds the body of a request, in bytes.
const maxRequest = 4 << 10

// readRequest reads the body of a request. It returns false when the request was answered already. Requests from web pages, which
// have an Origin, are refused.
func readRequest(w http.ResponseWriter, r *http.Request, into any) bool {
	if r.Header.Get("Origin") != "" || !strings.HasPrefix(r.Header.Get("Content-Type"), "application/json") {
		http.Error(w, "only the parley command can use this address, not a browser", http.StatusForbidden)
		return false
	}
	if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, maxRequest)).Decode(into); err != nil {
		http.Error(w, "invalid request: "+err.Error(), http.StatusBadRequest)
		return false
	}
	return true
}

// writeError answers with the error of a request.
func writeError(w http.ResponseWriter, err error) {
	code := http.StatusBadGateway
	switch {
	case errors.Is(err, rebalancer.ErrNoSuchNode), errors.Is(err, errNoEntity):
		code = http.StatusNotFound
	case errors.Is(err, rebalancer.ErrStillAlive), errors.Is(err, rebalancer.ErrLastCopy), errors.Is(err, rebalancer.ErrStays),
		errors.Is(err, rebalancer.ErrHeldBack), errors.Is(err, errNothingToDo):
		code = http.StatusConflict
	case errors.Is(err, actors.ErrNotHere), errors.Is(err, actors.ErrBusy):
		code = http.StatusServiceUnavailable
	}
	http.Error(w, err.Error(), code)
}

func writeJSON(w http.ResponseWriter, v any) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	_ = json.NewEncoder(w).Encode(v) // the client is gone
}
