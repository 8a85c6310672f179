package replica

import (
	"bytes"
	"encoding/hex"
	"errors"
	"strings"
	"testing"

	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"parley/engine/id"
)

// full has every field that a message between nodes can have.
func full() *pb.Message {
	return &pb.Message{Type: pb.MsgApp.Enum(), To: new(uint64(2)), From: new(uint64(1)), Term: new(uint64(300)),
		LogTerm: new(uint64(299)), Index: new(uint64(1 << 40)), Commit: new(uint64(17)), RejectHint: new(uint64(0)),
		Entries: []*pb.Entry{
			{Type: pb.EntryNormal.Enum(), Term: new(uint64(299)), Index: new(uint64(18)), Data: []byte("one")},
			{Type: pb.EntryConfChangeV2.Enum(), Term: new(uint64(300)), Index: new(uint64(19)), Data: []byte{}},
		}}
}

// Other nodes read these bytes. Another encoding needs another number at the start.
func TestWireIsGolden(t *testing.T) {
	for _, tt := range []struct {
		name string
		put  func([]byte) []byte
		want string
	}{
		{"append", func(b []byte) []byte { return appendMessage(b, 7, full()) },
			"010000001f" + "0007" + "01" + "04" + "02" + "01" + "ac02" + "ab02" + "808080808020" + "11" + "00" + "02" + "12" + "00ab02036f6e65" + "02ac0200"},
		{"heartbeat", func(b []byte) []byte {
			return appendMessage(b, 127, &pb.Message{Type: pb.MsgHeartbeat.Enum(), To: new(uint64(3)),
				From: new(uint64(1)), Term: new(uint64(6)), Commit: new(uint64(9)), Context: []byte{8, 0}})
		}, "010000000e" + "007f" + "07" + "02" + "03" + "01" + "06" + "00" + "00" + "09" + "00" + "020800"},
		{"gone", func(b []byte) []byte { return appendOwn(b, 1, kindGone, 4, 2) }, "010000000b" + "0001" + "20" + "00" + "0402" + "0000000000"},
		{"report of attachments", func(b []byte) []byte { return appendReport(b, 1, kindFiles, 4, 2, 300, nil) },
			"010000000c" + "0001" + "22" + "00" + "0402" + "0000ac020000"},
		{"pulse", func(b []byte) []byte { return appendPulse(b, appendPulseEntry(nil, pulseEntry{7, position{2, 300}})) },
			"0100000010" + "ffff" + "21" + "02" + "00000000000000" + "04" + "0702ac02"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			if got := hex.EncodeToString(frame(nil, tt.put)); got != tt.want {
				t.Errorf("got  %s\nwant %s", got, tt.want)
			}
		})
	}
}

// The encoding of the header before an attachment.
func TestFileHeaderIsGolden(t *testing.T) {
	f := fileHeader{op: fileWant, shard: 7, want: 9}
	f.ref.Conv, f.ref.Hash = id.ID{0xaa}, [32]byte{0xbb}
	want := "0103" + "0007" + "aa" + strings.Repeat("00", 15) + "bb" + strings.Repeat("00", 31) + "0000000000000009"
	if got := hex.EncodeToString(f.encode()); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
	if got, err := readFileHeader(f.encode()); err != nil || got != f {
		t.Errorf("read %+v: %v", got, err)
	}
}

// An unknown kind of message does not affect the messages of other groups beside it.
func TestUnknownKindAmongOthers(t *testing.T) {
	var buf []byte
	for shard := range uint16(3) {
		buf = frame(buf, func(b []byte) []byte {
			b = appendMessage(b, shard, full())
			if shard == 1 {
				b[len(buf)+4+2] = 99
			}
			return b
		})
	}
	es, err := unframe(buf)
	if !errors.Is(err, errWire) || len(es) != 2 || es[0].shard != 0 || es[1].shard != 2 {
		t.Errorf("%d messages, %v", len(es), err)
	}
}

// Messages of a node that sends far too many are dropped. Those of other nodes are handled meanwhile without a long wait.
func TestFloodOfMessages(t *testing.T) {
	flood, other := id.ID{1}, id.ID{2}
	signalled := false
	b := mailbox{signal: func() { signalled = true }}
	said := uint64(0)
	for b.receive(event{from: flood, index: said, bytes: 1 << 10}) {
		if said++; said > maxPeerBytes>>10 {
			t.Fatal("no bound")
		}
	}
	if said < maxPeerBytes>>11 {
		t.Errorf("only %d were taken", said)
	}
	if !b.receive(event{from: other, bytes: 2 * maxPeerBytes}) {
		t.Error("nothing of another node waits, and it is not heard")
	}
	next := uint64(0)
	for round := 0; b.waiting(); round++ {
		if !signalled {
			t.Fatalf("round %d is not requested", round)
		}
		signalled = false
		in, bytes, heard := b.take(), 0, false
		for _, e := range in.events {
			if e.from == other {
				heard = true
				continue
			}
			if e.index != next {
				t.Fatalf("%d after %d", e.index, next)
			}
			next++
			bytes += e.bytes
		}
		if bytes > 2*turnBytes || heard != (round == 0) {
			t.Fatalf("round %d took %d bytes of the flood; the other node was heard: %v", round, bytes, heard)
		}
	}
	if next != said {
		t.Errorf("%d of %d came", next, said)
	}
}

