package apitest_test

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

	"github.com/golang-jwt/jwt/v5"

	"parley/demo"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

// shopPanel is a company's system that checks signatures and keeps the requests.
type shopPanel struct {
	protocol.Credentials
	mu  sync.Mutex
	got []protocol.PanelRequest
}

// panel adds a panel whose requests answer gets.
func (h *testCentre) panel(admin *wsClient, name string, answer func(http.ResponseWriter, *http.Request, *protocol.PanelRequest)) *shopPanel {
	p := &shopPanel{Credentials: done[protocol.Credentials](admin, "put_panel", protocol.Panel{Name: name, URL: "http://shop.test/" + name})}
	h.outside.HandleFunc("POST /"+name, func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		key, _ := base64.StdEncoding.DecodeString(strings.TrimPrefix(p.Secret, "whsec_"))
		mac := hmac.New(sha256.New, key)
		fmt.Fprintf(mac, "%s.%s.%s", r.Header.Get("Webhook-Id"), r.Header.Get("Webhook-Timestamp"), body)
		var request protocol.PanelRequest
		if r.Header.Get("Webhook-Signature") != "v1,"+base64.StdEncoding.EncodeToString(mac.Sum(nil)) || json.Unmarshal(body, &request) != nil {
			h.t.Errorf("a request is not signed: %v %s", r.Header, body)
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

func TestF88APanelLearnsOnlyWhatIsProvenAsVerified(t *testing.T) {
	inCentreWith(t, true, func(h *testCentre) {
		admin, inbox := h.agent(3), id.Format(id.Inbox, demo.OpenInbox)
		shop := h.panel(admin, "shop", refundable)
		done[protocol.VersionOK](admin, "put_identity_key", protocol.PutIdentityKey{Inbox: inbox, Secret: siteSecret})
		start := func(secret byte, claims jwt.MapClaims) string {
			hello := protocol.Hello{Inbox: inbox, Secret: gatewaytest.Secret(secret)}
			if claims != nil {
				claims["aud"], claims["iat"], claims["exp"] = inbox, time.Now().Unix(), time.Now().Add(time.Minute).Unix()
				hello.Identity, _ = jwt.NewWithClaims(jwt.SigningMethodHS256, claims).SignedString([]byte(siteSecret))
			}
			l, _ := h.hello(hello)
			return done[protocol.StartOK](l, "start", protocol.Start{Text: "Hello", Email: "anna@example.org"}).Conv
		}
		expect := func(what, conv, siteID, email string, emailVerified bool) {
			t.Helper()
			done[protocol.PanelOK](admin, "panel", protocol.OfPanel{ID: shop.ID, Conv: conv})
			got := shop.take()[0]
			if c := got.Data.Customer; c.Verified != (siteID != "") || c.SiteID != siteID || c.Email != email || c.EmailVerified != emailVerified {
				t.Errorf("%s: %+v", what, c)
			}
			if d := got.Data; got.Type != protocol.PanelRequested || d.Conversation.ID != conv || d.Agent.Name != demo.People[3].Name || d.Agent.Role != "administrator" {
				t.Errorf("%s: %+v", what, got)
			}
		}
		typed := start(200, nil)
		signed := start(201, jwt.MapClaims{"sub": "u-1", "email": "anna@example.org", "email_verified": true})
		expect("a typed address", typed, "", "anna@example.org", false)
		expect("a signed address", signed, "u-1", "anna@example.org", true)
		expect("a signed customer who types an address", start(202, jwt.MapClaims{"sub": "u-2"}), "u-2", "anna@example.org", false)

		contact := admin.row(signed).Contact
		done[protocol.Empty](admin, "merge_contacts", protocol.MergeContacts{Contact: contact, With: admin.row(typed).Contact})
		h.pass(time.Second)
		expect("merged into a signed customer", typed, "", "anna@example.org", false)
		done[protocol.Empty](admin, "edit_contact", protocol.EditContact{Contact: contact, Email: "other@example.org"})
		expect("an address from an agent", signed, "u-1", "other@example.org", false)

		test := done[protocol.PanelOK](admin, "test_panel", protocol.TestPanel{ID: shop.ID, SiteID: "u-9"})
		if got := shop.take()[0].Data; !got.Test || got.Customer.SiteID != "u-9" || test.Sections[0].Fields[0].Value != "<b>Gold</b>" || test.Sections[0].Buttons[0].Token != "" {
			t.Errorf("the test sent %+v and shows %+v", got, test)
		}
	})
}

func TestF88ASlowPanelDelaysNothing(t *testing.T) {
	inCentre(t, func(h *testCentre) {
		agent := h.agent(3)
		slow := h.panel(agent, "slow", func(_ http.ResponseWriter, r *http.Request, _ *protocol.PanelRequest) { <-r.Context().Done() })
		_, conv := h.talk()
		began := time.Now()
		for n := range 20 { // more than a session may have at a time
			agent.write(fmt.Sprintf(`{"id":%d,"cmd":"panel","body":{"id":%q,"conv":%q}}`, 1000+n, slow.ID, conv))
		}
		h.pass(time.Second)
		done[protocol.Empty](agent, "pick", protocol.OfConv{Conv: conv})
		done[protocol.SendOK](agent, "send", protocol.Send{Conv: conv, Text: "Hello"})
		done[protocol.RowOK](agent, "view", protocol.OfConv{Conv: conv})
		if took := time.Since(began); took > 2*time.Second {
			t.Errorf("the other commands took %v", took)
		}
		if f := agent.until(func(f frame) bool { return f.Re == 1000 }); codeOf(f) != protocol.PanelFailed || !strings.Contains(f.Error.Message, "no answer in time") {
			t.Errorf("after %v: %v", time.Since(began), f.Error)
		}
	})
}
