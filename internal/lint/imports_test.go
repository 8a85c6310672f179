package lint_test

import (
	"go/ast"
	"path"
	"slices"
	"strings"
	"testing"
)

// mayImport is the one way of imports between rooms: cmd -> node -> integration -> gateway -> privacy -> service -> index -> actors ->
// cluster -> engine, with bench beside. A room may always import itself. The service states the interface it needs (service/backend) in the
// actors' message types, and node hands it the actors that fulfil it.
var mayImport = map[string][]string{
	"engine":      {},
	"cluster":     {"engine"},
	"actors":      {"engine", "cluster"},
	"index":       {"engine", "cluster", "actors"},
	protocol:      {"engine"},
	"service":     {"engine", "actors", "index", protocol},
	"privacy":     {"engine", "cluster", "actors", "index", protocol, "service"},
	"gateway":     {"engine", "actors", "index", protocol, "service", "privacy"},
	"client":      {"engine", protocol},
	"integration": {"engine", "cluster", "actors", "index", "service", "gateway"},
	"node":        {"engine", "cluster", "index", "actors", "service", "privacy", "gateway", "integration", "web"},
	"bench":       {"engine", "cluster", "gateway", "client", "node"},                                                                 // only bench/runner starts nodes
	"demo":        {"engine", "cluster", "actors", "service", "gateway", "client", "integration", "node", "bench", "web", "examples"}, // a seeded centre and its customers
	"examples":    {},                                                                                                                 // programs as others would write them
	"docs":        {},                                                                                                                 // the pages of /help, embedded
	"web":         {"docs"},                                                                                                           // renders them
	"tools":       {},                                                                                                                 // a module of its own: programs that build a release
	"cmd":         {"engine", "cluster", "actors", "index", "service", "privacy", "gateway", "client", "integration", "node", "bench", "demo", "web"},
}

// protocol counts as a room of its own. It has the public types of the protocol, and stays in gateway because other programs import
// it. A room that may import gateway may import it too.
const protocol = "gateway/protocol"

// commandPackages have the commands. Of the packages in service, only service/commands imports them, to assemble the table.
var commandPackages = strings.Fields(`service/accounts service/archive service/articles service/assistant
	service/channels service/conversations service/integrations service/reports service/settings`)

// buildsOn has the exceptions: an assistant and a channel are integrations.
var buildsOn = map[string]string{
	"service/assistant": "service/integrations", "service/channels": "service/integrations",
}

// roomOf returns the room of a package or a file.
func roomOf(p string) string {
	if under(p, protocol) {
		return protocol
	}
	room, _, _ := strings.Cut(p, "/")
	return room
}

// owners may import what nobody else may. The value lists path prefixes of ours; a module's own sub-packages count
// unless they are listed in free.
var owners = map[string][]string{
	"github.com/cockroachdb/pebble":         {"cluster/journal", "index/store", "internal/pebblepurge", "bench/floor"},
	"github.com/asynkron/protoactor-go":     {"actors"},
	"go.etcd.io/raft":                       {"cluster/replica"},
	"github.com/hashicorp/memberlist":       {"cluster/member"},
	"github.com/alecthomas/kong":            {"cmd/parley"},
	"github.com/gorilla/websocket":          {"gateway", "client", "bench/floor", "bench/peers"},
	"github.com/goccy/go-yaml":              {"node/config", "cmd/parley/internal/centrefile", "cmd/parley/internal/articlefolder", "bench/loadgen"},
	"github.com/prometheus/client_golang":   {"actors", "cluster", "gateway", "integration", "node", "service/admission", "bench/loadgen", "bench/probe"},
	"github.com/danielgtaylor/huma":         {"gateway"},
	"github.com/santhosh-tekuri/jsonschema": {"gateway/rest/openapitest", "service/toolschema"},
	"github.com/SherClockHolmes/webpush-go": {"gateway/webpush"},
	"github.com/alexedwards/argon2id":       {"gateway"},
	"github.com/HdrHistogram/hdrhistogram":  {"bench"},
	"github.com/yuin/goldmark":              {"service/htmlconv", "web/help", "service/document", "cmd/parley/internal/sitemarkup"},
	"google.golang.org/grpc":                {"cluster/link", "node/otlp"},
	"go.opentelemetry.io":                   {"node/otlp"},
	"github.com/minio/minio-go":             {"internal/objectstore"},
	"github.com/JohannesKaufmann":           {"service/htmlconv"},
	"github.com/parquet-go":                 {"node/tables"},
	"github.com/jhillyerd/enmime":           {"integration/mail/receive"},
	"github.com/microcosm-cc/bluemonday":    {"integration/mail/receive"},
	"github.com/emersion":                   {"integration/mail"},
}

