package calls_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"testing"
	"time"

	"parley/actors"
	"parley/actors/actornode"
	"parley/actors/internal/threenodes"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/msg/rsd"
	"parley/engine/org"
	"parley/engine/resending"
	"parley/integration/webhook"
	"parley/internal/outgoing/outgoingtest"
)

// A resending goes on from its last step when the node that executes it is killed.
func TestResendOutlastsItsNode(t *testing.T) {
	var mu sync.Mutex
	var texts []string
	receiver := http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var body struct{ Data struct{ Text string } }
		_ = json.NewDecoder(r.Body).Decode(&body)
		mu.Lock()
		texts = append(texts, body.Data.Text)
		mu.Unlock()
		select {
		case <-time.After(time.Second):
		case <-r.Context().Done():
		}
	})
	senders := map[*threenodes.Node]*webhook.Sender{}
	before := func(n *threenodes.Node, o *actornode.Options) {
		senders[n] = webhook.New(webhook.Options{Client: outgoingtest.Client(n.T, receiver), Now: time.Now})
		o.Handlers = []actors.Handler{senders[n].ResendHandler()}
	}
	threenodes.Run(t, threenodes.Options{Seed: 13, Indexes: true, Before: before}, func(c *threenodes.Cluster) {
		for n, s := range senders {
			s.Backend = n.Actors
		}
		x, z := c.Nodes[0], c.Nodes[2]
		x.Seed(1)
		time.Sleep(time.Second)
		since, talk, want := time.Now(), x.Starts(1), []string{"hello"}
		for n := range 12 {
			want = append(want, fmt.Sprint(n))
			x.Must(talk, event.Customer(threenodes.ContactRef(1).ID), &conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Text: want[n+1]}}})
		}
		hook := &centre.Integration{Id: id.ID{1: 1}.Bytes(), Name: "CRM", Url: "http://crm.test", Kind: &centre.Integration_Webhook{Webhook: &centre.Webhook{Events: []string{"message.created"}}}}
		x.Must(org.Self, threenodes.Operator, &cfg.Command{Body: &cfg.Command_PutIntegration{PutIntegration: hook}, Create: true})
		job := resending.Of(hook.Ref().ID)
		leadOn(c, job, z)
		x.Must(job, threenodes.Operator, &rsd.Command{Body: &rsd.Command_Start{Start: since.UnixMilli()}})
		time.Sleep(7500 * time.Millisecond) // in the second step
		z.Kill()
		c.Eventually("the run is done", time.Minute, func() bool {
			time.Sleep(time.Second)
			v, _ := x.Actors.View(c.T.Context(), job)
			run, _ := v.(*rsd.Run)
			return run.GetStatus() == rsd.Status_DONE
		})
		mu.Lock()
		defer mu.Unlock()
		if want = slices.Concat(want[:8], want[5:]); !slices.Equal(texts, want) {
			c.T.Errorf("got %q\nwant %q", texts, want)
		}
	})
}
