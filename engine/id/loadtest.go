package id

import "encoding/binary"

// The identifiers of a load test's objects begin with loadTestMark, which is no time of a UUIDv7. The mark is in the
// identifier and not in a setting, so that it also holds for an event that is read after the test has ended.
const loadTestMark = "\xffload"

// What the byte after the mark says.
const (
	withoutWebhooks = iota
	withWebhooks
)

// ForLoadTest returns the identifier of an object that a load test creates. run tells simultaneous tests apart, and
// object the objects of one kind.
func ForLoadTest(webhooks bool, run uint16, object uint64) (i ID) {
	copy(i[:], loadTestMark)
	if webhooks {
		i[len(loadTestMark)] = withWebhooks
	}
	binary.BigEndian.PutUint16(i[6:], run)
	binary.BigEndian.PutUint64(i[8:], object)
	return i
}

// OfLoadTest reports whether the identifier is from ForLoadTest.
func (i ID) OfLoadTest() bool { return string(i[:len(loadTestMark)]) == loadTestMark }

// LoadTestParts returns run and object of an identifier from ForLoadTest.
func (i ID) LoadTestParts() (run uint16, object uint64) {
	return binary.BigEndian.Uint16(i[6:]), binary.BigEndian.Uint64(i[8:])
}

// HiddenFromPrograms reports whether webhooks and the event stream leave out the events of this agent, or of this
// inbox's conversations.
func (i ID) HiddenFromPrograms() bool {
	return i.OfLoadTest() && i[len(loadTestMark)] == withoutWebhooks
}
