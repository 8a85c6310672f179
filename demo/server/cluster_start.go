package server

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"

	"parley/demo"
)

// The start page and the simulated people of a cluster run in this process, so they outlive each node.

// answerWithin bounds the wait for a node that is frozen.
const answerWithin = 10 * time.Second

// simulate runs the simulated customers and agents until ctx ends.
func (c *Cluster) simulate(ctx context.Context) error {
	link := func(ctx context.Context, p demo.Person) (link string, err error) {
		err = c.askNode(ctx, http.MethodPost, colleaguePath+url.PathEscape(p.Name), &link)
		return link, err
	}
	staff := demo.Staff{Gateways: c.gateways, SignInLink: link, Log: c.log}
	return c.crowd.Run(ctx, c.gateways, staff.Work)
}

// askNode decodes the answer of the first node that gives one.
func (c *Cluster) askNode(ctx context.Context, method, path string, answer any) (failures error) {
	for _, n := range c.nodes() {
		err := requestJSON(ctx, method, n.serves().URL+path, answer)
		if err == nil {
			return nil
		}
		failures = errors.Join(failures, err)
	}
	return failures
}

func requestJSON(ctx context.Context, method, address string, answer any) error {
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, method, address, nil)
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/json")
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		text, _ := io.ReadAll(io.LimitReader(response.Body, 1<<10))
		return errors.New(cmp.Or(strings.TrimSpace(string(text)), response.Status))
	}
	return json.NewDecoder(response.Body).Decode(answer)
}

// serveState answers with the state of a node, in which the cluster replaces what is its own.
func (c *Cluster) serveState(w http.ResponseWriter, r *http.Request) {
	var s State
	if err := c.askNode(r.Context(), http.MethodGet, "/demo/state", &s); err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	s.Data, s.Temporary, s.Mail, s.Customers = c.dir, c.Temporary, c.Mail != nil, c.crowd.Rate()
	writeJSON(w, s)
}

// serveProgress is serveState for the part that changes.
func (c *Cluster) serveProgress(w http.ResponseWriter, r *http.Request) {
	var p Progress
	if err := c.askNode(r.Context(), http.MethodGet, "/demo/now", &p); err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	p.Customers = c.crowd.Rate()
	writeJSON(w, p)
}

// redirectToNode leads the links of the start page to a running node.
func (c *Cluster) redirectToNode(w http.ResponseWriter, r *http.Request) {
	base := c.NodeURL()
	if base == "" {
		http.Error(w, "no node is running", http.StatusServiceUnavailable)
		return
	}
	http.Redirect(w, r, base+r.URL.RequestURI(), http.StatusFound)
}
