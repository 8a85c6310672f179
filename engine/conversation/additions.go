package conversation

import (
	"slices"

	"parley/engine/event"
	"parley/engine/msg/conv"
)

// AdditionsSince is the cluster version from which a message records what its channel has added.
const AdditionsSince = 5

// additionsOf returns the additions of a customer's message as they are stored. A message may reach another conversation than the one in
// which the quoted message was found, and then refers to none.
func (d *draft) additionsOf(p *conv.Post) []*conv.Addition {
	switch {
	case d.env.ClusterVersion < AdditionsSince:
		return nil
	case idOf(p.GetRefersInto()) != d.env.Self.ID:
		return onlyRanges(p.GetAdditions(), MaxText)
	}
	return p.Additions
}

// onlyRanges returns the additions that begin within the first n code points, without their references to other messages.
func onlyRanges(additions []*conv.Addition, n uint32) (ranges []*conv.Addition) {
	for _, a := range additions {
		if a.Start <= n {
			ranges = append(ranges, &conv.Addition{Kind: a.Kind, Start: a.Start, Content: a.Content, End: a.End})
		}
	}
	return ranges
}

// withQuotedSeqs returns an imported event whose excerpts name their messages, so that masking and deleting those reaches them. An excerpt is
// removed unless its message comes with the same command.
func (d *draft) withQuotedSeqs(e *conv.Event) *conv.Event {
	if len(e.GetPosted().GetAdditions()) == 0 {
		return e
	}
	e = event.Clone(e)
	for _, a := range e.GetPosted().Additions {
		for i := len(d.out.Events) - 1; i >= 0 && a.Seq == 0 && a.Excerpt != ""; i-- {
			if p := d.out.Events[i].Body.(*conv.Event).GetPosted(); p != nil && !p.Note && Excerpt(p) == a.Excerpt {
				a.Seq = d.seq - uint64(len(d.out.Events)-1-i)
			}
		}
		if a.Seq == 0 {
			a.Excerpt = ""
		}
	}
	return e
}

// Excerpt returns the beginning of a message for a quotation of it, or the name of its first file.
func Excerpt(p *conv.Posted) string {
	text := p.Text
	if i := slices.IndexFunc(p.Additions, func(a *conv.Addition) bool { return a.Kind == conv.Addition_QUOTATION }); i >= 0 {
		text = conv.Words(text, p.Additions[i:i+1])
	}
	if text == "" && len(p.Attachments) > 0 {
		text = p.Attachments[0].Name
	}
	return Shorten(text)
}
