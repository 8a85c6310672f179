package centrefile

import (
	"math"
	"regexp"
	"strconv"
	"strings"

	"parley/engine/centre"
)

// The words for the value -1 of a duration.
const (
	off         = "off"
	immediately = "immediately"
)

// units are those of durations in milliseconds, the largest first. An export has the first name.
var units = []struct {
	ms    int64
	names string
}{{86_400_000, "d day days"}, {3_600_000, "h hr hour hours"}, {60_000, "m min mins minute minutes"}, {1000, "s sec secs second seconds"}, {1, "ms"}}

var durationPart = regexp.MustCompile(`^(\d{1,9}(?:\.\d+)?)[\s\p{Zs}]*([a-z]+)\s*`)

// parseDuration reads texts such as 30s, 1h30m, 1.5 h and 4 days, and returns milliseconds.
func (s *shape) parseDuration(text string) (ms int64, ok bool) {
	text = strings.ToLower(text)
	if word := s.minusOne(); word != "" && text == word {
		return centre.Off, true
	}
	for text != "" {
		m := durationPart.FindStringSubmatch(text)
		if m == nil {
			return 0, false
		}
		n, _ := strconv.ParseFloat(m[1], 64)
		ok = false
		for _, u := range units {
			if strings.Contains(" "+u.names+" ", " "+m[2]+" ") {
				ms, ok = ms+int64(math.Round(n*float64(u.ms))), true
			}
		}
		if !ok {
			return 0, false
		}
		text = text[len(m[0]):]
	}
	if ms == 0 && s.minusOne() == immediately { // 0 would be the default
		return centre.Immediately, ok
	}
	return ms, ok
}

// formatDuration writes a duration in the largest unit without a remainder.
func (s *shape) formatDuration(ms int64) string {
	for _, u := range units {
		if name, _, _ := strings.Cut(u.names, " "); ms > 0 && ms%u.ms == 0 {
			return strconv.FormatInt(ms/u.ms, 10) + name
		}
	}
	return s.minusOne()
}

// minusOne returns the word for the value -1, or "" if the duration cannot have it.
func (s *shape) minusOne() string {
	switch {
	case s.setting == nil:
	case s.setting.CanBeOff:
		return off
	case s.setting.Immediate:
		return immediately
	}
	return ""
}
