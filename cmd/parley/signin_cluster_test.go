package main

import (
	"context"
	"crypto/ed25519"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/coreos/go-oidc/v3/oidc/oidctest"
	"golang.org/x/oauth2"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/client"
	"parley/cluster/rebalancer"
	"parley/gateway/protocol"
	"parley/node/admin"
)

// signInCluster is three processes, an identity provider on loopback, and agents whom SCIM has put into a queue.
type signInCluster struct {
	nodes          []serveOutput
	admin, scimKey string
	inbox          string
	agents         []string // the index is the subject at the provider
}

func startSignInCluster(t testing.TB, agents int) *signInCluster {
	c, ctx := &signInCluster{nodes: startThreeNodes(t)}, t.Context()
	var err error
	c.admin, err = fixture.Administrator(ctx, c.url(0), c.nodes[0].AdminURL)
	succeed(t, err)
	fixture, err := fixture.Prepare(ctx, c.url(0), c.admin, 0, 1)
	succeed(t, err)
	var key protocol.CreateAPIKeyOK
	succeed(t, client.REST(ctx, c.url(0), c.admin, "create_api_key", protocol.CreateAPIKey{Name: "Directory", Role: "administrator"}, &key))
	c.inbox, c.scimKey = fixture.Inbox, key.Token
	succeed(t, client.REST(ctx, c.url(0), c.admin, "put_sign_in", protocol.SignInSettings{
		Issuer: startProvider(t), ClientID: "parley", Enabled: true, Mappings: []protocol.GroupMapping{{Group: "staff", Queues: []string{fixture.Queue}}},
	}, nil))
	var members []string
	for n := range agents {
		agent, err := c.scim(0, "POST", "Users", "schemas:core:2.0:User", fmt.Sprintf(`"userName":"agent%d","externalId":"%[1]d"`, n))
		succeed(t, err)
		c.agents, members = append(c.agents, agent), append(members, `{"value":"`+agent+`"}`)
	}
	group, err := c.scim(0, "POST", "Groups", "schemas:core:2.0:Group", `"displayName":"staff","members":[`+strings.Join(members, ",")+`]`)
	succeed(t, err)
	for node := range c.nodes {
		pollUntil(t, "each node has the group", func() bool {
			_, err := c.scim(node, "GET", "Groups/"+group, "", "")
			return err == nil
		})
	}
	return c
}

func startThreeNodes(t testing.TB) []serveOutput {
	nodes, dir := make([]serveOutput, 3), t.TempDir()
	for i := range nodes {
		args, env := measure.ServeCommand(100)
		args = append(args, "--name", measure.NodeName(i), "--data", filepath.Join(dir, measure.NodeName(i)), "--join", nodes[0].Gossip)
		if i > 0 {
			args = append(args, "--keys", filepath.Join(dir, measure.NodeName(0), "keys"))
		}
		server := exec.Command("parley", args...)
		server.Env, server.Stderr = append(os.Environ(), env...), os.Stderr
		out, err := server.StdoutPipe()
		succeed(t, err)
		child, err := measure.StartChild(measure.NodeName(i), server)
		succeed(t, err)
		t.Cleanup(func() { child.Kill(); child.Stop() })
		succeed(t, json.NewDecoder(out).Decode(&nodes[i]))
	}
	pollUntil(t, "each node has all shards and leads some", func() bool {
		var s rebalancer.Status
		succeed(t, admin.Client{Addr: nodes[0].OpsURL}.Call(t.Context(), http.MethodGet, "/cluster", nil, &s))
		return len(s.Nodes) == len(nodes) && len(s.Moves) == 0 && s.Led == s.Shards &&
			!slices.ContainsFunc(s.Nodes, func(n rebalancer.NodeStatus) bool { return n.Held < s.Shards || n.Leads == 0 })
	})
	return nodes
}

func pollUntil(t testing.TB, what string, is func() bool) {
	t.Helper()
	for tick, end := time.Tick(5*time.Millisecond), time.Now().Add(settleWithin); !is(); <-tick {
		if time.Now().After(end) {
			t.Fatalf("timed out before %s", what)
		}
	}
}

// startProvider returns the issuer of a provider without state. Its code is the query of the authorization request, with the subject.
func startProvider(t testing.TB) string {
	key, mux := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)), http.NewServeMux()
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	discovery := &oidctest.Server{Algorithms: []string{"EdDSA"}, PublicKeys: []oidctest.PublicKey{{PublicKey: key.Public(), KeyID: "1", Algorithm: "EdDSA"}}}
	discovery.SetIssuer(server.URL)
	mux.Handle("/", discovery)
	mux.HandleFunc("/token", func(w http.ResponseWriter, r *http.Request) {
		begun, _ := url.ParseQuery(r.FormValue("code"))
		if begun.Get("code_challenge") != oauth2.S256ChallengeFromVerifier(r.FormValue("code_verifier")) || begun.Get("redirect_uri") != r.FormValue("redirect_uri") {
			w.WriteHeader(http.StatusBadRequest)
			return
		}
		claims := fmt.Sprintf(`{"iss":%q,"aud":"parley","exp":%d,"nonce":%q,"sub":%q}`, server.URL, time.Now().Unix()+60, begun.Get("nonce"), begun.Get("sub"))
		w.Header().Set("Content-Type", "application/json")
		fmt.Fprintf(w, `{"access_token":"access","id_token":%q}`, oidctest.SignIDToken(key, "1", "EdDSA", claims))
	})
	return server.URL
}

func (c *signInCluster) url(node int) string { return c.nodes[node%len(c.nodes)].URL }

// scim sends a request, and returns the id of the resource.
func (c *signInCluster) scim(node int, method, path, schema, fields string) (string, error) {
	r, err := http.NewRequest(method, c.url(node)+"/scim/v2/"+path, strings.NewReader(`{"schemas":["urn:ietf:params:scim:`+schema+`"],`+fields+`}`))
	if err != nil {
		return "", err
	}
	r.Header.Set("Authorization", "Bearer "+c.scimKey)
	answer, err := http.DefaultClient.Do(r)
	if err != nil {
		return "", err
	}
	defer answer.Body.Close()
	var got struct{ ID, Detail string }
	if err := json.NewDecoder(answer.Body).Decode(&got); err != nil || got.ID == "" {
		return "", fmt.Errorf("%s %s: %s %s", method, path, answer.Status, got.Detail)
	}
	return got.ID, nil
}

// replace changes attributes of an agent by SCIM.
func (c *signInCluster) replace(node, agent int, attributes string) error {
	_, err := c.scim(node, "PATCH", "Users/"+c.agents[agent], "api:messages:2.0:PatchOp", `"Operations":[{"op":"replace","value":{`+attributes+`}}]`)
	return err
}

// signIn returns a session token. The sign-in finishes at the given node, and begins at another one.
func (c *signInCluster) signIn(ctx context.Context, node, agent int) (string, error) {
	var begun protocol.BeginSSOOK
	if err := client.REST(ctx, c.url(node+1), "", "begin_sso", protocol.Empty{}, &begun); err != nil {
		return "", err
	}
	_, query, _ := strings.Cut(begun.URL, "?")
	var ok protocol.TokenOK
	err := client.REST(ctx, c.url(node), "", "finish_sso", protocol.FinishSSO{Attempt: begun.Attempt, Code: fmt.Sprint(query, "&sub=", agent)}, &ok)
	return ok.Token, err
}
