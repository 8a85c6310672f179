package demo

import (
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
)

// The objects that only a centre with a history has.
var (
	ReturnsQueue = named("queue returns")
	ReturnsInbox = named("inbox returns")
	OrdersInbox  = named("inbox orders")
	OrderSystem  = named("key order system") // a program that sends the status of parcels
)

// HistoryCommands returns the commands that create a centre with a history. Beside all that Seed and ConnectBot create,
// it has a third queue, the Colleagues, teams, topics, labels, attributes, rules and SLA policies. derive is as in
// BotToken.
func HistoryCommands(derive func(purpose string, value []byte) id.ID) []*cfg.Command {
	commands := slices.Concat(queueCommands(), returnsCommands())
	for _, c := range commands {
		if inbox := c.GetPutInbox(); inbox != nil {
			inbox.Topics = topicsOf(inbox)
		}
		if queue := c.GetPutQueue(); queue != nil {
			queue.ServiceLevelMs = (30 * time.Second).Milliseconds()
		}
	}
	queues := []id.ID{support, sales, ReturnsQueue}
	for _, p := range Colleagues {
		commands = append(commands, p.put(2, queues))
	}
	for _, p := range People {
		commands = append(commands, p.put(-1, queues))
	}
	key := &centre.APIKey{
		Id: OrderSystem.Bytes(), Name: "Order system", Role: centre.Role_AGENT,
		TokenHash: hashOf(derive("demo order system", nil).String()), // of a text that is no token
	}
	return slices.Concat(commands, teamCommands(), fieldCommands(), ruleCommands(), []*cfg.Command{
		{Body: &cfg.Command_CreateApiKey{CreateApiKey: key}},
		createBot("http://localhost"+BotPath, BotToken(derive)), // ConnectBot corrects the address
		createBotInbox(),
	})
}

// returnsCommands creates the queue with the lowest priority, which overflows to Sales, and its inbox.
func returnsCommands() []*cfg.Command {
	return []*cfg.Command{
		{Body: &cfg.Command_PutQueue{PutQueue: &centre.Queue{
			Id: ReturnsQueue.Bytes(), Name: "Returns", Pool: pool.Bytes(), Priority: 60,
			Overflow: []*centre.OverflowStep{{Queue: sales.Bytes(), AfterMs: time.Minute.Milliseconds()}},
		}}},
		{Body: &cfg.Command_PutInbox{PutInbox: &centre.Inbox{
			Id: ReturnsInbox.Bytes(), Name: "Nordlicht returns", Style: centre.Style_LIVE_RETURN,
			Queue: ReturnsQueue.Bytes(), Rating: true, Brand: "#0b6c80", RememberOnSite: true, Articles: true,
		}}},
	}
}

// MoveForm returns the commands with which a history ends. They move the shop's form with its topics
// to another inbox, so that a chat in the shop begins with one line.
func MoveForm(c *centre.Config) []*cfg.Command {
	orders := event.Clone(c.Inbox(ShopInbox))
	orders.Id, orders.Name = OrdersInbox.Bytes(), "Nordlicht orders"
	shop := event.Clone(c.Inbox(ShopInbox))
	shop.Anonymous, shop.NoForm, shop.Topics = true, true, nil
	shop.Greeting = "Hello! How can we help you?"
	return []*cfg.Command{
		{Body: &cfg.Command_PutInbox{PutInbox: orders}},
		{Body: &cfg.Command_PutInbox{PutInbox: shop}, Given: []string{"topics"}},
	}
}

// QuickInbox returns an inbox in which a customer needs to give nothing but a message.
func QuickInbox(c *centre.Config) id.ID {
	if c.Inbox(ShopInbox).GetAnonymous() {
		return ShopInbox
	}
	return OpenInbox
}

// FormInbox returns an inbox that asks for the customer's name and e-mail address.
func FormInbox(c *centre.Config) id.ID {
	if c.Inbox(OrdersInbox) != nil {
		return OrdersInbox
	}
	return ShopInbox
}

// HasHistory reports whether the centre was created with a history.
func HasHistory(c *centre.Config) bool { return c.Queue(ReturnsQueue) != nil }
