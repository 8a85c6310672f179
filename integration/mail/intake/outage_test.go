package intake_test

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"testing"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/integration/mail/intake"
)

// storeDown is a node whose store of attachments fails.
type storeDown struct{ *gatewaytest.Node }

func (n storeDown) Files() actors.Files { return failingFiles{n.Node.Files()} }

type failingFiles struct{ actors.Files }

func (failingFiles) Put(id.ID, io.Reader, int64) ([32]byte, int64, error) {
	return [32]byte{}, 0, actors.ErrStoreUnavailable
}

// The text of an e-mail is in its conversation before the store is needed. The outage lasts longer than entities remember keys.
func TestAnEmailIsTakenOnceAfterALongOutageOfTheStore(t *testing.T) {
	const text = "--b\n\nAnd the laces?\n"
	const file = "--b\nContent-Disposition: attachment; filename=bill.txt\n\n42 euros\n"
	for _, c := range []struct {
		name  string
		reply bool
		body  string
		want  []string
	}{
		{"ticket with a file", false, text + file, []string{"And the laces?", "bill.txt"}},
		{"reply", true, text, []string{"They are too small.", "And the laces?"}},
		{"reply with a file", true, text + file, []string{"They are too small.", "And the laces?", "bill.txt"}},
	} {
		for _, closed := range []bool{false, true} {
			t.Run(fmt.Sprintf("%s, closed meanwhile: %t", c.name, closed), func(t *testing.T) {
				in(t, func(t *testing.T, r *rig) {
					to := "help@shop.example"
					if c.reply {
						_, to = r.begin()
					}
					raw := r.mail(ann, to, c.body+"--b--\n", "Content-Type: multipart/mixed; boundary=b")
					r.Service.Backend, r.store.Backend = storeDown{r.node}, storeDown{r.node}
					if r.Take(t.Context(), gatewaytest.Inbox, raw, "") == nil {
						t.Fatal("it was taken without the store")
					}
					if closed {
						r.closeSoon(r.count(ann, 1)[0])
					}
					time.Sleep(25 * time.Hour)
					r.Service.Backend, r.store.Backend = r.node, r.node
					r.take(raw, "")
					if got := r.contents(ann); !slices.Equal(got, c.want) {
						t.Fatalf("got %q, want %q", got, c.want)
					}
				})
			})
		}
	}
}

// closeSoon resolves a conversation, which is closed an hour later.
func (r *rig) closeSoon(c *conv.View) {
	r.node.Do(event.Author{Kind: event.Actor_OPERATOR}, id.Ref{Kind: id.Org}, &cfg.Command{Body: &cfg.Command_PutInbox{PutInbox: &centre.Inbox{
		Id: gatewaytest.Inbox.Bytes(), Name: "Shop", Queue: gatewaytest.Queue.Bytes(), Style: centre.Style_MESSAGING, CloseAfterMs: time.Hour.Milliseconds(),
	}}})
	r.node.Connect(gatewaytest.Ana)
	r.node.Assign(id.FromBytes(c.Id), gatewaytest.Ana)
	r.node.Converse(event.Agent(gatewaytest.Ana), id.FromBytes(c.Id), &conv.Command{Body: &conv.Command_Resolve{Resolve: &conv.Resolve{}}})
}

// contents returns the texts and the names of the files in all conversations of an address.
func (r *rig) contents(address string) (all []string) {
	for _, c := range r.conversations(address) {
		for _, m := range r.messages(c) {
			if m.Text != "" {
				all = append(all, m.Text)
			}
			for _, a := range m.Attachments {
				all = append(all, a.Name)
			}
		}
	}
	return all
}

// The attempts do not count against what a sender may send in an hour.
func TestAnEmailIsTakenOnceAfterARush(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		calm := gatewaytest.Overload(&r.Service.Admission)
		raw := r.mail(ann, "help@shop.example", "Is the shop down?")
		for range 200 {
			if r.Take(t.Context(), gatewaytest.Inbox, raw, "") == nil {
				t.Fatal("it was taken or set aside in the rush")
			}
		}
		req, w := httptest.NewRequest(http.MethodPost, "/", bytes.NewReader(raw)), httptest.NewRecorder()
		req.SetPathValue("inbox", id.Format(id.Inbox, gatewaytest.Inbox))
		req.Header.Set("Parley-Time", strconv.FormatInt(time.Now().Unix(), 10))
		req.Header.Set("Parley-Signature", intake.Sign(secret, time.Now().Unix(), raw))
		if r.Push().ServeHTTP(w, req); w.Code != http.StatusServiceUnavailable || w.Header().Get("Retry-After") == "" {
			t.Errorf("a mail server gets %d %s", w.Code, w.Body)
		}
		calm()
		r.take(raw, "")
		if got := r.contents(ann); !slices.Equal(got, []string{"Is the shop down?"}) {
			t.Fatalf("got %q", got)
		}
	})
}
