package calls

import (
	"encoding/hex"
	"reflect"
	"testing"
	"time"

	"parley/actors"
	"parley/actors/calls/wire"
	"parley/actors/stages"
	"parley/engine/event"
	"parley/engine/id"
)

// The encoding of format 1. It may change only with a new format, which the previous release must be able to refuse.
func TestGoldenBytes(t *testing.T) {
	r := actors.Request{Kind: actors.Command, Shard: 7, Target: id.Ref{Kind: id.Conversation, ID: id.ID{1, 15: 2}}, Inner: true, By: event.Agent(id.ID{3, 15: 4}), Key: id.ID{5, 15: 6},
		Cause: event.Source{Ref: id.Ref{Kind: id.Contact, ID: id.ID{7, 15: 8}}, Seq: 9}, Body: []byte("body"), Within: 1500 * time.Millisecond, Config: 10}
	call := encodeCall(&r, 11, 12, r.Within)
	w := &wire.Call{Run: 11, Id: 12}
	answer := encodeAnswer(w, actors.Response{Code: "no", Detail: "why", Body: []byte("reply"), Seq: 13, Err: actors.ErrNotHere, RetryAfter: 140 * time.Millisecond}, id.ID{14, 15: 15}, 16, stages.Report{})
	for _, c := range []struct {
		name string
		got  []byte
		want string
	}{
		{"call", call, goldenCall},
		{"answer", answer, goldenAnswer},
		{"answer with times", encodeAnswer(w, actors.Response{}, id.ID{}, 0, stages.Report{1, 2, 3, 4}), "0102080b100c5801600268037004"},
		{"ping", encode(kindPing, &wire.Ping{Run: 11, Ids: []uint64{12, 300}}), "0103080b12030cac02"},
		{"pong", encode(kindPong, &wire.Pong{Run: 11, Gone: []uint64{300}}), "0104080b1202ac02"},
	} {
		if got := hex.EncodeToString(c.got); got != c.want {
			t.Errorf("%s is\n%s\nwant\n%s", c.name, got, c.want)
		}
	}
	var back wire.Call
	if err := back.UnmarshalVT(call[2:]); err != nil {
		t.Fatal(err)
	}
	if got := decodeCall(&back); !reflect.DeepEqual(got, r) {
		t.Errorf("read back as %+v", got)
	}
}

// Each error has its own number in messages. Unknown numbers of newer nodes are treated as an unknown outcome.
func TestStatuses(t *testing.T) {
	if len(errorOf) != len(statuses) {
		t.Errorf("%d numbers for %d errors", len(errorOf), len(statuses))
	}
	if r := decodeAnswer(&wire.Answer{Status: 99}); r.Err != actors.ErrUnknown {
		t.Errorf("a status of a newer node: %v", r.Err)
	}
}

// A call ends after a maximum time, whatever the peer answers.
func TestLongestWait(t *testing.T) {
	if r := decodeCall(&wire.Call{WithinMs: 1 << 63}); r.Within != longest {
		t.Errorf("waits %v", r.Within)
	}
}

const (
	goldenCall   = "0101080b100c18012007280132100100000000000000000000000000000238034210030000000000000000000000000000044a100500000000000000000000000000000650045a100700000000000000000000000000000860096a04626f647970dc0b780180010a"
	goldenAnswer = "0102080b100c180222026e6f2a0377687932057265706c79380d408c014a100e00000000000000000000000000000f5010"
)
