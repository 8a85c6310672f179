package report

import (
	"encoding/binary"

	"parley/engine/report"
)

// progress is what is known of a conversation.
type progress struct {
	report.Progress
	ordinal       uint32 // 0 = it has none yet
	hadAttributes bool   // the files may contain some

	// What the next commit has to do.
	changed, retagged, purged bool
}

// A stored progress begins with the ordinal, and a byte for hadAttributes.
const progressHeader = 4 + 1

func (p *progress) encode() []byte {
	data := binary.BigEndian.AppendUint32(nil, p.ordinal)
	data = append(data, 0)
	if p.hadAttributes {
		data[4] = 1
	}
	rest, _ := p.MarshalVT() // has no error
	return append(data, rest...)
}

func (p *progress) decode(data []byte) error {
	p.ordinal, p.hadAttributes = binary.BigEndian.Uint32(data), data[4] == 1
	return p.UnmarshalVT(data[progressHeader:])
}
