package entityactor

import (
	"bytes"
	"encoding/binary"
	"hash/fnv"
	"time"

	"google.golang.org/protobuf/proto"

	"parley/actors"
	"parley/actors/stages"
	"parley/cluster/journal"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
)

// RememberFor is how long the answers to client keys and received effects are remembered. A repeated one gets the first answer
// again.
const RememberFor = 24 * time.Hour

// decidedCommand is a command that was decided, with its answer or the effect on whose answer it depends.
type decidedCommand struct {
	key    keyRef       // of a client's command
	source event.Source // of an effect
	hash   uint64
	at     time.Time
	answer []byte  // an encoded entity.Verdict
	flight *flight // nil if the command is committed
	awaits uint64  // the answer is determined by the decision on the verdict of this effect
	loaded bool    // read from the log, which does not tell whether a command with a receipt has got its verdict
}

// repeats is a command that may differ in some parts when it is repeated, for example in its session. Repeats returns the encoded
// parts that must be equal.
type repeats interface{ Repeats() ([]byte, error) }

// BodyHash returns a hash that is equal for repetitions of the same command: FNV-1a of the encoded command, or of the parts that
// must be equal.
func BodyHash(body event.Message) uint64 {
	encode := body.MarshalVT
	if r, ok := body.(repeats); ok {
		encode = r.Repeats
	}
	data, err := encode()
	if err != nil {
		return 0
	}
	h := fnv.New64a()
	h.Write(data)
	return h.Sum64()
}

// encodeAnswer encodes an answer for the log.
func encodeAnswer(a actors.Answer) []byte {
	v := entity.Verdict{}
	var reply entity.Replier = a.Reply
	if a.Refusal != nil {
		v.Code, v.Detail = string(a.Refusal.Code), a.Refusal.Detail
		reply = a.Refusal.Reply
	}
	if reply != nil {
		v.Reply, _ = reply.MarshalVT()
	}
	data, _ := v.MarshalVT()
	return data
}

// decodeAnswer decodes the output of encodeAnswer.
func decodeAnswer(data []byte, reply func() event.Message) actors.Answer {
	var v entity.Verdict
	if err := v.UnmarshalVT(data); err != nil {
		return actors.Answer{Err: actors.ErrInternal}
	}
	return VerdictAnswer(entity.Code(v.Code), v.Detail, v.Reply, reply)
}

// RedactAnswer removes the texts from the reply in a stored answer, and reports whether there were any.
func RedactAnswer(data []byte, kind *entity.Type) (redacted []byte, changed bool) {
	a := decodeAnswer(data, kind.Reply)
	if _, ok := a.Reply.(proto.Message); !ok || a.Refusal != nil {
		return data, false
	}
	entity.Redact(a.Reply)
	redacted = encodeAnswer(a)
	return redacted, !bytes.Equal(redacted, data)
}

// VerdictAnswer returns the answer for the parts of an encoded verdict.
func VerdictAnswer(code entity.Code, detail string, data []byte, reply func() event.Message) actors.Answer {
	var m event.Message
	if len(data) > 0 {
		m = reply()
		if err := m.UnmarshalVT(data); err != nil {
			return actors.Answer{Err: actors.ErrInternal}
		}
	}
	if code == "" {
		return actors.Answer{Reply: m}
	}
	r := entity.Refuse(code, detail)
	if m != nil {
		r = r.With(m)
	}
	return actors.Answer{Refusal: r, Reply: m}
}

// awaitMark is the first byte that the log stores for a command whose answer depends on the verdict on one of the entity's own
// effects. It is followed by the seq of the effect, and by the receipt if there is one. No encoded Verdict starts with this byte.
const awaitMark = 0

func encodeAwait(effect uint64) []byte { return binary.AppendUvarint([]byte{awaitMark}, effect) }

func decodeAwait(data []byte) (effect uint64) {
	if len(data) > 1 && data[0] == awaitMark {
		effect, _ = binary.Uvarint(data[1:])
	}
	return effect
}

// repeat answers a command that was decided before. It returns false if it was not, or if the machine has to answer its receipt.
// An effect that has to be looked up is queued again, and the result is true.
func (e *entityActor) repeat(c *Call) bool {
	c.Input.Receipt = nil // the call may have been decided on a state that was lost
	if e.lease.host.Faults.DedupeOff {
		return false
	}
	m, ok := e.recall(c)
	if !ok {
		e.lookUp(c)
		return true
	}
	if m == nil {
		return false
	}
	e.lease.host.Metrics.repeats.Inc()
	switch {
	case !c.Input.Key.IsZero() && m.hash != c.BodyHash:
		e.answer(c, actors.Answer{Err: actors.ErrKeyReused})
	case m.loaded && m.receipt() != nil:
		c.Input.Receipt = m.receipt()
		return false
	case m.awaits != 0:
		e.await(c, m.awaits)
		if m.flight != nil {
			c.enter(stages.Commit)
			m.flight.items = append(m.flight.items, item{call: c, awaits: m.awaits})
		}
	case m.flight != nil:
		c.enter(stages.Commit)
		m.flight.items = append(m.flight.items, item{call: c, answer: decodeAnswer(m.answer, e.kind().Reply)})
	default:
		e.answer(c, decodeAnswer(m.answer, e.kind().Reply))
	}
	return true
}

