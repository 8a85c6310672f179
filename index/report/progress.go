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
	data := make([]byte, progressHeader+p.SizeVT())
	binary.BigEndian.PutUint32(data, p.ordinal)
	if p.hadAttributes {
		data[4] = 1
	}
	_, _ = p.MarshalToSizedBufferVT(data[progressHeader:]) // has no error
	return data
}

func (p *progress) decode(data []byte) error {
	p.ordinal, p.hadAttributes = binary.BigEndian.Uint32(data), data[4] == 1
	return p.UnmarshalVT(data[progressHeader:])
}
