package articlebench

import (
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
)

// column is the names that a column may have in the header, the usual one first.
type column []string

// row is a row of a table that is not empty.
type row struct {
	line  int
	cells []string // one for each column that was asked for, without spaces around it
}

// readTable reads CSV as spreadsheets save it, by the rules of the console's imports (web/console/files/readCsv.ts): the header is the
// first row that names the first columns, of which so many are required, whatever separates its cells. Other columns are ignored.
func readTable(text string, columns []column, required int) ([]row, error) {
	for _, separator := range ",;\t|" {
		r := csv.NewReader(strings.NewReader(text))
		r.Comma, r.FieldsPerRecord, r.TrimLeadingSpace = separator, -1, separator != '\t'
		for {
			header, err := r.Read()
			if errors.Is(err, io.EOF) {
				break
			}
			if at := positions(header, columns); err == nil && !slices.Contains(at[:required], none) {
				return readRows(r, header, at)
			}
		}
	}
	return nil, fmt.Errorf("the header is missing: a row above the others must name the columns %q and %q", columns[0][0], columns[1][0])
}

// positions returns where a header has each column, or none.
func positions(header []string, columns []column) []int {
	at := slices.Repeat([]int{none}, len(columns))
	for i, names := range columns {
		for _, name := range names {
			if at[i] == none {
				at[i] = slices.IndexFunc(header, func(cell string) bool { return fold(strings.ReplaceAll(cell, "_", " ")) == name })
			}
		}
	}
	return at
}

func readRows(r *csv.Reader, header []string, at []int) (rows []row, _ error) {
	header = filled(header)
	for {
		cells, err := r.Read()
		if bad, is := errors.AsType[*csv.ParseError](err); is {
			return nil, fmt.Errorf("line %d has a quotation mark that is not closed, or one within a cell; put the cell in quotation marks, and double those in it", bad.StartLine)
		} else if err != nil { // the end
			return rows, nil
		}
		line, _ := r.FieldPos(0)
		if cells = filled(cells); len(cells) > len(header) {
			return nil, fmt.Errorf("line %d has more cells than the header; put a cell that contains %q in quotation marks", line, r.Comma)
		}
		if len(cells) == 0 || slices.Equal(cells, header) || cells[0] == "```" { // joined files repeat their header, and Markdown has a fence
			continue
		}
		one := row{line, make([]string, len(at))}
		for i, position := range at {
			if position != none && position < len(cells) {
				one.cells[i] = cells[position]
			}
		}
		rows = append(rows, one)
	}
}

// filled trims the cells, and returns them without the empty ones at the end.
func filled(cells []string) []string {
	end := 0
	for i := range cells {
		if cells[i] = strings.TrimSpace(cells[i]); cells[i] != "" {
			end = i + 1
		}
	}
	return cells[:end]
}
