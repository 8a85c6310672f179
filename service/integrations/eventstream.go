package integrations

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/webhook"
	"parley/gateway/protocol"
	"parley/index/eventstream"
	"parley/internal/panics"
	"parley/service"
	"parley/service/backend"
	"parley/service/wire"
)

const (
	defaultEvents = 100
	maxEvents     = 1000
	maxEventsWait = time.Minute
	// restPageBytes bounds a page of events over REST, where no buffer of a session limits it.
	restPageBytes = 2 << 20
	// A reader without a cursor starts so much after the oldest events that are kept, which could be deleted before it has read them.
	startMargin = 12 * time.Hour
	// A waiting reader pauses between two looks, at first for shortestPause. While changes follow each other and have nothing for it, the
	// pause doubles up to longestPause. It is short again when the log has not changed for quietFor.
	shortestPause = 25 * time.Millisecond
	longestPause  = 500 * time.Millisecond
	quietFor      = 250 * time.Millisecond
	// A waiting reader also looks without a change, because this node may not hold all shards.
	pollEvery = time.Second
	// viewsAtOnce is how many entities of a page are read at the same time.
	viewsAtOnce = 16
)

func (svc *Service) readEvents(ctx context.Context, x *service.Exec, b *protocol.ReadEvents) (*protocol.EventsOK, *protocol.Error) {
	types, err := readHookTypes("types", b.Types)
	fields := service.Reader{Err: err}
	service.InRange(&fields, "limit", b.Limit, 0, maxEvents)
	service.InRange(&fields, "wait_ms", b.WaitMs, 0, maxEventsWait.Milliseconds())
	switch {
	case fields.Err != nil:
		return nil, fields.Err
	case x.Backend.ClusterVersion() < centre.Integrations.Since:
		return nil, service.Fault(entity.ErrClusterVersion)
	case len(types) == 0:
		types = []string{webhook.All}
	}
	r := &eventReader{Exec: x, svc: svc, filter: &centre.Webhook{Events: types, Notes: b.Notes}, since: b.Since,
		limit: cmp.Or(b.Limit, defaultEvents), room: restPageBytes, pause: shortestPause}
	if !x.Caller.Session.IsZero() {
		r.limit, r.room = min(r.limit, defaultEvents), service.PageBytes
	}
	if err := r.start(ctx, b.After); err != nil {
		return nil, err
	}
	waiting, cancel := context.WithTimeout(ctx, time.Duration(b.WaitMs)*time.Millisecond)
	defer cancel()
	for {
		var changed <-chan struct{}
		if svc.NextChange != nil && b.WaitMs > 0 {
			changed = svc.NextChange()
		}
		ok, err := r.pageInTurn(ctx)
		if err != nil || len(ok.Events) > 0 || ok.More || !r.await(waiting, changed) {
			return ok, err
		}
		if err := x.Recheck(ctx); err != nil {
			return nil, err
		}
	}
}

// pageInTurn reads a page as a query. The whole command is none, because its wait would keep the caller's other queries from running.
func (r *eventReader) pageInTurn(ctx context.Context) (ok *protocol.EventsOK, err *protocol.Error) {
	refused := r.InTurn(ctx, r.Caller.ID, func(ctx context.Context) { ok, err = r.page(ctx) })
	return ok, cmp.Or(refused, err)
}

// await waits until there may be new events. It returns false if the reader has to be answered now.
func (r *eventReader) await(ctx context.Context, changed <-chan struct{}) bool {
	began, next := r.Now(), time.NewTimer(pollEvery)
	defer next.Stop()
	pause := r.pause
	for r.pause = shortestPause; ctx.Err() == nil; {
		select {
		case <-changed:
			waited := r.Now().Sub(began)
			if waited < quietFor {
				r.pause = min(2*pause, longestPause)
			}
			if waited >= min(pause, quietFor) {
				return true
			}
			changed = nil
			next.Reset(pause - max(0, waited))
		case <-next.C:
			return true
		case <-r.svc.Closing:
			return false
		case <-ctx.Done():
		}
	}
	return false
}

