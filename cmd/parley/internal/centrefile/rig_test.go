package centrefile_test

import (
	"bytes"
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/uuid"
	"github.com/prometheus/client_golang/prometheus"

	"parley/actors"
	"parley/actors/actornode"
	"parley/client"
	"parley/cmd/parley/internal/centrefile"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/gateway/rest/openapitest"
	"parley/internal/outgoing/outgoingtest"
	"parley/internal/randtest"
)

// rig is a centre behind a gateway, with an API key. Its requests come from another machine, so they have a rate limit.
type rig struct {
	t       *testing.T
	node    *gatewaytest.Node
	gateway *gateway.Gateway
	token   string
	env     map[string]string
	prune   bool
	limited int // answers with 429
}

func bubble(t *testing.T, f func(t *testing.T)) {
	t.Helper()
	t.Parallel()
	synctest.Test(t, f)
}

// emptyCentre has only its first administrator.
func emptyCentre(t *testing.T) *rig {
	t.Helper()
	return newRig(t, func(_ context.Context, n *actornode.Node) error {
		done := make(chan error, 1)
		adam := &centre.Agent{Id: gatewaytest.Adam.Bytes(), Name: "Adam", Login: "adam", Role: centre.Role_ADMINISTRATOR, Limit: -1}
		n.Ask(actors.Ask{Target: id.Ref{Kind: id.Org}, By: event.Author{Kind: event.Actor_OPERATOR},
			Body: &cfg.Command{Body: &cfg.Command_PutAgent{PutAgent: adam}}, Done: func(a actors.Answer) { done <- a.Err }})
		return <-done
	})
}

// exampleCentre has what testdata/centre.yaml describes.
func exampleCentre(t *testing.T) *rig {
	t.Helper()
	r := emptyCentre(t)
	r.apply(example(t))
	return r
}

func newRig(t *testing.T, seed func(context.Context, *actornode.Node) error) *rig {
	t.Helper()
	r := &rig{t: t, node: gatewaytest.Start(t, gatewaytest.Options{Seed: seed, Lists: true}), env: map[string]string{
		"SHOP_SMTP_PASSWORD": "hunter2", "SHOP_PUSH_SECRET": "hunter2 for the push", "SHOP_SECRET": strings.Repeat("hunter2", 5), "ROBIN_MODEL_KEY": "hunter2",
	}}
	r.gateway = gateway.New(gateway.Options{Backend: r.node, Now: time.Now, Rand: randtest.New(3), Registerer: prometheus.NewRegistry(),
		UI: http.NotFoundHandler(), Outgoing: outgoingtest.Client(t, http.NotFoundHandler())})
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		defer cancel()
		r.gateway.Close(ctx)
	})
	r.token = r.node.Token(gatewaytest.Adam, 0, time.Hour)
	r.useKey("administrator")
	return r
}

func (r *rig) useKey(role string) {
	r.t.Helper()
	var key struct{ Token string }
	r.must(r.api(r.t.Context(), "create_api_key", map[string]string{"name": "Files", "role": role}, &key))
	r.token = key.Token
}

// api is client.REST without a socket.
func (r *rig) api(ctx context.Context, command string, body, ok any) error {
	data, err := json.Marshal(body)
	r.must(err)
	req := httptest.NewRequestWithContext(ctx, http.MethodPost, "/api/v1/"+command, bytes.NewReader(data))
	req.Header.Set("Authorization", "Bearer "+r.token)
	w := openapitest.Serve(r.t, r.gateway, req)
	synctest.Wait() // for the indexes
	if w.Code == http.StatusOK {
		return json.Unmarshal(w.Body.Bytes(), ok)
	}
	refusal := &client.Error{}
	r.must(json.Unmarshal(w.Body.Bytes(), refusal))
	if refusal.Message = w.Body.String(); refusal.Code == protocol.RateLimited {
		r.limited++
	}
	return refusal
}

func (r *rig) must(err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatal(err)
	}
}

func (r *rig) tryPlan(api centrefile.API, text string) (*centrefile.Plan, error) {
	files, err := centrefile.Parse(centrefile.File{Name: "c.yaml", Content: []byte(text)})
	if err != nil {
		return nil, err
	}
	return files.Plan(r.t.Context(), api, centrefile.Options{
		Prune: r.prune, Getenv: func(name string) string { return r.env[name] }, NewID: func() id.ID { return id.ID(uuid.New()) },
	})
}

func (r *rig) plan(text string) *centrefile.Plan {
	r.t.Helper()
	p, err := r.tryPlan(r.api, text)
	r.must(err)
	return p
}

func (r *rig) printed(p *centrefile.Plan) string {
	var out strings.Builder
	r.must(p.Print(&out))
	return out.String()
}

// apply applies a file, checks that nothing differs afterwards, and returns the plan as it was shown.
func (r *rig) apply(text string) string {
	r.t.Helper()
	p := r.plan(text)
	r.must(p.Apply(r.t.Context(), func(int) {}))
	if again := r.plan(text); again.Changes() > 0 {
		r.t.Fatalf("after apply:\n%s", r.printed(again))
	}
	return r.printed(p)
}

func (r *rig) export() string {
	r.t.Helper()
	file, err := centrefile.Export(r.t.Context(), r.api)
	r.must(err)
	return string(file)
}

func example(t *testing.T) string {
	t.Helper()
	file, err := os.ReadFile("testdata/centre.yaml")
	if err != nil {
		t.Fatal(err)
	}
	return string(file)
}

// edit replaces texts, each of which must occur.
func edit(t *testing.T, text string, oldAndNew ...string) string {
	t.Helper()
	for i := 0; i < len(oldAndNew); i += 2 {
		if !strings.Contains(text, oldAndNew[i]) {
			t.Fatalf("the file has no %q", oldAndNew[i])
		}
		text = strings.ReplaceAll(text, oldAndNew[i], oldAndNew[i+1])
	}
	return text
}

func equal(t *testing.T, got, want string) {
	t.Helper()
	if got != want {
		t.Errorf("got:\n%s\nwant:\n%s", got, want)
	}
}
