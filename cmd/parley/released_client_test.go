package main

import (
	"bytes"
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"parley/client"
	"parley/engine/id"
)

// read returns a conversation's row and whole history for an agent and for its customer.
func (c *releasedCentre) read(t *testing.T, base, agent string, v *releasedCustomer) (row map[string]any, agents, public []any) {
	t.Helper()
	var view struct {
		Row map[string]any `json:"row"`
	}
	do(t, client.REST(t.Context(), base, agent, "view", map[string]any{"conv": v.Conv}, &view))
	return view.Row, readHistory(t, base, agent, v.Conv), readHistory(t, base, v.auth(), v.Conv)
}

func readHistory(t *testing.T, base, token, conv string) []any {
	t.Helper()
	var page struct {
		Events []any `json:"events"`
		More   bool  `json:"more"`
	}
	do(t, client.REST(t.Context(), base, token, "history", map[string]any{"conv": conv, "limit": 200}, &page))
	if page.More {
		t.Errorf("%s has more than a page", conv)
	}
	return page.Events
}

func filesOf(event any) []any {
	body, _ := event.(map[string]any)["body"].(map[string]any)
	files, _ := body["files"].([]any)
	return files
}

func (c *releasedCentre) download(t *testing.T, base, token, conv string, file any) {
	t.Helper()
	hash := file.(map[string]any)["hash"].(string)
	var got bytes.Buffer
	do(t, (&writer{auth: bearer(token)}).do(t.Context(), http.MethodGet, base+"/api/v1/files/"+conv+"/"+hash, "", nil, &got))
	if !bytes.Equal(got.Bytes(), c.Files[hash]) {
		t.Errorf("file %s holds %q, held %q", hash, got.Bytes(), c.Files[hash])
	}
}

func (c *releasedCentre) upload(t *testing.T, base, token, conv, name, text string) any {
	t.Helper()
	file, err := (&writer{auth: bearer(token)}).upload(t.Context(), base, conv, name, []byte(text))
	do(t, err)
	c.Files[file["hash"].(string)] = []byte(text)
	return file
}

func bearer(token string) string {
	if strings.HasPrefix(token, "pst_") {
		return "Bearer " + token
	}
	return token
}

// begin starts a conversation as a new customer.
func (c *releasedCentre) begin(t *testing.T, base string, inbox id.ID, name, text string) *releasedCustomer {
	t.Helper()
	v := &releasedCustomer{Name: name, Inbox: id.Format(id.Inbox, inbox), Secret: client.NewSecret()}
	var ok struct {
		Conv string `json:"conv"`
	}
	do(t, client.REST(t.Context(), base, v.auth(), "start", map[string]any{"name": name, "email": name + "@nordlicht.example", "text": text}, &ok))
	v.Conv = ok.Conv
	c.Customers = append(c.Customers, v)
	return v
}

// token signs an agent in with the password.
func (c *releasedCentre) token(t *testing.T, base, login string) string {
	t.Helper()
	var ok struct {
		Token string `json:"token"`
	}
	do(t, client.REST(t.Context(), base, "", "login", map[string]any{"login": login, "password": c.Password}, &ok))
	return ok.Token
}

// signIn connects an agent.
func (c *releasedCentre) signIn(t *testing.T, base, login string) *recordedClient {
	t.Helper()
	p := newPersona(map[string]any{"role": "agent", "token": c.token(t, base, login)})
	do(t, p.connect(t.Context(), base))
	t.Cleanup(func() { _ = p.conn.Close() })
	return p
}

func (p *recordedClient) token() string { return p.hello["token"].(string) }

// accept waits until the conversation is offered, and accepts it.
func (p *recordedClient) accept(t *testing.T, conv string) {
	t.Helper()
	do(t, p.conn.Do(t.Context(), "accept", map[string]any{"conv": conv, "offer": p.awaitOffer(t, conv)}, nil))
}

// awaitOffer returns the offer of a conversation when it has come.
func (p *recordedClient) awaitOffer(t *testing.T, conv string) string {
	t.Helper()
	deadline := time.After(15 * time.Second)
	for {
		if offer := p.offered(conv); offer != "" {
			return offer
		}
		select {
		case <-p.mu.woken:
		case <-deadline:
			t.Fatalf("%s was not offered", conv)
		}
	}
}

// offered returns the open offer of a conversation in the last push about the agent's own work.
func (p *recordedClient) offered(conv string) string {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, f := range slices.Backward(p.mu.frames) {
		if f.Ev != "me" {
			continue
		}
		var me struct {
			Offers []struct{ Conv, Offer string } `json:"offers"`
		}
		_ = json.Unmarshal(f.Body, &me)
		for _, o := range me.Offers {
			if o.Conv == conv {
				return o.Offer
			}
		}
		return ""
	}
	return ""
}
