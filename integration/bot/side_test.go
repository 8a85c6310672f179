package bot_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"parley/actors"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/gatewaytest"
	"parley/gateway/protocol"
	"parley/integration/mail/text"
	ot "parley/internal/openai/openaitest"
)

// sideMarker is in each text, subject, address and file name of a side conversation.
const sideMarker = "zqside"

func (r *rig) uploadMarked(c string) protocol.File {
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	_ = form.WriteField("conv", c)
	part, _ := form.CreateFormFile("file", sideMarker+".txt")
	_, _ = io.WriteString(part, sideMarker)
	_ = form.Close()
	req := httptest.NewRequestWithContext(r.t.Context(), http.MethodPost, "/api/v1/files", &body)
	req.Header = http.Header{"Authorization": {r.admin}, "Content-Type": {form.FormDataContentType()}}
	var ok protocol.FileOK
	if err := json.Unmarshal(r.Serve(req).Body.Bytes(), &ok); err != nil {
		r.t.Fatal(err)
	}
	return ok.File
}

// markedSide adds a side conversation with a file and an answer. It returns the path of the file.
func (r *rig) markedSide(c string) string {
	done[any](r, r.admin, "put_mail", gatewaytest.SendingAccount())
	file := r.uploadMarked(c)
	address := "desk@" + sideMarker + ".example"
	done[any](r, r.admin, "forward", protocol.Forward{
		Conv: c, To: []string{address}, Cc: []string{"c" + address}, Bcc: []string{"b" + address},
		Subject: sideMarker, Text: sideMarker, Files: []protocol.File{file},
	})
	svc := r.App.Channels
	target, err := svc.LocateSide(r.t.Context(), refOf(c).ID, 1, false)
	if err == nil {
		err = svc.AddSideReply(r.t.Context(), id.ID{}, target, &conv.Post{
			Text: sideMarker, Quoted: sideMarker, MailId: sideMarker,
			People: &conv.MailPeople{From: address, FromName: sideMarker, To: []string{"help@shop.example"}},
		})
	}
	if err != nil || !strings.Contains(r.history(r.admin, c), sideMarker) {
		r.t.Fatalf("agents read no side conversation: %v", err)
	}
	return "/api/v1/files/" + c + "/" + file.Hash
}

func (r *rig) expectUnmarked(reader, got string) {
	r.t.Helper()
	if got == "" || strings.Contains(got, sideMarker) || strings.Contains(got, `"side`) {
		r.t.Errorf("%s gets %s", reader, got)
	}
}

func TestNoSideConversationReachesACustomerABotOrATranscript(t *testing.T) {
	inRig(t, func(r *rig) {
		r.serves(func(_ http.ResponseWriter, req *http.Request) {
			body, _ := io.ReadAll(req.Body)
			r.expectUnmarked("the bot's endpoint", string(body))
		})
		c := r.begin(1)
		path := r.markedSide(c)
		done[any](r, r.customer, "send", protocol.Send{Conv: c, Text: "Any news?"})
		if got := r.after(time.Second); got[len(got)-1].Data.Text != "Any news?" {
			r.t.Fatalf("the bot got %v", got)
		}
		r.expectUnmarked("the customer", r.history(r.customer, c))
		r.expectUnmarked("the bot", r.history(r.robin, c))
		r.expectUnmarked("the bot", string(done[json.RawMessage](r, r.robin, "view", protocol.OfConv{Conv: c})))

		export := protocol.ExportContact{Contact: r.row(c).Contact, Format: "html"}
		r.expectUnmarked("an export without notes", r.Post(r.admin, "export_contact", export).Body.String())
		export.Notes = true
		if page := r.Post(r.admin, "export_contact", export).Body.String(); !strings.Contains(page, "cdesk@") {
			r.t.Errorf("an export with notes is %s", page)
		}

		events, err := r.History(r.t.Context(), actors.History{Target: refOf(c), Limit: 100})
		if err != nil {
			r.t.Fatal(err)
		}
		r.expectUnmarked("a transcript", fmt.Sprint(text.Messages(events, r.Conversation(refOf(c).ID), r.Config())))

		for _, who := range []string{r.admin, r.customer, r.robin} {
			req := httptest.NewRequestWithContext(r.t.Context(), http.MethodGet, path, nil)
			req.Header.Set("Authorization", who)
			status := r.Serve(req).Code
			if (status == http.StatusOK) != (who == r.admin) {
				r.t.Errorf("the download of %.12s: %d", who, status)
			}
		}
	})
}

func TestNoSideConversationReachesTheAssistant(t *testing.T) {
	withAssistant(t, func(r *assistantRig) {
		c := r.ask(1, question, ot.Say("Five days. [1]"))
		r.markedSide(c)
		r.write(c, question, ot.Say("[HANDOVER] Refunds."), ot.Say("One."), ot.Say("Two."), ot.Say("Three."))
		done[any](r.rig, r.ana, "draft_reply", protocol.DraftReply{Conv: c})
		done[any](r.rig, r.ana, "summarize", protocol.Summarize{Conv: c})
		r.Post(r.ana, "translate", protocol.Translate{Conv: c, Seq: r.Conversation(refOf(c).ID).Sides[0].Sent})
		requests := r.model.Requests()
		if len(requests) < 4 {
			r.t.Errorf("the model got only %d requests", len(requests))
		}
		for _, got := range requests {
			r.expectUnmarked("the model", got.Raw)
		}
	})
}
