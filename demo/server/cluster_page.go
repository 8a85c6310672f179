package server

import (
	"context"
	"encoding/json"
	"net/http"
	"net/url"
	"slices"

	"parley/web"
)

// nodesPath is the page that shows the nodes.
const nodesPath = "/demo/nodes/"

// pages serves the start page and the page that shows the nodes, to this machine only. Changes of nodes
// end with ctx, and not when a page is closed.
func (c *Cluster) pages(ctx context.Context) http.Handler {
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
	mux.HandleFunc("POST /nodes/add", func(w http.ResponseWriter, r *http.Request) {
		if requireJSON(w, r) {
			c.serveResult(w, r, c.add(ctx))
		}
	})
	order := func(do func(context.Context, *process) error) http.HandlerFunc {
		return func(w http.ResponseWriter, r *http.Request) {
			var name string
			if !readOrder(w, r, &name) {
				return
			}
			n := c.findNode(w, name)
			if n != nil {
				c.serveResult(w, r, do(ctx, n))
			}
		}
	}
	mux.HandleFunc("POST /nodes/kill", order(func(_ context.Context, n *process) error { n.kill(); return nil }))
	mux.HandleFunc("POST /nodes/start", order(c.startAgain))
	mux.HandleFunc("POST /nodes/remove", order(c.remove))
	mux.HandleFunc("POST /nodes/crash", c.forwardCrash)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !loopback(r.RemoteAddr) || !loopback(r.Host) {
			http.NotFound(w, r)
			return
		}
		w.Header().Set("Content-Security-Policy", "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; font-src 'self'; connect-src 'self'; frame-ancestors 'none'")
		mux.ServeHTTP(w, r)
	})
}

// mostOrder bounds the body of a request of the page.
const mostOrder = 1 << 10

// readOrder decodes the body of a request, or refuses it.
func readOrder(w http.ResponseWriter, r *http.Request, order any) (ok bool) {
	if !requireJSON(w, r) {
		return false
	}
	if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, mostOrder)).Decode(order); err != nil {
		http.Error(w, "invalid request: "+err.Error(), http.StatusBadRequest)
		return false
	}
	return true
}

// findNode returns the node with a name, or refuses the request and returns nil.
func (c *Cluster) findNode(w http.ResponseWriter, name string) *process {
	nodes := c.nodes()
	i := slices.IndexFunc(nodes, func(n *process) bool { return n.name == name })
	if i < 0 {
		http.Error(w, "no such node", http.StatusNotFound)
		return nil
	}
	return nodes[i]
}

// serveResult answers with the error of a change, or with the state after it.
func (c *Cluster) serveResult(w http.ResponseWriter, r *http.Request, err error) {
	if err != nil {
		http.Error(w, err.Error(), http.StatusConflict)
		return
	}
	writeJSON(w, c.state(r.Context()))
}

// forwardCrash asks a node to crash one of its actors.
func (c *Cluster) forwardCrash(w http.ResponseWriter, r *http.Request) {
	var order struct{ Node, Kind, Name string }
	if !readOrder(w, r, &order) {
		return
	}
	n := c.findNode(w, order.Node)
	if n == nil {
		return
	}
	address := n.serves().URL + crashPath + url.PathEscape(order.Kind) + "/" + url.PathEscape(order.Name)
	var report crashReport
	if err := requestJSON(r.Context(), http.MethodPost, address, &report); err != nil {
		http.Error(w, err.Error(), http.StatusConflict)
		return
	}
	writeJSON(w, report)
}
