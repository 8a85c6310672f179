package session

import (
	"bytes"
	"crypto/sha1"
	"encoding/base64"
	"fmt"
	"net"
	"net/http"
	"slices"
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

// Shed takes the first bytes of a connection to an overloaded node, and answers them if they are a whole handshake.
// An announced visitor is refused at once, and the connection is to be closed. Other clients are passed to next, and
// from there to the handler unless their hello is refused. Without an answer, net/http has to serve the connection.
func (s *Server) Shed(request []byte, handler http.Handler) (answer []byte, next func(net.Conn)) {
	query, key := parseHandshake(request)
	if key == "" {
		return nil, nil
	}
	if at := bytes.Index(query, []byte("moves=")); at > 0 {
		query = query[:at-1] // it is the last parameter
	}
	if len(query) == 0 && s.mayScreen(request) {
		kept := bytes.Clone(request)
		return acceptHandshake(key), func(conn net.Conn) { s.screen(conn, kept, handler) }
	}
	number, announced := bytes.CutPrefix(query, []byte("?visitor="))
	hello, err := strconv.ParseUint(string(number), 10, 53)
	if !announced || err != nil || hello == 0 {
		return nil, nil
	}
	refusal := s.Env.Admission.ExpectVisit()
	if refusal == nil {
		return nil, nil
	}
	return appendRefusal(acceptHandshake(key), hello, refusal), nil
}

// parseHandshake returns what follows the path of a whole handshake, and its key. Anything else has no key.
func parseHandshake(request []byte) (query []byte, key string) {
	rest, isSocket := bytes.CutPrefix(request, []byte("GET /ws"))
	query, headers, _ := bytes.Cut(rest, []byte(" HTTP/1.1\r\n"))
	isWhole := bytes.HasSuffix(headers, []byte("\r\n\r\n"))
	if !isSocket || !isWhole || headerValue(headers, "Sec-WebSocket-Protocol") != protocol.Subprotocol {
		return nil, ""
	}
	return query, headerValue(headers, "Sec-WebSocket-Key")
}

func acceptHandshake(key string) []byte {
	accept := sha1.Sum([]byte(key + handshakeGUID))
	return fmt.Appendf(nil, handshakeAnswer, base64.StdEncoding.EncodeToString(accept[:]))
}

// appendRefusal appends the answer to a hello and a close frame. A status would not do, because browsers hide it.
func appendRefusal(out []byte, hello uint64, refusal *protocol.Error) []byte {
	answer, _ := frame.Of(protocol.Answer{Re: hello, Error: refusal}.AppendJSON) // it has no details that could fail
	return slices.Concat(out, answer, frame.Close(protocol.CloseDraining, reasonOf(protocol.CloseDraining)))
}

func headerValue(headers []byte, name string) string {
	for line := range bytes.Lines(headers) {
		if field, value, _ := bytes.Cut(line, []byte(":")); bytes.EqualFold(field, []byte(name)) {
			return string(bytes.TrimSpace(value))
		}
	}
	return ""
}
