package admin

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"time"

	"parley/actors"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/msg/cfg"
	"parley/engine/org"
	"parley/service/backend"
)

// SecretKeyStatus is the answer of the pages below /admin/secret-key. In a dry run it is the state that the change would lead to. It has no key.
type SecretKeyStatus struct {
	Version      uint32    `json:"version"`
	Since        time.Time `json:"since,omitzero"`         // left out for version 1
	OverlapUntil time.Time `json:"overlap_until,omitzero"` // left out: no earlier version is valid
	DryRun       bool      `json:"dry_run,omitempty"`

	Pending []Credential `json:"pending"`          // derived from an earlier version
	Stored  []Credential `json:"stored"`           // not derived, so that no rotation changes them
	Unread  int          `json:"unread,omitempty"` // agents whose shard did not answer, and who may be missing in Pending
}

var errKeyChanged = errors.New("somebody else has replaced the key for secrets in the meantime: see parley admin secret-key status")

func (s *Server) secretKeyStatus(ctx context.Context, _ OperatorRequest) (any, error) {
	c, err := s.currentConfig(ctx)
	if err != nil {
		return nil, err
	}
	return s.statusWith(ctx, c, c.SecretKeys, false), nil
}

func (s *Server) rotateSecretKey(ctx context.Context, r OperatorRequest) (any, error) {
	if since := centre.SecretKeysObject.Since; s.opts.ClusterVersion() < since {
		return nil, fmt.Errorf("replacing the key for secrets needs cluster version %d: upgrade all nodes, and run parley cluster raise-version", since)
	}
	c, err := s.currentConfig(ctx)
	if err != nil {
		return nil, err
	}
	old, now := c.SecretKeys, s.opts.Now()
	switch {
	case !r.DryRun && r.Version != old.CurrentVersion():
		return nil, errKeyChanged
	case r.Overlap > 0 && old.Overlaps(now):
		return nil, fmt.Errorf("version %d is still valid until %s, and only two versions can be valid at a time: wait, run parley admin secret-key end-overlap, or end both with --overlap 0",
			old.Version-1, time.UnixMilli(old.OverlapUntil).UTC().Format(time.RFC3339))
	}
	rotate := &cfg.RotateSecretKey{Version: old.CurrentVersion() + 1, OverlapMs: r.Overlap.Milliseconds()}
	if r.DryRun {
		return s.statusWith(ctx, c, old.Next("", rotate.OverlapMs, now), true), nil
	}
	var key [32]byte
	if _, err := io.ReadFull(s.opts.Rand, key[:]); err != nil {
		return nil, err
	}
	rotate.Key = hex.EncodeToString(key[:])
	if c, err = s.configure(ctx, &cfg.Command{Body: &cfg.Command_RotateSecretKey{RotateSecretKey: rotate}}); err != nil {
		return nil, err
	}
	s.opts.Logger.Info("an operator has replaced the key for secrets", "version", rotate.Version, "overlap", r.Overlap)
	return s.statusWith(ctx, c, c.SecretKeys, false), nil
}

func (s *Server) endOverlap(ctx context.Context, r OperatorRequest) (any, error) {
	c, err := s.currentConfig(ctx)
	switch {
	case err != nil:
		return nil, err
	case !c.SecretKeys.Overlaps(s.opts.Now()):
		return s.statusWith(ctx, c, c.SecretKeys, false), nil
	case r.DryRun:
		return s.statusWith(ctx, c, c.SecretKeys.WithoutOverlap(), true), nil
	}
	if c, err = s.configure(ctx, &cfg.Command{Body: &cfg.Command_EndOverlap{EndOverlap: r.Version}}); err != nil {
		return nil, err
	}
	s.opts.Logger.Info("an operator has ended the overlap of the key for secrets", "version", r.Version)
	return s.statusWith(ctx, c, c.SecretKeys, false), nil
}

func (s *Server) statusWith(ctx context.Context, c *centre.Config, keys *centre.SecretKeys, dryRun bool) SecretKeyStatus {
	status := SecretKeyStatus{Version: keys.CurrentVersion(), DryRun: dryRun, Pending: []Credential{}, Stored: storedCredentials(c)}
	if keys == nil {
		return status
	}
	status.Since = time.UnixMilli(keys.Since).UTC()
	if keys.Overlaps(s.opts.Now()) {
		status.OverlapUntil = time.UnixMilli(keys.OverlapUntil).UTC()
	}
	status.Pending, status.Unread = s.pendingCredentials(ctx, c, keys)
	return status
}

// currentConfig returns the configuration with all changes that were acknowledged, at any node.
func (s *Server) currentConfig(ctx context.Context) (*centre.Config, error) {
	return s.configure(ctx, &cfg.Command{Body: &cfg.Command_Provision{Provision: &cfg.Provision{}}})
}

// configure sends a command in the name of the operator, and returns a configuration that has its result.
func (s *Server) configure(ctx context.Context, cmd *cfg.Command) (*centre.Config, error) {
	node := s.opts.Core.Actors
	answer := backend.Await(ctx, node, actors.Ask{Target: org.Self, By: event.Author{Kind: event.Actor_OPERATOR}, Body: cmd})
	switch err := backend.Failure(answer); {
	case errors.Is(err, org.ErrChanged):
		return nil, errKeyChanged
	case err != nil:
		return nil, fmt.Errorf("no result from the leader of shard 0. Check parley cluster status, and then parley admin secret-key status: %w", err)
	}
	reply, _ := answer.Reply.(*cfg.Reply)
	return backend.AwaitConfig(ctx, node, reply.GetVersion())
}
