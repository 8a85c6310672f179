package scenario

import (
	"bufio"
	"bytes"
	"context"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"net"
	"net/url"
	"sync"
	"time"
	"uuid"

	"parley/client"
)

// answerWithin is how long a new customer waits for an answer, as the widget does.
const answerWithin = 15 * time.Second

// newcomer is a customer who connects, starts a conversation and leaves. It writes its handshake and frames itself: with net/http and the
// WebSocket library an attempt costs more than its refusal costs the server, so one core could not overload another.
type newcomer struct {
	gateway string // its URL
	path    string // after that
	hello   string // the body
	key     string // of the start
	ends    bool   // the conversation before leaving
}

const upgradeRequest = "GET %s HTTP/1.1\r\nHost: %s\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\n" +
	"Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\nSec-WebSocket-Protocol: " + client.Subprotocol + "\r\n\r\n"

// newcomerReaders have room for the largest frame that a new customer gets.
var newcomerReaders = sync.Pool{New: func() any { return bufio.NewReaderSize(nil, 4096) }}

// dialBriefly opens a connection whose port is free as soon as it is closed. Connections in TIME_WAIT would use up the
// ports.
func dialBriefly(ctx context.Context, network, address string) (net.Conn, error) {
	conn, err := (&net.Dialer{KeepAlive: -1}).DialContext(ctx, network, address)
	if err == nil {
		_ = conn.(*net.TCPConn).SetLinger(0)
	}
	return conn, err
}

// start makes one attempt. Errors: *client.Error, and those of the connection.
func (n newcomer) start() (conv string, err error) {
	ctx, cancel := context.WithTimeout(context.Background(), answerWithin)
	defer cancel()
	conn, err := client.DialGateway(ctx, n.gateway, dialBriefly)
	if err != nil {
		return "", err
	}
	defer conn.Close()
	at, _ := url.Parse(n.gateway) // the flag was checked
	_ = conn.SetReadDeadline(time.Now().Add(answerWithin))
	in := newcomerReaders.Get().(*bufio.Reader)
	defer newcomerReaders.Put(in)
	in.Reset(conn)
	if err := n.upgrade(conn, in, at); err != nil {
		return "", err
	}
	if _, err := exchange(conn, in, `{"id":1,"cmd":"hello","body":`+n.hello+`}`); err != nil {
		return "", err
	}
	conv, err = exchange(conn, in, `{"id":2,"cmd":"start","key":"`+n.key+`","body":{"text":"Is your service down?"}}`)
	if err == nil && n.ends {
		key := uuid.NewV7().String()
		_, err = exchange(conn, in, `{"id":3,"cmd":"end","key":"`+key+`","body":{"conv":"`+conv+`"}}`)
	}
	return conv, err
}

func (n newcomer) upgrade(conn net.Conn, in *bufio.Reader, at *url.URL) error {
	if _, err := fmt.Fprintf(conn, upgradeRequest, at.Path+n.path, at.Host); err != nil {
		return err
	}
	line, err := in.ReadSlice('\n')
	if err == nil && !bytes.HasPrefix(line, []byte("HTTP/1.1 101")) {
		return fmt.Errorf("upgrade: %s", bytes.TrimSpace(line))
	}
	for err == nil && len(line) > len("\r\n") {
		line, err = in.ReadSlice('\n')
	}
	return err
}

// Parts of the header of a frame (RFC 6455, 5.2).
const (
	finalText    = 0x81
	maskedFrame  = 0x80
	twoByteCount = 126
)

// exchange sends a request, and returns the conversation that the next answer names.
func exchange(conn net.Conn, in *bufio.Reader, request string) (conv string, err error) {
	frame := []byte{finalText, maskedFrame | byte(min(len(request), twoByteCount))}
	if len(request) >= twoByteCount {
		frame = binary.BigEndian.AppendUint16(frame, uint16(len(request)))
	}
	_, err = conn.Write(append(append(frame, 0, 0, 0, 0), request...)) // the mask 0 leaves the text as it is
	for err == nil && !bytes.HasPrefix(frame, []byte(`{"re":`)) {
		frame, err = nextPayload(in)
	}
	var answer struct {
		OK    struct{ Conv string }
		Error *client.Error
	}
	if err == nil {
		err = json.Unmarshal(frame, &answer)
	}
	if answer.Error != nil {
		return "", answer.Error
	}
	return answer.OK.Conv, err
}

// nextPayload returns the content of a frame, which is valid until the next read.
func nextPayload(in *bufio.Reader) ([]byte, error) {
	header, err := in.Peek(4)
	if err != nil {
		return nil, err
	}
	from, size := 2, int(header[1])
	if size == twoByteCount {
		from, size = 4, int(binary.BigEndian.Uint16(header[2:]))
	}
	frame, err := in.Peek(from + size)
	if err != nil {
		return nil, err
	}
	_, err = in.Discard(len(frame))
	return frame[from:], err
}
