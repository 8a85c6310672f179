package conversations

import (
	"context"

	"parley/gateway/protocol"
	"parley/service"
	"parley/service/wire"
)

// readGreeting is a command of its own, because all customers of an inbox get the same frame
// with its settings, and because a page can change the language at any time.
func readGreeting(_ context.Context, x *service.Exec, b *protocol.ReadGreeting) (*protocol.GreetingOK, *protocol.Error) {
	var r service.Reader
	language := r.Language("language", b.Language)
	if r.Err != nil {
		return nil, r.Err
	}
	config := x.Backend.Config()
	text, _ := wire.Greeting(config.Inbox(x.Caller.Inbox), config, language)
	return &protocol.GreetingOK{Greeting: text}, nil
}
