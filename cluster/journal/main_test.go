package journal_test

import (
	"flag"
	"os"
	"strconv"
	"testing"

	_ "parley/cluster/internal/sim" // its flags
	"parley/internal/testlevel"
)

func TestMain(m *testing.M) {
	if testlevel.Race {
		set("rapid.checks", "3")
		set("rapid.steps", "12")
	} else {
		set("rapid.checks", strconv.Itoa(testlevel.Size(20, 120)))
	}
	flag.Parse()
	os.Exit(m.Run())
}

// set gives a flag another default.
func set(name, value string) {
	if err := flag.Set(name, value); err != nil {
		panic(err)
	}
}
