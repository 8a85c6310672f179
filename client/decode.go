package client

import (
	"bytes"
	"encoding/json"
	"io"
	"strconv"
	"sync"

	"parley/gateway/protocol"
	"parley/internal/jsonscan"
)

// buffers are shared by all connections, so that an idle one holds none.
var buffers = sync.Pool{New: func() any { return new(bytes.Buffer) }}

// readAll is io.ReadAll with a single allocation.
func readAll(r io.Reader) ([]byte, error) {
	b := buffers.Get().(*bytes.Buffer)
	defer buffers.Put(b)
	b.Reset()
	_, err := b.ReadFrom(r)
	return bytes.Clone(b.Bytes()), err
}

// decodeFrame is a faster json.Unmarshal, and falls back to it for refusals and unusual frames. Raw fields may share memory with data.
func decodeFrame(data []byte) (Frame, error) {
	var f Frame
	if jsonscan.Members(data, f.decodeMember) {
		return f, nil
	}
	var unusual Frame
	err := json.Unmarshal(data, &unusual)
	return unusual, err
}

// decodeMember reports whether it could decode a member of the frame.
func (f *Frame) decodeMember(name, value []byte) (ok bool) {
	var err error
	switch string(name) {
	case "re":
		f.Re, err = strconv.ParseUint(string(value), 10, 64)
	case "seq":
		f.Seq, err = strconv.ParseUint(string(value), 10, 64)
	case "at":
		f.At, err = strconv.ParseInt(string(value), 10, 64)
	case "ok":
		f.OK = value
	case "body":
		f.Body = value
	case "set":
		f.Set = value
	case "ev":
		f.Ev, ok = jsonscan.String(value)
		return ok
	case "conv":
		f.Conv, ok = jsonscan.String(value)
		return ok
	case "by":
		if f.By == nil {
			f.By = new(protocol.Who)
		}
		return decodeWho(value, f.By)
	default:
		return false
	}
	return err == nil
}

// decodeWho reports whether it could decode a person.
func decodeWho(data []byte, who *protocol.Who) bool {
	return jsonscan.Members(data, func(name, value []byte) (ok bool) {
		switch string(name) {
		case "kind":
			who.Kind, ok = jsonscan.String(value)
		case "id":
			who.ID, ok = jsonscan.String(value)
		case "name":
			who.Name, ok = jsonscan.String(value)
		}
		return ok
	})
}
