package session

import (
	"bytes"
	"crypto/sha1"
	"encoding/base64"
	"fmt"
	"strconv"

	"parley/gateway/frame"
	"parley/gateway/protocol"
)

// The opening handshake of a server (RFC 6455, 4.2.2).
const (
	handshakeAnswer = "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: %s\r\n" +
		"Sec-WebSocket-Protocol: " + protocol.Subprotocol + "\r\n\r\n"
	handshakeGUID = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11"
)

// ShedVisitor takes the first bytes of a connection. If they are the whole handshake of a visitor, and expect refuses one, it returns all
// that is to be sent before closing. Otherwise it returns nil. The refusal is a frame, because browsers hide the status of a handshake.
func ShedVisitor(request []byte, expect func() *protocol.Error) []byte {
	rest, announced := bytes.CutPrefix(request, []byte("GET /ws?visitor="))
	number, headers, _ := bytes.Cut(rest, []byte(" HTTP/1.1\r\n"))
	if !announced || !bytes.HasSuffix(headers, []byte("\r\n\r\n")) {
		return nil
	}
	hello, err := strconv.ParseUint(string(number), 10, 53)
	key := headerValue(headers, "Sec-WebSocket-Key")
	if err != nil || hello == 0 || key == "" || headerValue(headers, "Sec-WebSocket-Protocol") != protocol.Subprotocol {
		return nil
	}
	refusal := expect()
	if refusal == nil {
		return nil
	}
	accept := sha1.Sum([]byte(key + handshakeGUID))
	answer, _ := frame.Of(protocol.Answer{Re: hello, Error: refusal}.AppendJSON) // it has no details that could fail
	return fmt.Appendf(nil, handshakeAnswer+"%s%s", base64.StdEncoding.EncodeToString(accept[:]), answer,
		frame.Close(protocol.CloseDraining, reasonOf(protocol.CloseDraining)))
}

func headerValue(headers []byte, name string) string {
	for line := range bytes.Lines(headers) {
		if field, value, _ := bytes.Cut(line, []byte(":")); bytes.EqualFold(field, []byte(name)) {
			return string(bytes.TrimSpace(value))
		}
	}
	return ""
}