func TestWireReadsWhatItWrote(t *testing.T) {
	vote := &pb.Message{Type: pb.MsgVoteResp.Enum(), To: new(uint64(1)), From: new(uint64(2)),
		Term: new(uint64(9)), Reject: new(true)}
	buf := frame(nil, func(b []byte) []byte { return appendMessage(b, 3, full()) })
	buf = frame(buf, func(b []byte) []byte { return appendMessage(b, 4, vote) })
	es, err := unframe(buf)
	if err != nil || len(es) != 2 {
		t.Fatalf("%v, %d messages", err, len(es))
	}
	for i, want := range []*pb.Message{full(), vote} {
		for _, p := range []**uint64{&want.LogTerm, &want.Index, &want.Commit, &want.RejectHint} {
			if *p == nil {
				*p = new(uint64(0))
			}
		}
		if es[i].shard != uint16(3+i) || !proto.Equal(es[i].msg, want) {
			t.Errorf("got  %v\nwant %v", es[i].msg, want)
		}
	}
}

func TestBadPulseIsRefused(t *testing.T) {
	good := appendPulseEntry(nil, pulseEntry{7, position{2, 300}})
	for name, b := range map[string][]byte{
		"cut short":        good[:len(good)-1],
		"no such shard":    appendPulseEntry(nil, pulseEntry{shard: id.MaxShards}),
		"too many entries": bytes.Repeat(good, id.MaxShards+1),
	} {
		if _, err := readPulse(b); !errors.Is(err, errWire) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestBadWireIsRefused(t *testing.T) {
	good := frame(nil, func(b []byte) []byte { return appendMessage(b, 3, full()) })
	for name, b := range map[string][]byte{
		"nothing": {}, "newer format": append([]byte{2}, good[1:]...), "cut short": good[:len(good)-1],
		"a length and no more": good[:5], "unknown kind": func() []byte { c := bytes.Clone(good); c[7] = 99; return c }(),
		"more than a message": func() []byte { c := append(bytes.Clone(good), 0); c[4]++; return c }(),
	} {
		if _, err := unframe(b); !errors.Is(err, errWire) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func FuzzUnframe(f *testing.F) {
	f.Add(frame(nil, func(b []byte) []byte { return appendMessage(b, 3, full()) }))
	f.Add(frame(nil, func(b []byte) []byte { return appendOwn(b, 3, kindHere, 1, 2) }))
	f.Fuzz(func(t *testing.T, b []byte) {
		es, _ := unframe(b)
		for _, e := range es {
			if e.kind >= kindGone {
				continue
			}
			again, err := unframe(frame(nil, func(b []byte) []byte { return appendMessage(b, e.shard, e.msg) }))
			if err != nil || len(again) != 1 || !proto.Equal(again[0].msg, e.msg) {
				t.Errorf("%v: %v", err, e.msg)
			}
		}
	})
}

func TestMembersAreGolden(t *testing.T) {
	m := members{voters: []uint64{1, 2}, outgoing: []uint64{1}, learners: []uint64{300}, leaving: true, next: 301,
		nodes: map[uint64]id.ID{1: {1}, 2: {2}, 300: {3}}}
	want := "0101" + "ad02" + "020102" + "0101" + "01ac02" + "00" + "03" +
		"01" + "01000000000000000000000000000000" + "02" + "02000000000000000000000000000000" + "ac02" + "03000000000000000000000000000000"
	if got := hex.EncodeToString(m.encode()); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
	back, err := decodeMembers(m.encode())
	if err != nil || hex.EncodeToString(back.encode()) != want {
		t.Errorf("%v %+v", err, back)
	}
	for n := range m.encode() {
		if _, err := decodeMembers(m.encode()[:n]); !errors.Is(err, errMembers) {
			t.Errorf("%d bytes of it: %v", n, err)
		}
	}
}

func FuzzDecodeMembers(f *testing.F) {
	f.Add(founder(id.ID{1}).encode())
	f.Fuzz(func(_ *testing.T, b []byte) {
		if m, err := decodeMembers(b); err == nil {
			m.encode()
			m.list()
		}
		_, _ = readContext(b)
	})
}

func TestTurnsDifferAndFollowOn(t *testing.T) {
	m := members{voters: []uint64{1, 4, 9}, nodes: map[uint64]id.ID{1: {1}, 4: {4}, 9: {9}}}
	host := &Host{}
	host.opts.EnsureDefaults()
	for shard := range uint16(4) {
		seen := map[int]bool{}
		for _, r := range m.voters[1:] {
			g := &group{h: host, shard: shard, replica: r, members: m}
			seen[g.campaignRank(id.ID{1})] = true
		}
		if len(seen) != 2 || !seen[0] || !seen[1] {
			t.Errorf("shard %d: turns %v", shard, seen)
		}
	}
	if g := (&group{replica: 7, members: m}); g.campaignRank(id.ID{1}) != -1 {
		t.Error("who has no vote has a turn")
	}
}

func TestAllocationsOfDecoding(t *testing.T) {
	m := &pb.Message{Type: pb.MsgApp.Enum()}
	for i := range uint64(10) {
		m.Entries = append(m.Entries, &pb.Entry{Index: new(i), Data: []byte("batch")})
	}
	buf := frame(nil, func(b []byte) []byte { return appendMessage(b, 3, m) })
	if got := testing.AllocsPerRun(100, func() { must(unframe(buf)) }); got > 6 {
		t.Errorf("%v allocations for an append with 10 entries", got)
	}
}
