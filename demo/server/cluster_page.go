package server

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"sync"
	"time"

	"parley/node/admin"
	"parley/web"
)

// nodesPath is the page that shows the nodes.
const nodesPath = "/demo/nodes/"

// nodesState is the state of the page that shows the nodes.
type nodesState struct {
	Nodes []nodeState `json:"nodes"`
	Safe  bool        `json:"safe"`
	Why   []string    `json:"why,omitempty"`
	Shop  string      `json:"shop"`
}

type nodeState struct {
	NodeInfo
	Leads    int                 `json:"leads"`
	Held     int                 `json:"held"`
	Entities []admin.NamedEntity `json:"entities"`
}

func (c *Cluster) state(ctx context.Context) nodesState {
	ctx, cancel := context.WithTimeout(ctx, 3*time.Second)
	defer cancel()
	s := nodesState{Nodes: make([]nodeState, len(c.nodes))}
	status, err := c.status(ctx)
	s.Safe, s.Why = err == nil && status.Safe, status.Stands
	var all sync.WaitGroup
	for i, at := range c.Nodes() {
		out := &s.Nodes[i]
		out.NodeInfo, out.Entities = at, []admin.NamedEntity{}
		if out.PID == 0 {
			continue
		}
		if s.Shop == "" {
			s.Shop = at.URL + "/shop/"
		}
		for _, l := range status.Nodes {
			if l.Name == at.Name && l.State == "serving" {
				out.Leads, out.Held = l.Leads, l.Held
			}
		}
		all.Go(func() {
			var l admin.LedEntities
			if (admin.Client{Addr: at.OpsURL}).Call(ctx, http.MethodGet, "/cluster/entities", nil, &l) == nil {
				out.Entities = l.Entities
			}
		})
	}
	all.Wait()
	return s
}

// pages serves the start page and the page that shows the nodes, to this machine only.
func (c *Cluster) pages() http.Handler {
	mux := http.NewServeMux()
	mux.Handle("/{$}", http.RedirectHandler(nodesPath, http.StatusFound))
	mux.HandleFunc("/", c.redirectToNode)
	mux.HandleFunc("/demo/side-by-side/", c.redirectToNode) // it needs the origin of the console
	mux.Handle("/demo/", web.Handler())
	mux.HandleFunc("GET /demo/state", c.serveState)
	mux.HandleFunc("GET /demo/now", c.serveProgress)
	mux.HandleFunc("POST /demo/customers", func(w http.ResponseWriter, r *http.Request) {
		if setRate(w, r, c.crowd) {
			c.serveProgress(w, r)
		}
	})
	if c.Mail != nil {
		mux.Handle(MailPath, c.Mail)
	}
	mux.HandleFunc("GET /nodes/state", func(w http.ResponseWriter, r *http.Request) { writeJSON(w, c.state(r.Context())) })
	order := func(do func(context.Context, *process) error) http.HandlerFunc {
		return func(w http.ResponseWriter, r *http.Request) {
			if !requireJSON(w, r) {
				return
			}
			name, _ := io.ReadAll(http.MaxBytesReader(w, r.Body, 64))
			for _, n := range c.nodes {
				if string(bytes.Trim(name, `"`)) != n.name {
					continue
				}
				if err := do(r.Context(), n); err != nil {
					http.Error(w, err.Error(), http.StatusConflict)
					return
				}
				writeJSON(w, c.state(r.Context()))
				return
			}
			http.Error(w, "no such node", http.StatusNotFound)
		}
	}
	mux.HandleFunc("POST /nodes/kill", order(func(_ context.Context, n *process) error { n.kill(); return nil }))
	mux.HandleFunc("POST /nodes/start", order(func(ctx context.Context, n *process) error {
		if n.pid() != 0 {
			return fmt.Errorf("node %s is already running", n.name)
		}
		return c.start(context.WithoutCancel(ctx), n)
	}))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !loopback(r.RemoteAddr) || !loopback(r.Host) {
			http.NotFound(w, r)
			return
		}
		w.Header().Set("Content-Security-Policy", "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; font-src 'self'; connect-src 'self'; frame-ancestors 'none'")
		mux.ServeHTTP(w, r)
	})
}
