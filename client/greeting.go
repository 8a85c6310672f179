package client

import (
	"encoding/json"
	"errors"

	"parley/gateway/protocol"
	"parley/internal/jsonscan"
)

// greeting is what a connection and a session need of the answer to hello. Decoding all of it, with the inbox and whole
// conversations, would be a large part of the cost of a connection.
type greeting struct {
	raw           json.RawMessage
	now           int64
	epoch         string
	gateways      []string
	resumed       []protocol.Resumed
	conversations []struct {
		Conv   string `json:"conv"`
		Status string `json:"status"`
		Seq    uint64 `json:"seq"`
	}
}

var errNoObject = errors.New("client: the answer is no object")

func decodeGreeting(raw json.RawMessage) (g greeting, err error) {
	g.raw = raw
	isObject := jsonscan.Members(raw, func(name, value []byte) bool {
		switch string(name) {
		case "now":
			err = json.Unmarshal(value, &g.now)
		case "epoch":
			err = json.Unmarshal(value, &g.epoch)
		case "gateways":
			err = json.Unmarshal(value, &g.gateways)
		case "resumed":
			err = json.Unmarshal(value, &g.resumed)
		case "conversations":
			err = json.Unmarshal(value, &g.conversations)
		}
		return err == nil
	})
	if err == nil && !isObject {
		err = errNoObject
	}
	return g, err
}
