package contact

import (
	"cmp"
	"slices"

	"parley/engine/entity"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
)

// putUser creates or changes the card of a user of the site. The service has derived this contact from the user id. The card counts as
// verified, so that it remains in every merge, but only a sign-in proves its e-mail address.
//
// Errors: those of update, label and setAttributes, entity.ErrForbidden, entity.ErrClusterVersion.
func (s *State) putUser(c *ctc.Put, in entity.Input, env *entity.Env) (out entity.Outcome, _ error) {
	switch {
	case !byStaff(in, env):
		return out, entity.ErrForbidden
	case env.ClusterVersion < IdentifiedSince:
		return out, entity.ErrClusterVersion
	case s.siteID == "" || !s.verified:
		user := &ctc.Identified{SiteId: c.SiteId, Verified: true}
		if len(s.addresses) == 0 { // Mask takes the inbox from the address
			user.Addresses = []*ctc.Address{{Channel: conv.Channel_WEB, Inbox: c.Inbox, Id: c.SiteId}}
		}
		out = wrote(&ctc.Event{Body: &ctc.Event_Identified{Identified: user}})
	}
	updated, badDetails := s.update(&ctc.Update{Name: c.Name, Email: c.Email}, in, env)
	labelled, badLabels := s.label(c.Labels, in, env)
	described, badValues := s.setAttributes(c.Attributes, in, env)
	if err := cmp.Or(badDetails, badLabels, badValues); err != nil {
		return entity.Outcome{}, err
	}
	out.Events = slices.Concat(out.Events, updated.Events, labelled.Events, described.Events)
	out.Effects = slices.Concat(updated.Effects, labelled.Effects, described.Effects)
	return out, nil
}
