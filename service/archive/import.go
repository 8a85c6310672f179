package archive

import (
	"cmp"
	"context"
	"encoding/hex"
	"fmt"
	"strconv"

	"parley/engine/channel"
	"parley/engine/contact"
	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/identity"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/engine/msg/idn"
	"parley/gateway/protocol"
	"parley/internal/panics"
	"parley/service"
	"parley/service/wire"
)

// Bounds of one request.
const (
	maxImportedEntries = 100 // conversations or customers
	maxImportedEvents  = 200 // of one conversation
	maxSourceID        = 500 // code points
)

// lockImport does not keep other commands out: a program that imports asks for the lock first.
func lockImport(ctx context.Context, x *service.Exec, b *protocol.LockImport) (*protocol.LockImportOK, *protocol.Error) {
	locked, err := takeLock(ctx, x, "import", b.Run, b.Release)
	return &protocol.LockImportOK{Locked: locked}, err
}

// takeLock takes, renews or releases the lock with a name.
func takeLock(ctx context.Context, x *service.Exec, name, run string, release bool) (locked bool, _ *protocol.Error) {
	var r service.Reader
	if r.LimitText("run", run, 100) == "" || r.Err != nil {
		return false, service.Invalid("run")
	}
	lease := &idn.Lease{Holder: x.Backend.Derive(name+" run", []byte(run)).Bytes()}
	if !release {
		lease.ForMs = identity.MaxLease.Milliseconds()
	}
	lock := id.Ref{Kind: id.Identity, ID: x.Backend.Derive("identity:"+name+" lock", nil)}
	reply, err := x.AskAsSystem(ctx, lock, id.ID{}, &idn.Command{Body: &idn.Command_Lease{Lease: lease}})
	answer, _ := reply.(*idn.Reply)
	return answer.GetLeased(), err
}

func (svc *Service) importFile(_ context.Context, x *service.Exec, b *protocol.ImportFile) (*protocol.File, *protocol.Error) {
	var r service.Reader
	c := r.Conv(b.Conv)
	if r.Err != nil {
		return nil, r.Err
	}
	switch a, err := svc.Files.Attach(c.ID, x.Caller.Author(), b.Name, b.Content); {
	case err != nil:
		return nil, protocol.NewError(protocol.Busy).After(service.RetryAfter).Say("The file cannot be stored at the moment.")
	case a == nil:
		return nil, protocol.NewError(protocol.FileRefused).Say("The file is empty or too large.")
	default:
		return &protocol.File{Hash: hex.EncodeToString(a.Hash), Name: a.Name, Size: a.Size, Type: a.Type, Width: a.Width, Height: a.Height}, nil
	}
}

// importEach imports the n entries of a field at once. One that is refused does not fail the others. The commands have no key: the entities
// recognise what they have, however long ago they got it.
func (svc *Service) importEach(x *service.Exec, field string, n int, version uint64, one func(int, *wire.ArchiveNames, *protocol.ImportResult) *protocol.Error) (*protocol.ImportOK, *protocol.Error) {
	config := x.Backend.Config()
	switch {
	case n == 0 || n > maxImportedEntries:
		return nil, service.Invalid(field)
	case config.Version < version:
		return nil, protocol.NewError(protocol.Busy).After(service.RetryAfter)
	}
	names, results, failed := wire.NewArchiveNames(config, x.Backend.ClusterVersion()), make([]protocol.ImportResult, n), make([]*protocol.Error, n)
	var all panics.Group
	for i := range n {
		all.Go(func() {
			if err := one(i, names, &results[i]); err != nil && err.Row().Do == protocol.Fix {
				results[i].Outcome, results[i].Problems = protocol.ImportRefused, []string{importProblem(err)}
			} else {
				failed[i] = err
			}
		})
	}
	all.Wait()
	return &protocol.ImportOK{Results: results, FileBytes: svc.FileBytes}, cmp.Or(failed...)
}

