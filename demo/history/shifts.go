package history

import (
	"slices"
	"time"

	"parley/demo"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
)

// shift is the working time of an agent, in UTC.
type shift struct {
	who  demo.Person
	from int // hour of the day
	days []time.Weekday
}

const shiftLength = 8 * time.Hour

var (
	weekdays = []time.Weekday{time.Monday, time.Tuesday, time.Wednesday, time.Thursday, time.Friday}
	weekend  = []time.Weekday{time.Saturday, time.Sunday}
	everyDay = slices.Concat(weekdays, weekend)
)

// rota has somebody for every hour. It has too few agents for the evenings and for Mondays, so that the reports show a problem.
var rota = []shift{
	{demo.Colleagues[4], 0, everyDay},
	{demo.People[0], 8, weekdays},
	{demo.People[1], 13, weekdays[1:]},
	{demo.Colleagues[0], 7, weekdays},
	{demo.Colleagues[1], 16, everyDay},
	{demo.Colleagues[2], 12, []time.Weekday{time.Monday, time.Saturday, time.Sunday}},
	{demo.Colleagues[3], 8, weekend},
	{demo.Colleagues[5], 10, []time.Weekday{time.Monday, time.Wednesday, time.Saturday}},
}

func (g *generator) planShifts(begin time.Time) {
	dice := newDice(shiftStream)
	last := g.Until.Add(-lastShift)
	for date := begin; date.Before(last); date = date.Add(day) {
		for _, s := range rota {
			from := date.Add(time.Duration(s.from)*time.Hour + dice.between(0, 4*time.Minute))
			if slices.Contains(s.days, date.Weekday()) && from.Before(last) {
				g.planShift(dice, s.who.ID, from, last)
			}
		}
	}
}

// planShift plans a shift with two breaks. It ends early at last.
func (g *generator) planShift(dice dice, agent id.ID, from, last time.Time) {
	end := slices.MinFunc([]time.Time{from.Add(shiftLength), last}, time.Time.Compare)
	g.At(from, func() {
		g.shiftEnds[agent] = end
		g.tell(agent, &agt.Command{Body: &agt.Command_Connected{Connected: &agt.Connected{Session: g.newID().Bytes()}}})
	})
	set := func(at time.Time, p agt.Presence, reason string) {
		if !at.After(end) {
			g.At(at, func() {
				g.tell(agent, &agt.Command{Body: &agt.Command_SetPresence{SetPresence: &agt.SetPresence{Presence: p, Reason: reason}}})
			})
		}
	}
	set(from, agt.Presence_ACCEPTING, "")
	short, lunch := from.Add(dice.between(90*time.Minute, 150*time.Minute)), from.Add(dice.between(4*time.Hour, 5*time.Hour))
	set(short, agt.Presence_BREAK, "Short break")
	set(short.Add(dice.between(5*time.Minute, 12*time.Minute)), agt.Presence_ACCEPTING, "")
	set(lunch, agt.Presence_BREAK, "Lunch")
	set(lunch.Add(dice.between(25*time.Minute, 35*time.Minute)), agt.Presence_ACCEPTING, "")
	set(end, agt.Presence_NOT_ACCEPTING, "")
	g.At(end, func() { g.signOut(agent) })
}

// signOut signs an agent out as soon as the agent has no conversation.
func (g *generator) signOut(agent id.ID) {
	if g.held[agent] > 0 {
		g.At(g.Now().Add(30*time.Second), func() { g.signOut(agent) })
		return
	}
	g.tell(agent, &agt.Command{Body: &agt.Command_SignOut{SignOut: &agt.SignOut{}}})
}

func (g *generator) tell(agent id.ID, c *agt.Command) {
	g.Send(id.Ref{Kind: id.Agent, ID: agent}, event.Agent(agent), c)
}
