package service

import (
	"context"
	"crypto/hmac"
	"encoding/base64"
	"slices"
	"strconv"
	"strings"

	"parley/engine/centre"
	"parley/engine/id"
	"parley/engine/msg/art"
	"parley/gateway/protocol"
	"parley/service/backend"
)

// PublicArticle returns an article for the customers of an inbox.
func PublicArticle(ctx context.Context, b backend.Backend, inbox id.ID, name string) (*art.Article, *protocol.Error) {
	i, bad := id.Parse(id.Articles, name)
	if bad != nil {
		return nil, protocol.NewError(protocol.NotFound)
	}
	reply, err := AskArticles(ctx, b, &art.Command{Body: &art.Command_Get{Get: &art.Get{Id: i.Bytes()}}})
	if err != nil {
		return nil, err
	}
	a := reply.Found[0].Article
	if of := id.FromBytes(a.Inbox); !of.IsZero() && of != inbox {
		return nil, protocol.NewError(protocol.NotFound)
	}
	return a, nil
}

// Arrival returns the proof that the caller has asked a question now. It is signed, so that nobody can choose a
// place in the line.
func (x *Exec) Arrival() string {
	return x.signArrival(backend.SecretKey(x.Backend), x.Now().UnixMilli())
}

func (x *Exec) signArrival(k centre.SecretKey, at int64) string {
	stamp := strconv.FormatInt(at, 10)
	signature := k.Derive("arrival", append(x.Caller.ID.Bytes(), stamp...))
	return stamp + "." + base64.RawURLEncoding.EncodeToString(signature[:])
}

// ArrivedAt returns the time in a proof of the caller as unix ms, or 0. A wrong proof is no reason to refuse a
// conversation: the customer may have signed in since.
func (x *Exec) ArrivedAt(proof string) int64 {
	stamp, _, found := strings.Cut(proof, ".")
	if !found {
		return 0
	}
	at, err := strconv.ParseInt(stamp, 10, 64)
	signed := func(k centre.SecretKey) bool { return hmac.Equal([]byte(proof), []byte(x.signArrival(k, at))) }
	if err != nil || !slices.ContainsFunc(backend.ValidSecretKeys(x.Backend, x.Now()), signed) {
		return 0
	}
	return at
}