func importProblem(err *protocol.Error) string {
	if field := err.Details["field"]; field != nil && err.Details["limit"] == nil {
		return fmt.Sprintf("the value of %v is missing or not allowed", field)
	}
	return err.Message
}

func (svc *Service) importConversations(ctx context.Context, x *service.Exec, b *protocol.ImportConversations) (*protocol.ImportOK, *protocol.Error) {
	imports := make([]*conversationImport, len(b.Conversations))
	ok, err := svc.importEach(x, "conversations", len(b.Conversations), b.Version, func(i int, names *wire.ArchiveNames, result *protocol.ImportResult) *protocol.Error {
		m := &conversationImport{Exec: x, svc: svc, names: names, from: &b.Conversations[i], result: result}
		imports[i] = m
		err := m.check(ctx)
		if o := result.Outcome; err == nil && !b.Check && (o == protocol.ImportCreated || o == protocol.ImportUpdated) {
			return m.write(ctx)
		} else if o == protocol.ImportUnchanged && m.view.Imported != nil {
			result.Problems = m.customer.refused
		}
		return err
	})
	if err != nil || b.Check {
		return ok, err
	}
	for _, m := range imports { // one at a time, so that each sees the links before it
		if err := m.importMerges(ctx); err != nil {
			return nil, err
		}
	}
	return ok, nil
}

// conversationImport is the import of one conversation.
type conversationImport struct {
	*service.Exec
	svc    *Service
	names  *wire.ArchiveNames
	from   *protocol.ArchivedConversation
	result *protocol.ImportResult

	conversation id.Ref
	view         *conv.View // before the import; nil = it is new
	customer     *customerImport
}

// importedRef keeps an id of parley, and derives one from any other. So a repeated import finds the same entity, also after its erasure.
func importedRef(x *service.Exec, r *service.Reader, k id.Kind, field, source string) id.Ref {
	if i, err := id.Parse(k, source); err == nil && !i.IsZero() {
		return id.Ref{Kind: k, ID: i}
	}
	if r.LimitText(field, source, maxSourceID) == "" {
		r.Fail(field)
	}
	return id.Ref{Kind: k, ID: x.Backend.Derive("imported "+k.String(), []byte(source))} // must never change
}

// check reads what the centre has, and sets the outcome that a write would have.
func (m *conversationImport) check(ctx context.Context) (err *protocol.Error) {
	var r service.Reader
	m.conversation = importedRef(m.Exec, &r, id.Conversation, "id", m.from.ID)
	m.customer, err = readCustomer(m.Exec, m.names, "customer.id", &m.from.Customer, m.from.Inbox)
	switch {
	case r.Err != nil || err != nil:
		return cmp.Or(r.Err, err)
	case m.from.StartedAt <= 0:
		return service.Invalid("started_at")
	case m.from.Revision == "":
		return service.Invalid("revision")
	case len(m.from.Merged) > conversation.MaxSources:
		return service.TooMany("merged", conversation.MaxSources)
	case len(m.from.Events) > maxImportedEvents:
		return service.TooMany("events", maxImportedEvents)
	}
	if m.view, err = service.ViewOf[*conv.View](ctx, m.Backend, m.conversation); err != nil {
		return err
	}
	if err := m.customer.check(ctx, id.FromBytes(m.view.GetContact())); err != nil {
		return err
	}
	*m.result = protocol.ImportResult{Outcome: m.outcome(), Conv: m.conversation.String(), Position: strconv.FormatUint(m.view.GetImported().GetPosition(), 10)}
	return nil
}

