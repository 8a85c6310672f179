package auth

import (
	"context"
	"encoding/base64"
	"fmt"
	"slices"
	"time"
	"unicode/utf8"

	"golang.org/x/crypto/argon2"
	"golang.org/x/text/unicode/norm"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
)

// argon2id as OWASP's floor has it: 19 MiB, two passes, one lane.
const (
	memory  = 19 * 1024 // KiB
	passes  = 2
	lanes   = 1
	hashLen = 32
	saltLen = 16
)

// Bounds of a password, in characters.
const (
	shortest = 12
	longest  = 128
)

const busyFor = time.Second

// Password hashes a password for its command. The salt comes from the command's key, so that a repeat of the command has
// the same body; salts need to differ, not to be secret. It implements accounts.Options.Password.
// Errors: invalid, weak_password, busy.
func (a *Auth) Password(ctx context.Context, owner *centre.Agent, key id.ID, password string) (string, *protocol.Error) {
	if n := utf8.RuneCountInString(password); n < shortest || n > longest {
		return "", protocol.NewError(protocol.Invalid).With("field", "password").Say("A password has %d to %d characters.", shortest, longest)
	}
	if guessable(password) || identifies(password, owner) {
		return "", protocol.NewError(protocol.WeakPassword).With("field", "password")
	}
	if err := a.enter(ctx); err != nil {
		return "", err
	}
	defer a.leave()
	salt := a.Backend.Derive("password salt", key[:])
	return encode(norm.NFC.String(password), salt[:]), nil
}

// matches reports whether the password is the one that was encoded, typed composed or decomposed. Passwords set by older
// programs were encoded as they were typed.
func (a *Auth) matches(password, encoded string) (right bool, err error) {
	forms := []string{norm.NFC.String(password), norm.NFD.String(password), password}
	slices.Sort(forms)
	for _, form := range slices.Compact(forms) {
		if right, err = a.compare(form, encoded); right || err != nil {
			break
		}
	}
	return right, err
}

// encode hashes a password into the usual form, which names its parameters.
func encode(password string, salt []byte) string {
	h := argon2.IDKey([]byte(password), salt, passes, memory, lanes, hashLen)
	b := base64.RawStdEncoding
	return fmt.Sprintf("$argon2id$v=%d$m=%d,t=%d,p=%d$%s$%s", argon2.Version, memory, passes, lanes, b.EncodeToString(salt), b.EncodeToString(h))
}
