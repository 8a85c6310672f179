package messaging_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
)

func TestNoSideConversationReachesAConnector(t *testing.T) {
	inRig(t, protocol.Capabilities{}, func(r *rig) {
		const marker, address = "zqside", "desk@zqside.example"
		done[any](r, "put_mail", gatewaytest.SendingAccount())
		c := r.receive(message("Where is my parcel?"))
		files := r.upload(c, marker)
		done[any](r, "forward", protocol.Forward{
			Conv: c, To: []string{address}, Subject: marker, Text: marker, Files: files,
		})
		answer := func() string {
			svc := r.App.Channels
			began, _ := id.Parse(id.Conversation, c)
			target, err := svc.LocateSide(r.t.Context(), began, 1, false)
			if err == nil {
				p := &conv.Post{Text: marker, People: &conv.MailPeople{From: address}}
				err = svc.AddSideReply(r.t.Context(), id.ID{}, target, p)
			}
			if err != nil {
				r.t.Fatal(err)
			}
			return id.Format(id.Conversation, id.FromBytes(target.View.Id))
		}
		answer()
		r.reply(c, "It is found")
		if body := string(r.expect(time.Second, "It is found")[0].body); strings.Contains(body, marker) {
			r.t.Errorf("the connector got %s", body)
		}
		if r.get(r.channel.Token, "/api/v1/files/"+c+"/"+files[0].Hash).Code != http.StatusNotFound {
			r.t.Error("the connector can download the file")
		}

		r.close(c)
		ticket := answer()
		r.expect(time.Minute)
		if ticket == c || r.receive(message("Another question")) == ticket {
			r.t.Error("the late answer has no ticket of its own")
		}
	})
}
