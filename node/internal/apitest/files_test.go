package apitest_test

import (
	"encoding/hex"
	"strings"
	"testing"

	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/node/app"
	"parley/node/nodetest"
	"parley/service"
)

func (r *rig) download(who, conv, hash string) answer {
	return r.do(r.request("GET", "/api/v1/files/"+conv+"/"+hash, who, nil))
}

// A customer who knows only the hash of a file can neither read nor send it, nor find out whether it exists.
func TestFilesHaveThePermissionsOfTheirMessages(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		customer, agent := visitor(1), r.as(service.Agent)
		conv := must[protocol.StartOK](t, r.call(customer, "start", protocol.Start{Text: "Hello"})).Conv
		attach := func(who, text string) protocol.File {
			t.Helper()
			return must[protocol.FileOK](t, r.upload(who, conv, text+".txt", []byte(text))).File
		}
		inNote, unsent := attach(agent, "the price list"), attach(agent, "not sent yet")
		must[protocol.SendOK](t, r.call(agent, "note", protocol.Send{Conv: conv, Text: "see", Files: []protocol.File{inNote}}))
		unknown := protocol.File{Hash: strings.Repeat("ab", 32), Name: "unknown"}

		ask := func(f protocol.File) (get, send answer, reads int) {
			f.Name = "x"
			before, body := r.Node.Reads(), protocol.Send{Conv: conv, Files: []protocol.File{f}}
			return r.download(customer, conv, f.Hash), r.call(customer, "send", body), r.Node.Reads() - before
		}
		get, send, _ := ask(unknown)
		if get.code() != protocol.NotFound || send.code() != protocol.FileGone {
			t.Fatalf("an unknown hash: %s, %s", get.body, send.body)
		}
		for name, f := range map[string]protocol.File{"in a note": inNote, "not sent": unsent} {
			g, s, _ := ask(f)
			if g.status != get.status || string(g.body) != string(get.body) || s.status != send.status || string(s.body) != string(send.body) {
				t.Errorf("a file %s is told from an unknown one: %d %s, %d %s", name, g.status, g.body, s.status, s.body)
			}
		}
		if a := r.download(agent, conv, inNote.Hash); a.status != 200 {
			t.Errorf("an agent reads a note's file: %s", a.body)
		}

		own := attach(customer, "my invoice")
		if a := r.download(customer, conv, own.Hash); a.status != 200 {
			t.Errorf("a customer's own upload: %s", a.body)
		}
		if a := r.download(agent, conv, own.Hash); a.code() != protocol.NotFound {
			t.Errorf("an agent reads what the customer has not sent: %d", a.status)
		}
		must[protocol.SendOK](t, r.call(customer, "send", protocol.Send{Conv: conv, Files: []protocol.File{own}}))
		if a := r.download(agent, conv, own.Hash); a.status != 200 {
			t.Errorf("an agent reads what the customer has sent: %s", a.body)
		}
		// A customer who uploads the same content has the file as their own.
		if again := attach(customer, "the price list"); again.Hash != inNote.Hash || r.download(customer, conv, again.Hash).status != 200 {
			t.Error("a customer cannot read what they uploaded, because a note has it too")
		}
	})
}

// A stored file without a receipt belongs to nobody, so nobody can read or send it.
func TestAFileWithoutAReceiptIsHidden(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		customer, agent := visitor(1), r.as(service.Agent)
		conv := must[protocol.StartOK](t, r.call(customer, "start", protocol.Start{Text: "Hello"})).Conv
		c, err := id.Parse(id.Conversation, conv)
		if err != nil {
			t.Fatal(err)
		}
		hash, _, err := r.Node.Files().Put(c, strings.NewReader("the price list"), 100)
		if err != nil {
			t.Fatal(err)
		}
		file := protocol.File{Hash: hex.EncodeToString(hash[:]), Name: "prices.txt"}
		for _, who := range []string{customer, agent} {
			if a := r.download(who, conv, file.Hash); a.code() != protocol.NotFound {
				t.Errorf("download: %d %s", a.status, a.body)
			}
			a := r.call(who, "send", protocol.Send{Conv: conv, Text: "see", Files: []protocol.File{file}})
			if a.code() != protocol.FileGone {
				t.Errorf("send: %d %s", a.status, a.body)
			}
		}
	})
}

// Files that are uploaded but not sent are limited for each conversation and address. Sending them frees the space.
func TestUnsentFilesAreLimited(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t, func(o *app.Options) {
			o.Limits.FileBytes, o.Limits.Files = 64<<10, 2 // so a conversation can have two, an address eight
		})
		begin := func(who string) string {
			t.Helper()
			return must[protocol.StartOK](t, r.call(who, "start", protocol.Start{Text: "Hello"})).Conv
		}
		upload := func(who, conv, text string) answer { return r.upload(who, conv, text, []byte(text)) }
		conv := begin(visitor(1))
		a := must[protocol.FileOK](t, upload(visitor(1), conv, "a")).File
		must[protocol.FileOK](t, upload(visitor(1), conv, "a")) // the same file
		must[protocol.FileOK](t, upload(visitor(1), conv, "b"))
		if got := upload(visitor(1), conv, "c"); got.code() != protocol.UnsentFiles {
			t.Fatalf("one too many in a conversation: %d %s", got.status, got.body)
		}
		must[protocol.SendOK](t, r.call(visitor(1), "send", protocol.Send{Conv: conv, Files: []protocol.File{a}}))
		must[protocol.FileOK](t, upload(visitor(1), conv, "c"))

		for n := byte(2); n <= 4; n++ {
			c := begin(visitor(n))
			must[protocol.FileOK](t, upload(visitor(n), c, "a"))
			must[protocol.FileOK](t, upload(visitor(n), c, "b"))
		}
		if got := upload(visitor(5), begin(visitor(5)), "a"); got.code() != protocol.UnsentFiles {
			t.Errorf("one too many from an address: %d %s", got.status, got.body)
		}
	})
}
