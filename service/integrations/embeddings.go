package integrations

import (
	"context"
	"errors"
	"strings"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/msg/cfg"
	"parley/engine/org"
	"parley/gateway/protocol"
	"parley/internal/openai"
	"parley/service"
	"parley/service/meaning"
	"parley/service/wire"
)

// readEmbeddings returns the settings of an embeddings server as they are stored. It may block.
func (svc *Service) readEmbeddings(
	ctx context.Context, x *service.Exec, b *protocol.Embeddings,
) (*centre.Embeddings, *protocol.Error) {
	old := x.Backend.Config().Embeddings
	e := &centre.Embeddings{Url: strings.TrimSpace(b.URL), Model: strings.TrimSpace(b.Model), WaitMs: b.WaitMS}
	e.Key = modelKey(b.Key, e.Url, old.GetKey(), old.GetUrl())
	if refusal, is := errors.AsType[*entity.Refusal](org.ValidEmbeddings(e)); is {
		return nil, service.Invalid(refusal.Detail)
	}
	if !e.Enabled() {
		return e, nil
	}
	return e, svc.CheckURL(ctx, "url", e.Url)
}

func (svc *Service) putEmbeddings(
	ctx context.Context, x *service.Exec, b *protocol.PutEmbeddings,
) (service.Plan, *protocol.Error) {
	e, err := svc.readEmbeddings(ctx, x, &b.Embeddings)
	command := &cfg.Command{Body: &cfg.Command_PutEmbeddings{PutEmbeddings: e}, Expect: b.Expect}
	return service.Plan{Target: org.Self, Body: command, OK: service.VersionOK}, err
}

func embeddings(
	_ context.Context, x *service.Exec, _ *protocol.Empty,
) (*protocol.EmbeddingsOK, *protocol.Error) {
	c := x.Backend.Config()
	return &protocol.EmbeddingsOK{
		Embeddings: wire.Embeddings(c.Embeddings), Status: x.Meaning.Status(), Version: c.Version,
	}, nil
}

func (svc *Service) testEmbeddings(
	ctx context.Context, x *service.Exec, b *protocol.Embeddings,
) (*protocol.TestEmbeddingsOK, *protocol.Error) {
	e, err := svc.readEmbeddings(ctx, x, b)
	switch {
	case err != nil:
		return nil, err
	case !e.Enabled():
		return nil, service.Invalid("url")
	case x.Backend.Config().Paused():
		const paused = "the centre was restored, and contacts no other system until the pause is ended"
		return &protocol.TestEmbeddingsOK{Failure: paused}, nil
	}
	server := openai.Model{URL: e.Url, Name: e.Model, Key: e.Key}
	return meaning.Try(ctx, svc.Outgoing, server, e.Wait(), x.Now), nil
}
