package apitest_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/node/nodetest"
	"parley/service/backend"
	"parley/service/filelink"
)

// linkedReply is a reply with a file, whose link the customer has got by e-mail.
type linkedReply struct {
	*rig
	conv id.ID
	seq  uint64
	file *conv.Attachment
}

const linkedContent = "<html><script>canary</script></html>"

func newLinkedReply(t *testing.T) *linkedReply {
	r := &linkedReply{rig: newRigWith(t, nodetest.Options{})}
	r.conv = r.Node.Begin(id.ID{7, 9}, "Cy", "Where is the manual?")
	hash, size, err := r.Node.Files().Put(r.conv, strings.NewReader(linkedContent), 0)
	if err != nil {
		t.Fatal(err)
	}
	r.file = &conv.Attachment{Hash: hash[:], Size: size, Name: "März.html"}
	r.Node.Connect(gatewaytest.Sofia)
	r.Node.Assign(r.conv, gatewaytest.Sofia)
	r.seq = r.command(&conv.Command{Body: &conv.Command_Post{Post: &conv.Post{Attachments: []*conv.Attachment{r.file}}}})
	return r
}

func (r *linkedReply) command(c *conv.Command) uint64 {
	return r.Node.Converse(event.Agent(gatewaytest.Sofia), r.conv, c)
}

func (r *linkedReply) token() string {
	return filelink.To(r.conv, r.seq, r.file).Token(backend.SecretKey(r.Node))
}

// open follows a link without a session. Only the status 200 may show the file.
func (r *linkedReply) open(token string, status int, text string) answer {
	r.t.Helper()
	got := r.do(r.request("GET", filelink.Path+token, "", nil))
	body := string(got.body)
	if got.status != status || !strings.Contains(body, text) || (body == linkedContent) != (status == http.StatusOK) {
		r.t.Fatalf("%q: %d, want %d with %q: %.300s", token, got.status, status, text, body)
	}
	return got
}

func TestTheLinkOfAnEmailOpensOneFileWithoutASession(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newLinkedReply(t)
		got := r.open(r.token(), http.StatusOK, "")
		for name, want := range map[string]string{
			"Content-Disposition": "attachment; filename*=utf-8''M%C3%A4rz.html", "Cache-Control": "no-store",
			"Content-Security-Policy": "default-src 'none'; sandbox", "X-Content-Type-Options": "nosniff",
		} {
			if got.header.Get(name) != want {
				t.Errorf("%s: %q", name, got.header.Get(name))
			}
		}
		key := backend.SecretKey(r.Node)
		otherKey := (*centre.SecretKeys)(nil).Current(func(string, []byte) id.ID { return id.ID{1} })
		for _, token := range []string{
			"", r.token()[:64], r.token() + "/", filelink.To(r.conv, r.seq, r.file).Token(otherKey),
			filelink.To(r.conv, 2, r.file).Token(key),
			filelink.To(r.conv, r.seq+100, r.file).Token(key),
			filelink.To(id.ID{1, 2}, r.seq, r.file).Token(key),
			filelink.To(r.conv, r.seq, &conv.Attachment{Hash: make([]byte, 32)}).Token(key),
		} {
			r.open(token, http.StatusNotFound, "the link is not valid")
		}
		for range 100 {
			r.do(r.request("GET", filelink.Path, "", nil))
		}
		r.open(r.token(), http.StatusTooManyRequests, "Try again")
	})
}

func TestTheLinkOfAnEmailEndsWithItsMessage(t *testing.T) {
	for name, remove := range map[string]func(r *linkedReply){
		"deleted message": func(r *linkedReply) {
			reply := actors.History{Target: convRef(r.conv), After: r.seq - 1, Limit: 1}
			events, _ := r.Node.History(r.t.Context(), reply)
			ref := conversation.RefOf(&events[0], nil)
			r.command(&conv.Command{Body: &conv.Command_DeleteMessage{DeleteMessage: ref}})
		},
		"deleted conversation": func(r *linkedReply) {
			r.command(&conv.Command{Body: &conv.Command_Delete{Delete: &conv.Delete{}}})
		},
		"erased conversation": func(r *linkedReply) {
			r.command(&conv.Command{Body: &conv.Command_Erase{Erase: &conv.Erase{}}})
		},
	} {
		t.Run(name, func(t *testing.T) {
			nodetest.Bubble(t, func(t *testing.T) {
				r := newLinkedReply(t)
				time.Sleep(time.Second)
				r.open(r.token(), http.StatusOK, "")
				remove(r)
				r.open(r.token(), http.StatusNotFound, "The file has been deleted")
			})
		})
	}
}
