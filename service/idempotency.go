package service

import (
	"crypto/sha256"
	"encoding/binary"
	"time"
	"unicode/utf8"

	"parley/engine/id"
	"parley/gateway/protocol"
)

const (
	keyLife    = 24 * time.Hour  // how long the key of a command is remembered
	keyAhead   = 5 * time.Minute // how far the clock of a client may be ahead of the server's
	maxKeyText = 255             // characters
)

// ParseKey returns the key of a command for any text. A UUIDv7 is its own key, and the empty text gives the zero ID. The key of any other
// text is a keyed hash that differs between callers: two callers may choose the same text, and customers see the keys of messages.
//
// Errors: invalid for a text that is too long.
func (e *Env) ParseKey(who *Caller, text string) (id.ID, *protocol.Error) {
	if utf8.RuneCountInString(text) > maxKeyText {
		return id.ID{}, Invalid("key").With("limit", maxKeyText).Say("An idempotency key has at most %d characters.", maxKeyText)
	}
	if key, err := protocol.ParseKey(text); err == nil {
		return key, nil
	}
	return HashedKey(e.Backend.Derive("idempotency key", append(who.ID.Bytes(), text...)).Bytes()), nil
}

// HashedKey returns a key that has no time: a UUID of version 8.
func HashedKey(of []byte) id.ID {
	sum := sha256.Sum256(of)
	key := id.FromBytes(sum[:len(id.ID{})])
	key[6], key[8] = key[6]&0x0f|0x80, key[8]&0x3f|0x80
	return key
}

// checkKey refuses a missing key, and a UUIDv7 whose first use may have been forgotten.
func (x *Exec) checkKey() *protocol.Error {
	now := x.Now()
	switch made := x.Key.Time(); {
	case x.Key.IsZero():
		return protocol.NewError(protocol.KeyMissing)
	case x.Key[6]>>4 != 7:
	case made.Before(now.Add(-keyLife)):
		return protocol.NewError(protocol.KeyTooOld).With("now", now.UnixMilli())
	case made.After(now.Add(keyAhead)):
		return protocol.NewError(protocol.KeyInFuture).With("now", now.UnixMilli())
	}
	return nil
}

// Derive returns an identifier that is the same for each repetition of the command, and differs between callers.
func (x *Exec) Derive(purpose string) id.ID {
	return x.Backend.Derive(purpose, append(x.Caller.ID.Bytes(), x.Key[:]...))
}

// Unique returns an identifier that differs in each call, also for a repeated command.
func (x *Exec) Unique() id.ID {
	seed := binary.BigEndian.AppendUint64(x.Caller.Session.Bytes(), uint64(x.Now().UnixNano()))
	return x.Backend.Derive("unique", binary.BigEndian.AppendUint64(seed, x.uniques.Add(1)))
}
