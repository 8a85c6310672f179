package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"parley/bench/fixture"
	"parley/bench/measure"
	"parley/cmd/parley/internal/moving"
	"parley/gateway/protocol"
)

// BenchmarkImport runs parley import parley against a new node on this machine. An operation is a conversation with ten messages and a customer
// of its own, so give their number: -benchtime 20000x.
func BenchmarkImport(b *testing.B) {
	data, folder := b.TempDir(), writeExport(b)
	args, env := measure.ServeCommand(100)
	server := exec.Command("parley", append(args, "--join", "", "--data", data)...)
	server.Env, server.Stderr = append(os.Environ(), env...), os.Stderr
	out, err := server.StdoutPipe()
	succeed(b, err)
	child, err := measure.StartChild("the server", server)
	succeed(b, err)
	defer child.Stop()
	var at serveOutput
	succeed(b, json.NewDecoder(out).Decode(&at))
	token, err := fixture.Administrator(b.Context(), at.URL, at.AdminURL)
	succeed(b, err)

	importer := exec.Command("parley", "import", "parley", "--url", at.URL, folder)
	importer.Env = append(os.Environ(), "PARLEY_TOKEN="+token)
	b.ResetTimer()
	printed, err := importer.CombinedOutput()
	b.StopTimer()
	if err != nil || !bytes.Contains(printed, fmt.Appendf(nil, "\nconversations: %d created\n", b.N)) {
		b.Fatalf("%v: %s", err, printed)
	}
	b.ReportMetric(float64(b.N)/b.Elapsed().Seconds(), "conversations/s")
}

func writeExport(b *testing.B) (folder string) {
	var records bytes.Buffer
	out := json.NewEncoder(&records)
	succeed(b, out.Encode(moving.Record{Export: &moving.Header{Format: 1}}))
	for n := range b.N {
		at, agent := time.Now().Add(-time.Duration(n+60)*time.Minute).UnixMilli(), fmt.Sprint("agent", n%20)
		c := protocol.ArchivedConversation{
			ID: fmt.Sprint(n), Inbox: "Shop", Queue: "Support", Kind: "live", StartedAt: at, EndedAt: at + 300_000,
			Customer: protocol.ArchivedCustomer{ID: fmt.Sprint(n), Name: fmt.Sprint("Customer ", n), Email: fmt.Sprintf("c%d@example.org", n)},
			Events:   []protocol.ArchivedEvent{{Type: "queued", At: at, By: "system", Queue: "Support"}, {Type: "assigned", At: at, By: "system", Agent: agent}},
		}
		for turn := range int64(5) {
			c.Events = append(c.Events,
				protocol.ArchivedEvent{Type: "message", At: at + turn*60_000, By: "customer", Text: fmt.Sprintf("My order %d has not arrived yet. Could you look where it is?", n)},
				protocol.ArchivedEvent{Type: "message", At: at + turn*60_000 + 20_000, By: "agent", Author: agent, Text: "The parcel left our warehouse yesterday and should reach you on Friday."})
		}
		succeed(b, out.Encode(moving.Record{Conversation: &moving.Conversation{ArchivedConversation: c}}))
	}
	succeed(b, out.Encode(moving.Record{End: &moving.Trailer{Records: b.N + 1}}))
	folder = b.TempDir()
	succeed(b, os.WriteFile(filepath.Join(folder, "centre.ndjson"), records.Bytes(), 0o600))
	return folder
}
