// Package assistantbench measures what a centre's assistant does with questions, through the command
// test_assistant. It is `parley bench assistant`.
package assistantbench

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"parley/cmd/parley/internal/articlebench"
	"parley/cmd/parley/internal/centrefile"
	"parley/gateway/protocol"
)

// target is the assistant that is measured, with what it can use.
type target struct {
	bot      protocol.Bot
	inbox    *protocol.InboxConfig
	articles []articlebench.Article
}

// findTarget reads the assistant and the inbox that the options name, and the articles for that.
func findTarget(ctx context.Context, api centrefile.API, o *Options) (*target, error) {
	var bots protocol.BotsOK
	if err := api(ctx, "bots", protocol.Empty{}, &bots); err != nil {
		return nil, err
	}
	bot, err := chooseAssistant(bots.Bots, o.Assistant)
	if err != nil {
		return nil, err
	}
	var config protocol.ConfigOK
	if err := api(ctx, "config", protocol.Empty{}, &config); err != nil {
		return nil, err
	}
	inbox, err := chooseInbox(articlebench.ActiveInboxes(config.Inboxes), o.Inbox)
	if err != nil {
		return nil, err
	}
	_, articles, err := articlebench.FromCentre(ctx, api, inbox.ID)
	if err != nil && !errors.Is(err, articlebench.ErrNoArticles) { // tools may be all that it has
		return nil, err
	}
	return &target{bot: bot, inbox: inbox, articles: articles}, nil
}

// chooseAssistant returns the assistant with a name or an id, or the only one if name is empty.
func chooseAssistant(bots []protocol.Bot, name string) (protocol.Bot, error) {
	var all []string
	var named []protocol.Bot
	for _, b := range bots {
		if b.Model == nil {
			continue
		}
		all = append(all, fmt.Sprintf("%q (%s)", b.Name, b.ID))
		if name == "" || b.ID == name || strings.EqualFold(b.Name, name) {
			named = append(named, b)
		}
	}
	list := strings.Join(all, ", ")
	switch {
	case len(all) == 0:
		return protocol.Bot{}, errors.New("the centre has no assistant; create one under Settings, Bots")
	case len(named) == 0:
		return protocol.Bot{}, fmt.Errorf("the centre has no assistant %q; its assistants are %s", name, list)
	case len(named) > 1:
		return protocol.Bot{}, fmt.Errorf("choose one assistant with --assistant: %s", list)
	}
	return named[0], nil
}

// chooseInbox returns the inbox with a name or an id, or the only one if name is empty.
func chooseInbox(inboxes []protocol.InboxConfig, name string) (*protocol.InboxConfig, error) {
	switch {
	case len(inboxes) == 0:
		return nil, errors.New("the centre has no inbox; create one under Settings, Inboxes")
	case name != "":
		return articlebench.FindInbox(inboxes, name)
	case len(inboxes) > 1:
		return nil, fmt.Errorf("choose an inbox with --inbox: %s", articlebench.InboxNames(inboxes))
	}
	return &inboxes[0], nil
}

// tool returns the assistant's tool with a name.
func (t *target) tool(name string) (*protocol.Tool, error) {
	if t.bot.Tools == nil {
		return nil, fmt.Errorf("the tool %.100q is expected, but the assistant has no tools", name)
	}
	tools := *t.bot.Tools
	at := slices.IndexFunc(tools, func(tool protocol.Tool) bool { return tool.Name == name })
	if at >= 0 {
		return &tools[at], nil
	}
	var names []string
	for _, tool := range tools {
		names = append(names, strconv.Quote(tool.Name))
	}
	return nil, fmt.Errorf("the assistant has no tool %.100q; its tools are %s", name, strings.Join(names, ", "))
}
