package wire

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/gateway/protocol"
)

// days returns the fields of a week by day, from Sunday.
func days(w *protocol.Week) [7]*[]string {
	return [7]*[]string{&w.Sun, &w.Mon, &w.Tue, &w.Wed, &w.Thu, &w.Fri, &w.Sat}
}

func hoursOut(h *centre.BusinessHours) protocol.Hours {
	out := protocol.Hours{Zone: h.Zone}
	if h.Week != nil {
		out.Week = &protocol.Week{}
		all := days(out.Week)
		for _, s := range h.Week.Open {
			*all[s.Day] = append(*all[s.Day], spanOut(s))
		}
	}
	for _, d := range h.Holidays {
		holiday := protocol.Holiday{Date: d.Date, Name: d.Name}
		for _, s := range d.Open {
			holiday.Hours = append(holiday.Hours, spanOut(s))
		}
		out.Holidays = append(out.Holidays, holiday)
	}
	return out
}

// readHours converts business hours. Those that are always open are nil, as if there were none. It returns false for a text that is not
// a time; other limits are checked by the org entity.
func readHours(h protocol.Hours) (*centre.BusinessHours, bool) {
	if h.Week == nil && len(h.Holidays) == 0 {
		return nil, true
	}
	out, ok := &centre.BusinessHours{Zone: h.Zone}, true
	read := func(day int, texts []string) (spans []*centre.Span) {
		for _, text := range texts {
			s, valid := readSpan(text)
			ok = ok && valid
			s.Day = int32(day)
			spans = append(spans, s)
		}
		return spans
	}
	if h.Week != nil {
		out.Week = &centre.Week{}
		for day, texts := range days(h.Week) {
			out.Week.Open = append(out.Week.Open, read(day, *texts)...)
		}
	}
	for _, d := range h.Holidays {
		out.Holidays = append(out.Holidays, &centre.Holiday{Date: d.Date, Name: d.Name, Open: read(0, d.Hours)})
	}
	slices.SortStableFunc(out.Holidays, func(a, b *centre.Holiday) int { return cmp.Compare(a.Date, b.Date) })
	return out, ok
}

func spanOut(s *centre.Span) string {
	return fmt.Sprintf("%02d:%02d-%02d:%02d", s.From/60, s.From%60, s.To/60, s.To%60)
}

// readSpan reads a text such as 09:00-17:30. 24:00 is the end of the day.
func readSpan(text string) (*centre.Span, bool) {
	if len(text) != len("09:00-17:30") || text[5] != '-' {
		return &centre.Span{}, false
	}
	from, ok := minutes(text[:5])
	to, valid := minutes(text[6:])
	return &centre.Span{From: from, To: to}, ok && valid
}

func minutes(text string) (int32, bool) {
	if text == "24:00" {
		return 24 * 60, true
	}
	t, err := time.Parse("15:04", text)
	return int32(t.Hour()*60 + t.Minute()), err == nil
}
