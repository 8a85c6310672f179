package auth

import (
	"context"
	"crypto/subtle"
	"slices"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/service/backend"
)

// The second half of a link's secret is derived from the first, with one of these purposes. So an invitation, and the version of the key, are
// recognised without stored state, and all links have the same form, on which scripts rely.
const (
	plainMark      = "link, second half"
	invitationMark = "invitation"
)

// Link makes the secret of a one-time link out of the key of its command, so that a repeat of the command gives the same
// link. It implements accounts.Options.Link.
func (a *Auth) Link(agent, key id.ID, invitation bool) (link string, hash []byte) {
	k, value := backend.SecretKey(a.Backend), append(agent.Bytes(), key.Bytes()...)
	left := k.Derive("link", value)
	var right id.ID
	switch {
	case invitation:
		right = k.Derive(invitationMark, left[:])
	case k.Version == 1: // as nodes of earlier releases do
		right = k.Derive(plainMark, value)
	default:
		right = k.Derive(plainMark, left[:])
	}
	secret := append(left[:], right[:]...)
	return format(linkPrefix, agent, secret), hashOf(a.Backend.Config().Agent(agent), secret)
}

// parseLink is parse for the result of Link. It refuses a link whose key has ended, because the log has the key of its command, and so
// whoever has a backup can derive the link.
func (a *Auth) parseLink(ctx context.Context, link string) (conf *centre.Agent, hash []byte, err *protocol.Error) {
	conf, hash, err = a.parse(ctx, linkPrefix, link)
	if err != nil {
		return nil, nil, err
	}
	madeWith := func(k centre.SecretKey) bool {
		return k.Version == 1 || hasMark(k, plainMark, link) || hasMark(k, invitationMark, link)
	}
	if conf == nil || !slices.ContainsFunc(backend.ValidSecretKeys(a.Backend, a.Now()), madeWith) {
		return nil, nil, nil
	}
	return conf, hash, nil
}

// isInvitation reports whether a link that was redeemed is an invitation.
func (a *Auth) isInvitation(link string) bool {
	return slices.ContainsFunc(backend.ValidSecretKeys(a.Backend, a.Now()), func(k centre.SecretKey) bool { return hasMark(k, invitationMark, link) })
}

func hasMark(k centre.SecretKey, mark, link string) bool {
	secret := secretOf(link)
	return subtle.ConstantTimeCompare(k.Derive(mark, secret[:secretLen/2]).Bytes(), secret[secretLen/2:]) == 1
}

// secretOf returns the secret of a link that parse has accepted.
func secretOf(link string) []byte {
	secret, _ := base.DecodeString(link[len(link)-base.EncodedLen(secretLen):])
	return secret
}
