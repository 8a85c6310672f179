package tables

import "time"

// dataType is the type of a column. Its values are the names that docs/reference/tables.md uses.
type dataType string

// The types, with those of their values in a row.
const (
	text      dataType = "text"      // string, not empty
	integer   dataType = "integer"   // int64
	number    dataType = "number"    // float64
	boolean   dataType = "boolean"   // bool
	timestamp dataType = "timestamp" // int64: Unix milliseconds
	date      dataType = "date"      // int64: days since 1970
	list      dataType = "list"      // []string; never null in a file
)

type column struct {
	name          string
	dataType      dataType
	namesPrevious bool // see withNames
}

// row has a value for each column. nil is null.
type row []any

// field is a column with its value for a T.
type field[T any] struct {
	column
	value func(*T) any // nil with namesPrevious
}

func newField[T any](name string, t dataType, value func(*T) any) field[T] {
	return field[T]{column{name: name, dataType: t}, value}
}

// nameField has the name of what the previous column identifies.
func nameField[T any](name string, t dataType) field[T] {
	return field[T]{name: name, dataType: t, namesPrevious: true}
}

func columnsOf[T any](fields []field[T]) (columns []column) {
	for _, f := range fields {
		columns = append(columns, f.column)
	}
	return columns
}

func rowOf[T any](fields []field[T], object *T) row {
	out := make(row, len(fields))
	for n, f := range fields {
		if f.value != nil {
			out[n] = f.value(object)
		}
	}
	return out
}

// unlessZero returns null for an empty text and for the time 0.
func unlessZero[T comparable](value T) any {
	var zero T
	return when(value != zero, value)
}

// when returns a value, or null if it does not apply. So averages leave out the rows that reports do not count.
func when(applies bool, value any) any {
	if !applies {
		return nil
	}
	return value
}

const secondsPerDay = 24 * 60 * 60

// parseDate returns the value of a date such as 2026-03-29, or null for any other text.
func parseDate(day string) any {
	t, err := time.Parse(time.DateOnly, day)
	return when(err == nil, t.Unix()/secondsPerDay)
}