func (m *conversationImport) outcome() string {
	v, retention := m.view, m.Backend.Config().Inbox(m.names.Find(id.Inbox, m.from.Inbox)).Retention()
	ended := m.from.EndedAt != 0 && m.from.MergedInto == "" // a source is kept as long as its target
	switch {
	case v.GetDeletedAt() != 0, m.from.StartedAt <= m.customer.erasedAt:
		return protocol.ImportErased
	case v == nil && retention > 0 && ended && m.from.EndedAt < m.Now().Add(-retention).UnixMilli():
		return protocol.ImportExpired
	case v == nil:
		return protocol.ImportCreated
	case v.Imported == nil:
		return protocol.ImportUnchanged
	case conversation.TakesImport(v) && (m.customer.lacks() || v.Name == "" && m.customer.Card.Name != "" || v.Email == "" && m.customer.Card.Email != ""):
		return protocol.ImportUpdated
	case v.Imported.Revision == wire.Revision(m.from.Revision) && contact.HasImported(m.customer.card, m.line()):
		return protocol.ImportUnchanged
	case !conversation.TakesImport(v):
		return protocol.ImportContinued
	}
	return protocol.ImportUpdated
}

func (m *conversationImport) line() *ctc.Line {
	muted := m.from.Muted && m.Backend.ClusterVersion() >= contact.IdentifiedSince
	return &ctc.Line{
		Conversation: m.conversation.ID.Bytes(), Inbox: m.names.Find(id.Inbox, m.from.Inbox).Bytes(), At: m.from.StartedAt, Ended: m.from.EndedAt != 0 && !muted,
		Merged: m.from.MergedInto != "",
	}
}

// commands returns all that is written.
func (m *conversationImport) commands(ctx context.Context) (*wire.Unarchived, *protocol.Error) {
	u, wrong := m.names.Read(m.from, m.customer.record.ID, m.customer.Card)
	if wrong != nil {
		return nil, protocol.NewError(protocol.Invalid).Say("%v", wrong)
	}
	stored := &conv.View{Id: m.conversation.ID.Bytes()}
	for i, e := range u.Conversation.Events {
		for _, f := range m.from.Events[i].Files {
			p := e.Event.GetPosted()
			if p == nil || len(p.Attachments) == conversation.MaxAttachments {
				return nil, service.Invalid("files")
			}
			named, err := m.svc.Files.Named(ctx, m.Caller.Author(), stored, []protocol.File{f})
			if err != nil && (err.Code == protocol.NotFound || err.Code == protocol.FileGone) {
				err = protocol.NewError(protocol.Invalid).Say("a file was not stored with import_file within the last hour")
			}
			if err != nil {
				return nil, err
			}
			p.Attachments = append(p.Attachments, named...)
		}
	}
	return u, nil
}

// write writes the conversation before the card. An erasure of the customer then either finds the conversation on the card, or makes the
// card refuse it. After a failure between the two, the next import completes the card.
func (m *conversationImport) write(ctx context.Context) *protocol.Error {
	u, err := m.commands(ctx)
	if err != nil {
		return err
	}
	ctx = context.WithoutCancel(ctx) // each command has a deadline of its own
	reply, err := m.AskAsSystem(ctx, m.conversation, id.ID{}, &conv.Command{Body: &conv.Command_Import{Import: u.Conversation}})
	switch r, _ := reply.(*conv.Reply); {
	case err != nil && err.Code == protocol.Forbidden: // it has changed since the check
		return protocol.NewError(protocol.Busy).After(service.RetryAfter)
	case err != nil:
		return err
	case r.GetSeq() == 0 && !m.customer.lacks():
		m.result.Outcome = protocol.ImportUnchanged
	}
	c, line := m.customer, m.line()
	if c.Card.Conversation = line; c.Ban != nil {
		c.Ban.Queues = [][]byte{u.Conversation.Started.Queue}
	}
	if c.Card.Identified != nil && !line.Ended && channel.Of(m.from.Channel).Messaging {
		c.Card.Identified.Receiving = line.Conversation
	}
	if m.view == nil || c.lacks() || !contact.HasImported(c.card, line) {
		err = c.write(ctx)
	}
	m.result.Problems = append(c.problems(), u.LeftOut...)
	if err != nil && err.Code == protocol.NotFound {
		m.result.Outcome = protocol.ImportErased
		_, err = m.AskAsSystem(ctx, m.conversation, id.ID{}, &conv.Command{Body: &conv.Command_Erase{Erase: &conv.Erase{Why: conv.EraseWhy_WITH_CUSTOMER}}})
	}
	return err
}
