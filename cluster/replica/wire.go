package replica

import (
	"encoding/binary"
	"errors"
	"fmt"

	pb "go.etcd.io/raft/v3/raftpb"
)

// wireFormat is the first byte of a buffer between hosts. It is followed by messages, each preceded by its length. The format
// does not depend on the version of the raft library. wire_test.go contains the expected bytes.
const wireFormat = 1

// errWire is returned for data that is not a known message.
var errWire = errors.New("replica: not a message of this format")

// kinds contains the numbers of raft's messages. Other kinds are never sent.
var kinds = [...]pb.MessageType{
	1:  pb.MsgApp,
	2:  pb.MsgAppResp,
	3:  pb.MsgVote,
	4:  pb.MsgVoteResp,
	5:  pb.MsgPreVote,
	6:  pb.MsgPreVoteResp,
	7:  pb.MsgHeartbeat,
	8:  pb.MsgHeartbeatResp,
	9:  pb.MsgTimeoutNow,
	10: pb.MsgSnap,
}

// Messages of this package. Gone informs a replica that it is not a member any more, according to the group's applied members.
// Here asks whether the sender is still a member; a replica sends it if it has received no messages from the group for a long
// time, because a learner never starts an election. Files contains the index up to which a learner has all referenced
// attachments, and Sum the checksum of a replica's rows at the index of a comparison. Unlike informs a replica that its rows
// differ from those of the others. Purged contains the index up to which erased text was removed from a replica's files.
// Forked informs a replica that it has committed entries which the leader lacks.
const (
	kindGone   = 32
	kindHere   = 33
	kindFiles  = 34
	kindSum    = 35
	kindUnlike = 36
	kindPurged = 37
	kindForked = 38

	lastKind = kindForked
)

var kindOf = func() map[pb.MessageType]byte {
	m := map[pb.MessageType]byte{}
	for n, t := range kinds {
		if n > 0 {
			m[t] = byte(n)
		}
	}
	return m
}()

// envelope is one message with the shard of its group.
type envelope struct {
	shard uint16
	kind  byte
	msg   *pb.Message // for a message of this package, only to and from are always set
}

// Optional parts of a message.
const (
	hasReject = 1 << iota
	hasContext
	hasEntries
	hasSnapshot
)

// appendMessage appends the encoding of a message to b. The data of a snapshot is omitted, because it is sent on a separate
// stream.
func appendMessage(b []byte, shard uint16, m *pb.Message) []byte {
	kind, ok := kindOf[m.GetType()]
	if !ok {
		panic(fmt.Sprintf("replica: a %s is not sent", m.GetType()))
	}
	return appendBody(b, shard, kind, m)
}

func appendOwn(b []byte, shard uint16, kind byte, to, from uint64) []byte {
	return appendBody(b, shard, kind, &pb.Message{To: &to, From: &from})
}

// appendReport encodes a message of this package that concerns an index.
func appendReport(b []byte, shard uint16, kind byte, to, from, index uint64, context []byte) []byte {
	return appendBody(b, shard, kind, &pb.Message{To: &to, From: &from, Index: &index, Context: context})
}

func appendBody(b []byte, shard uint16, kind byte, m *pb.Message) []byte {
	b = append(b, byte(shard>>8), byte(shard), kind, flagsOf(m))
	for _, v := range [...]uint64{m.GetTo(), m.GetFrom(), m.GetTerm(), m.GetLogTerm(), m.GetIndex(), m.GetCommit(), m.GetRejectHint()} {
		b = binary.AppendUvarint(b, v)
	}
	if len(m.GetContext()) > 0 {
		b = appendBytes(b, m.GetContext())
	}
	if es := m.GetEntries(); len(es) > 0 {
		b = binary.AppendUvarint(b, uint64(len(es)))
		b = binary.AppendUvarint(b, es[0].GetIndex())
		for _, e := range es {
			b = binary.AppendUvarint(append(b, byte(e.GetType())), e.GetTerm())
			b = appendBytes(b, e.GetData())
		}
	}
	if s := m.GetSnapshot(); s != nil {
		b = binary.AppendUvarint(b, s.GetMetadata().GetIndex())
		b = binary.AppendUvarint(b, s.GetMetadata().GetTerm())
	}
	return b
}

func flagsOf(m *pb.Message) byte {
	var f byte
	if m.GetReject() {
		f |= hasReject
	}
	if len(m.GetContext()) > 0 {
		f |= hasContext
	}
	if len(m.GetEntries()) > 0 {
		f |= hasEntries
	}
	if m.GetSnapshot() != nil {
		f |= hasSnapshot
	}
	return f
}

func appendBytes(b, v []byte) []byte { return append(binary.AppendUvarint(b, uint64(len(v))), v...) }

// frame appends a message, preceded by its length, to the buffer for a node.
func frame(buf []byte, put func([]byte) []byte) []byte {
	if len(buf) == 0 {
		buf = append(buf, wireFormat)
	}
	at := len(buf)
	buf = put(append(buf, 0, 0, 0, 0))
	binary.BigEndian.PutUint32(buf[at:], uint32(len(buf)-at-4))
	return buf
}

// unframe decodes a buffer from another node. The messages share its memory. Unreadable messages, such as those of a newer
// version, are omitted and reported in the error. The others may belong to other groups, so they are returned.
func unframe(b []byte) ([]envelope, error) {
	if len(b) == 0 || b[0] != wireFormat {
		return nil, fmt.Errorf("%w: %d bytes of another kind", errWire, len(b))
	}
	var out []envelope
	var fault error
	for b = b[1:]; len(b) > 0; {
		if len(b) < 4 || uint64(binary.BigEndian.Uint32(b)) > uint64(len(b)-4) {
			return out, fmt.Errorf("%w: cut short", errWire)
		}
		end := 4 + binary.BigEndian.Uint32(b)
		e, err := readMessage(b[4:end:end])
		if b = b[end:]; err != nil {
			fault = err
			continue
		}
		out = append(out, e)
	}
	return out, fault
}

func readMessage(b []byte) (envelope, error) {
	if len(b) < 4 {
		return envelope{}, errWire
	}
	// The fields of raft's messages are pointers. They point into the same allocation.
	decoded := new(struct {
		msg     pb.Message
		kind    pb.MessageType
		numbers [7]uint64
	})
	e := envelope{shard: binary.BigEndian.Uint16(b), kind: b[2], msg: &decoded.msg}
	switch {
	case e.kind >= kindGone && e.kind <= lastKind:
	case int(e.kind) >= len(kinds), e.kind == 0:
		return envelope{}, fmt.Errorf("%w: kind %d", errWire, e.kind)
	default:
		decoded.kind, e.msg.Type = kinds[e.kind], &decoded.kind
	}
	flags := b[3]
	r := reader{b: b[4:]}
	m := e.msg
	for i, p := range [...]**uint64{&m.To, &m.From, &m.Term, &m.LogTerm, &m.Index, &m.Commit, &m.RejectHint} {
		decoded.numbers[i], *p = r.uint(), &decoded.numbers[i]
	}
	if flags&hasReject != 0 {
		m.Reject = new(true)
	}
	if flags&hasContext != 0 {
		m.Context = r.bytes()
	}
	if flags&hasEntries != 0 {
		m.Entries = r.entries()
	}
	if flags&hasSnapshot != 0 {
		index, term := r.uint(), r.uint()
		m.Snapshot = &pb.Snapshot{Metadata: &pb.SnapshotMetadata{Index: &index, Term: &term}}
	}
	if r.fail || len(r.b) > 0 {
		return envelope{}, errWire
	}
	return e, nil
}
