package help

// shelf is the order in which the pages are offered, by who reads them. A page of docs/ that is named nowhere here stands in
// the last group; a name without a page is a mistake that New reports.
var shelf = []struct {
	Group string
	Names []string
}{
	{"Start", []string{"index", "tour"}},
	{"Your site", []string{"install", "page-api", "api"}},
	{"Your people", []string{"agents", "supervisors", "administration", "automation", "simulation", "privacy"}},
	{"Running it", []string{"operations", "cluster", "configuration", "troubleshooting"}},
	{"Reference", []string{"rules", "architecture", "benchmarks"}},
}
