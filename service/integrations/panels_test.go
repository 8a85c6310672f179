package integrations_test

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"parley/demo"
	"parley/engine/id"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
)

// shopPanel is a company's system that checks signatures and keeps the requests.
type shopPanel struct {
	protocol.Credentials
	mu  sync.Mutex
	got []protocol.PanelRequest
}

// panel adds a panel whose requests answer gets.
func panel(h *Centre, admin *Client, name string, answer func(http.ResponseWriter, *http.Request, *protocol.PanelRequest)) *shopPanel {
	p := &shopPanel{Credentials: Do[protocol.Credentials](admin, "put_panel", protocol.Panel{Name: name, URL: "http://shop.test/" + name})}
	h.Outside.HandleFunc("POST /"+name, func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		key, _ := base64.StdEncoding.DecodeString(strings.TrimPrefix(p.Secret, "whsec_"))
		mac := hmac.New(sha256.New, key)
		fmt.Fprintf(mac, "%s.%s.%s", r.Header.Get("Webhook-Id"), r.Header.Get("Webhook-Timestamp"), body)
		var request protocol.PanelRequest
		if r.Header.Get("Webhook-Signature") != "v1,"+base64.StdEncoding.EncodeToString(mac.Sum(nil)) || json.Unmarshal(body, &request) != nil {
			h.T.Errorf("a request is not signed: %v %s", r.Header, body)
		}
		p.mu.Lock()
		p.got = append(p.got, request)
		p.mu.Unlock()
		answer(w, r, &request)
	})
	return p
}

// take returns the requests since the last call.
func (p *shopPanel) take() (got []protocol.PanelRequest) {
	p.mu.Lock()
	defer p.mu.Unlock()
	got, p.got = p.got, nil
	return got
}

func refundable(w http.ResponseWriter, _ *http.Request, r *protocol.PanelRequest) {
	if r.Data.Button != nil {
		fmt.Fprintf(w, `{"message":"Order %s is refunded."}`, r.Data.Button.Value)
		return
	}
	fmt.Fprint(w, `{"fields":[{"label":"Plan","value":"<b>Gold</b>"}],"buttons":[{"id":"refund","label":"Refund","value":"1042"}]}`)
}

func TestF88APressIsSentOnceAndRecorded(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin, agent := h.Agent(3), h.Agent(0)
		shop := panel(h, admin, "shop", refundable)
		_, conv := h.Talk()
		_, other := h.Talk()
		of := protocol.OfPanel{ID: shop.ID, Conv: conv}
		button := Do[protocol.PanelOK](agent, "panel", of).Sections[0].Buttons[0]
		press := protocol.PressPanelButton{OfPanel: of, Button: button.ID, Value: button.Value, Token: button.Token}
		shop.take()

		changed, elsewhere := press, press
		changed.Value, elsewhere.Conv = "1043", other
		for what, f := range map[string]Answer{"another value": agent.Call("press_panel_button", changed),
			"another conversation": agent.Call("press_panel_button", elsewhere), "another agent": admin.Call("press_panel_button", press)} {
			if f.Code() != protocol.Invalid || len(shop.take()) > 0 {
				t.Errorf("%s: %+v", what, f)
			}
		}

		key := h.Key()
		if f := agent.CallKey(key, "press_panel_button", press); !strings.Contains(string(f.Body), "Order 1042 is refunded.") {
			t.Errorf("the press: %s %v", f.Body, f.Error)
		}
		if f := h.Agent(0).CallKey(key, "press_panel_button", press); !strings.Contains(string(f.Body), `"repeated":true`) {
			t.Errorf("its repetition: %s %v", f.Body, f.Error)
		}
		Do[protocol.PanelOK](agent, "press_panel_button", press)
		var types []string
		for _, r := range shop.take() {
			types = append(types, r.Type)
		}
		if got := strings.Join(types, " "); got != "panel.button_pressed panel.requested panel.button_pressed" {
			t.Errorf("requests: %s", got)
		}
		h.Pass(time.Second) // the index follows the log
		log := Do[protocol.AuditOK](admin, "audit", protocol.Audit{Kind: "panel"}).Entries
		if len(log) != 2 || log[0].Button != "refund" || log[0].Conv != conv || log[0].Object.Name != "shop" || log[0].By.Name != demo.People[0].Name {
			t.Errorf("audit log: %+v", log)
		}
	})
}

