package conversations

import (
	"context"
	"encoding/json"
	"strings"

	"parley/actors"
	"parley/gateway/protocol"
	"parley/service"
)

func visit(_ context.Context, x *service.Exec, b *protocol.Visit) *protocol.Error {
	var r service.Reader
	page, _, _ := strings.Cut(r.Page(b.Page), "#")
	seen := protocol.VisitedPage{Page: page, Title: r.LimitText("title", b.Title, 200), At: x.Now().UnixMilli()}
	if !strings.HasPrefix(page, "http") {
		r.Fail("page")
	}
	if r.Err != nil {
		return r.Err
	}
	masker := x.Backend.Config().Masker(x.Caller.Inbox)
	seen.Page, seen.Title = masker.Mask(seen.Page), masker.Mask(seen.Title)
	text, _ := json.Marshal(seen)
	x.Backend.Volatile(x.Target.ID, actors.Volatile{By: x.Caller.Author(), Kind: actors.KindVisit, Text: string(text)})
	return nil
}
