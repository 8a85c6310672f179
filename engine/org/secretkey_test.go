package org_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/cfg"
	"parley/engine/org"
	"parley/engine/stage"
)

func TestRotationOfTheKeyForSecrets(t *testing.T) {
	s, operator := stage.New(org.Type(), org.Self, nil), event.Author{Kind: event.Actor_OPERATOR}
	rotate := func(version uint32, key string, overlap time.Duration) *cfg.Command {
		return &cfg.Command{Body: &cfg.Command_RotateSecretKey{RotateSecretKey: &cfg.RotateSecretKey{
			Version: version, Key: strings.Repeat(key, 32), OverlapMs: overlap.Milliseconds()}}}
	}
	end := func(version uint32) *cfg.Command {
		return &cfg.Command{Body: &cfg.Command_EndOverlap{EndOverlap: version}}
	}
	for _, step := range []struct {
		name           string
		by             event.Author
		clusterVersion uint32
		command        *cfg.Command
		want           error
		key, previous  string // their first characters afterwards
	}{
		{"an older cluster", operator, 4, rotate(2, "a", 0), entity.ErrClusterVersion, "", ""},
		{"not the operator", event.System, 5, rotate(2, "a", 0), entity.ErrForbidden, "", ""},
		{"no key", operator, 5, rotate(2, "", 0), entity.ErrInvalid, "", ""},
		{"too long", operator, 5, rotate(2, "a", 31*24*time.Hour), entity.ErrInvalid, "", ""},
		{"no overlap to end", operator, 5, end(1), org.ErrChanged, "", ""},
		{"the first", operator, 5, rotate(2, "a", time.Hour), nil, "a", ""},
		{"repeated", operator, 5, rotate(2, "a", time.Hour), nil, "a", ""},
		{"another operator's", operator, 5, rotate(2, "b", 0), org.ErrChanged, "a", ""},
		{"two overlaps", operator, 5, rotate(3, "b", time.Hour), entity.ErrInvalid, "a", ""},
		{"an emergency", operator, 5, rotate(3, "b", 0), nil, "b", ""},
		{"the next", operator, 5, rotate(4, "c", time.Hour), nil, "c", "b"},
		{"the end of another overlap", operator, 5, end(3), org.ErrChanged, "c", "b"},
		{"its end", operator, 5, end(4), nil, "c", ""},
	} {
		s.Version = step.clusterVersion
		_, err := s.Command(step.by, step.command)
		k := s.Machine.(*org.Machine).Config().SecretKeys
		if !errors.Is(err, step.want) || k.GetKey() != strings.Repeat(step.key, 32) || k.GetPreviousKey() != strings.Repeat(step.previous, 32) {
			t.Errorf("%s: %v, %v", step.name, err, k)
		}
	}
}
