package runner

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"

	"parley/bench/measure"
	"parley/node"
	"parley/node/datadir"
)

// child is another process of this program, mostly a server with a temporary folder.
type child struct {
	*measure.Child
	serveOutput
	remove func() error

	env, args []string // with which it was started
}

// serveOutput is what parley serve --json prints. Other processes print a part of it when they are ready.
type serveOutput struct {
	node.Addresses
	AdminURL string `json:"admin_url"`
}

// startServer starts a node on free ports, with room for so many connections.
func (r Runner) startServer(connections int, args ...string) (*child, error) {
	serve, env := measure.ServeCommand(connections)
	env = append(env, "PARLEY_PEERS_REBALANCE_CLIENTS=false") // the scenarios place their clients themselves
	if r.cores != nil {
		env = append(env, fmt.Sprint("GOMAXPROCS=", len(r.cores[0])))
	}
	return r.startChild("the server", env, append(serve, args...))
}

// startChild starts this program with a temporary data folder.
func (r Runner) startChild(name string, env, args []string) (*child, error) {
	dir, remove, err := datadir.Temporary()
	if err != nil {
		return nil, err
	}
	c, err := r.startSelf(name, env, append(args, "--data", filepath.Join(dir, "data")))
	if err != nil {
		return nil, errors.Join(err, remove())
	}
	c.remove = remove
	return c, nil
}

// startSelf starts this program, and waits until it has printed its addresses.
func (r Runner) startSelf(name string, env, args []string) (*child, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	defaults := []string{"PARLEY_BACKUP_TO=none"} // the environment of a benchmark of backups replaces it
	if args[0] == "serve" && r.Server != "" {
		self, defaults = r.Server, nil // release 0.6.0 refuses that word
	}
	c := &child{remove: func() error { return nil }, env: env, args: args}
	p := exec.Command(self, args...)
	noToken := []string{"PARLEY_OPS_TOKEN="} // the token of another cluster would lock the benchmark out
	p.Stderr, p.Env = r.Stderr, slices.Concat(defaults, os.Environ(), noToken, env)
	out, err := p.StdoutPipe()
	if err == nil {
		c.Child, err = measure.StartChild(name, p)
	}
	if err != nil {
		return nil, err
	}
	if err := json.NewDecoder(out).Decode(&c.serveOutput); err != nil {
		c.stop()
		return nil, fmt.Errorf("%s did not start; its message is above", name)
	}
	return c, nil
}

// restart starts a server that has ended again, with its folder and its address. The result does not remove the folder.
func (r Runner) restart(c *child) (*child, error) {
	at, err := url.Parse(c.URL)
	if err != nil {
		return nil, err
	}
	args := slices.Clone(c.args)
	args[slices.Index(args, "--port")+1] = at.Port()
	return r.startSelf("the restarted server", c.env, args)
}

func (c *child) stop() {
	http.DefaultClient.CloseIdleConnections() // a server that stops waits 5 s for those that were never used
	c.Stop()
	_ = c.remove()
}
