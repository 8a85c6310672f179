package reports_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/cfg"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	. "parley/node/nodetest"
	"parley/service"
)

var billingQueue = id.ID{0: 1, 15: 77}

// planner imports a history and asks for its staffing. The agents of Support and Billing hold one chat at a time. It is Saturday, 1 January 2000.
type planner struct {
	*Centre
	admin    *Client
	imported int
}

func runPlanner(t *testing.T, test func(*testing.T, *planner)) {
	Run(t, func(t *testing.T, c *Centre) { test(t, newPlanner(c)) })
}

func newPlanner(c *Centre) *planner {
	p := &planner{Centre: c, admin: c.As(service.Administrator)}
	p.putQueue(&centre.Queue{Id: gatewaytest.Queue.Bytes(), Name: "Support", Limit: 1})
	p.putQueue(&centre.Queue{Id: billingQueue.Bytes(), Name: "Billing", Limit: 1})
	return p
}

func (p *planner) putQueue(q *centre.Queue) {
	q.Pool = gatewaytest.Pool.Bytes()
	p.Configure(&cfg.Command{Body: &cfg.Command_PutQueue{PutQueue: q}})
}

// The steps of a past conversation.
var (
	inSupport = protocol.ArchivedEvent{Type: "queued", Queue: "Support"}
	inBilling = protocol.ArchivedEvent{Type: "queued", Queue: "Billing"}
	withAna   = protocol.ArchivedEvent{Type: "assigned", Agent: "ana"}
	withBot   = protocol.ArchivedEvent{Type: "bot_assigned", Bot: "Helper"}
)

// add imports conversations that begin between 10:00 and 10:30 of a past day, and end 600 seconds after their steps.
func (p *planner) add(kind string, daysAgo, n int, steps ...protocol.ArchivedEvent) {
	var all []protocol.ArchivedConversation
	for i := range n {
		p.imported++
		at := time.Date(2000, 1, 1-daysAgo, 10, 0, 1800*i/n, 0, time.UTC).UnixMilli()
		c := protocol.ArchivedConversation{ID: fmt.Sprint(p.imported), Revision: "1", Customer: protocol.ArchivedCustomer{ID: fmt.Sprint(p.imported)},
			Inbox: "Shop", Queue: "Support", Kind: kind, StartedAt: at}
		for _, e := range steps {
			at++
			e.At, e.By = at, "system"
			c.Events, c.EndedAt = append(c.Events, e), at+600_000
		}
		all = append(all, c)
	}
	for some := range slices.Chunk(all, 100) {
		for _, r := range Do[protocol.ImportOK](p.admin, "import_conversations", protocol.ImportConversations{Conversations: some}).Results {
			if r.Outcome != protocol.ImportCreated {
				p.T.Fatalf("%+v", r)
			}
		}
	}
}

func (p *planner) answered(daysAgo, n int) { p.add("live", daysAgo, n, inSupport, withAna) }

// staffing plans for 80 % in 60 seconds.
func (p *planner) staffing(queue id.ID, b protocol.Staffing) protocol.StaffingOK {
	p.Pass(time.Second)
	b.Queue, b.ServiceLevel, b.WithinMS = id.Format(id.Queue, queue), new(0.8), 60_000
	return Do[protocol.StaffingOK](p.admin, "staffing", b)
}

// expect checks the chats and the agents at 10:00 of each day.
func (p *planner) expect(got protocol.StaffingOK, chats float64, agents int) {
	p.T.Helper()
	for day := range 7 {
		if i := got.Intervals[day*48+20]; i.Arrivals != chats || i.Agents != agents {
			p.T.Errorf("day %d: %+v, want %v chats and %d agents", day, i, chats, agents)
		}
	}
}

func TestStaffingCountsChatsWhereTheyNeededAnAgent(t *testing.T) {
	for _, c := range []struct {
		name                 string
		steps                []protocol.ArchivedEvent // of 30 among 40 chats
		support, billing     float64
		inSupport, inBilling int // agents
	}{
		{"a bot resolves them", []protocol.ArchivedEvent{withBot}, 10, 0, 6, 0},
		{"they move before an agent has them", []protocol.ArchivedEvent{inSupport, inBilling, withAna}, 10, 30, 6, 14},
		{"they are abandoned", []protocol.ArchivedEvent{inSupport}, 40, 0, 17, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			runPlanner(t, func(t *testing.T, p *planner) {
				p.answered(1, 10)
				p.add("live", 1, 30, c.steps...)
				p.expect(p.staffing(gatewaytest.Queue, protocol.Staffing{}), c.support, c.inSupport)
				if c.billing > 0 {
					p.expect(p.staffing(billingQueue, protocol.Staffing{}), c.billing, c.inBilling)
				}
			})
		})
	}
}

