package centrefile_test

import (
	"context"
	"errors"
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"uuid"

	"parley/actors"
	"parley/actors/actornode"
	"parley/client"
	"parley/cmd/parley/internal/centrefile"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/nodetest"
)

// rig is a centre behind a gateway, with an API key. Its requests come from another machine, so they have a rate limit.
type rig struct {
	t       *testing.T
	node    *nodetest.Rig
	token   string
	env     map[string]string
	prune   bool
	limited int // answers with 429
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
	node := nodetest.Start(t, nodetest.Options{Node: gatewaytest.Options{Seed: seed, Lists: true}})
	r := &rig{t: t, node: node, env: map[string]string{
		"SHOP_SMTP_PASSWORD": "hunter2", "SHOP_PUSH_SECRET": "hunter2 for the push", "SHOP_SECRET": strings.Repeat("hunter2", 5), "ROBIN_MODEL_KEY": "hunter2",
	}}
	r.token = node.AdminKey("Files")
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
	err := r.node.REST(ctx, r.token, command, body, ok)
	synctest.Wait() // for the indexes
	refusal, refused := errors.AsType[*client.Error](err)
	if refused && refusal.Code == protocol.RateLimited {
		r.limited++
	}
	return err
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
