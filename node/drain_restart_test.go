package node

import (
	"net/http"
	"testing"

	"parley/cluster/member"
	"parley/node/config"
	"parley/node/listen"
)

// parley serve starts a node again in this way to rebuild a damaged index.
func TestADrainOutlastsARestartByTheProcess(t *testing.T) {
	r := startBackupRig(t, func(*config.Config) {})
	r.must(r.drain(true))
	r.must(r.Stop())
	o := r.opts
	o.Drain = r.DrainOrder()
	var err error
	o.Clients, o.Ops, err = listen.Both("127.0.0.1", 0, "127.0.0.1", 0, false, false)
	r.must(err)
	again, err := Start(t.Context(), o)
	r.must(err)
	r.Node = again

	answer, err := http.Get(r.Addresses().OpsURL + "/readyz")
	r.must(err)
	defer answer.Body.Close()
	view, _ := r.peers.members.Load().View()
	if state := view.Members[0].State; answer.StatusCode != http.StatusServiceUnavailable || state != member.Draining {
		t.Errorf("the node is %v, and /readyz answers %s", state, answer.Status)
	}
}
