package protocol

// RedactMessage masks parts of a stored message.
type RedactMessage struct {
	Conv   string      `json:"conv"`
	Seq    uint64      `json:"seq" doc:"of the message"`
	Ranges []TextRange `json:"ranges" doc:"1 to 100"`
}

// TextRange is a part of a message.
type TextRange struct {
	Field string `json:"field,omitempty" class:"plain" public:"true" enum:"text,quoted,original_text" doc:"left out: text"`
	Start uint32 `json:"start" public:"true" doc:"in code points, from 0"`
	End   uint32 `json:"end" public:"true" doc:"the first code point after the part"`
}

// PublicRedacted has the parts of a message that were masked.
type PublicRedacted struct {
	Seq    uint64      `json:"seq" public:"true"`
	Ranges []TextRange `json:"ranges" public:"true"`
}

func (PublicRedacted) public() {}

// RedactedMessage names a message and its masked parts.
type RedactedMessage struct {
	MessageSeq uint64      `json:"message_seq" doc:"the seq of its event message.created"`
	Ranges     []TextRange `json:"ranges"`
}
