package entityactor

import (
	"bytes"
	"slices"
	"time"

	"parley/engine/id"
)

// keyring contains the client keys of an entity. Their number per sender is limited.
type keyring map[id.ID]*senderKeys

type keyRef struct{ sender, key id.ID }

// senderKeys are the keys of one sender. A key begins with its time, so nearly every new one is the greatest and needs no search.
type senderKeys struct {
	greatest id.ID
	all      []keyedCommand // in the order in which they arrived
}

type keyedCommand struct {
	key     id.ID
	command *decidedCommand
}

// find returns the entry of a key, or nil. s may be nil.
func (s *senderKeys) find(key id.ID) *keyedCommand {
	if s == nil || bytes.Compare(key[:], s.greatest[:]) > 0 {
		return nil
	}
	for i := range slices.Backward(s.all) {
		if s.all[i].key == key {
			return &s.all[i]
		}
	}
	return nil
}

// get returns the command with a key, or nil.
func (k keyring) get(r keyRef) *decidedCommand {
	if known := k[r.sender].find(r.key); known != nil {
		return known.command
	}
	return nil
}

// put adds a command, or replaces the one with its key.
func (k *keyring) put(m *decidedCommand) {
	if known := (*k)[m.key.sender].find(m.key.key); known != nil {
		known.command = m
		return
	}
	k.add(m)
}

// add adds a command whose key is not in the keyring.
func (k *keyring) add(m *decidedCommand) {
	s, key := (*k)[m.key.sender], m.key.key
	if *k == nil {
		*k = keyring{}
	}
	if s == nil {
		s = &senderKeys{}
		(*k)[m.key.sender] = s
	}
	if s.all = append(s.all, keyedCommand{key, m}); bytes.Compare(key[:], s.greatest[:]) > 0 {
		s.greatest = key
	}
}

// takeExcess removes and returns the oldest key of a sender who has more than limit. It returns false if there are not too many.
func (k keyring) takeExcess(sender id.ID, limit int) (id.ID, bool) {
	s := k[sender]
	if len(s.all) <= limit {
		return id.ID{}, false
	}
	oldest := s.all[0].key
	s.all[0] = keyedCommand{}
	s.all = s.all[1:]
	return oldest, true
}

// dropBefore removes the first keys of a sender as long as they are older than t, and returns their number.
func (k keyring) dropBefore(sender id.ID, t time.Time) (n int32) {
	for s := k[sender]; len(s.all) > 0 && s.all[0].command.at.Before(t); n++ {
		s.all[0] = keyedCommand{}
		s.all = s.all[1:]
	}
	return n
}
