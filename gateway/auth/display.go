package auth

import (
	"context"
	"crypto/subtle"

	"parley/engine/id"
	"parley/gateway/protocol"
	"parley/service"
	"parley/service/reports"
)

// Display checks a link for wall displays. It returns the supervisor who made it. Errors: link_invalid, and those of the backend.
func (a *Auth) Display(ctx context.Context, link string, team *protocol.Team) (maker id.ID, err *protocol.Error) {
	conf, secret, err := a.parseLink(ctx, link)
	if err != nil {
		return id.ID{}, err
	}
	if conf == nil || conf.Deactivated || !new(service.PersonOf(conf, a.Backend.Config())).Can(service.DisplayManage) {
		return id.ID{}, protocol.NewError(protocol.LinkInvalid)
	}
	maker = id.FromBytes(conf.Id)
	v, err := a.view(ctx, maker)
	if err != nil {
		return id.ID{}, err
	}
	token := reports.DisplayToken(secret, team)
	for _, t := range v.GetTokens() {
		if subtle.ConstantTimeCompare(t.TokenHash, token) == 1 && t.Until > a.Now().UnixMilli() {
			return maker, nil
		}
	}
	return id.ID{}, protocol.NewError(protocol.LinkInvalid)
}
