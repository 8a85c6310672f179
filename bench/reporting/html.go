package reporting

import (
	"cmp"
	_ "embed"
	"encoding/json"
	"fmt"
	"html/template"
	"io"
	"maps"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"parley/bench/measure"
)

//go:embed report.html
var reportHTML string

var reportPage = template.Must(template.New("").Funcs(template.FuncMap{"colour": colour}).Parse(reportHTML))

// colour returns the number of the colour for a line of a plot.
func colour(line int) int { return line % 6 }

// page is what the template shows.
type page struct {
	Scenario  string
	Verdict   *Verdict // nil: the scenario has no thresholds
	Heading   string   // the first line of the summary, which is too long for it
	Summary   string
	Prose     []string // paragraphs in place of the summary, which then stands for the figures
	Charts    []chart
	Latencies []latencyRow
	Plots     []Plot
	Figures   [][2]string
	numbers   []figure
}

type figure struct {
	name  string
	value float64
}

type latencyRow struct {
	Name string
	Bars []bar
}

type bar struct {
	Name, Value string
	Percent     float64 // of the width
}

// chart is a group of figures with one linear scale.
type chart struct {
	Title   string
	Limited bool
	Bars    []bar
}

// charted are the figures that are shown as charts. The group in a name labels the bar.
var charted = []struct {
	title, unit string
	names       *regexp.Regexp
	limit       float64 // marked in the middle of the scale; 0 = the scale ends at the largest figure
}{
	{fmt.Sprintf("p99 of an acknowledgement; the line is at %d ms", measure.AckLimit), "ms", regexp.MustCompile(`^steps\.([^.]+)\.ack_p99_ms$`), measure.AckLimit},
	{fmt.Sprintf("p99 of an offer; the line is at %d ms", measure.OfferLimit), "ms", regexp.MustCompile(`^steps\.([^.]+)\.offer_p99_ms$`), measure.OfferLimit},
	{"CPU of the server, of one core", "%", regexp.MustCompile(`^steps\.([^.]+)\.server_cpu_percent$`), 0},
	{"Against the reference relay", "×", regexp.MustCompile(`^(\w+)_of_floor$`), 0},
	{"Messages a second", "", regexp.MustCompile(`^servers\.(.+)\.rate_per_s$`), 0},
	{"CPU time for each message", "µs", regexp.MustCompile(`^servers\.(.+)\.server_cpu_us_per_message$`), 0},
	{"Capacity, compared with the smallest cluster", "×", regexp.MustCompile(`^clusters\.(.+)\.growth$`), 0},
	{"CPU time for a message on the busiest node", "µs", regexp.MustCompile(`^clusters\.(.+)\.busiest_cpu_us$`), 0},
	{"CPU of each node, of one core", "%", regexp.MustCompile(`^nodes\.(.+)\.cpu_percent$`), 0},
	{"What uses the CPU", "%", regexp.MustCompile(`^cpu_shares\.(.+)\.percent$`), 0},
	{"Memory for each", "bytes", regexp.MustCompile(`^per_(\w+\.\w+)_bytes$`), 0},
}

// WriteHTML writes a report as a page that needs no other file. The page follows from the report's JSON: quantiles and the charted figures
// are bars, a trend and lists of numbers are lines, and all else is a table.
func WriteHTML(w io.Writer, report interface{ Write(io.Writer) }) error {
	data, err := json.Marshal(report)
	if err != nil {
		return err
	}
	var fields map[string]any
	if err := json.Unmarshal(data, &fields); err != nil {
		return err
	}
	var summary strings.Builder
	report.Write(&summary)
	p := &page{Scenario: fmt.Sprint(fields["scenario"])}
	p.Heading, p.Summary, _ = strings.Cut(summary.String(), "\n")
	if r, ok := report.(interface{ Judge() Verdict }); ok {
		p.Verdict, p.Summary = new(r.Judge()), summary.String()
		fields = nil
	}
	if r, ok := report.(interface{ Explain() []string }); ok {
		p.Prose = r.Explain()
	}
	if r, ok := report.(interface{ Plots() []Plot }); ok {
		p.Plots = r.Plots()
		delete(fields, "trend")
	}
	p.add("", fields)
	p.addCharts()
	return reportPage.Execute(w, p)
}

