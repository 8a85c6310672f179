package art

// AttachmentHashes returns the hash of the picture that the event adds, or nil.
func (x *Event) AttachmentHashes() [][]byte {
	if p := x.GetPictureAdded(); p != nil {
		return [][]byte{p.Hash}
	}
	return nil
}

// RemovedHashes returns the hashes of the uploads that no article has used.
func (x *Event) RemovedHashes() [][]byte { return x.GetPicturesExpired().GetHashes() }
