package reporting

import (
	"fmt"
	"math"
	"strings"
)

// Plot is a chart of figures, by default over time. Both axes begin at 0.
type Plot struct {
	Title, Note string
	Unit        string // of the horizontal axis; empty: seconds
	Lines       []Line
	Limit       float64   // drawn as a horizontal line; 0 = none
	Marks       []float64 // seconds that are drawn as vertical lines
}

// Line is one figure of a plot. The name is for the legend, and may be empty.
type Line struct {
	Name   string
	Points []Point
}

// Point is a value at a second, or at another unit of its plot.
type Point struct {
	X, Value   float64
	AfterBreak bool // no line leads here from the previous point
}

// drawing is a plot in a box of 100 by 100.
type drawing struct {
	Paths                  []string
	Top, Middle, Half, End string // labels of the axes
	Limit                  string // empty: it is outside of the box
	Marks                  []string
	Points                 string // a path of dots, if the plot is not over time
}

// Draw returns nil for a plot without a line.
func (p Plot) Draw() *drawing {
	var most, end float64
	for _, line := range p.Lines {
		if len(line.Points) < 2 {
			continue
		}
		for _, at := range line.Points {
			most, end = max(most, at.Value), max(end, at.X)
		}
	}
	if end == 0 {
		return nil
	}
	if p.Limit < 5*most { // a limit far above would flatten the lines
		most = max(most, p.Limit)
	}
	most = max(most, 1)
	step := math.Pow(10, math.Floor(math.Log10(most)))
	top := math.Ceil(most/step) * step
	d := &drawing{Top: number(top), Middle: number(top / 2), Half: number(end/2) + " s", End: number(end) + " s"}
	if p.Unit != "" {
		d.Half, d.End = number(end/2), number(end)+" "+p.Unit
	} else if end > 10*60 {
		d.Half, d.End = fmt.Sprintf("%.3g min", end/120), fmt.Sprintf("%.0f min", end/60)
	}
	if p.Limit > 0 && p.Limit <= top {
		d.Limit = fmt.Sprintf("%.2f", 100-100*p.Limit/top)
	}
	for _, mark := range p.Marks {
		d.Marks = append(d.Marks, fmt.Sprintf("%.2f", 100*min(1, mark/end)))
	}
	for _, line := range p.Lines {
		var path strings.Builder
		for i, at := range line.Points {
			place := fmt.Sprintf("%.2f %.2f", 100*at.X/end, 100-100*at.Value/top)
			if i == 0 || at.AfterBreak {
				path.WriteString("M" + place + "h0") // a point that stands alone is a dot
			} else {
				path.WriteString("L" + place)
			}
			if p.Unit != "" {
				d.Points += "M" + place + "h0"
			}
		}
		d.Paths = append(d.Paths, path.String())
	}
	return d
}
