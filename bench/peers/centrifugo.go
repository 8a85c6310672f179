//go:build linux

package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"strconv"

	"github.com/gorilla/websocket"

	"parley/bench/scenario"
)

// By default Centrifugo listens on all addresses and sends usage statistics.
const centrifugoConfig = `{
	"http_server": {"address": "127.0.0.1", "port": %d},
	"usage_stats": {"disabled": true},
	"log": {"level": "error"},
	"client": {"insecure": true},
	"channel": {"without_namespace": {"history_size": 100, "history_ttl": "5m", "allow_publish_for_subscriber": true}}
}`

// centrifugo has a channel for each conversation, to which both sides subscribe and publish.
type centrifugo struct {
	sockets
	url string
}

func startCentrifugo(program string) starter {
	return func(ctx context.Context, s *sandbox) (scenario.Protocol, error) {
		at, err := s.freeAddress()
		if err == nil {
			err = s.write("config.json", centrifugoConfig, at.Port)
		}
		if err != nil {
			return nil, err
		}
		return &centrifugo{url: "ws://" + at.String() + "/connection/websocket"}, s.start(ctx, s.command(program, "--config", "config.json"), listens(at))
	}
}

func (c *centrifugo) Open(ctx context.Context, number int, got func(scenario.Side, string)) (scenario.Send, error) {
	sides, err := c.pair(ctx, number, c.connect)
	if err != nil {
		return nil, err
	}
	channel := "chat" + strconv.Itoa(number)
	for side, s := range sides {
		s.listen(channel, scenario.Side(side), got)
		if err := c.do(ctx, s, "subscribe", map[string]any{"channel": channel}); err != nil {
			return nil, err
		}
	}
	return func(ctx context.Context, by scenario.Side, text string) error {
		return c.do(ctx, sides[by], "publish", map[string]any{"channel": channel, "data": message{text}})
	}, nil
}

func (c *centrifugo) connect(ctx context.Context) (*socket, error) {
	s, err := c.dial(ctx, c.url, nil, c.read)
	if err != nil {
		return nil, err
	}
	return s, c.do(ctx, s, "connect", struct{}{})
}

func (*centrifugo) do(ctx context.Context, s *socket, command string, body any) error {
	return s.request(ctx, func(id uint64) error {
		data, err := json.Marshal(map[string]any{"id": id, command: body})
		if err != nil {
			return err
		}
		return s.write(websocket.TextMessage, data)
	})
}

// read reads frames, each with one or more lines. An empty object is a ping.
func (*centrifugo) read(s *socket) error {
	for {
		_, data, err := s.ws.ReadMessage()
		if err != nil {
			return err
		}
		for line := range bytes.Lines(data) {
			var reply struct {
				ID    uint64          `json:"id"`
				Error json.RawMessage `json:"error"`
				Push  *struct {
					Channel string `json:"channel"`
					Pub     struct {
						Data message `json:"data"`
					} `json:"pub"`
				} `json:"push"`
			}
			switch err = json.Unmarshal(line, &reply); {
			case err != nil:
			case reply.Push != nil:
				s.deliver(reply.Push.Channel, reply.Push.Pub.Data.Text)
			case reply.Error != nil:
				s.answer(reply.ID, fmt.Errorf("refused: %s", reply.Error))
			case reply.ID != 0:
				s.answer(reply.ID, nil)
			default:
				err = s.write(websocket.TextMessage, []byte("{}"))
			}
			if err != nil {
				return err
			}
		}
	}
}
