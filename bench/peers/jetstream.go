//go:build linux

package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"strconv"
	"strings"
	"time"

	"github.com/gorilla/websocket"

	"parley/bench/measure"
	"parley/bench/scenario"
)

// By default NATS listens on all addresses, and syncs every two minutes. Port -1 is any free one.
const natsConfig = `
server_name: %[1]s
host: 127.0.0.1
port: -1
websocket { listen: "%[2]s", no_tls: true }
jetstream { store_dir: %[1]s, sync_interval: always }
%[3]s
`

const natsClusterConfig = `cluster { name: bench, listen: "%s", routes: [%s] }`

// jetStream has one stream in files for all conversations, with a replica on each server. Each side publishes to a
// subject of its own, and subscribes to that of the other side.
type jetStream struct {
	sockets
	urls []string // to which the connections go in turn
}

func startJetStream(program string, nodes int) starter {
	return func(ctx context.Context, s *sandbox) (scenario.Protocol, error) {
		addresses, err := s.freeAddresses(2 * nodes)
		if err != nil {
			return nil, err
		}
		clients, peers := addresses[:nodes], addresses[nodes:]
		var routes []string
		for _, at := range peers {
			routes = append(routes, strconv.Quote("nats://"+at.String()))
		}
		j := &jetStream{}
		for i, at := range clients {
			name, cluster := measure.NodeName(i), ""
			if nodes > 1 {
				cluster = fmt.Sprintf(natsClusterConfig, peers[i], strings.Join(routes, ","))
			}
			if err := s.write(name+".conf", natsConfig, name, at, cluster); err != nil {
				return nil, err
			}
			j.urls = append(j.urls, "ws://"+at.String())
			ready := listens(at)
			if i == nodes-1 {
				ready = func() error { return j.createStream(ctx) }
			}
			if err := s.start(ctx, s.command(program, "--config", name+".conf"), ready); err != nil {
				return nil, err
			}
		}
		return j, nil
	}
}

// createStream fails until all servers run and have a leader. It may be repeated.
func (j *jetStream) createStream(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()
	last := &jetStream{urls: j.urls[len(j.urls)-1:]}
	defer last.Close()
	s, err := last.connect(ctx)
	if err != nil {
		return err
	}
	return last.do(ctx, s, "$JS.API.STREAM.CREATE.chats", map[string]any{
		"name": "chats", "subjects": []string{"chat.>"}, "storage": "file", "num_replicas": len(j.urls),
	})
}

func (j *jetStream) Open(ctx context.Context, number int, got func(scenario.Side, string)) (scenario.Send, error) {
	sides, err := j.pair(ctx, number, j.connect)
	if err != nil {
		return nil, err
	}
	subjects := [2]string{fmt.Sprintf("chat.%d.customer", number), fmt.Sprintf("chat.%d.agent", number)}
	for side, s := range sides {
		s.listen(subjects[1-side], scenario.Side(side), got)
		if err := j.write(s, "SUB %s %d\r\n", subjects[1-side], number+1); err != nil {
			return nil, err
		}
		// A subscription has no answer. It is in place when the next request has one.
		if err := j.do(ctx, s, "$JS.API.STREAM.NAMES", struct{}{}); err != nil {
			return nil, err
		}
	}
	return func(ctx context.Context, by scenario.Side, text string) error {
		return j.do(ctx, sides[by], subjects[by], message{text})
	}, nil
}

// inbox begins the subjects of the answers to a connection.
func inbox(s *socket) string {
	return "_INBOX." + strconv.Itoa(s.ws.LocalAddr().(*net.TCPAddr).Port) + "."
}

func (j *jetStream) connect(ctx context.Context) (*socket, error) {
	s, err := j.dial(ctx, j.urls[len(j.all)%len(j.urls)], nil, j.read)
	if err != nil {
		return nil, err
	}
	return s, j.write(s, "CONNECT {\"verbose\":false}\r\nSUB %s* 0\r\n", inbox(s))
}

func (*jetStream) write(s *socket, format string, args ...any) error {
	return s.write(websocket.BinaryMessage, fmt.Appendf(nil, format, args...))
}

func (j *jetStream) do(ctx context.Context, s *socket, subject string, body any) error {
	data, err := json.Marshal(body)
	if err != nil {
		return err
	}
	return s.request(ctx, func(id uint64) error {
		return j.write(s, "PUB %s %s%d %d\r\n%s\r\n", subject, inbox(s), id, len(data), data)
	})
}

func (j *jetStream) read(s *socket) error {
	in, answers := bufio.NewReader(&frames{ws: s.ws}), inbox(s)
	for {
		line, err := in.ReadString('\n')
		if err != nil {
			return err
		}
		switch words := strings.Fields(line); {
		case len(words) >= 4 && words[0] == "MSG":
			err = j.receive(s, in, answers, words[1], words[len(words)-1])
		case strings.HasPrefix(line, "PING"):
			err = j.write(s, "PONG\r\n")
		case strings.HasPrefix(line, "-ERR"):
			err = errors.New(strings.TrimSpace(line))
		}
		if err != nil {
			return err
		}
	}
}

// receive reads the payload of a message or an answer.
func (*jetStream) receive(s *socket, in io.Reader, answers, subject, size string) error {
	n, err := strconv.ParseUint(size, 10, 24)
	if err != nil {
		return err
	}
	data := make([]byte, int(n)+len("\r\n"))
	if _, err := io.ReadFull(in, data); err != nil {
		return err
	}
	var body struct {
		message
		Error json.RawMessage `json:"error"`
	}
	if err := json.Unmarshal(data, &body); err != nil {
		return err
	}
	number, answer := strings.CutPrefix(subject, answers)
	if !answer {
		s.deliver(subject, body.Text)
		return nil
	}
	id, err := strconv.ParseUint(number, 10, 64)
	if body.Error != nil {
		s.answer(id, fmt.Errorf("refused: %s", body.Error))
	} else {
		s.answer(id, nil)
	}
	return err
}

// frames reads the frames of a WebSocket as one stream, because NATS splits its protocol anywhere.
type frames struct {
	ws    *websocket.Conn
	frame io.Reader
}

func (f *frames) Read(p []byte) (n int, err error) {
	for n == 0 && err == nil {
		if f.frame == nil {
			if _, f.frame, err = f.ws.NextReader(); err != nil {
				return 0, err
			}
		}
		if n, err = f.frame.Read(p); err == io.EOF {
			f.frame, err = nil, nil
		}
	}
	return n, err
}
