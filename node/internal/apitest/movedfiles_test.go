package apitest_test

import (
	"bytes"
	"encoding/hex"
	"io"
	"strings"
	"testing"

	"parley/engine/id"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/node/nodetest"
)

// If a message to a closed conversation starts a new one, its files are copied there.
func TestFilesGoAlongIntoTheNewConversation(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		old := must[protocol.StartOK](t, r.call(visitor(1), "start", protocol.Start{Text: "Hello"})).Conv
		content := picture(t, 30, 20)
		file := must[protocol.FileOK](t, r.upload(visitor(1), old, "box.png", content)).File
		must[protocol.Empty](t, r.call(visitor(1), "end", protocol.OfConv{Conv: old})) // it closes, because no agent has answered yet

		sent := must[protocol.SendOK](t, r.call(visitor(1), "send", protocol.Send{Conv: old, Text: "Once more", Files: []protocol.File{file}}))
		if sent.Moved == nil {
			t.Fatalf("not moved: %+v", sent)
		}
		for _, who := range []string{visitor(1), "Bearer " + r.token(gatewaytest.Ana)} {
			a := r.do(r.request("GET", "/api/v1/files/"+sent.Moved.Conv+"/"+file.Hash, who, nil))
			if a.status != 200 || !bytes.Equal(a.body, content) {
				t.Errorf("the file in the new conversation: %d %s", a.status, a.code())
			}
		}
		// They are stored there, because files without a message in the old conversation are deleted.
		hash, _ := hex.DecodeString(file.Hash)
		next, _ := id.Parse(id.Conversation, sent.Moved.Conv)
		f, _, err := r.Node.Files().Open(next, [32]byte(hash))
		if err != nil {
			t.Fatal(err)
		}
		defer f.Close()
		if b, err := io.ReadAll(f); err != nil || !bytes.Equal(b, content) {
			t.Errorf("stored: %d bytes, %v", len(b), err)
		}
	})
}

// A customer cannot find out whether another customer's conversation exists or has a file.
func TestFilesOfAForeignConversationAreNotProbed(t *testing.T) {
	nodetest.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		mine := must[protocol.StartOK](t, r.call(visitor(1), "start", protocol.Start{Text: "Hello"})).Conv
		file := must[protocol.FileOK](t, r.upload(visitor(1), mine, "x.txt", []byte("mine"))).File
		other := protocol.File{Hash: strings.Repeat("ab", 32), Name: "x"}
		for _, c := range []string{mine, id.Format(id.Conversation, id.ID{1, 2, 3})} {
			for _, f := range []protocol.File{file, other} {
				a := r.call(visitor(2), "send", protocol.Send{Conv: c, Files: []protocol.File{f}})
				if a.code() != protocol.NotFound {
					t.Errorf("%s, file %.4s: %s", c, f.Hash, a.code())
				}
			}
		}
	})
}
