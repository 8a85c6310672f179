package conv

import "cmp"

// AttachmentHashes are the hashes of the attachments and the original e-mail that this event names, nil for one that names none.
func (x *Event) AttachmentHashes() [][]byte {
	var out [][]byte
	for _, a := range x.GetPosted().GetAttachments() {
		out = append(out, a.GetHash())
	}
	if hash := x.GetOriginalKept().GetHash(); len(hash) > 0 {
		out = append(out, hash)
	}
	return out
}

// RemovedHashes are the hashes of the attachments that a deleted message takes with it.
func (x *Event) RemovedHashes() [][]byte { return x.GetMessageDeleted().GetFiles() }

// EarlierAttachments are the attachments that the first message of a conversation takes over from the one before, whose
// customer wrote on after its end, or that a message of a messaging channel or of a merged
// conversation has in another one. Their files must be copied before an event names them.
func (x *Command) EarlierAttachments() (previous []byte, hashes [][]byte) {
	p, previous := cmp.Or(x.GetStart().GetMessage(), x.GetReceive().GetMessage()), x.GetStart().GetPrevious()
	if p.GetFrom() != nil {
		previous = p.StoredWith
	}
	if r := x.GetRelay(); len(r.GetFrom().GetPath()) > 0 && !r.Returned && !r.Apart {
		p, previous = r.Message, r.From.Path[len(r.From.Path)-1]
	}
	if len(previous) == 0 {
		return nil, nil
	}
	for _, a := range p.GetAttachments() {
		hashes = append(hashes, a.GetHash())
	}
	return previous, hashes
}
