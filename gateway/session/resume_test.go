package session_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/hub"
	"parley/gateway/protocol"
	"parley/gateway/session"
)

// A client whose connection is interrupted repeatedly under load gets every event once and in order.
func TestResumeWithoutGapOrDoubleUnderLoad(t *testing.T) {
	for _, agent := range []bool{false, true} {
		t.Run(fmt.Sprintf("agent=%v", agent), func(t *testing.T) {
			in(t, func(t *testing.T, r *rig) {
				c, _ := r.customer(1)
				ok, cid := c.start("Hello")
				const lines = 600
				done := make(chan struct{})
				go func() {
					defer close(done)
					for i := range lines {
						if i%3 == 0 {
							r.backend.Note(gatewaytest.Ana, cid, fmt.Sprintf("line %d", i))
						} else {
							r.backend.Write(cid, fmt.Sprintf("line %d", i))
						}
						if i%7 == 0 {
							time.Sleep(time.Millisecond)
						}
					}
				}()
				seed := rand.New(rand.NewPCG(1, 2))
				var have []uint64
				last := uint64(0)
				for stop := false; !stop; {
					var who *client
					if agent {
						who, _ = r.agent(gatewaytest.Ana, protocol.Cursor{Conv: ok.Conv, Seq: last})
					} else {
						who, _ = r.customer(1, protocol.Cursor{Conv: ok.Conv, Seq: last})
					}
					for n := seed.IntN(90); n > 0; n-- {
						_ = who.ws.SetReadDeadline(time.Now().Add(20 * time.Second))
						_, data, err := who.ws.ReadMessage()
						if err != nil {
							stop = true
							break
						}
						var g got
						_ = json.Unmarshal(data, &g)
						if g.Seq > 0 {
							have = append(have, g.Seq)
							last = g.Seq
						}
					}
					_ = who.ws.Close()
				}
				<-done
				v, _ := r.backend.View(t.Context(), id.Ref{Kind: id.Conversation, ID: cid})
				end := v.(interface{ GetSeq() uint64 }).GetSeq()
				if !agent {
					end = v.(interface{ GetPub() uint64 }).GetPub()
				}
				if agent { // meanwhile no connection of another person is recorded
					gapless(t, have, 1, uint64(len(have)))
					if uint64(len(have)) < lines {
						t.Fatalf("%d of %d", len(have), end)
					}
					return
				}
				gapless(t, have, 1, end)
			})
		})
	}
}

func TestACursorTooFarBehindIsTooOld(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, _ := r.customer(1)
		ok, cid := c.start("Hello")
		_ = c.ws.Close()
		for i := range 20 {
			r.backend.Write(cid, fmt.Sprint(i))
		}
		strange := id.Format(id.Conversation, id.ID{1: 7})
		c, hello := r.customer(1, protocol.Cursor{Conv: ok.Conv, Seq: 3}, protocol.Cursor{Conv: strange, Seq: 3})
		if len(hello.Resumed) != 2 || !hello.Resumed[0].TooOld || !hello.Resumed[1].TooOld {
			t.Fatalf("resumed: %+v", hello.Resumed)
		}
		if hello.Conversations[0].Seq != 22 {
			t.Fatalf("conversation: %+v", hello.Conversations[0])
		}
		r.backend.Write(cid, "after")
		if e := c.until(func(g got) bool { return g.Seq > 0 }); e.Seq != 23 {
			t.Fatalf("it goes on at %d", e.Seq)
		}
		_, hello = r.customer(1, protocol.Cursor{Conv: ok.Conv, Seq: 13})
		if hello.Resumed[0].Seq != 13 {
			t.Fatalf("resumed: %+v", hello.Resumed)
		}
	}, func(so *session.Options, _ *hub.Options) { so.Limits.TooOld = 10 })
}