func (p *page) add(name string, value any) {
	below := func(key string) string { return strings.TrimPrefix(name+"."+key, ".") }
	switch v := value.(type) {
	case map[string]any:
		if _, quantiles := v["p50"]; quantiles {
			p.addLatency(name, v)
			return
		}
		for _, key := range slices.Sorted(maps.Keys(v)) {
			p.add(below(key), v[key])
		}
	case []any:
		if strings.HasSuffix(name, "rounds") || p.addEachSecond(name, v) { // the summary has the range of the rounds
			return
		}
		for i, item := range v {
			object, _ := item.(map[string]any)
			if own, named := cmp.Or(object["name"], object["of"]).(string); named {
				p.add(below(own), item)
			} else if name == "steps" {
				p.add(below(fmt.Sprintf("%.0f conversations", object["conversations"])), item)
			} else {
				p.add(below(strconv.Itoa(i)), item)
			}
		}
	case float64:
		p.Figures = append(p.Figures, [2]string{name, number(v)})
		p.numbers = append(p.numbers, figure{name, v})
	default:
		p.Figures = append(p.Figures, [2]string{name, fmt.Sprint(v)})
	}
}

// addCharts adds the charts for which the report has figures.
func (p *page) addCharts() {
	for _, c := range charted {
		var bars []bar
		most := 0.0
		for _, f := range p.numbers {
			if m := c.names.FindStringSubmatch(f.name); m != nil && f.value > 0 {
				label := strings.NewReplacer("_", " ", ".", ": ").Replace(m[1])
				if strings.HasPrefix(f.name, "servers.") { // a name, which may have a version
					label = m[1]
				}
				bars, most = append(bars, bar{label, number(f.value) + " " + c.unit, f.value}), max(most, f.value)
			}
		}
		for i := range bars {
			bars[i].Percent = min(100, 100*bars[i].Percent/cmp.Or(2*c.limit, most))
		}
		if len(bars) > 0 {
			p.Charts = append(p.Charts, chart{c.title, c.limit > 0, bars})
		}
	}
}

// addLatency adds bars on a logarithmic scale from 0.1 ms to 10 s.
func (p *page) addLatency(name string, quantiles map[string]any) {
	row := latencyRow{Name: name}
	for _, q := range [...][2]string{{"p50", "p50"}, {"p99", "p99"}, {"p999", "p99.9"}} {
		if ms, _ := quantiles[q[0]].(float64); ms > 0 {
			row.Bars = append(row.Bars, bar{q[1], number(ms), min(100, max(1, 20*(math.Log10(ms)+1)))})
		}
	}
	if len(row.Bars) > 0 {
		p.Latencies = append(p.Latencies, row)
	}
}

// addEachSecond reports whether the values are numbers, and adds their line.
func (p *page) addEachSecond(name string, values []any) bool {
	var points []Point
	for i, v := range values {
		n, ok := v.(float64)
		if !ok {
			return false
		}
		points = append(points, Point{X: float64(i), Value: n}, Point{X: float64(i + 1), Value: n})
	}
	p.Plots = append(p.Plots, Plot{Title: strings.ReplaceAll(name, "_", " "), Lines: []Line{{Points: points}}})
	return true
}

// number has two decimals, and below 1 three digits.
func number(v float64) string {
	if math.Abs(v) < 1 {
		return strconv.FormatFloat(v, 'g', 3, 64)
	}
	return strconv.FormatFloat(math.Round(v*100)/100, 'f', -1, 64)
}
