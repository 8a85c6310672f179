// Package frame encodes WebSocket frames. A frame is encoded once and written unchanged to many sockets.
package frame

import (
	"encoding/binary"
	"fmt"
	"sync"

	"parley/engine/centre"
	"parley/gateway/protocol"
	"parley/service/wire"
)

// First bytes of an unfragmented frame (RFC 6455, 5.2). A server's frames are not masked.
const (
	textFrame  = 0x81
	closeFrame = 0x88
	pingFrame  = 0x89
	pongFrame  = 0x8a
)

// headRoom is the length of the longest header of a server's frame.
const headRoom = 10

// mostControl is the maximum payload length of a control frame.
const mostControl = 125

// JSON returns v as one text frame for a reader. An error means that v cannot be encoded, which is a programming error.
func JSON(r centre.Reader, c *centre.Config, v any) ([]byte, error) {
	return Of(func(b []byte) ([]byte, error) { return protocol.AppendJSON(b, wire.Project(r, c, v)) })
}

// Of returns one text frame with what a function appends to an empty slice, which it must not keep. It is for
// the encoders that are written by hand, whose values must have passed wire.Project.
func Of(appendJSON func([]byte) ([]byte, error)) ([]byte, error) {
	b := payloads.Get().(*[]byte)
	defer payloads.Put(b)
	var err error
	if *b, err = appendJSON((*b)[:0]); err != nil {
		return nil, fmt.Errorf("frame: %w", err)
	}
	return Text(*b), nil
}

var payloads = sync.Pool{New: func() any { return new([]byte) }}

// Text returns a payload as one text frame.
func Text(payload []byte) []byte {
	n := headerLen(len(payload))
	out := make([]byte, n+len(payload))
	header(out, textFrame, len(payload))
	copy(out[n:], payload)
	return out
}

func headerLen(n int) int {
	switch {
	case n < 126:
		return 2
	case n < 1<<16:
		return 4
	default:
		return headRoom
	}
}

func header(out []byte, first byte, n int) {
	out[0] = first
	switch headerLen(n) {
	case 2:
		out[1] = byte(n)
	case 4:
		out[1] = 126
		binary.BigEndian.PutUint16(out[2:], uint16(n))
	default:
		out[1] = 127
		binary.BigEndian.PutUint64(out[2:], uint64(n))
	}
}

// Ping is a ping frame without payload.
var Ping = []byte{pingFrame, 0}

// Pong returns the answer to a ping. A payload that is too long for a control frame is truncated.
func Pong(payload string) []byte { return control(pongFrame, []byte(payload)) }

// Close returns a close frame. A reason that is too long is truncated.
func Close(code int, reason string) []byte {
	p := binary.BigEndian.AppendUint16(nil, uint16(code))
	return control(closeFrame, append(p, reason...))
}

// IsClose reports whether a frame is a close frame.
func IsClose(f []byte) bool { return len(f) > 0 && f[0] == closeFrame }

func control(first byte, payload []byte) []byte {
	payload = payload[:min(len(payload), mostControl)]
	return append([]byte{first, byte(len(payload))}, payload...)
}

// Payload returns the payload of a frame of this package.
func Payload(f []byte) []byte {
	switch f[1] {
	case 126:
		return f[4:]
	case 127:
		return f[headRoom:]
	default:
		return f[2:]
	}
}

// ClientText returns the unmasked payload if data is exactly one text frame of a client, of less than 64 KiB.
// Otherwise it returns nil.
func ClientText(data []byte) []byte {
	const masked, maskBytes = 0x80, 4
	if len(data) < 2+maskBytes || data[0] != textFrame || data[1]&masked == 0 {
		return nil
	}
	size, rest := int(data[1]&^masked), data[2:]
	switch size {
	case 126:
		size, rest = int(binary.BigEndian.Uint16(rest)), rest[2:]
	case 127:
		return nil
	}
	if len(rest) != maskBytes+size {
		return nil
	}
	payload := make([]byte, size)
	for i, b := range rest[maskBytes:] {
		payload[i] = b ^ rest[i%maskBytes]
	}
	return payload
}
