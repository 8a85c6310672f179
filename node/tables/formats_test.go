package tables

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"parley/gateway/protocol"
	"parley/internal/zone"
)

func TestFormatsReadWhatTheyHaveWritten(t *testing.T) {
	var columns []column
	for _, one := range []dataType{text, integer, number, boolean, timestamp, date, list} {
		columns = append(columns, columnOf(string(one), one))
	}
	want := []row{
		{"=1+1", int64(-3), -0.25, false, int64(1774746000123), int64(-1), []string{"a, \"b\"", "<c>"}},
		{"'quoted\nand ü", int64(0), 1e21, true, int64(1), int64(20541), []string{}},
		{nil, nil, nil, nil, nil, nil, []string{""}},
	}
	want = slices.Repeat(want, rowsPerGroup/2) // more than one row group
	for name, f := range formats {
		data, err := f.encode(columns, func(yield func(row, error) bool) {
			_ = slices.ContainsFunc(want, func(one row) bool { return !yield(one, nil) })
		})
		if err != nil {
			t.Fatal(name, err)
		}
		n := 0
		for got, err := range f.decode(columns, data) {
			if err != nil || !reflect.DeepEqual(got, want[n]) {
				t.Fatalf("%s, row %d: %v, %v; want %v", name, n, got, err, want[n])
			}
			n++
		}
		if n != len(want) {
			t.Errorf("%s: %d rows, want %d", name, n, len(want))
		}
	}
}

func TestSpoolSortsKeepsTheLastRowAndLeavesNoFile(t *testing.T) {
	dir := t.TempDir()
	s := newSpool(dir)
	s.limit = 8 * blockBytes
	want := map[string]map[string]string{"day 0": {}, "day 1": {}}
	random := rand.New(rand.NewPCG(1, 2))
	for n := range 2000 {
		day, key := fmt.Sprint("day ", random.IntN(2)), fmt.Sprint(random.IntN(400))
		text := fmt.Sprint(n, strings.Repeat("x", 1000))
		want[day][key] = strconv.Quote(text)
		if err := s.add(day, key, text); err != nil {
			t.Fatal(err)
		}
	}
	for day, rows := range want {
		if flushes := s.sorted[day]; len(flushes) < 2 || len(flushes[0]) < 2 || len(s.buffers[day]) == 0 {
			t.Errorf("%s is not in memory and in several flushes of several blocks: %v", day, flushes)
		}
		var keys []string
		for e, err := range s.rows(day) {
			keys = append(keys, e.key)
			if err != nil || string(e.data) != rows[e.key] {
				t.Fatalf("%s has %.10s at %s, want %.10s: %v", day, e.data, e.key, rows[e.key], err)
			}
		}
		if !slices.Equal(keys, slices.Sorted(maps.Keys(rows))) {
			t.Errorf("%s has the keys %v", day, keys)
		}
	}
	if err := s.close(); err != nil {
		t.Error(err)
	}
	if left, _ := os.ReadDir(dir); len(left) > 0 {
		t.Errorf("%v is left", left)
	}
}

func TestSplitByDay(t *testing.T) {
	for _, c := range []struct{ name, zone, from, want string }{
		{"the clocks go forward", "Europe/Berlin", "2026-03-28 12:00", "[12h0m0s 23h0m0s 13h0m0s]"},
		{"midnight is skipped", "America/Santiago", "2025-09-06 12:00", "[12h0m0s 23h0m0s 13h0m0s]"},
		{"midnight comes twice", "America/Havana", "2025-11-01 12:00", "[12h0m0s 25h0m0s 11h0m0s]"},
	} {
		t.Run(c.name, func(t *testing.T) {
			in := zone.OrUTC(c.zone)
			from, _ := time.ParseInLocation("2006-01-02 15:04", c.from, in)
			var got []time.Duration
			for _, s := range splitByDay(protocol.TableState{From: from.UnixMilli(), Until: from.Add(48 * time.Hour).UnixMilli()}, in) {
				got = append(got, time.Duration(s.Until-s.From)*time.Millisecond)
			}
			if fmt.Sprint(got) != c.want {
				t.Errorf("%v, want %s", got, c.want)
			}
		})
	}
}

func TestTheReferenceHasEachColumnWithItsType(t *testing.T) {
	page, err := os.ReadFile("../../docs/reference/tables.md")
	if err != nil {
		t.Fatal(err)
	}
	centre := &protocol.TableCentre{}
	for table, columns := range map[string][]column{
		conversationsTable: conversationsOf(centre, true, time.UTC).columns,
		partsTable:         partsOf(time.UTC).columns,
		statesTable:        columnsOf(stateFields(time.UTC)),
		agentsTable:        columnsOf(agentFields(true)),
	} {
		_, section, _ := strings.Cut(string(page), "\n## "+table+"\n")
		section, _, _ = strings.Cut(section, "\n## ")
		var got, want []string
		for _, line := range regexp.MustCompile("(?m)^\\| (`[a-z_`, ]+`) \\| ([a-z]+) \\|").FindAllStringSubmatch(section, -1) {
			for name := range strings.SplitSeq(line[1], ", ") {
				got = append(got, strings.Trim(name, "`")+" "+line[2])
			}
		}
		for _, c := range columns {
			want = append(want, c.name+" "+string(c.dataType))
		}
		if !slices.Equal(got, want) {
			t.Errorf("the page has for %s\n%q, want\n%q", table, got, want)
		}
	}
}