// eventReader reads the stream for one command.
type eventReader struct {
	*service.Exec
	svc    *Service
	filter *centre.Webhook
	since  int64 // unix ms; earlier events are left out
	limit  int   // events of a page
	room   int   // bytes of a page
	cursor eventstream.Cursor
	pause  time.Duration // before the next look, if a change comes at once
}

func (r *eventReader) start(ctx context.Context, after string) (bad *protocol.Error) {
	var err error
	switch {
	case after == "" && r.since != 0:
		r.cursor, bad = startAt(ctx, r.Env, r.since)
		return bad
	case after == "":
		r.cursor, _, err = eventstream.Start(ctx, r.Backend, r.Now().Add(startMargin-eventstream.KeptFor))
	case after == protocol.AfterNow:
		r.cursor, _, err = eventstream.Start(ctx, r.Backend, time.Time{})
	default:
		r.cursor, err = eventstream.ParseCursor(after)
	}
	return streamFault(err)
}

// startAt returns a cursor before all events from the time in the field since. It may block.
// Errors: invalid, also if some of these events are no longer kept, and those of streamFault.
func startAt(ctx context.Context, e *service.Env, since int64) (eventstream.Cursor, *protocol.Error) {
	if since <= 0 || since > e.Now().UnixMilli() {
		return eventstream.Cursor{}, service.Invalid("since").Say("The field since needs a time in the past, in Unix milliseconds.")
	}
	cursor, oldest, err := eventstream.Start(ctx, e.Backend, time.UnixMilli(since))
	if err == nil && since < oldest.UnixMilli() {
		return cursor, service.Invalid("since").With("oldest", oldest.UnixMilli()).
			Say("Events from before %s are no longer kept. Choose a later time.", oldest.UTC().Add(time.Second).Format(time.RFC3339))
	}
	return cursor, streamFault(err)
}

// streamFault converts an error of the package eventstream, or nil.
func streamFault(err error) *protocol.Error {
	switch {
	case errors.Is(err, eventstream.ErrNoCursor):
		return service.Invalid("after").Say("This is not a cursor. Send the one of the last answer unchanged.")
	case errors.Is(err, eventstream.ErrExpired):
		return protocol.NewError(protocol.CursorExpired)
	case errors.Is(err, eventstream.ErrPartial):
		return protocol.NewError(protocol.Busy).After(service.RetryAfter).Say("A part of the cluster does not answer at the moment.")
	}
	return service.Fault(err)
}

// page reads the next events and moves the cursor. A shard is held back before an event whose entity cannot be read. Its events may have
// taken the room of others, so the rest of the page is then read without it.
func (r *eventReader) page(ctx context.Context) (*protocol.EventsOK, *protocol.Error) {
	ok, size := &protocol.EventsOK{Events: []protocol.Hook{}}, 0
	wanted := func(e *event.Event) bool {
		return e.At.UnixMilli() >= r.since && (webhook.Wants(r.filter, e) || eventstream.IsErasure(e))
	}
	for without := []uint32(nil); ; {
		page, err := eventstream.Read(ctx, r.Backend, r.cursor, r.limit-len(ok.Events), wanted, without...)
		if err != nil {
			return nil, streamFault(err)
		}
		sources := readSources(ctx, r.Exec, page.Events)
		r.fillReferences(ctx, page.Events, sources)
		held := page.HoldBack(func(e *eventstream.Event) bool { return sources[e.Source].err != nil })
		taken := 0
		for ; taken < len(page.Events); taken++ {
			e := &page.Events[taken]
			h := sources[e.Source].hook(e, r.Backend.Config())
			if h == nil {
				continue
			}
			raw, err := json.Marshal(h)
			if err != nil {
				return nil, service.Fault(err)
			}
			if size += len(raw); size > r.room && len(ok.Events) > 0 {
				break
			}
			ok.Events = append(ok.Events, *h)
		}
		full := taken < len(page.Events)
		r.cursor, without = page.Cursor(taken), append(without, held...)
		if len(held) == 0 || full || !page.More {
			ok.Cursor, ok.More, ok.Partial = r.cursor.String(), page.More || full, page.Partial || len(held) > 0
			return ok, nil
		}
	}
}

