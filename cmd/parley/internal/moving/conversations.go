package moving

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"unicode/utf8"

	"golang.org/x/sync/errgroup"

	"parley/client"
	"parley/engine/conversation"
	"parley/gateway/protocol"
)

// Bounds of the requests to the centre and to a source.
const (
	batchRecords   = 100
	batchBytes     = 120 << 10 // below the default limit of a request
	partEvents     = 200
	partBytes      = 48 << 10 // masking can triple the bytes of a text
	requestsAtOnce = 4
	largeFileBytes = 1 << 20
)

// transfer is a conversation on its way.
type transfer struct {
	*Conversation
	result   protocol.ImportResult // so far; no outcome = the centre was not asked yet
	authors  []Agent
	part     int  // how many events are written next
	written  bool // the centre has taken a part
	complete bool
}

// needed reports whether something is left to write.
func (t *transfer) needed() bool {
	o := t.result.Outcome
	return !t.complete && (o == "" || o == protocol.ImportCreated || o == protocol.ImportUpdated)
}

func needed(all []*transfer) []*transfer {
	return slices.DeleteFunc(slices.Clone(all), func(t *transfer) bool { return !t.needed() })
}

// flush writes the pending conversations.
func (w *writer) flush(ctx context.Context) error {
	var all []*transfer
	for _, c := range w.pending {
		all = append(all, &transfer{Conversation: c})
	}
	w.pending = nil
	if err := w.check(ctx, all); err != nil {
		return err
	}
	if err := inParallel(ctx, needed(all), w.load); err != nil {
		return err
	}
	o := &objects{writer: w, ctx: ctx}
	for _, t := range needed(all) {
		if o.namedBy(t.Conversation, t.authors); o.err != nil {
			return o.err
		}
	}
	for rest := needed(all); len(rest) > 0 && !w.DryRun; rest = needed(rest) {
		if err := w.writeParts(ctx, rest); err != nil {
			return err
		}
	}
	for _, t := range all {
		w.count(t)
	}
	return nil
}

// count adds a conversation to the summary, and in a dry run also what would be written of it.
func (w *writer) count(t *transfer) {
	w.summary.count("conversations", t.result.Outcome, 1)
	switch {
	case t.result.Outcome == protocol.ImportContinued:
		w.report(t, "its changes in the source are left out, because it has gone on in this centre")
	case t.result.Outcome == protocol.ImportErased:
		w.report(t, "it is left out, because it or its customer was deleted or erased in this centre")
	case w.DryRun && t.needed():
		w.summary.count("messages", protocol.ImportCreated, countMessages(t.Events))
		for _, e := range t.Events {
			w.summary.count("files", protocol.ImportCreated, len(e.Files))
		}
	}
}

func inParallel(ctx context.Context, all []*transfer, do func(context.Context, *transfer) error) error {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(requestsAtOnce)
	for _, t := range all {
		group.Go(func() error {
			if err := do(ctx, t); err != nil {
				return fmt.Errorf("conversation %s: %w", t.ID, err)
			}
			return nil
		})
	}
	return group.Wait()
}

// check asks the centre about the conversations that are costly to fetch or to send. So no file of an erased conversation reaches it again.
func (w *writer) check(ctx context.Context, all []*transfer) error {
	var asked []*transfer
	var heads []protocol.ArchivedConversation
	for _, t := range all {
		if w.DryRun || t.Load != nil || len(t.Events) > partEvents || slices.ContainsFunc(t.Events, func(e protocol.ArchivedEvent) bool { return len(e.Files) > 0 }) {
			asked, heads = append(asked, t), append(heads, protocol.ArchivedConversation{
				ID: t.ID, Revision: t.Revision, Inbox: t.Inbox, StartedAt: t.StartedAt, EndedAt: t.EndedAt, Muted: t.Muted, Customer: t.Customer,
			})
		}
	}
	results, err := w.request(ctx, heads, true)
	for i, r := range results {
		asked[i].result.Conv, asked[i].result.Position, asked[i].result.Outcome = r.Conv, r.Position, r.Outcome
		w.report(asked[i], r.Problems...)
	}
	return err
}

// report reports each problem of a conversation once, although each of its parts may have it.
func (w *writer) report(t *transfer, problems ...string) {
	for _, p := range problems {
		if !slices.Contains(t.result.Problems, p) {
			t.result.Problems = append(t.result.Problems, p)
			w.summary.problem("conversation %s: %s", t.ID, p)
		}
	}
}

// load gives a conversation the events that the centre lacks.
func (w *writer) load(ctx context.Context, t *transfer) (err error) {
	if t.Load != nil {
		if t.authors, err = t.Load(ctx); errors.Is(err, ErrGone) || errors.Is(err, statusError(http.StatusInternalServerError)) {
			t.result.Outcome = protocol.ImportRefused
			w.report(t, "the source does not return its messages; the next run asks again")
			return nil
		}
	}
	t.Events = after(normalise(t.Events, t.StartedAt), t.result.Position)
	return err
}

