package lint_test

import (
	"go/ast"
	"slices"
	"strings"
	"testing"
)

// world lists functions by package that only providers may use, because clock, randomness and files are passed in. This lets a
// simulation replace them.
var world = map[string][]string{
	"time": {"Now", "Since", "Until"},
	"os": {"Chmod", "Chtimes", "CopyFS", "Create", "CreateTemp", "DirFS", "Link", "Lstat", "Mkdir", "MkdirAll", "MkdirTemp", "Open",
		"OpenFile", "OpenRoot", "ReadDir", "ReadFile", "Remove", "RemoveAll", "Rename", "Stat", "Symlink", "Truncate", "WriteFile"},
	"path/filepath": {"EvalSymlinks", "Glob", "Walk", "WalkDir"},
	"crypto/rand":   {"*"},
	"math/rand":     {"*", "!New", "!NewSource", "!NewZipf", "!Rand", "!Source", "!Source64", "!Zipf"},
	"math/rand/v2": {"*", "!New", "!NewPCG", "!NewChaCha8", "!NewZipf",
		"!Rand", "!Source", "!PCG", "!ChaCha8", "!Zipf"},
	"uuid":      {"New", "NewV4", "NewV7"},
	"io/ioutil": {"*"},
}

// providers are the files that may use them, each with its reason. A name that ends in / is a folder. Simulations contain only
// nodes, so bench and client, which connect to a node from outside, are listed too.
var providers = map[string]string{
	"actors/shardactor/agenda.go":       "tells by a clock that nobody sets whether the other one was set back",
	"bench/":                            "measures a real server from outside",
	"client/":                           "talks to a real server from outside",
	"cluster/journal/wal_linux.go":      "vfs.FS cannot open a file for direct writes; used only with the machine's file system",
	"cluster/journal/options.go":        "defaults of clock and randomness, for whoever hands in none",
	"cmd/parley/":                       "the binary is where the world enters; nothing imports it, so nothing simulated can lean on it",
	"examples/":                         "programs that talk to a real server from outside",
	"gateway/protocol/settings/":        "generator that make gen runs; nothing imports it",
	"demo/server/folder.go":             "examines the data folder of the machine before the demo's nodes start",
	"internal/freeport/":                "chooses real ports for tests, benchmarks and the demo",
	"internal/heap/huge_linux.go":       "reads how the memory of the process is mapped",
	"internal/objectstore/transport.go": "sets the deadlines of real sockets",
	"cmd/parley/internal/moving/":       "talks to real servers from outside, and keeps exports in folders of the machine",
	"node/datadir/":                     "examines folders of the machine before a node starts, and stores the addresses of real sockets",
	"node/doctor/":                      "examines the machine itself",
	"node/keystore/":                    "creates private keys, whose files need modes that the journal's file system does not have",
	"node/ops/probe/":                   "measures the machine itself",
	"node/tables/spool.go":              "reads a temporary file after removing it, which vfs.FS does not offer",
	"service/wire/genfields/":           "generator that make gen runs; nothing imports it",
	"tools/":                            "programs that build a release",
}

// touches lists every use of these functions in the file.
func touches(s source) []string {
	imports := s.imports()
	var found []string
	ast.Inspect(s.file, func(n ast.Node) bool {
		sel, ok := n.(*ast.SelectorExpr)
		if !ok {
			return true
		}
		x, ok := sel.X.(*ast.Ident)
		if !ok || x.Obj != nil { // a variable of that name
			return true
		}
		names := world[imports[x.Name]]
		refused := slices.Contains(names, sel.Sel.Name) || slices.Contains(names, "*")
		if refused && !slices.Contains(names, "!"+sel.Sel.Name) {
			found = append(found, s.at(sel.Pos())+": "+x.Name+"."+sel.Sel.Name)
		}
		return true
	})
	return found
}

func isProvider(path string) bool {
	for p := range providers {
		if p == path || strings.HasSuffix(p, "/") && strings.HasPrefix(path, p) {
			return true
		}
	}
	return false
}

func TestTheWorldIsHandedIn(t *testing.T) {
	used := map[string]bool{}
	for _, s := range sources(t) {
		found := touches(s)
		if isProvider(s.path) {
			used[s.path] = used[s.path] || len(found) > 0
			continue
		}
		for _, f := range found {
			t.Errorf("%s: hand it in, or name the file as a provider with its reason", f)
		}
	}
	for p := range providers {
		if !strings.HasSuffix(p, "/") && !used[p] {
			t.Errorf("%s is a provider and provides nothing: take it off the list", p)
		}
	}
}

func TestTouchesSeesEveryForm(t *testing.T) {
	for _, c := range []struct {
		name, text string
		want       int
	}{
		{"call", "import \"time\"\nvar x = time.Now()", 1},
		{"value", "import \"time\"\nvar clock = time.Now", 1},
		{"renamed", "import zeit \"time\"\nvar x = zeit.Since", 1},
		{"global rand", "import \"math/rand/v2\"\nvar x = rand.IntN(3)", 1},
		{"seeded rand", "import \"math/rand/v2\"\nvar x = rand.New(rand.NewPCG(1, 2)).IntN(3)", 0},
		{"a variable called time", "type c struct{}\nfunc (c) Now() {}\nfunc f(time c) { time.Now() }", 0},
		{"pure time", "import \"time\"\nvar x = time.Unix(0, 0).Add(time.Second)", 0},
		{"file", "import \"os\"\nvar _, _ = os.ReadFile(\"x\")", 1},
		{"streams and arguments", "import \"os\"\nvar x, y = os.Stdout, os.Args", 0},
		{"crypto", "import \"crypto/rand\"\nvar x = rand.Reader", 1},
		{"uuid", "import \"uuid\"\nvar x = uuid.New()", 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, err := parse("x.go", "package x\n"+c.text)
			if err != nil {
				t.Fatal(err)
			}
			if got := touches(s); len(got) != c.want {
				t.Errorf("found %v, want %d", got, c.want)
			}
		})
	}
}