var free = []string{"github.com/cockroachdb/pebble/v2/vfs"}

// pure is what the engine may import of the standard library: nothing that has a clock, a file, a socket, a lock, a
// goroutine or an order of its own.
var pure = strings.Fields(`bytes cmp container/heap crypto/hmac crypto/sha256 encoding encoding/base64 encoding/binary
	encoding/hex encoding/json errors fmt hash hash/fnv html io iter maps math math/bits net/mail net/netip net/url regexp regexp/syntax slices sort strconv
	strings time unicode unicode/utf16 unicode/utf8`)

// generatedOnly is what protobuf's generated files need beside that.
var generatedOnly = []string{"reflect", "sync", "unsafe"}

// engineModules may be imported by the engine beside the standard library.
var engineModules = []string{
	"google.golang.org/protobuf", "github.com/planetscale/vtprotobuf/protohelpers", "golang.org/x/text/unicode/norm", "golang.org/x/net/idna",
	"golang.org/x/text/language", "golang.org/x/text/collate",
}

// breaches lists the imports of the file that the rules above refuse.
func breaches(s source) []string {
	var found []string
	for _, p := range s.imports() {
		if reason := breach(s, p); reason != "" {
			found = append(found, s.path+" imports "+p+": "+reason)
		}
	}
	return found
}

func breach(s source, p string) string {
	if inner, ok := strings.CutPrefix(p, "parley/"); ok {
		from, to := roomOf(s.path), roomOf(inner)
		allowed := slices.Contains(mayImport[from], to) || to == protocol && slices.Contains(mayImport[from], "gateway")
		if to != from && to != "internal" && !allowed {
			return "imports point one way, and not from " + from + " to " + to
		}
		base := buildsOn[path.Dir(s.path)]
		foreign := func(c string) bool { return under(inner, c) && !under(s.path, c) && c != base }
		if from == "service" && !under(s.path, "service/commands") && slices.ContainsFunc(commandPackages, foreign) {
			return "within service, only service/commands imports the packages of commands"
		}
		return ""
	}
	for module, who := range owners {
		if under(p, module) && !slices.ContainsFunc(who, func(w string) bool { return under(s.path, w) }) && !slices.Contains(free, p) {
			return "only " + strings.Join(who, ", ") + " may"
		}
	}
	if s.room() != "engine" {
		return ""
	}
	if strings.Contains(p, ".") {
		if slices.ContainsFunc(engineModules, func(m string) bool { return under(p, m) }) {
			return ""
		}
		return "the engine imports protobuf and the tables of Unicode only"
	}
	if !slices.Contains(pure, p) && !(s.generated && slices.Contains(generatedOnly, p)) {
		return "the engine is pure"
	}
	return ""
}

// under reports whether p is the folder or below it; a module's /v2 counts as below.
func under(p, folder string) bool {
	return p == folder || strings.HasPrefix(p, folder+"/") || strings.HasPrefix(p, folder+"-")
}

