package service

import (
	"cmp"
	"context"
	"time"

	"parley/actors"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
)

// ExportRequest says whose data is collected, and for whom.
type ExportRequest struct {
	Contact id.ID // any record of the customer
	Reader  id.ID // the agent who asks
	Notes   bool
	Now     time.Time
	// MayRead reports whether the reader may read a conversation. An error ends the export.
	MayRead func(*conv.View) (bool, error)
}

// Exporter collects what is stored about a customer. It is implemented by privacy/export.
type Exporter interface {
	// Collect may block. Errors: those of Backend.View, Backend.History and ExportRequest.MayRead.
	Collect(ctx context.Context, r ExportRequest) (*protocol.CustomerData, error)
	// Page returns the data as HTML. An empty language is that of the customer. Errors: those of its template.
	Page(data *protocol.CustomerData, language string) ([]byte, error)
	// HasLanguage reports whether Page can use a language.
	HasLanguage(language string) bool
}

// Download is the result of a command of the kind Export: a file.
type Download struct {
	Name string // contains no personal data, because the audit log keeps it after an erasure
	Page []byte // HTML
	Mail []byte // an e-mail
	Data any    // without Page and Mail, the file is this as JSON
	// LeftOut counts what the file lacks, because the caller may not read it.
	LeftOut int
}

var exports = []*Command{
	query(download[protocol.ExportContact, protocol.CustomerData](Command{Name: "export_contact", Needs: contactExport,
		Summary: "Return what is stored about a customer, as JSON or as a page. The audit log records it."}, exportContact)),
}

// exportContact needs one conversation that the caller may read, or access to all queues: a record can outlive its conversations.
func exportContact(ctx context.Context, x *Exec, b *protocol.ExportContact) (*Download, *protocol.Error) {
	var r reader
	contact := r.id(id.Contact, "contact", b.Contact)
	page := word(&r, "format", b.Format, map[string]bool{"": false, "json": false, "html": true})
	if b.Language != "" && !x.Exporter.HasLanguage(b.Language) {
		r.fail("language")
	}
	if r.err != nil {
		return nil, r.err
	}
	data, failed := x.Exporter.Collect(ctx, ExportRequest{Contact: contact, Reader: x.Caller.ID, Notes: b.Notes, Now: x.Now(), MayRead: x.readsForExport(ctx)})
	if failed != nil {
		return nil, Fault(failed)
	}
	if c := x.Backend.Config(); len(data.Conversations) == 0 && !c.SeesAll(c.Principal(x.Caller.ID)) {
		return nil, protocol.NewError(protocol.NotFound)
	}
	card, err := x.contact(ctx, id.Ref{Kind: id.Contact, ID: r.id(id.Contact, "contact", data.Customer.Contact)})
	if err == nil {
		err = x.checkCard(ctx, card)
	}
	if err != nil {
		return nil, err
	}
	file := &Download{Name: data.Customer.Contact, Data: data, LeftOut: data.LeftOut}
	if b.Notes {
		file.Name += "-notes"
	}
	file.Name += "." + cmp.Or(b.Format, "json")
	if page {
		if file.Page, failed = x.Exporter.Page(data, b.Language); failed != nil {
			return nil, Fault(failed)
		}
	}
	return file, x.noteExport(ctx, file.Name)
}

// readsForExport returns MayRead for an ExportRequest. If the answer is not known, the export fails, and does not leave a conversation out.
func (x *Exec) readsForExport(ctx context.Context) func(*conv.View) (bool, error) {
	return func(v *conv.View) (bool, error) {
		switch err := x.MayRead(ctx, x.Caller, v); {
		case err == nil:
			return true, nil
		case err.Code == protocol.NotFound:
			return false, nil
		default:
			return false, actors.ErrBusy
		}
	}
}

// noteExport returns when the audit log has the export, so that no data leaves without an entry.
func (x *Exec) noteExport(ctx context.Context, file string) *protocol.Error {
	answered := make(chan actors.Answer, 1)
	noted := &agt.AuditAction{Body: &agt.AuditAction_Exported{Exported: file}}
	submit(ctx, x.Backend, actors.Ask{Target: x.Caller.Own(), By: x.Caller.Author(), Body: &agt.Command{Body: &agt.Command_NoteDeed{NoteDeed: noted}}, Done: func(a actors.Answer) { answered <- a }})
	select {
	case a := <-answered:
		if a.Refusal != nil {
			return x.refused(&a)
		}
		if a.Err != nil {
			return Fault(a.Err)
		}
		return nil
	case <-ctx.Done():
		return Fault(ctx.Err())
	}
}
