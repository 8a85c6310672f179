package session_test

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"parley/actors"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/listing"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/gateway/hub"
	"parley/gateway/protocol"
	"parley/gateway/session"
	"parley/service/backend"
)

// listBackend lists one conversation, after some partial answers without it.
type listBackend struct {
	backend.Backend
	conversation []byte
	partial      atomic.Int32
}

func (b *listBackend) Query(context.Context, actors.Query) []event.Message {
	if b.partial.Add(-1) >= 0 {
		return nil
	}
	rows := []*listing.Row{{View: &conv.View{Id: b.conversation}}}
	return []event.Message{&listing.Page{Version: listing.FieldsVersion, Rows: rows, Shards: make([]uint32, id.DefaultShards-1)}}
}

// An agent who connects while a part of the cluster does not answer gets the parked conversations later.
func TestParkedConversationsOfAPartialList(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := &listBackend{}
		r := newRig(t, func(o *session.Options, _ *hub.Options) { b.Backend, o.Env.Backend = o.Env.Backend, b })
		defer r.close()
		b.partial.Store(1000)
		anna, _ := r.customer(1)
		ok, _ := anna.start("Hello")
		sofia, _ := r.agent(gatewaytest.Sofia)
		must[protocol.Empty](sofia, "pick", protocol.OfConv{Conv: ok.Conv})
		must[protocol.Empty](sofia, "set_status", protocol.SetStatus{Conv: ok.Conv, Status: "pending"})
		c, err := id.Parse(id.Conversation, ok.Conv)
		if err != nil {
			t.Fatal(err)
		}
		b.conversation = c.Bytes()
		b.partial.Store(1)
		again, _ := r.agent(gatewaytest.Sofia)
		again.until(func(f got) bool { return f.Ev == "row" && f.Conv == ok.Conv })
	})
}