// after returns the events after a position of an ImportResult.
func after(events []protocol.ArchivedEvent, position string) []protocol.ArchivedEvent {
	p, _ := strconv.ParseUint(position, 10, 64) // 0 if the centre was not asked
	for len(events) > 0 && events[0].Position() <= p {
		events = events[1:]
	}
	return events
}

// writeParts writes the next part of each conversation.
func (w *writer) writeParts(ctx context.Context, all []*transfer) error {
	if err := inParallel(ctx, all, w.uploadFiles); err != nil {
		return err
	}
	parts := make([]protocol.ArchivedConversation, len(all))
	for i, t := range all {
		parts[i] = t.ArchivedConversation
		parts[i].Events, t.Events = t.Events[:t.part], t.Events[t.part:]
		parts[i].More = len(t.Events) > 0
	}
	results, err := w.request(ctx, parts, false)
	for i, r := range results {
		t := all[i]
		w.report(t, r.Problems...)
		t.complete = !parts[i].More
		switch r.Outcome {
		case protocol.ImportCreated, protocol.ImportUpdated:
			w.summary.count("messages", protocol.ImportCreated, countMessages(after(parts[i].Events, r.Position)))
			if !t.written {
				t.result.Outcome, t.written = r.Outcome, true
			}
		case protocol.ImportUnchanged: // a later part may be new
			if t.complete && !t.written {
				t.result.Outcome = r.Outcome
			}
		default:
			t.result.Outcome = r.Outcome
		}
	}
	return err
}

// uploadFiles chooses the next part and stores its files. A message says which of its files are missing.
func (w *writer) uploadFiles(ctx context.Context, t *transfer) error {
	t.part = partLength(t.Events)
	for i := range t.part {
		e := &t.Events[i]
		files := e.Files
		e.Files = nil
		for _, f := range files {
			stored, why, err := w.upload(ctx, t.result.Conv, f)
			if err != nil {
				return fmt.Errorf("file %q: %w", f.Name, err)
			}
			if why == "" {
				e.Files = append(e.Files, stored)
				w.summary.count("files", protocol.ImportCreated, 1)
				continue
			}
			w.summary.count("files", "left out", 1)
			w.report(t, fmt.Sprintf("the file %q is left out: %s", f.Name, why))
			if text := withLine(e.Text, fmt.Sprintf("(File not imported: %.255s)", f.Name)); utf8.RuneCountInString(text) <= conversation.MaxText {
				e.Text = text
			}
		}
	}
	return nil
}

func (w *writer) upload(ctx context.Context, conv string, f protocol.File) (stored protocol.File, whyNot string, _ error) {
	content, err := w.source.File(ctx, f.Hash)
	if errors.Is(err, ErrGone) {
		return stored, err.Error(), nil
	}
	if err != nil {
		return stored, "", err
	}
	if int64(len(content)) > w.fileBytes { // the centre would close the connection before its refusal can be read
		return stored, fmt.Sprintf("it has more than the %d bytes that the centre allows", w.fileBytes), nil
	}
	if len(content) > largeFileBytes {
		w.largeUpload <- struct{}{}
		defer func() { <-w.largeUpload }()
	}
	err = w.centre.call(ctx, "import_file", protocol.ImportFile{Conv: conv, Name: f.Name, Content: content}, &stored)
	if why := refusedContent(err); why != "" {
		return stored, why, nil
	}
	return stored, "", err
}

// request sends conversations in batches, several at once, so that the centre has work while it waits for its disks.
func (w *writer) request(ctx context.Context, all []protocol.ArchivedConversation, check bool) (results []protocol.ImportResult, _ error) {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(requestsAtOnce)
	var answers []*protocol.ImportOK
	for len(all) > 0 {
		batch, answer := all[:batchLength(all)], &protocol.ImportOK{}
		all, answers = all[len(batch):], append(answers, answer)
		group.Go(func() (err error) {
			*answer, err = inHalves(batch, func(some []protocol.ArchivedConversation, ok *protocol.ImportOK) error {
				return w.centre.call(ctx, "import_conversations", protocol.ImportConversations{Conversations: some, Check: check, Version: w.version}, ok)
			})
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return nil, err
	}
	for _, a := range answers {
		results, w.fileBytes = append(results, a.Results...), cmp.Or(a.FileBytes, w.fileBytes)
	}
	return results, nil
}

// inHalves sends a batch, and divides it while it is too large for the centre.
func inHalves[T any](all []T, send func([]T, *protocol.ImportOK) error) (ok protocol.ImportOK, err error) {
	if len(all) > 0 {
		err = send(all, &ok)
	}
	if refusal, refused := errors.AsType[*client.Error](err); !refused || refusal.Code != protocol.TooLarge {
		return ok, err
	}
	if len(all) == 1 {
		ok.Results = []protocol.ImportResult{{Outcome: protocol.ImportRefused, Problems: []string{"a part of it is too large for a request"}}}
		return ok, nil
	}
	if ok, err = inHalves(all[:len(all)/2], send); err != nil {
		return ok, err
	}
	second, err := inHalves(all[len(all)/2:], send)
	ok.Results = append(ok.Results, second.Results...)
	return ok, err
}
