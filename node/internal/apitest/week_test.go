package apitest_test

import (
	"testing"
	"time"

	"parley/demo"
	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/internal/testlevel"
	"parley/internal/zone"
	"parley/node/nodetest"
)

// Pages stay open for a week in which the clocks change and Tuesday is a holiday. Each follows the hours of its queue, in that queue's zone.
func TestF53AWeekWithAHolidayAndAChangeOfTheClocks(t *testing.T) {
	testlevel.CI(t)
	queues := []struct {
		name, zone string
		inbox      id.ID
	}{{"Sales", "Europe/Berlin", demo.OpenInbox}, {"Support", "Europe/London", demo.ShopInbox}}
	for season, friday := range map[string]time.Time{"spring": time.Date(2000, 3, 24, 0, 0, 0, 0, time.UTC), "autumn": time.Date(2000, 10, 27, 0, 0, 0, 0, time.UTC)} {
		t.Run(season, func(t *testing.T) {
			if season == "autumn" {
				testlevel.Proof(t)
			}
			nodetest.Bubble(t, func(t *testing.T) {
				time.Sleep(time.Until(friday))
				h := &testCentre{t: t, pushServices: &pushServices{}, listener: gatewaytest.Listen()}
				h.start()
				defer h.stop()
				holiday, day := friday.AddDate(0, 0, 4), []string{"09:00-17:00"}
				for _, q := range queues {
					h.changeQueue(q.name, func(c *protocol.Queue) {
						c.Hours = &protocol.Hours{Zone: q.zone, Holidays: []protocol.Holiday{{Date: holiday.Format(time.DateOnly)}},
							Week: &protocol.Week{Mon: day, Tue: day, Wed: day, Thu: day, Fri: day, Sat: day, Sun: day}}
					})
				}
				for _, l := range h.clients {
					_ = l.ws.Close()
				}
				var pages []*wsClient
				var first []protocol.Availability
				for n, q := range queues {
					page, hello := h.visitor(q.inbox, byte(77+n))
					pages, first = append(pages, page), append(first, *hello.Availability)
				}
				// opens returns 0 while a queue is open, and otherwise when it opens.
				opens := func(in *time.Location) int64 {
					for now, d := time.Now().In(in), 0; ; d++ {
						from := time.Date(now.Year(), now.Month(), now.Day()+d, 9, 0, 0, 0, in)
						switch {
						case from.Day() == holiday.Day(), !now.Before(from.Add(8 * time.Hour)):
						case now.Before(from):
							return from.UnixMilli()
						default:
							return 0
						}
					}
				}
				for hour := range testlevel.RaceSize(10, 7*24) {
					h.pass(time.Until(friday.Add(time.Duration(hour+1)*time.Hour + 2*time.Second)))
					for n, q := range queues {
						got := pages[n].available()
						if got.State == "" {
							got = first[n]
						}
						if want := opens(zone.OrUTC(q.zone)); got.OpensAt != want {
							t.Fatalf("%s at %s: %+v, want opening at %d", q.name, time.Now().UTC(), got, want)
						}
					}
				}
			})
		})
	}
}
