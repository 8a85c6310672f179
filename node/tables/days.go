package tables

import (
	"time"

	"parley/gateway/protocol"
)

// dayOf returns the date of a time in Unix milliseconds.
func dayOf(at int64, zone *time.Location) string {
	return time.UnixMilli(at).In(zone).Format(time.DateOnly)
}

// startOfDay returns the first moment of the day that is some days after that of t.
func startOfDay(t time.Time, later int) time.Time {
	year, month, day := t.Date()
	wanted := time.Date(year, month, day+later, 12, 0, 0, 0, time.UTC).Day()
	start := time.Date(year, month, day+later, 0, 0, 0, 0, t.Location())
	switch {
	case start.Day() != wanted: // the clocks have skipped midnight
		return start.Add(time.Hour)
	case start.Add(-time.Hour).Day() == wanted: // they have gone back to midnight
		return start.Add(-time.Hour)
	}
	return start
}

// splitByDay divides a state at each midnight.
func splitByDay(s protocol.TableState, zone *time.Location) (parts []protocol.TableState) {
	for s.From < s.Until {
		part := s
		end := startOfDay(time.UnixMilli(s.From).In(zone), 1).UnixMilli()
		if end > s.From { // not so before a day that the zone has left out
			part.Until = min(s.Until, end)
		}
		parts = append(parts, part)
		s.From = part.Until
	}
	return parts
}