func TestStaffingPlansThisOrNextWeek(t *testing.T) {
	runPlanner(t, func(t *testing.T, p *planner) {
		p.answered(1, 10)
		p.add("ticket", 1, 3, inSupport)
		for week, want := range map[string]string{"this": "1999-12-27", "next": "2000-01-03", "": "2000-01-03"} {
			got := p.staffing(gatewaytest.Queue, protocol.Staffing{Week: week, TicketWorkMS: 600_000})
			p.expect(got, 10, 6)
			first := got.Intervals[0].From
			if monday := time.UnixMilli(first).UTC().Format(time.DateOnly); monday != want || got.Tickets[0].From != first {
				t.Errorf("week %q begins on %s, and its tickets at %d", week, monday, got.Tickets[0].From)
			}
		}
		last := protocol.Staffing{Queue: id.Format(id.Queue, gatewaytest.Queue), Week: "last"}
		if a := p.admin.Call("staffing", last); a.Code() != protocol.Invalid {
			t.Errorf("last week: %s", a.Code())
		}
	})
}

func TestStaffingSaysThatItFollowsTheLastWeek(t *testing.T) {
	runPlanner(t, func(t *testing.T, p *planner) {
		for day := range 14 {
			p.answered(1+day, []int{28, 40}[day/7])
		}
		got := p.staffing(gatewaytest.Queue, protocol.Staffing{})
		if got.RecentFactor != 0.82 || got.Intervals[20].Arrivals != 28 {
			t.Errorf("factor %v, %+v", got.RecentFactor, got.Intervals[20])
		}
	})
}

func TestStaffingPlansAQueueThatOnlyGetsTransfers(t *testing.T) {
	runPlanner(t, func(t *testing.T, p *planner) {
		p.add("live", 1, 30, inSupport, withAna, protocol.ArchivedEvent{Type: "unassigned"}, inBilling, withAna)
		p.expect(p.staffing(billingQueue, protocol.Staffing{}), 30, 14)
	})
}

func TestStaffingLeavesOutHolidaysAndUnusualDays(t *testing.T) {
	runPlanner(t, func(t *testing.T, p *planner) {
		p.putQueue(&centre.Queue{Id: gatewaytest.Queue.Bytes(), Name: "Support", Limit: 1,
			Hours: &centre.BusinessHours{Holidays: []*centre.Holiday{{Date: "1999-12-27", Name: "Bank holiday", Open: []*centre.Span{{From: 600, To: 720}}}}}})
		for i, chats := range []int{40, 400, 40, 40, 1, 40, 40, 40, 40} {
			p.answered(i+1, chats)
		}
		got := p.staffing(gatewaytest.Queue, protocol.Staffing{})
		p.expect(got, 40, 17)
		want := []protocol.LeftOutDay{{Date: "1999-12-27", Reason: "holiday", Name: "Bank holiday"}, {Date: "1999-12-30", Reason: "unusual_chats", Arrivals: 400, Usual: 40}}
		if !slices.Equal(got.LeftOut, want) {
			t.Errorf("left out: %+v", got.LeftOut)
		}
	})
}

// 10:00 in the centre's zone is 23:00 of the day before in that of the queue.
func TestStaffingLeavesOutAHolidayInTheZoneOfItsQueue(t *testing.T) {
	runPlanner(t, func(t *testing.T, p *planner) {
		p.putQueue(&centre.Queue{Id: gatewaytest.Queue.Bytes(), Name: "Support", Limit: 1, Hours: &centre.BusinessHours{Zone: "Pacific/Pago_Pago",
			Holidays: []*centre.Holiday{{Date: "1999-12-29", Open: []*centre.Span{{From: 22 * 60, To: 24*60 - 1}}}}}})
		for i, chats := range []int{40, 25, 40} {
			p.answered(i+1, chats)
		}
		p.expect(p.staffing(gatewaytest.Queue, protocol.Staffing{}), 40, 17)
	})
}

func TestStaffingOfAnImportThatEndedTwoWeeksAgo(t *testing.T) {
	runPlanner(t, func(t *testing.T, p *planner) {
		for day := range 14 {
			p.answered(14+day, 40)
		}
		p.answered(1, 1) // somebody tries the product
		got := p.staffing(gatewaytest.Queue, protocol.Staffing{})
		p.expect(got, 40, 17)
		if until := time.UnixMilli(got.HistoryUntil - 1).UTC().Format(time.DateOnly); got.HistoryDays != 14 || until != "1999-12-18" || len(got.LeftOut) > 0 {
			t.Errorf("%d days until %s, without %+v", got.HistoryDays, until, got.LeftOut)
		}
		if b := got.Backtest; b == nil || *b != (protocol.Backtest{Weeks: 1, InRange: 1}) {
			t.Errorf("backtest: %+v", b)
		}
	})
}

