package history

import (
	"time"

	"parley/demo"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/cfg"
)

// This file has what a head of support can find in the reports of last week. docs/start/tour.md tells it.

// The parcels of one carrier are late from Tuesday to Friday. Times are counted from Monday, 00:00.
const (
	delayBegins = day + 10*time.Hour // the carrier tells all recipients at once
	delayEnds   = 5 * day
	delayShare  = 0.3 // further arrivals in that time, as a share of the ordinary ones

	rushLength    = 25 * time.Minute // of the first reactions
	rushCustomers = 32
)

var lateCarrier = demo.Carriers[0]

// curtAgent needs coaching: he often ends a chat after one short answer, and then enters no reason. His handle time is
// the best, and his ratings are the worst.
var curtAgent = demo.Colleagues[1].ID

const curtPercent = 40 // of his chats

// planStory plans the late deliveries of the week that begins on monday, and the greeting that tells customers of them.
func (g *generator) planStory(monday time.Time) {
	arrive := func() { g.arrive(g.nextCustomer(), lateDelivery, lateCarrier) }
	begins, ends := monday.Add(delayBegins), monday.Add(delayEnds)
	for range rushCustomers {
		g.At(begins.Add(g.dice.between(0, rushLength)), arrive)
	}
	for hour := begins; hour.Before(ends); hour = hour.Add(time.Hour) {
		g.planHour(g.dice, hour, delayShare*hourlyRate(hour), arrive)
	}
	g.At(begins.Add(rushLength), func() {
		g.greet("Parcels with " + lateCarrier.Name + " are up to four days late at the moment. We are sorry.")
	})
	g.At(ends.Add(9*time.Hour), func() { g.greet("") })
}

// greet changes the greeting of the shop's queue.
func (g *generator) greet(text string) {
	c := g.config.Config()
	queue := event.Clone(c.Queue(id.FromBytes(c.Inbox(demo.ShopInbox).Queue)))
	queue.Greeting = text
	put := &cfg.Command{Body: &cfg.Command_PutQueue{PutQueue: queue}, Given: []string{"greeting"}}
	g.config.change(g.Now(), administrator, put)
	g.Configure(g.config.Config())
}
