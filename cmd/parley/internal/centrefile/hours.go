package centrefile

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"parley/internal/zone"
)

// The values of business hours are checked here, because the server's refusal does not say which of them is wrong.

var span = regexp.MustCompile(`^(\d\d?)[:.]([0-5]\d)[\s\p{Zs}]*\p{Pd}[\s\p{Zs}]*(\d\d?)[:.]([0-5]\d)$`)

// normalizeSpan reads times such as 09:00-17:00, 9:00 - 17:00 and 9.00–17.00.
func normalizeSpan(text string) (normal, want string) {
	const day, example = 24 * 60, `a time such as "09:00-17:00"`
	m := span.FindStringSubmatch(strings.TrimSpace(text))
	if m == nil {
		return "", example
	}
	minutes := func(hour, minute string) int {
		h, _ := strconv.Atoi(hour) // both are digits
		m, _ := strconv.Atoi(minute)
		return h*60 + m
	}
	switch from, to := minutes(m[1], m[2]), minutes(m[3], m[4]); {
	case from >= day, to > day, from == to:
		return "", example
	case to < from && from < 13*60 && len(m[3]) == 1: // 9:00-5:00 could end in the afternoon, or on the next morning
		return "", example + " on the 24-hour clock"
	}
	return fmt.Sprintf("%02s:%s-%02s:%s", m[1], m[2], m[3], m[4]), ""
}

func normalizeDate(text string) (normal, want string) {
	date, err := time.Parse("2006-1-2", text)
	if err != nil {
		return "", "a date such as 2026-12-24"
	}
	return date.Format(time.DateOnly), ""
}

func normalizeZone(text string) (normal, want string) {
	if _, err := zone.Find(text); err != nil {
		return "", "a name such as Europe/Berlin"
	}
	return text, ""
}