func TestStaffingHasAnAgentWheneverTheQueueIsOpen(t *testing.T) {
	runPlanner(t, func(t *testing.T, p *planner) {
		p.putQueue(&centre.Queue{Id: gatewaytest.Queue.Bytes(), Name: "Support", Limit: 1, Hours: workingWeek()})
		p.answered(1, 1)
		for n, i := range p.staffing(gatewaytest.Queue, protocol.Staffing{}).Intervals {
			if open := n/48 < 5 && n%48 >= 18 && n%48 < 34; open != (i.Agents > 0) {
				t.Errorf("%v: %d agents", time.UnixMilli(i.From).UTC(), i.Agents)
			}
		}
	})
}

// workingWeek is open from Monday to Friday, from 9:00 to 17:00.
func workingWeek() *centre.BusinessHours {
	h := &centre.BusinessHours{Week: &centre.Week{}}
	for day := range int32(5) {
		h.Week.Open = append(h.Week.Open, &centre.Span{Day: day + 1, From: 9 * 60, To: 17 * 60})
	}
	return h
}

func TestStaffingOfThreeDaysWithEachParameter(t *testing.T) {
	runPlanner(t, func(t *testing.T, p *planner) {
		for day := range 3 {
			p.answered(1+day, 40)
		}
		plain := p.staffing(gatewaytest.Queue, protocol.Staffing{})
		p.expect(plain, 40, 17)
		if i := plain.Intervals[20]; plain.Backtest != nil || plain.HistoryDays != 3 || i.Scheduled != 17 || i.ArrivalsLow > 30 || i.ArrivalsHigh < 50 {
			t.Errorf("%d days, backtest %+v, %+v", plain.HistoryDays, plain.Backtest, i)
		}
		if i := p.staffing(gatewaytest.Queue, protocol.Staffing{Shrinkage: 0.3}).Intervals[20]; i.Agents != 17 || i.Scheduled != 24.29 {
			t.Errorf("with shrinkage: %+v", i)
		}
		p.expect(p.staffing(gatewaytest.Queue, protocol.Staffing{MaxOccupancy: 0.5}), 40, 27)
		p.expect(p.staffing(gatewaytest.Queue, protocol.Staffing{ExtraVolume: -0.25}), 30, 14)
	})
}

func TestStaffingSlowsAgentsOnlyWhereTheLimitDiffersFromThePast(t *testing.T) {
	runPlanner(t, func(t *testing.T, p *planner) {
		for range 4 { // Ana holds four chats for half an hour
			p.answered(1, 3)
		}
		p.add("ticket", 1, 3, inSupport, withAna)
		ask := protocol.Staffing{ExtraVolume: 9, Slowdown: 0.13}
		one := p.staffing(gatewaytest.Queue, ask)
		if without := p.staffing(gatewaytest.Queue, protocol.Staffing{ExtraVolume: 9}); one.PastConcurrency != 4 || without.PastConcurrency != 4 || one.Intervals[20].Agents > without.Intervals[20].Agents*4/5 {
			t.Errorf("one chat at a time after %v: %+v, and %+v without a slowdown", one.PastConcurrency, one.Intervals[20], without.Intervals[20])
		}
		p.putQueue(&centre.Queue{Id: gatewaytest.Queue.Bytes(), Name: "Support", Limit: 4})
		p.expect(p.staffing(gatewaytest.Queue, ask), 120, p.staffing(gatewaytest.Queue, protocol.Staffing{ExtraVolume: 9}).Intervals[20].Agents)
	})
}

func TestStaffingPlansTicketsOnOpenDays(t *testing.T) {
	runPlanner(t, func(t *testing.T, p *planner) {
		p.putQueue(&centre.Queue{Id: gatewaytest.Queue.Bytes(), Name: "Support", Hours: workingWeek()})
		for day := range 7 {
			p.add("ticket", 1+day, 6, inSupport)
		}
		got := p.staffing(gatewaytest.Queue, protocol.Staffing{TicketWorkMS: 600_000, Shrinkage: 0.5})
		var days []string
		for _, d := range got.Tickets {
			days = append(days, fmt.Sprint(d.Tickets, d.Hours, d.ScheduledHours))
		}
		if want := []string{"18 3 6", "6 1 2", "6 1 2", "6 1 2", "6 1 2", "0 0 0", "0 0 0"}; !slices.Equal(days, want) {
			t.Errorf("tickets, hours and scheduled hours: %q", days)
		}
		p.expect(got, 0, 0)
		if a := p.admin.Call("staffing", protocol.Staffing{Queue: id.Format(id.Queue, gatewaytest.Queue)}); a.Code() != protocol.NoHistory {
			t.Errorf("without the work on a ticket: %s", a.Code())
		}
	})
}

func TestStaffingAtClusterVersion4CountsAllChatsThatBegan(t *testing.T) {
	RunWith(t, gatewaytest.Options{Lists: true, ClusterVersion: 4}, func(t *testing.T, c *Centre) {
		p := newPlanner(c)
		p.answered(1, 10)
		p.add("live", 1, 30, withBot)
		p.expect(p.staffing(gatewaytest.Queue, protocol.Staffing{}), 40, 17)
	})
}
