package centre

import (
	"cmp"
	"slices"
	"time"
	"unicode/utf8"

	"parley/engine/id"
)

// Hours are the business hours of a queue in its time zone (F53). The zero value is always open.
//
// A time belongs to the hours if the clocks of the zone show a time within a span. When the clocks change, a span is therefore an
// hour longer or shorter. A span belongs to the day on which it begins, also if it ends on the next one.
type Hours struct {
	set      *BusinessHours
	zone     *time.Location
	override *Override // nil = there was none
}

// Hours returns the business hours of a queue. zone finds a time zone by its name.
func (c *Config) Hours(queue id.ID, zone func(name string) *time.Location) Hours {
	q := c.Queue(queue)
	set := q.GetHours()
	if set == nil {
		return Hours{override: q.GetOverride()}
	}
	return Hours{set, zone(cmp.Or(set.Zone, c.Settings.GetZone())), q.Override}
}

// always reports whether the queue is never closed.
func (h Hours) always() bool { return h.set == nil && h.override == nil }

// At reports whether a queue is open or closed by hand at a time.
func (o *Override) At(t time.Time) bool {
	return o != nil && t.UnixMilli() >= o.Since && (o.Until == 0 || t.UnixMilli() < o.Until)
}

// OpenAt reports whether the queue is open.
func (h Hours) OpenAt(t time.Time) bool {
	open, _ := h.at(t)
	return open
}

// NextOpen returns the first time at which the queue is open, t or later. It is zero if the queue does not open within two years.
func (h Hours) NextOpen(t time.Time) time.Time { return h.next(t, true) }

// NextClosed returns the first time at which the queue is closed, t or later. It is zero if the queue does not close within two years.
func (h Hours) NextClosed(t time.Time) time.Time { return h.next(t, false) }

// NextChange returns the next time at which the queue opens or closes. It is zero if that does not happen within two years.
func (h Hours) NextChange(t time.Time) time.Time { return h.next(t, !h.OpenAt(t)) }

// NextBegin returns when the business hours begin next, whatever is set by hand. It is zero if they do not begin within two years, as
// those of a queue that is always open.
func (h Hours) NextBegin(t time.Time) time.Time {
	h = h.Regular()
	if t = h.NextClosed(t); t.IsZero() {
		return t
	}
	return h.NextOpen(t)
}

// Regular returns the hours without what is set by hand.
func (h Hours) Regular() Hours {
	h.override = nil
	return h
}

// OfReplies returns the hours that count for the replies of agents (F61). A queue that is closed by hand gets no new customers, but those
// whom an agent has still wait for an answer.
func (h Hours) OfReplies() Hours {
	if !h.override.GetOpen() {
		h.override = nil
	}
	return h
}

func (h Hours) next(t time.Time, want bool) time.Time {
	for end := h.repeats(t); t.Before(end); {
		open, until := h.at(t)
		if open == want {
			return t.UTC()
		}
		t = until
	}
	return time.Time{}
}

// Between returns how long the queue is open between two times.
func (h Hours) Between(from, to time.Time) (sum time.Duration) {
	if h.always() {
		return max(0, to.Sub(from))
	}
	for from.Before(to) {
		open, until := h.at(from)
		if until.After(to) {
			until = to
		}
		if open {
			sum += until.Sub(from)
		}
		from = until
	}
	return sum
}

// After returns when the queue will have been open for d since a time: Between of the two is d. It is zero if that takes longer than two
// years, or if the queue is closed for a quarter of a year.
func (h Hours) After(from time.Time, d time.Duration) time.Time {
	if h.always() {
		return from.Add(d)
	}
	const maxClosed = 92 * 24 * time.Hour
	for end, lastOpen := from.Add(maxAhead), from; from.Before(end) && from.Sub(lastOpen) < maxClosed; {
		open, until := h.at(from)
		if open {
			if d <= until.Sub(from) {
				return from.Add(d).UTC()
			}
			d, lastOpen = d-until.Sub(from), until
		}
		from = until
	}
	return time.Time{}
}

// maxAhead bounds how far next looks, which goes day by day: a holiday may be in the year 9999.
const maxAhead = 2 * 366 * 24 * time.Hour

