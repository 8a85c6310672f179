package receive

import (
	"bytes"
	"regexp"
)

// TraceHeader is a Received or an Authentication-Results.
type TraceHeader struct {
	Received bool
	Value    string
}

var (
	headerEnd  = regexp.MustCompile(`\n\r?\n`)
	traceField = regexp.MustCompile(`(?im)^(received|authentication-results):(.*(?:\n[ \t].*)*)`)
)

// maxHeader is how many bytes at the top of a message are searched. The headers of the own server are the first ones.
const maxHeader = 256 << 10

// traceHeaders returns the headers in their order, which the parser does not keep between headers of different names.
func traceHeaders(raw []byte) (all []TraceHeader) {
	raw = raw[:min(len(raw), maxHeader)]
	if end := headerEnd.FindIndex(raw); end != nil {
		raw = raw[:end[0]]
	}
	for _, m := range traceField.FindAllSubmatch(raw, -1) {
		all = append(all, TraceHeader{bytes.EqualFold(m[1], []byte("received")), string(m[2])})
	}
	return all
}
