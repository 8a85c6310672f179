package tables

import (
	"reflect"
	"testing"
)

func TestCSVHasNoFormulaForAnySeparator(t *testing.T) {
	for _, test := range []struct {
		of    dataType
		value any
		want  string
	}{
		{text, "=1+1", "'=1+1"},
		{text, "x;=1+1; -2\n@a", "x;'=1+1;' -2\n'@a"},
		{text, "\t=1", "\t'=1"},
		{text, "'a;'b", "''a;''b"},
		{text, "a-b; c", "a-b; c"},
		{list, []string{"a;=1+1"}, `["a\u003b=1+1"]`},
	} {
		cell := formatCell(test.of, test.value)
		back, err := parseCell(test.of, cell)
		if cell != test.want || err != nil || !reflect.DeepEqual(back, test.value) {
			t.Errorf("%q is written as %q and read as %q, %v; want %q", test.value, cell, back, err, test.want)
		}
	}
}
