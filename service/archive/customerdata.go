package archive

import (
	"cmp"
	"context"
	"time"

	"parley/actors"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service"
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

// exportContact needs one conversation that the caller may read, or access to all queues: a record can outlive its conversations.
func (svc *Service) exportContact(ctx context.Context, x *service.Exec, b *protocol.ExportContact) (*service.Download, *protocol.Error) {
	var r service.Reader
	contact := r.ID(id.Contact, "contact", b.Contact)
	page := service.Word(&r, "format", b.Format, map[string]bool{"": false, "json": false, "html": true})
	if b.Language != "" && !svc.Exporter.HasLanguage(b.Language) {
		r.Fail("language")
	}
	if r.Err != nil {
		return nil, r.Err
	}
	readsOne := false
	data, failed := svc.Exporter.Collect(ctx, ExportRequest{Contact: contact, Reader: x.Caller.ID, Notes: b.Notes, Now: x.Now(), MayRead: readsForExport(ctx, x, &readsOne)})
	if failed != nil {
		return nil, service.Fault(failed)
	}
	if c := x.Backend.Config(); !readsOne && !c.SeesAll(c.Principal(x.Caller.ID)) {
		return nil, protocol.NewError(protocol.NotFound)
	}
	card, err := x.LoadContact(ctx, id.Ref{Kind: id.Contact, ID: r.ID(id.Contact, "contact", data.Customer.Contact)})
	if err == nil {
		err = x.CheckCard(ctx, card)
	}
	if err != nil {
		return nil, err
	}
	file := &service.Download{Name: data.Customer.Contact, Data: data, LeftOut: data.LeftOut}
	if b.Notes {
		file.Name += "-notes"
	}
	file.Name += "." + cmp.Or(b.Format, "json")
	if page {
		if file.Page, failed = svc.Exporter.Page(data, b.Language); failed != nil {
			return nil, service.Fault(failed)
		}
	}
	return file, x.NoteExport(ctx, file.Name)
}

// readsForExport returns MayRead for an ExportRequest. If the answer is not known, the export fails, and does not leave a conversation out.
// readsOne is set once the caller may read a conversation.
func readsForExport(ctx context.Context, x *service.Exec, readsOne *bool) func(*conv.View) (bool, error) {
	return func(v *conv.View) (bool, error) {
		switch err := x.MayRead(ctx, x.Caller, v); {
		case err == nil:
			*readsOne = true
			return true, nil
		case err.Code == protocol.NotFound:
			return false, nil
		default:
			return false, actors.ErrBusy
		}
	}
}
