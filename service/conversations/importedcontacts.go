package conversations

import (
	"context"
	"slices"

	"parley/engine/contact"
	"parley/engine/id"
	"parley/engine/msg/ctc"
	"parley/engine/msg/idn"
	"parley/gateway/protocol"
	"parley/service"
)

// addWithoutConversation fills the last page of a search with customers who have no conversation. No index has them, so the query must be their e-mail address.
func addWithoutConversation(ctx context.Context, x *service.Exec, ok *protocol.ContactsOK, query string, limit int) *protocol.Error {
	address, _ := contact.NormaliseEmail(query)
	if address == "" || x.Caller.Masked() || x.NeedsAllQueues() != nil {
		return nil
	}
	claims, err := service.ViewOf[*idn.View](ctx, x.Backend, contact.Claimed(x.Backend.Derive, address))
	for _, i := range id.ListFromBytes(claims.GetContacts()) {
		ref := id.Ref{Kind: id.Contact, ID: i}
		v, err := service.ViewOf[*ctc.View](ctx, x.Backend, ref)
		if err != nil || len(ok.Contacts) == limit {
			return err
		}
		listed := slices.ContainsFunc(ok.Contacts, func(r protocol.ContactRow) bool { return r.Contact == ref.String() }) // by a merged record
		if x.ReadsWithoutConversation(v) && v.Email == address && v.Into == nil && !listed {
			ok.Contacts = append(ok.Contacts, protocol.ContactRow{Contact: ref.String(), Name: v.Name, Email: v.Email, ActiveAt: v.Since})
		}
	}
	return err
}