// impure lists statements that have no place in the engine: goroutines, timers, channels.
func impure(s source) []string {
	imports := s.imports()
	var found []string
	ast.Inspect(s.file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.GoStmt:
			found = append(found, s.at(n.Pos())+": go")
		case *ast.ChanType:
			found = append(found, s.at(n.Pos())+": chan")
		case *ast.SelectorExpr:
			x, ok := n.X.(*ast.Ident)
			timer := slices.Contains([]string{"After", "AfterFunc", "NewTicker", "NewTimer", "Sleep", "Tick", "LoadLocation", "Local"}, n.Sel.Name)
			if ok && x.Obj == nil && imports[x.Name] == "time" && timer {
				found = append(found, s.at(n.Pos())+": time."+n.Sel.Name)
			}
		}
		return true
	})
	return found
}

func TestImportsPointOneWay(t *testing.T) {
	for _, s := range sources(t) {
		if _, known := mayImport[s.room()]; !known && s.room() != "internal" {
			t.Errorf("%s: room %s has no line in mayImport", s.path, s.room())
		}
		for _, b := range breaches(s) {
			t.Error(b)
		}
	}
}

func TestRoomsDoNotImportEachOther(t *testing.T) {
	var visit func(path []string)
	visit = func(path []string) {
		for _, next := range mayImport[path[len(path)-1]] {
			if slices.Contains(path, next) {
				t.Fatalf("mayImport has a cycle: %s -> %s", strings.Join(path, " -> "), next)
			}
			visit(append(slices.Clip(path), next))
		}
	}
	for room := range mayImport {
		visit([]string{room})
	}
}

func TestEngineIsPure(t *testing.T) {
	for _, s := range sources(t) {
		if s.room() == "engine" && !s.generated {
			for _, f := range impure(s) {
				t.Errorf("%s has no place in the engine", f)
			}
		}
	}
}

func TestRulesCatchPlantedBreaches(t *testing.T) {
	for _, c := range []struct {
		path, text string
		want       int
	}{
		{"engine/queue/x.go", `import "sync"`, 1},
		{"engine/queue/x.go", `import "log/slog"`, 1},
		{"engine/queue/x.go", `import "parley/actors"`, 1},
		{"engine/queue/x.go", `import "parley/engine/id"`, 0},
		{"engine/queue/x.go", `import "github.com/google/uuid"`, 1},
		{"engine/queue/x.go", `import "google.golang.org/protobuf/proto"`, 0},
		{"gateway/hub/x.go", `import "parley/cluster/journal"`, 1},
		{"actors/x.go", `import "parley/gateway/hub"`, 1},
		{"gateway/hub/x.go", `import "github.com/cockroachdb/pebble/v2"`, 1},
		{"gateway/hub/x.go", `import "github.com/cockroachdb/pebble/v2/vfs"`, 0},
		{"cluster/journal/x.go", `import "github.com/cockroachdb/pebble/v2"`, 0},
		{"cluster/journal/x.go", `import "parley/actors"`, 1},
		{"gateway/hub/x.go", `import "github.com/asynkron/protoactor-go/actor"`, 1},
		{"service/x.go", `import "parley/gateway/protocol"`, 0},
		{"service/x.go", `import "parley/gateway/hub"`, 1},
		{"service/x.go", `import "parley/privacy/export"`, 1},
		{"service/x.go", `import "parley/service/reports"`, 1},
		{"service/archive/x.go", `import "parley/service/conversations"`, 1},
		{"service/archive/x.go", `import "parley/service"`, 0},
		{"service/channels/x.go", `import "parley/service/integrations"`, 0},
		{"service/integrations/x.go", `import "parley/service/channels"`, 1},
		{"service/commands/x.go", `import "parley/service/archive"`, 0},
		{"gateway/protocol/x.go", `import "parley/service"`, 1},
		{"actors/x.go", `import "parley/index"`, 1},
		{"cmd/parley/x.go", `import "parley/actors"`, 0},
		{"engine/queue/x.go", "import \"time\"\nfunc f() { go f(); time.Sleep(1); var c chan int; _ = c }", 3},
	} {
		s, err := parse(c.path, "package x\n"+c.text)
		if err != nil {
			t.Fatal(err)
		}
		if got := append(breaches(s), impure(s)...); len(got) != c.want {
			t.Errorf("%s with %s: found %v, want %d", c.path, c.text, got, c.want)
		}
	}
}