func TestF88BrokenPanelsAreExplained(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		_, conv := h.Talk()
		for name, c := range map[string]struct {
			status     int
			body, want string
		}{
			"error":    {500, "a secret trace", "the answer has the status 500"},
			"redirect": {302, "", "the answer has the status 302"},
			"huge":     {200, strings.Repeat(" ", 1<<20), "the answer is larger than 16 KiB"},
			"page":     {200, "<html>", "the answer is not a JSON object"},
		} {
			p := panel(h, admin, name, func(w http.ResponseWriter, _ *http.Request, _ *protocol.PanelRequest) {
				w.Header().Set("Location", "/elsewhere")
				w.WriteHeader(c.status)
				fmt.Fprint(w, c.body)
			})
			if f := admin.Call("panel", protocol.OfPanel{ID: p.ID, Conv: conv}); f.Code() != protocol.PanelFailed || f.Error.Details["reason"] != c.want {
				t.Errorf("%s: %v", name, f.Error)
			}
		}
	})
}

func TestF88WhereAPanelIsShown(t *testing.T) {
	RunDemo(t, func(t *testing.T, h *Centre) {
		admin := h.Agent(3)
		shop := panel(h, admin, "shop", refundable)
		_, conv := h.Talk()
		of, put := protocol.OfPanel{ID: shop.ID, Conv: conv}, Do[protocol.PanelsOK](admin, "panels", protocol.Empty{}).Panels[0]
		if config := h.Agent(0).Call("config", protocol.Empty{}); !strings.Contains(string(config.Body), shop.ID) || strings.Contains(string(config.Body), put.URL) {
			t.Errorf("an agent's configuration: %s", config.Body)
		}
		var otherQueue, otherInbox string
		config, row := Do[protocol.ConfigOK](admin, "config", protocol.Empty{}), admin.Row(conv)
		for _, i := range config.Inboxes {
			if i.ID != row.Inbox {
				otherInbox = i.ID
			}
		}
		for _, q := range config.Queues {
			if q.ID != row.Queue.ID {
				otherQueue = q.ID
			}
		}
		key := Do[protocol.CreateAPIKeyOK](admin, "create_api_key", protocol.CreateAPIKey{Name: "Other", Role: "agent", Queues: []string{otherQueue}})
		if a := h.WithToken(key.Token).Call("panel", of); a.Code() != protocol.NotFound {
			t.Errorf("for somebody who may not read the conversation: %s", a.Body)
		}
		for what, change := range map[string]func(*protocol.Panel){
			"disabled":         func(p *protocol.Panel) { p.Disabled = true },
			"of another inbox": func(p *protocol.Panel) { p.Inboxes = []string{otherInbox} },
		} {
			p := put
			change(&p)
			Do[protocol.Credentials](admin, "put_panel", p)
			if f := admin.Call("panel", of); f.Code() != protocol.NotFound {
				t.Errorf("%s: %+v", what, f)
			}
		}
		if got := shop.take(); len(got) > 0 {
			t.Errorf("requests: %+v", got)
		}
		for what, p := range map[string]protocol.Panel{"no URL": {Name: "a"}, "no name": {URL: put.URL}, "not HTTP": {Name: "a", URL: "ftp://shop.test"},
			"an unknown inbox": {Name: "a", URL: put.URL, Inboxes: []string{id.Format(id.Inbox, id.ID{1: 1})}}} {
			if f := admin.Call("put_panel", p); f.Error == nil {
				t.Errorf("%s is accepted", what)
			}
		}
	})
}
