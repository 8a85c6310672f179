package main

import (
	"bytes"
	"encoding/json"
	"image"
	"image/png"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"parley/client"
	"parley/demo"
	"parley/engine/id"
)

// The inbox with an e-mail account, that with an assistant, and the queue of both.
const (
	deskInbox      = "inb_00000000000000000000000000000a03"
	assistantInbox = "inb_00000000000000000000000000000a04"
	deskQueue      = "que_00000000000000000000000000000a03"
)

// populateVersion6 adds what came with cluster version 6: merges, side conversations, open tool calls,
// and articles with pictures. It needs what populateVersion4 has added.
func (c *releasedCentre) populateVersion6(t *testing.T, base string) {
	call, admin := restCaller(t, base), c.token(t, base, "lindiwe")
	pool := at(call(admin, "config", nil)["pools"].([]any)[0], "id")
	call(admin, "put_queue", map[string]any{"id": deskQueue, "name": "Desk", "pool": pool, "pull_only": true})
	wanda := call(admin, "put_agent", map[string]any{
		"name": "Wanda Berg", "login": "wanda", "role": "agent",
		"queues": []any{map[string]any{"queue": deskQueue, "rank": 1}},
	})
	call(admin, "set_password", map[string]any{"agent": wanda["id"], "password": c.Password})
	call(admin, "put_inbox", map[string]any{
		"id": deskInbox, "name": "Desk", "style": "messaging", "queue": deskQueue, "anonymous": true,
	})
	c.populateMerges(t, base, admin)
	c.openToolCalls(t, base, admin)
	c.putIllustratedArticles(t, base, admin)
}

// putIllustratedArticles creates an article with a category, a picture, a table and two versions, and
// a deleted one whose picture no other article shows.
func (c *releasedCentre) putIllustratedArticles(t *testing.T, base, admin string) {
	call := restCaller(t, base)
	upload := func(width int) string {
		picture := call(admin, "upload_article_picture", map[string]any{"content": blankPicture(t, width)})
		c.Reads = append(c.Reads, &releasedRead{Cmd: "article_picture", Body: picture})
		return "![A drawing](picture:" + picture["picture"].(string) + ")"
	}
	category := call(admin, "put_article_category", map[string]any{"name": "Sizes"})["category"]
	article := map[string]any{
		"title": "Boot sizes", "text": "Measure your foot.", "inbox": deskInbox, "category": category,
		"questions": []string{"Which size fits me?"},
	}
	article["article"] = call(admin, "put_article", article)["article"]
	article["text"] = "## Length\n\n" + upload(3) + "\n\n| Size | mm |\n|---|---|\n| 42 | 265 |"
	call(admin, "put_article", article)

	deleted := call(admin, "put_article", map[string]any{"title": "Hat sizes", "text": upload(4)})["article"]
	call(admin, "delete_article", map[string]any{"article": deleted})

	reader := client.Visitor(deskInbox, client.NewSecret())
	named := map[string]any{"article": article["article"]}
	c.Reads = append(c.Reads,
		&releasedRead{Cmd: "articles", Body: named},
		&releasedRead{Cmd: "article_history", Body: named},
		&releasedRead{Cmd: "read_article", Body: named, Auth: reader},
		&releasedRead{Cmd: "article_categories", Body: map[string]any{}},
		&releasedRead{Cmd: "deleted_articles", Body: map[string]any{}},
	)
}

func blankPicture(t *testing.T, width int) []byte {
	var file bytes.Buffer
	do(t, png.Encode(&file, image.NewGray(image.Rect(0, 0, width, 2))))
	return file.Bytes()
}

// recordCallsOfVersion6 uses the commands that came with cluster version 6 and need no other server.
func recordCallsOfVersion6(t *testing.T, base, admin string) {
	call := restCaller(t, base)
	picture := call(admin, "upload_article_picture", map[string]any{"content": blankPicture(t, 3)})
	call(admin, "article_picture", picture)
	call(admin, "convert_article", map[string]any{"html": "<h2>Length</h2><p>Measure your foot.</p>"})
	call(admin, "preview_article", map[string]any{"text": "## Length"})
	call(admin, "put_article_category", map[string]any{"name": "Sizes"})
	call(admin, "article_categories", nil)
	article := call(admin, "put_article", map[string]any{"title": "Boot sizes", "text": "Measure your foot."})
	reader := client.Visitor(id.Format(id.Inbox, demo.ShopInbox), client.NewSecret())
	call(reader, "read_article", map[string]any{"article": article["article"]})
	call(admin, "lock_tables", map[string]any{"run": "fixtures"})

	ticket := map[string]any{"email": "agda@nordlicht.example", "subject": "Boots", "text": "She has called"}
	source := call(admin, "ticket", ticket)["conv"]
	target := call(admin, "ticket", ticket)["conv"]
	call(admin, "merge_conversations", map[string]any{"conv": source, "into": target})
	call(admin, "view", map[string]any{"conv": source})
	call(admin, "unmerge_conversation", map[string]any{"conv": source})
}

// startAtRecording starts this build on a release's data folder, with a clock that continues from the
// end of the recording. So no button and no cursor has expired. The node may call this machine.
// It serves only REST, because the deadlines of sockets and of delivered e-mail are in the past.
func (c *releasedCentre) startAtRecording(t *testing.T, r releasedProgram) (n *program, base string) {
	dir := filepath.Join(t.TempDir(), "centre")
	unpack(t, r.file(releasedFolder), dir)
	config := configFile(t, "outgoing:\n  allow: 127.0.0.1\n")
	n = startProgram(t, "parley-at", dir, "--config", config, c.RecordedAt.Format(time.RFC3339Nano))

	// The node would refuse the clients' keys, which have the machine's time. Other texts have none.
	node, err := url.Parse(n.at.URL)
	do(t, err)
	proxy := httptest.NewServer(&httputil.ReverseProxy{Rewrite: func(p *httputil.ProxyRequest) {
		p.SetURL(node)
		p.Out.Header.Set("Idempotency-Key", "key "+p.In.Header.Get("Idempotency-Key"))
	}})
	t.Cleanup(proxy.Close)
	c.putIntegrations(t, proxy.URL) // the recorded addresses belong to nobody
	return n, proxy.URL
}

// awaitText waits until the history of one of some conversations contains a text.
func awaitText(t *testing.T, base, token, text string, convs ...string) {
	t.Helper()
	eventually(t, "a history has "+text, func() bool {
		for _, conv := range convs {
			events, err := json.Marshal(readHistory(t, base, token, conv))
			do(t, err)
			if strings.Contains(string(events), text) {
				return true
			}
		}
		return false
	})
}

// rowOf returns the row of a conversation.
func rowOf(t *testing.T, base, token, conv string) map[string]any {
	t.Helper()
	return items(restCaller(t, base)(token, "view", map[string]any{"conv": conv})["row"])
}
