package conversations

import (
	"context"
	"slices"
	"strings"
	"time"

	"parley/engine/conversation"
	"parley/engine/entity"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/template"
	"parley/gateway/protocol"
	"parley/internal/panics"
	"parley/service"
)

// maxAnnounced is how many conversations one announce can name. All are asked at once, so a shard without a leader does not delay the answer for each of them.
const maxAnnounced = 50

// announceWithin outlasts the deadlines of two calls, so that the caller learns which conversations did not answer.
const announceWithin = 12 * time.Second

// announcedFor is how long a conversation remembers the key of a text. Backups have these keys, but
// exports do not, so an imported customer can get the same text again.
const announcedFor = 24 * time.Hour

// announce sends a bulk reply (F93). The audit log gets no entry; agents see the sender in the
// message's sent_by. A messaging channel refuses a text that is too long or outside its reply
// window.
//
// A customer with several conversations can get the text twice: from two supervisors at the same
// moment, or if the first conversation is closed and older than announcedFor.
func announce(ctx context.Context, x *service.Exec, b *protocol.Announce) (*protocol.AnnounceOK, *protocol.Error) {
	if len(b.Convs) == 0 || len(b.Convs) > maxAnnounced {
		return nil, service.Invalid("convs").With("limit", maxAnnounced).Say("The field convs needs 1 to %d conversations.", maxAnnounced)
	}
	var r service.Reader
	text := r.Text(strings.TrimSpace(b.Text), 0, x.TextLimit)
	targets := make([]id.ID, len(b.Convs))
	for i, name := range b.Convs {
		targets[i] = r.ID(id.Conversation, "convs", name)
	}
	if r.Err != nil {
		return nil, r.Err
	}
	if name := template.Unknown(text); name != "" {
		return nil, service.Invalid("text").Say("There is no variable %q.", name)
	}
	if template.Other(text) != "" && x.Backend.ClusterVersion() < conversation.BulkVariablesSince {
		return nil, service.Fault(entity.ErrClusterVersion)
	}
	errs := announcement{x, text}.sendAll(ctx, targets)
	if !slices.ContainsFunc(errs, func(e *protocol.Error) bool { return e == nil || e.Code != protocol.NotFound }) {
		return nil, errs[0]
	}
	ok := &protocol.AnnounceOK{}
	for i, err := range errs {
		switch {
		case err == nil:
			ok.Sent++
		case err.Code == protocol.KeyReused:
			ok.Repeated++
		default:
			ok.Failed = append(ok.Failed, protocol.ConvError{Index: i, Error: *err})
		}
	}
	return ok, nil
}

// announcement is the text of a bulk reply, with the request that sends it.
type announcement struct {
	x    *service.Exec
	text string
}

// recipient is a customer in one inbox. Merged records stay separate recipients, because neither can read the conversations of the other.
type recipient struct{ contact, inbox id.ID }

// sendAll sends the text to the first conversation of each recipient that accepts it, and returns an error or nil for each target.
//
// Errors: key_reused if the recipient has the text already, not_found if the caller may not read the conversation, and its refusals.
func (a announcement) sendAll(ctx context.Context, targets []id.ID) []*protocol.Error {
	views, errs := make([]*conv.View, len(targets)), make([]*protocol.Error, len(targets))
	var reads, sends panics.Group
	for i, target := range targets {
		reads.Go(func() { views[i], errs[i] = a.x.View(ctx, target) })
	}
	reads.Wait()
	byRecipient := map[recipient][]int{}
	for i, v := range views {
		if errs[i] == nil {
			to := recipient{id.FromBytes(v.Contact), id.FromBytes(v.Inbox)}
			byRecipient[to] = append(byRecipient[to], i)
		}
	}
	for to, indexes := range byRecipient {
		sends.Go(func() {
			skip := a.checkOthers(ctx, to, targets[indexes[0]])
			for _, i := range indexes {
				if errs[i] = skip; skip != nil {
					continue
				}
				if errs[i] = a.ask(ctx, targets[i], a.text); errs[i] == nil {
					skip = protocol.NewError(protocol.KeyReused)
				} else if mayHaveText(errs[i]) {
					skip = errs[i]
				}
			}
		})
	}
	sends.Wait()
	return errs
}

// checkOthers returns key_reused if another open or recent conversation of the recipient has the text, and a temporary error if that is
// unknown. It sends them the key without a text, which is refused in any case: as reused, or as empty.
func (a announcement) checkOthers(ctx context.Context, to recipient, except id.ID) *protocol.Error {
	card, err := a.x.LoadRecord(ctx, id.Ref{Kind: id.Contact, ID: to.contact})
	if err != nil {
		return service.Passing(err)
	}
	recent := a.x.Now().Add(-announcedFor).UnixMilli()
	for _, line := range card.Conversations {
		other := id.FromBytes(line.Conversation)
		if other == except || id.FromBytes(line.Inbox) != to.inbox || line.Ended && line.At < recent {
			continue
		}
		if err := a.ask(ctx, other, ""); mayHaveText(err) {
			return err
		}
	}
	return nil
}

// mayHaveText reports whether an error of ask means that the conversation has the text, or leaves that open.
func mayHaveText(err *protocol.Error) bool {
	return err != nil && (err.Code == protocol.KeyReused || err.Row().Do == protocol.Retry)
}

// ask sends a conversation the command with a text. The key follows from the announcement, and the system is the sender, because entities
// remember keys by sender: so a repetition is recognised from any tab, node or colleague.
func (a announcement) ask(ctx context.Context, target id.ID, text string) *protocol.Error {
	key := service.HashedKey(a.x.Backend.Derive("announce", append(target.Bytes(), a.text...)).Bytes())
	c := &conv.Announce{Text: text, By: a.x.Caller.ID.Bytes(), Attempt: a.x.Unique().Bytes()}
	_, err := a.x.AskAsSystem(ctx, id.Ref{Kind: id.Conversation, ID: target}, key, &conv.Command{Body: &conv.Command_Announce{Announce: c}})
	return err
}