// stream returns what a customer receives while an agent writes messages and this many notes between them.
func stream(t *testing.T, notes int, leak bool) (out []byte) {
	bubble(t, func(t *testing.T, r *rig) {
		c, _ := r.customer(1)
		ok, cid := c.start("Hello")
		_ = c.ws.Close()
		seen := r.assign(cid, gatewaytest.Ana)
		synctest.Sleep(5 * time.Second) // the position in the queue is no longer sent
		c, _ = r.customer(1, protocol.Cursor{Conv: ok.Conv, Seq: 3})
		if pub := r.backend.Conversation(cid).Pub; pub != 3 {
			t.Fatalf("%d events for the customer, %d in all", pub, seen)
		}
		at := time.Now()
		for i := range 20 {
			for range notes / 20 {
				r.backend.Note(gatewaytest.Ana, cid, "SECRET")
			}
			synctest.Wait()
			r.backend.Answer(gatewaytest.Ana, cid, fmt.Sprintf("answer %d", i))
		}
		c.until(func(g got) bool { return g.Seq == 23 })
		if time.Since(at) != 0 {
			t.Fatal("time went by")
		}
		for _, g := range slices.Concat(c.pushes, c.events) {
			out = append(out, g.raw...)
		}
		page := c.call("history", protocol.History{Conv: ok.Conv, After: new(uint64(5))})
		out = append(out, page.OK...)
		_ = c.ws.Close()
		c, hello := r.customer(1, protocol.Cursor{Conv: ok.Conv, Seq: 2})
		hello.Session, hello.Now = "", 0
		b, _ := json.Marshal(hello)
		out = append(out, b...)
		c.until(func(g got) bool { return g.Seq == 23 })
		for _, g := range c.events {
			out = append(out, g.raw...)
		}
	}, func(_ *session.Options, ho *hub.Options) { ho.Faults.NotesToCustomers = leak })
	return out
}

// What a customer receives does not differ by a byte if there are notes.
func TestACustomersStreamIsTheSameWithNotes(t *testing.T) {
	none, many := stream(t, 0, false), stream(t, 1000, false)
	if len(none) < 2000 || !bytes.Equal(none, many) {
		t.Fatalf("%d bytes without notes, %d with:\n%s\n%s", len(none), len(many), none, many)
	}
}

func TestANoteInACustomersStreamIsCaught(t *testing.T) {
	if none, many := stream(t, 0, true), stream(t, 1000, true); bytes.Equal(none, many) {
		t.Fatal("the planted fault went through")
	}
}

// If a client reads slowly for a while, its buffer is dropped and it gets the events from the log. It misses none.
func TestASlowReaderIsCaughtUp(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		c, _ := r.customer(1)
		ok, cid := c.start("Hello")
		text := string(bytes.Repeat([]byte("x"), 4000))
		for range 200 { // 800 KB, the buffer takes 64
			r.backend.Write(cid, text)
		}
		synctest.Wait()
		if r.backend.Reads() > 1 {
			t.Fatal("read from the log before the reader reads")
		}
		time.Sleep(5 * time.Second)
		c.until(func(g got) bool { return g.Seq == 202 })
		gapless(t, seqs(c.events, ok.Conv), 1, 202)
		if r.backend.Reads() == 0 {
			t.Fatal("nothing was let go")
		}
		r.backend.Write(cid, "live again")
		c.until(func(g got) bool { return g.Seq == 203 })
	}, func(so *session.Options, _ *hub.Options) { so.Limits.OutBuffer = 64 << 10 })
}

// A client that never reads is disconnected. Others are not affected.
func TestAReaderThatStaysSlowIsClosed(t *testing.T) {
	in(t, func(t *testing.T, r *rig) {
		slow, _ := r.customer(1)
		ok, cid := slow.start("Hello")
		quick, _ := r.customer(1, protocol.Cursor{Conv: ok.Conv, Seq: 2})
		text := string(bytes.Repeat([]byte("x"), 4000))
		for i := range 100 {
			r.backend.Write(cid, text)
			quick.until(func(g got) bool { return g.Seq == uint64(i)+3 })
		}
		time.Sleep(time.Minute)
		for {
			if _, err := slow.read(); err != nil {
				return
			}
		}
	}, func(so *session.Options, _ *hub.Options) { so.Limits.OutBuffer = 64 << 10 })
}

// After a restore a client has events that the server lacks. Once their numbers are used again, only the epoch shows that.
func TestACursorFromBeforeARestore(t *testing.T) {
	var epoch atomic.Uint64
	in(t, func(t *testing.T, r *rig) {
		c, before := r.customer(1)
		ok, cid := c.start("Hello")
		_ = c.ws.Close()
		epoch.Add(1)
		c, hello := r.customer(1, protocol.Cursor{Conv: ok.Conv, Seq: 9})
		if !hello.Resumed[0].TooOld || hello.Epoch == "" || hello.Epoch == before.Epoch {
			t.Fatalf("resumed: %+v, epoch %q after %q", hello.Resumed, hello.Epoch, before.Epoch)
		}
		r.backend.Write(cid, "after")
		if e := c.until(func(g got) bool { return g.Seq > 0 }); e.Seq != 3 {
			t.Fatalf("it goes on at %d", e.Seq)
		}
	}, func(so *session.Options, _ *hub.Options) { so.Epoch = epoch.Load })
}