// recall returns the earlier decision on a call, or nil if there is none. ok is false if only the disk can tell.
func (e *entityActor) recall(c *Call) (m *decidedCommand, ok bool) {
	switch {
	case c.Input.Cause.Seq != 0:
		if m, ok = e.recallEffect(c.Input.Cause); !ok {
			return nil, false
		}
	case !c.Input.Key.IsZero():
		m = e.keys.get(keyRef{c.Input.By.ID, c.Input.Key})
	}
	if m != nil && (e.lease.host.Now().Sub(m.at) > RememberFor || e.refusedBefore(m)) {
		return nil, true
	}
	return m, true
}

// refusedBefore reports whether a client's command was refused because of the answer to its effect. Such a command is decided
// again, like every refused command: it has changed nothing, and the state may be different. The log keeps it until then as a
// sign that the effect was answered.
func (e *entityActor) refusedBefore(m *decidedCommand) bool {
	return m.source.Seq == 0 && m.flight == nil && m.awaits == 0 && decodeAnswer(m.answer, e.kind().Reply).Refusal != nil
}

// remember stores a command in the batch that it has caused. If the outcome awaits a verdict, the log records
// that the answer depends on an effect, so that a command that is repeated after a crash waits for the same answer and does not
// cause a second effect.
func (e *entityActor) remember(c *Call, f *flight, a actors.Answer, out *entity.Outcome, now time.Time) {
	if c.Input.Receipt != nil {
		return // the key is stored already
	}
	awaits := out.Await
	m := &decidedCommand{hash: c.BodyHash, at: now, awaits: awaits}
	if awaits == 0 {
		m.answer = encodeAnswer(a)
	} else {
		m.answer = encodeAwait(awaits)
	}
	switch {
	case c.Input.Cause.Seq != 0:
		m.source = c.Input.Cause
		e.receive(m.source)
	case !c.Input.Key.IsZero():
		m.key = keyRef{c.Input.By.ID, c.Input.Key}
		if awaits != 0 {
			m.answer = append(m.answer, out.Receipt...)
		}
		e.keys.put(m)
		e.usage.keys.Add(1)
		e.expireExcessKeys(c.Input.By.ID, now)
	default:
		return
	}
	if awaits != 0 {
		e.awaitAnswer(m)
	}
	m.write(f)
}

// awaitAnswer keeps a command whose answer is not known yet.
func (e *entityActor) awaitAnswer(m *decidedCommand) {
	if e.owed == nil {
		e.owed = map[uint64][]*decidedCommand{}
	}
	e.owed[m.awaits] = append(e.owed[m.awaits], m)
}

// write adds the command to the batch of a flight.
func (m *decidedCommand) write(f *flight) {
	m.flight, f.decided = f, append(f.decided, m)
	if m.source.Seq != 0 {
		f.batch.Received = append(f.batch.Received, journal.Received{Source: m.source.Ref, Seq: m.source.Seq, Answer: m.answer, At: m.at})
		return
	}
	f.batch.Keys = append(f.batch.Keys, journal.ClientKey{Sender: m.key.sender, Key: m.key.key, Hash: m.hash, Answer: m.answer, At: m.at})
}

// expireExcessKeys makes the shard delete the oldest keys of a sender who has too many. It also removes the sender's expired keys
// from memory, because an entity may never be idle.
func (e *entityActor) expireExcessKeys(sender id.ID, now time.Time) {
	e.usage.keys.Add(-e.keys.dropBefore(sender, now.Add(-RememberFor)))
	for {
		key, ok := e.keys.takeExcess(sender, e.lease.host.KeyCap)
		if !ok {
			return
		}
		e.usage.keys.Add(-1)
		e.lease.parent.ForgetKey(journal.ExpiredKey{Entity: e.ref, Sender: sender, Key: key})
	}
}

// committed is called when the commands of a flight have been written to the log.
func (f *flight) committed() {
	for _, m := range f.decided {
		if m.flight == f {
			m.flight = nil
		}
	}
}
