package files

import (
	"context"
	"crypto/sha256"
	"slices"

	"parley/engine/centre"
	"parley/engine/conversation"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/service/backend"
)

// mayAttach reports whether a person may attach a file of a conversation to a message: one that they may read, or that they have
// uploaded, also again after a message with it was deleted. Otherwise it is as mayRead.
func (s *Store) mayAttach(ctx context.Context, who event.Author, v *conv.View, hash [32]byte) (bool, error) {
	if s.uploaded(who, id.FromBytes(v.Id), hash) {
		return true, nil
	}
	return s.mayRead(ctx, who, v, hash)
}

// mayRead reports whether a person may read a file of a conversation. This requires that the file is attached to a message that the
// person may read and that is not deleted, or that the person has uploaded it and it is not attached to any message yet. The file
// itself is not read, so a hidden file cannot be distinguished from a missing one, neither by the answer nor by its delay.
//
// The caller must have checked that the person may read the conversation. Errors: those of the backend.
func (s *Store) mayRead(ctx context.Context, who event.Author, v *conv.View, hash [32]byte) (bool, error) {
	c := id.FromBytes(v.Id)
	own := s.uploaded(who, c, hash)
	if own && len(v.Deleted) == 0 {
		return true, nil
	}
	found := false
	err := s.eachNamed(ctx, c, who.IsCustomer(), func(named []byte, e *event.Event) bool {
		switch {
		case string(named) != string(hash[:]), who.IsStaff() && !conversation.ReadsNote(e, v, who.ID, s.Backend.Config()):
		case slices.Contains(v.Deleted, e.Seq):
			own = false
		default:
			found = true
		}
		return !found
	})
	return (found || own) && err == nil, err
}

// uploaded reports whether a person has uploaded a file less than an hour ago.
func (s *Store) uploaded(who event.Author, c id.ID, hash [32]byte) bool {
	return slices.ContainsFunc(backend.ValidSecretKeys(s.Backend, s.Now()), func(k centre.SecretKey) bool {
		return s.Backend.Files().Nameable(c, sha256.Sum256(receipt(k, who, c, hash)))
	})
}

// receipt returns the content of a small file that is stored together with an upload and identifies the uploader. Because it is a
// file, it is copied to every replica, and it is removed like any upload that is attached to no message. Its content is derived
// from the key for secrets, so nobody else can upload it.
func receipt(k centre.SecretKey, who event.Author, c id.ID, hash [32]byte) []byte {
	value := slices.Concat([]byte{byte(who.Kind)}, who.ID.Bytes(), c.Bytes(), hash[:])
	return k.Derive("upload", value).Bytes()
}

// eachNamed calls f with the hash of each file that is attached to a message of the conversation, or only to public messages, and
// the event of the message, until f returns false.
func (s *Store) eachNamed(ctx context.Context, c id.ID, public bool, f func(hash []byte, e *event.Event) bool) error {
	return backend.EachEvent(ctx, s.Backend, c, public, func(e *event.Event) bool {
		m, _ := e.Body.(*conv.Event) // nil: erased
		for _, hash := range m.AttachmentHashes() {
			if !f(hash, e) {
				return false
			}
		}
		return true
	})
}
