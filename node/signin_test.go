package node

import (
	"testing"
	"time"

	"parley/actors"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/node/config"
)

func TestAStartAfterTheFirstSignInStoresNoLink(t *testing.T) {
	r := startBackupRig(t, func(*config.Config) {})
	_, err := r.FirstAdministrator(t.Context())
	r.must(err)
	first := id.Ref{Kind: id.Agent, ID: id.FromBytes(r.actors.Config().ByLogin(FirstLogin).Id)}
	signIn := &agt.OpenToken{TokenHash: make([]byte, 32), ValidMs: time.Hour.Milliseconds()}
	r.must(r.actors.Do(t.Context(), first, &agt.Command{Body: &agt.Command_OpenToken{OpenToken: signIn}}))
	events := func() int {
		all, err := r.actors.History(t.Context(), actors.History{Target: first, Limit: 100})
		r.must(err)
		return len(all)
	}
	before := events()
	link, err := r.FirstAdministrator(t.Context())
	if after := events(); link != "" || err != nil || after != before {
		t.Errorf("link %q, error %v, and %d new events", link, err, after-before)
	}
}
