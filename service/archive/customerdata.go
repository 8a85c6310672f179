package archive

import (
	"cmp"
	"context"
	"slices"
	"time"

	"parley/actors"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/gateway/protocol"
	"parley/service"
)

// ExportRequest says whose data is collected, and for whom.
type ExportRequest struct {
	Contact id.ID   // any record of the customer
	Entered []id.ID // the customer's entered records that the reader may read
	Reader  id.ID   // the agent who asks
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
	card, err := loadCustomer(ctx, x, contact)
	if err != nil {
		return nil, err
	}
	request := ExportRequest{Contact: contact, Reader: x.Caller.ID, Notes: b.Notes, Now: x.Now()}
	leftOut, err := addEntered(ctx, x, &request, card)
	if err != nil {
		return nil, err
	}
	readsOne := false
	request.MayRead = readsForExport(ctx, x, request.Entered, &readsOne)
	data, failed := svc.Exporter.Collect(ctx, request)
	if failed != nil {
		return nil, service.Fault(failed)
	}
	if c := x.Backend.Config(); !readsOne && !c.SeesAll(c.Principal(x.Caller.ID)) {
		return nil, protocol.NewError(protocol.NotFound)
	}
	if err := x.CheckCard(ctx, card); err != nil {
		return nil, err
	}
	data.LeftOut += leftOut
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

// loadCustomer reads the customer that agents see for a record, also if that has joined another one.
func loadCustomer(ctx context.Context, x *service.Exec, record id.ID) (*ctc.View, *protocol.Error) {
	v, err := x.LoadContact(ctx, id.Ref{Kind: id.Contact, ID: record})
	if err == nil && len(v.Joined) > 0 {
		return x.LoadContact(ctx, id.Ref{Kind: id.Contact, ID: id.FromBytes(v.Joined)})
	}
	return v, err
}

// addEntered adds the entered records that the caller may read to a request, and returns how many
// conversations the others have.
func addEntered(
	ctx context.Context, x *service.Exec, r *ExportRequest, customer *ctc.View,
) (leftOut int, _ *protocol.Error) {
	entered, err := x.AllEntered(ctx, customer)
	for _, v := range entered {
		switch refusal := x.MayReadOf(ctx, v); {
		case service.Passing(refusal) != nil:
			return 0, refusal
		case refusal == nil || x.NeedsAllQueues() == nil:
			r.Entered = append(r.Entered, id.FromBytes(v.Id))
		default:
			leftOut += len(v.Conversations)
		}
	}
	return leftOut, err
}

// readsForExport returns MayRead for an ExportRequest. If the answer is not known, the export fails, and does not leave a conversation out.
// readsOne is set once the caller may read a conversation that is not on an entered record.
func readsForExport(
	ctx context.Context, x *service.Exec, entered []id.ID, readsOne *bool,
) func(*conv.View) (bool, error) {
	return func(v *conv.View) (bool, error) {
		switch err := x.MayRead(ctx, x.Caller, v); {
		case err == nil:
			*readsOne = *readsOne || !slices.Contains(entered, id.FromBytes(v.Contact))
			return true, nil
		case err.Code == protocol.NotFound:
			return false, nil
		default:
			return false, actors.ErrBusy
		}
	}
}