// fillReferences gives the messages of merged conversations their content. If one cannot be read,
// the conversation that shows it counts as unreadable.
func (r *eventReader) fillReferences(
	ctx context.Context, events []eventstream.Event, sources map[id.Ref]*eventSource,
) {
	for i := range events {
		e, s := &events[i], sources[events[i].Source]
		if !s.seen || s.err != nil || conversation.Referenced(&e.Event) == nil {
			continue
		}
		filled, err := backend.FillReferences(ctx, r.Backend, e.Source.ID, []event.Event{e.Event}, r.AccessOf(r.Caller))
		s.err = service.Fault(err)
		if err == nil {
			e.Event = filled[0]
		}
	}
}

// eventSource is an entity that has events in a page.
type eventSource struct {
	view    event.Message // nil for an agent
	removes bool          // one of these events is a removal
	seen    bool          // the caller gets its events
	known   bool          // the caller may have got events of it before, and so gets its removals
	err     *protocol.Error
}

// isRemoval reports whether an event asks readers to remove their copies of something.
func isRemoval(e *event.Event) bool {
	body, _ := e.Body.(*conv.Event)
	return eventstream.IsErasure(e) || body.GetDeleted() != nil || body.GetMessageDeleted() != nil || body.GetMessageRedacted() != nil
}

// readSources reads the entities of events. They are read after the events, so they tell of everything that was deleted or erased since.
func readSources(ctx context.Context, x *service.Exec, events []eventstream.Event) map[id.Ref]*eventSource {
	all := map[id.Ref]*eventSource{}
	for n, e := range events {
		if all[e.Source] == nil {
			all[e.Source] = &eventSource{}
		}
		all[e.Source].removes = all[e.Source].removes || isRemoval(&events[n].Event)
	}
	slots := make(chan struct{}, viewsAtOnce)
	var reading panics.Group
	for ref, s := range all {
		slots <- struct{}{}
		reading.Go(func() {
			defer func() { <-slots }()
			s.err = s.read(ctx, x, ref)
		})
	}
	reading.Wait()
	return all
}

// read gets the view of the entity, and decides what the caller learns of it.
func (s *eventSource) read(ctx context.Context, x *service.Exec, ref id.Ref) *protocol.Error {
	config, who := x.Backend.Config(), x.Caller.ID
	s.seen = config.SeesAll(config.Principal(who))
	if ref.Kind == id.Agent {
		s.seen = s.seen || config.Supervises(who, ref.ID)
		return nil
	}
	var err error
	if s.view, err = x.Backend.View(ctx, ref); err != nil {
		return service.Fault(err)
	}
	if s.seen {
		return nil
	}
	if v, ok := s.view.(*conv.View); ok {
		if s.seen = conversation.LedBy(v, config, who); !s.seen && s.removes {
			return s.findQueue(ctx, x, ref.ID)
		}
		return nil
	}
	refusal := x.MayReadOf(ctx, s.view.(*ctc.View))
	s.seen, s.known = refusal == nil, true // nothing tells in which queues an erased customer has been
	return service.Passing(refusal)
}

// findQueue sets known if a conversation has ever been in a queue that the caller sees.
func (s *eventSource) findQueue(ctx context.Context, x *service.Exec, c id.ID) *protocol.Error {
	sees := func(queue []byte) bool {
		return len(queue) > 0 && x.Backend.Config().Sees(x.Caller.ID, id.FromBytes(queue))
	}
	err := backend.EachEvent(ctx, x.Backend, c, false, func(e *event.Event) bool {
		b, _ := e.Body.(*conv.Event)
		s.known = slices.ContainsFunc([][]byte{b.GetStarted().GetQueue(), b.GetQueued().GetQueue(), b.GetAssigned().GetQueue(), b.GetTransferred().GetQueue()}, sees)
		return !s.known
	})
	return service.Fault(err)
}

// hook returns an event as the caller gets it, or nil.
func (s *eventSource) hook(e *eventstream.Event, config *centre.Config) *protocol.Hook {
	if !s.seen && (!s.known || !isRemoval(&e.Event)) {
		return nil
	}
	h := wire.Hook(e.Source, &e.Event, s.view, config)
	if h != nil && !s.seen {
		if data, ok := h.Data.(protocol.ConvData); ok {
			h.Data = protocol.ConvData{Conv: data.Conv, Seq: data.Seq, Body: data.Body}
		}
	}
	return h
}