// repeats returns a time by which every state that the hours can have within maxAhead has occurred: a week after the last holiday, and a
// day before and after it for spans that end on the next one.
func (h Hours) repeats(t time.Time) time.Time {
	const period = 9 * 24 * time.Hour
	if until := time.UnixMilli(h.override.GetUntil()); until.After(t) {
		t = until
	}
	if n := len(h.set.GetHolidays()); n > 0 {
		if last, err := time.Parse(time.DateOnly, h.set.Holidays[n-1].Date); err == nil && last.After(t) {
			return t.Add(min(last.Sub(t), maxAhead) + period)
		}
	}
	return t.Add(period)
}

const dayMinutes = 24 * 60

// at reports whether the queue is open at t, and a later time until which that does not change.
func (h Hours) at(t time.Time) (open bool, until time.Time) {
	if h.override.At(t) {
		if h.override.Until == 0 {
			return h.override.Open, t.Add(24 * time.Hour)
		}
		return h.override.Open, time.UnixMilli(h.override.Until)
	}
	open, until = h.regular(t)
	if since := time.UnixMilli(h.override.GetSince()); since.After(t) && since.Before(until) {
		until = since
	}
	return open, until
}

// regular is at without the override. It looks no further than the end of the day or the next change of the clocks: until then they
// advance evenly.
func (h Hours) regular(t time.Time) (open bool, until time.Time) {
	if h.set == nil {
		return true, t.Add(24 * time.Hour)
	}
	t = t.In(h.zone)
	year, month, day := t.Date()
	clock := time.Duration(t.Hour())*time.Hour + time.Duration(t.Minute())*time.Minute + time.Duration(t.Second())*time.Second + time.Duration(t.Nanosecond())
	end := 24 * time.Hour
	look := func(back int) {
		for _, s := range h.spans(time.Date(year, month, day-back, 0, 0, 0, 0, time.UTC)) {
			from, to := int(s.From), int(s.To)
			if to <= from {
				to += dayMinutes
			}
			begins, ends := time.Duration(from-back*dayMinutes)*time.Minute, time.Duration(to-back*dayMinutes)*time.Minute
			open = open || begins <= clock && clock < ends
			for _, change := range [...]time.Duration{begins, ends} {
				if change > clock {
					end = min(end, change)
				}
			}
		}
	}
	look(0)
	look(1)
	until = t.Add(end - clock)
	if _, change := t.ZoneBounds(); !change.IsZero() && change.Before(until) {
		until = change
	}
	return open, until
}

var wholeDay = []*Span{{To: dayMinutes}}

// spans returns the times at which the queue is open on a date, which is given as its midnight in UTC.
func (h Hours) spans(date time.Time) []*Span {
	if holiday := h.set.holiday(date.Format(time.DateOnly)); holiday != nil {
		return holiday.Open
	}
	if h.set.Week == nil {
		return wholeDay
	}
	var out []*Span
	for _, s := range h.set.Week.Open {
		if time.Weekday(s.Day) == date.Weekday() {
			out = append(out, s)
		}
	}
	return out
}

// holiday returns the holiday on a date, or nil if there is none.
func (h *BusinessHours) holiday(date string) *Holiday {
	i, found := slices.BinarySearchFunc(h.Holidays, date, func(one *Holiday, date string) int { return cmp.Compare(one.Date, date) })
	if !found {
		return nil
	}
	return h.Holidays[i]
}

// Limits of business hours.
const (
	maxHolidays = 1_000
	maxSpans    = 10 // on one day
	maxZone     = 64 // characters
)

// Valid reports whether a queue may have these hours. Whether the time zone exists is checked by the gateway, because the engine has no
// database of them.
func (h *BusinessHours) Valid() bool {
	if h == nil {
		return true
	}
	days := map[int32]int{}
	for _, s := range h.Week.GetOpen() {
		if days[s.Day]++; days[s.Day] > maxSpans || s.Day < 0 || s.Day > 6 || !s.valid() {
			return false
		}
	}
	last := ""
	for _, one := range h.Holidays {
		if _, err := time.Parse(time.DateOnly, one.Date); err != nil || one.Date <= last || len(one.Open) > maxSpans || utf8.RuneCountInString(one.Name) > maxName {
			return false
		}
		last = one.Date
		for _, s := range one.Open {
			if !s.valid() {
				return false
			}
		}
	}
	return len(h.Holidays) <= maxHolidays && len(h.Zone) <= maxZone
}

func (s *Span) valid() bool {
	return s.From >= 0 && s.From < dayMinutes && s.To >= 0 && s.To <= dayMinutes && s.From != s.To
}
