package backup

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"filippo.io/age"
)

// Errors of opening an encrypted backup.
var (
	ErrNoKey    = errors.New("backup: encrypted")
	ErrWrongKey = errors.New("backup: wrong key")
)

// ErrNoRecipients is returned for a new destination in S3 if nobody has chosen whether its backups are encrypted.
var ErrNoRecipients = errors.New("a new destination in S3 needs recipients, " +
	"because a backup contains all conversations and keys")

// Recipients are the public keys to which a backup is encrypted. With the zero value it is not encrypted.
type Recipients struct {
	texts []string // sorted
	keys  []age.Recipient
	none  bool // the operator has chosen backups without encryption
}

// Chosen reports whether the operator has named recipients, or has declined encryption with the word none.
func (r Recipients) Chosen() bool { return r.none || len(r.keys) > 0 }

// ParseRecipients parses public keys of age. Each text may have several, separated by spaces or commas.
// The word none stands for no key, and cannot be combined with keys.
func ParseRecipients(texts ...string) (Recipients, error) {
	all := strings.Fields(strings.ReplaceAll(strings.Join(texts, " "), ",", " "))
	if slices.Equal(all, []string{"none"}) {
		return Recipients{none: true}, nil
	}
	slices.Sort(all)
	r := Recipients{texts: slices.Compact(all)}
	for _, text := range r.texts {
		//lint:ignore SA1019 the replacement refuses the X25519 keys of existing settings
		keys, err := age.ParseRecipients(strings.NewReader(text))
		if err != nil { // the text is not shown, because it may be a private key
			return Recipients{}, errors.New("a recipient is not a public key of age: give the age1… that age-keygen prints, and not the private key or its file")
		}
		r.keys = append(r.keys, keys...)
	}
	if _, err := r.encrypt(nil); err != nil {
		return Recipients{}, fmt.Errorf("the recipients cannot be used together: %w", err)
	}
	return r, nil
}

// Check returns ErrNoRecipients unless the recipients are chosen, the destination is a folder, or the destination has
// an unencrypted backup already. The last case lets existing backups go on. Other errors: those of the destination.
func (r Recipients) Check(ctx context.Context, d Destination) error {
	if _, folder := d.(Folder); folder || r.Chosen() {
		return nil
	}
	all, err := readAll(ctx, d)
	if err != nil {
		return err
	}
	unencrypted := func(e Entry) bool {
		return e.Manifest != nil && (e.Manifest.Chunked == nil || !e.Manifest.Chunked.Encrypted)
	}
	if !slices.ContainsFunc(all, unencrypted) {
		return ErrNoRecipients
	}
	return nil
}

func (r Recipients) encrypt(plain []byte) ([]byte, error) {
	if len(r.keys) == 0 {
		return plain, nil
	}
	out := bytes.NewBuffer(make([]byte, 0, len(plain)+len(plain)>>11+2048*len(r.keys)))
	w, err := age.Encrypt(out, r.keys...)
	if err != nil {
		return nil, err
	}
	_, err = w.Write(plain)
	err = errors.Join(err, w.Close())
	return out.Bytes(), err
}

// Identities are private keys.
type Identities []age.Identity

// ParseIdentities parses a file that age-keygen has written.
func ParseIdentities(file []byte) (Identities, error) {
	keys, err := age.ParseIdentities(bytes.NewReader(bytes.TrimPrefix(file, []byte("\ufeff"))))
	if err != nil {
		return nil, errors.New("not an identity file of age: it needs a line that begins with AGE-SECRET-KEY-, and must not be encrypted itself")
	}
	return keys, nil
}

// decrypt returns ErrWrongKey if the data was encrypted to other keys.
func (keys Identities) decrypt(data []byte) ([]byte, error) {
	r, err := age.Decrypt(bytes.NewReader(data), keys...)
	if _, ok := errors.AsType[*age.NoIdentityMatchError](err); ok {
		return nil, ErrWrongKey
	}
	if err != nil {
		return nil, err
	}
	plain := bytes.NewBuffer(make([]byte, 0, len(data)+bytes.MinRead))
	_, err = io.Copy(plain, r)
	return plain.Bytes(), err
}
