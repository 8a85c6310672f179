//go:build linux

package main

import (
	"bytes"
	"embed"
	"encoding/json"
	"fmt"
	"math"
	"os"
	"slices"
	"strconv"
	"strings"
	"text/template"
)

const (
	pageFile   = "docs/reference/performance.md"
	chartFile  = "docs/pictures/performance.svg"
	sizingFile = "docs/operate/sizing.md"
	readmeFile = "README.md"

	beginMark, endMark = "<!-- figures -->\n", "<!-- /figures -->\n"
)

// markedFiles are written only between the marks.
var markedFiles = []string{readmeFile, sizingFile}

//go:embed *.tmpl
var templateFiles embed.FS

var templates = template.Must(template.New("").Funcs(template.FuncMap{
	"number": number,
	"count":  count,
	"whole":  func(n int) string { return rounded(float64(n), 3) },
	"ms":     milliseconds,
	"MB":     func(bytes float64) string { return number(bytes/1e6) + " MB" },
}).ParseFS(templateFiles, "*.tmpl"))

// number rounds to two significant digits, because no figure is more exact, and separates thousands.
func number(x float64) string { return rounded(x, 2) }

// allDigits is more digits than any number of agents has.
const allDigits = 9

// count formats a number that was chosen and not measured.
func count(n int) string { return rounded(float64(n), allDigits) }

func rounded(x float64, digits int) string {
	x, _ = strconv.ParseFloat(fmt.Sprintf("%.*g", digits, x), 64)
	text := strconv.FormatFloat(x, 'f', -1, 64)
	for i := len(text) - 3; x >= 1000 && i > 0; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return text
}

func milliseconds(ms float64) string {
	if ms >= 1000 {
		return number(ms/1000) + " s"
	}
	return number(ms) + " ms"
}

// chart has a heading and a bar for each centre, for each of its figures. Lengths are in pixels.
type chart struct {
	Height int
	Rows   []chartRow
}

type chartRow struct {
	Y, Width     int
	Label, Value string // a heading has no value
	Overloaded   bool
}

func (d details) Chart() (c chart) {
	const rowHeight, longestBar = 24, 170
	add := func(row chartRow) {
		row.Y = c.Height
		c.Rows, c.Height = append(c.Rows, row), c.Height+rowHeight
	}
	panel := func(heading string, value func(load) float64) {
		add(chartRow{Label: heading})
		most := math.SmallestNonzeroFloat64
		for _, ce := range d.Centres {
			most = max(most, value(ce))
		}
		for _, ce := range d.Centres {
			row := chartRow{Label: ce.Name(), Value: number(value(ce)), Width: int(math.Ceil(value(ce) / most * longestBar)), Overloaded: ce.Overloaded()}
			if ce.Error != "" {
				row.Value = "failed"
			}
			add(row)
		}
		c.Height += rowHeight / 2
	}
	panel("Cores in use", func(ce load) float64 { return ce.Cores })
	panel("Seconds until all consoles are back after a kill", func(ce load) float64 { return ce.ResumeSeconds })
	return c
}

// split returns the text of a file before and after its figures.
func split(file string) (before, after string, err error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return "", "", err
	}
	before, rest, _ := strings.Cut(string(text), beginMark)
	_, after, found := strings.Cut(rest, endMark)
	if !found {
		return "", "", fmt.Errorf("%s lacks the lines %q and %q", file, beginMark, endMark)
	}
	return before + beginMark, endMark + after, nil
}

// render returns the text of each file that has figures.
func (r *results) render() (map[string][]byte, error) {
	stored, err := json.MarshalIndent(r, "", "  ")
	if err != nil {
		return nil, err
	}
	files := map[string][]byte{resultsFile: append(stored, '\n')}
	for file, name := range map[string]string{
		chartFile: "chart.tmpl", pageFile: "page.tmpl", readmeFile: "readme.tmpl", sizingFile: "sizing.tmpl",
	} {
		var before, after string
		if slices.Contains(markedFiles, file) {
			if before, after, err = split(file); err != nil {
				return nil, err
			}
		}
		text := bytes.NewBufferString(before)
		if err := templates.ExecuteTemplate(text, name, r); err != nil {
			return nil, err
		}
		files[file] = append(text.Bytes(), after...)
	}
	return files, nil
}

func (r *results) write() error {
	files, err := r.render()
	if err != nil {
		return err
	}
	for file, text := range files {
		if err := os.WriteFile(file, text, 0o644); err != nil {
			return err
		}
	}
	return nil
}
