package report

import (
	"sort"
	"time"
)

// MaxRows is the largest number of rows in an answer that is not paged, so that it fits into the buffer of a session.
const MaxRows = 1_000

// MaxGroups is the largest number of rows in a report that is paged.
const MaxGroups = 20_000

// ColumnsSince is the cluster version from which all nodes know attributes, repeat contacts and MaxGroups.
const ColumnsSince = 6

// RowLimit returns the number of rows above which nobody needs the answer to the query.
func (x *Query) RowLimit() int { return min(max(int(x.MaxRows), MaxRows), MaxGroups) }

// maxHours bounds the intervals of a report by hour of the day, which has few rows: ten years, and some days.
const maxHours = 88_000

// intervalEnds return the end of the interval that contains t in a time zone: the start of the next one.
var intervalEnds = map[string]func(t time.Time, zone *time.Location) time.Time{
	"15m":  func(t time.Time, zone *time.Location) time.Time { return nextClock(t, zone, 15*time.Minute) },
	"30m":  func(t time.Time, zone *time.Location) time.Time { return nextClock(t, zone, 30*time.Minute) },
	"hour": func(t time.Time, zone *time.Location) time.Time { return nextClock(t, zone, time.Hour) },
	"day": func(t time.Time, zone *time.Location) time.Time {
		y, m, d := t.In(zone).Date()
		return midnight(y, m, d+1, zone)
	},
	"week": func(t time.Time, zone *time.Location) time.Time {
		y, m, d := t.In(zone).Date()
		return midnight(y, m, d+7-int(t.In(zone).Weekday()+6)%7, zone)
	},
	"month": func(t time.Time, zone *time.Location) time.Time {
		y, m, _ := t.In(zone).Date()
		return midnight(y, m+1, 1, zone)
	},
}

// HasInterval reports whether the name is that of an interval, or empty: then there is one interval.
func HasInterval(name string) bool { return name == "" || intervalEnds[name] != nil }

// End returns the end of the interval that begins at a time.
func (x *Query) End(from int64) int64 {
	if len(x.Hours) > 0 {
		return x.Bounds[len(x.Bounds)-1]
	}
	n := sort.Search(len(x.Bounds)-1, func(i int) bool { return x.Bounds[i] > from })
	return x.Bounds[n]
}

// nextClock returns when the clock next shows a multiple of the step. Where the clocks change by less than a step, the interval is shorter.
func nextClock(t time.Time, zone *time.Location, step time.Duration) time.Time {
	t = t.In(zone)
	into := time.Duration(t.Minute())*time.Minute + time.Duration(t.Second())*time.Second + time.Duration(t.Nanosecond())
	next := t.Add(step - into%step)
	if _, change := t.ZoneBounds(); !change.IsZero() && change.After(t) && change.Before(next) {
		return change
	}
	return next
}

// DayStart returns when the day that contains t has begun in a time zone.
func DayStart(t time.Time, zone *time.Location) time.Time {
	y, m, d := t.In(zone).Date()
	return midnight(y, m, d, zone)
}

// midnight returns when a date begins. The clocks may skip its midnight, or show it twice.
func midnight(y int, m time.Month, d int, zone *time.Location) time.Time {
	date := time.Date(y, m, d, 0, 0, 0, 0, time.UTC)
	from := date.Add(-26 * time.Hour)
	minutes := sort.Search(52*60, func(n int) bool {
		y, m, d := from.Add(time.Duration(n) * time.Minute).In(zone).Date()
		return !time.Date(y, m, d, 0, 0, 0, 0, time.UTC).Before(date)
	})
	return from.Add(time.Duration(minutes) * time.Minute)
}

// Bounds returns the start of each interval between two times, and the end. The first and the last interval are shorter if the times are
// not bounds themselves. Of more than MaxRows intervals it returns only their number, which is estimated from the first ones.
func Bounds(since, until time.Time, name string, zone *time.Location) (bounds []int64, intervals int) {
	next := intervalEnds[name]
	if next == nil {
		return []int64{since.UnixMilli(), until.UnixMilli()}, 1
	}
	return split(since, until, next, zone, MaxRows)
}

func split(since, until time.Time, next func(time.Time, *time.Location) time.Time, zone *time.Location, most int) (bounds []int64, intervals int) {
	for t := since; t.Before(until); t = next(t, zone) {
		if len(bounds) == most {
			each := max(1, (t.UnixMilli()-bounds[1])/int64(most-1)) // the first one may be shorter
			return nil, most + int(max(1, (until.UnixMilli()-t.UnixMilli()-1)/each+1))
		}
		bounds = append(bounds, t.UnixMilli())
	}
	return append(bounds, until.UnixMilli()), len(bounds)
}

// Hours returns the bounds of the hours between two times, and which hour of the day each of them is. Of more than ten years it returns
// nothing.
func Hours(since, until time.Time, zone *time.Location) (bounds []int64, hours []uint32) {
	bounds, n := split(since, until, intervalEnds["hour"], zone, maxHours)
	for i := range bounds[:min(n, max(len(bounds)-1, 0))] {
		hours = append(hours, uint32(time.UnixMilli(bounds[i]).In(zone).Hour()))
	}
	return bounds, hours
}
