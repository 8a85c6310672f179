package tables

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// csvFormat is RFC 4180 in UTF-8, with a header. An empty cell is null.
type csvFormat struct{}

const csvTime = "2006-01-02T15:04:05.000Z07:00"

// A spreadsheet can begin a cell at the start of a text. One that expects semicolons ignores our quotes, and also
// begins one after these separators. A formula there gets an apostrophe, and so does an apostrophe, so that the text
// can be read back.
var (
	formulaStart = regexp.MustCompile(`(^|[;\t\r\n])([" ]*[=+\-@]|')`)
	escapedStart = regexp.MustCompile(`(^|[;\t\r\n])'`)
)

func (csvFormat) encode(columns []column, all rows) ([]byte, error) {
	var out bytes.Buffer
	w := csv.NewWriter(&out)
	cells := make([]string, len(columns))
	for n, c := range columns {
		cells[n] = c.name
	}
	_ = w.Write(cells) // Error reports it
	for one, err := range all {
		if err != nil {
			return nil, err
		}
		for n, c := range columns {
			cells[n] = formatCell(c.dataType, one[n])
		}
		_ = w.Write(cells)
	}
	w.Flush()
	return out.Bytes(), w.Error()
}

func formatCell(t dataType, value any) string {
	switch {
	case t == list:
		texts, _ := value.([]string)
		var out strings.Builder
		e := json.NewEncoder(&out)
		e.SetEscapeHTML(false)
		_ = e.Encode(append([]string{}, texts...)) // strings have no error
		return strings.ReplaceAll(strings.TrimSuffix(out.String(), "\n"), ";", `\u003b`)
	case value == nil:
		return ""
	case t == text:
		return formulaStart.ReplaceAllString(value.(string), "$1'$2")
	case t == number:
		return strconv.FormatFloat(value.(float64), 'f', -1, 64)
	case t == timestamp:
		return time.UnixMilli(value.(int64)).UTC().Format(csvTime)
	case t == date:
		return time.Unix(value.(int64)*secondsPerDay, 0).UTC().Format(time.DateOnly)
	}
	return fmt.Sprint(value)
}

func (csvFormat) decode(columns []column, data []byte) rows {
	return func(yield func(row, error) bool) {
		r := csv.NewReader(bytes.NewReader(data))
		header, err := r.Read()
		if err != nil {
			yield(nil, err)
			return
		}
		positions := make([]int, len(columns))
		for n, c := range columns {
			positions[n] = slices.Index(header, c.name)
		}
		for {
			cells, err := r.Read()
			if errors.Is(err, io.EOF) {
				return
			}
			one := make(row, len(columns))
			for n, position := range positions {
				if err == nil && position >= 0 && cells[position] != "" {
					one[n], err = parseCell(columns[n].dataType, cells[position])
				}
			}
			if !yield(one, err) || err != nil {
				return
			}
		}
	}
}

func parseCell(t dataType, cell string) (any, error) {
	switch t {
	case integer:
		return strconv.ParseInt(cell, 10, 64)
	case number:
		return strconv.ParseFloat(cell, 64)
	case boolean:
		return strconv.ParseBool(cell)
	case timestamp:
		at, err := time.Parse(csvTime, cell)
		return at.UnixMilli(), err
	case date:
		day, err := time.Parse(time.DateOnly, cell)
		return day.Unix() / secondsPerDay, err
	case list:
		var texts []string
		err := json.Unmarshal([]byte(cell), &texts)
		return texts, err
	}
	return unlessZero(escapedStart.ReplaceAllString(cell, "$1")), nil
}
