package planning

// recentFactor is by how much the last seven days must differ from the model before it follows them.
const recentFactor = 1.15

// recentLevel returns the arrivals of the last seven days as a multiple of what a model expects of them.
//
// It returns 1 unless the difference is large, and all of these days but one show it. Following every
// difference copies the chance of one week into the next: see BenchmarkRealForecast.
func recentLevel(days []pastDay, m *model) float64 {
	var arrivals, expected float64
	var higher, lower int
	for _, d := range days[len(withoutLastWeek(days)):] {
		count, usual := d.total()*d.scale, d.covers((*profile)(&m[d.weekday()]))
		arrivals += count
		expected += usual
		switch {
		case d.coverage < minCoverage:
		case count > usual:
			higher++
		case count < usual:
			lower++
		}
	}
	agreeing, contrary := higher, lower
	if arrivals < expected {
		agreeing, contrary = lower, higher
	}
	if agreeing < changeDays-1 || contrary > 1 || differs(arrivals, expected, recentFactor, 2) == 0 {
		return 1
	}
	return arrivals / expected
}
