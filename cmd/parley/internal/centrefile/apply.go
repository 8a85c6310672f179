package centrefile

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"parley/client"
	"parley/gateway/protocol"
)

// ErrChanged is returned when somebody else has changed the configuration since the plan was made.
var ErrChanged = errors.New("somebody else has changed the configuration since the plan was made")

// Apply sends the writes of the plan, and calls progress with the number of those that are done. Each write leaves a valid configuration, so
// after an error a new plan has the rest.
//
// Errors: ErrChanged, and those of the API.
func (p *Plan) Apply(ctx context.Context, progress func(done int)) error {
	// Customers may have come since the plan was shown. Later ones are not lost: a queue without members passes its conversations on.
	for _, c := range p.changes {
		if waiting, err := p.waiting(ctx, c); err != nil {
			return err
		} else if waiting != "" {
			return errors.New(waiting)
		}
	}
	version, bots := p.version, map[string]string{}
	for i, s := range p.steps {
		s.body["expect"] = version
		var ok protocol.VersionOK
		err := p.api.call(ctx, s.command, withIDs(s.body, bots), &ok)
		if refusal, is := errors.AsType[*client.Error](err); is && refusal.Code == "config_changed" {
			return ErrChanged
		}
		if err != nil {
			return fmt.Errorf("%s: %w", p.title(s.change.object()), err)
		}
		if s.change.isNewBot() {
			bots[s.change.now.id] = ok.ID
		}
		if progress(i + 1); i+1 < len(p.steps) {
			if err := p.checkVersion(ctx, s, version, ok.Version); err != nil {
				return err
			}
		}
		version = ok.Version
	}
	return nil
}

// checkVersion makes sure that the version in the answer to a step has no change of somebody else. The server answers a write without
// effect with its present version, whichever was expected.
func (p *Plan) checkVersion(ctx context.Context, s step, expected, got uint64) error {
	switch {
	case s.change.secrets && got != expected: // the secret was new, or the version is that of another change
		again, err := p.files.plan(ctx, p.api, p.options, got)
		if err == nil && again.Changes() > 0 {
			return ErrChanged
		}
		return err
	case got > expected+s.versions && s.command != "put_bot": // the draft does not know all that a bot changes
		return ErrChanged
	}
	return nil
}

// withIDs returns a body in which ids are replaced by others.
func withIDs(body values, ids map[string]string) json.RawMessage {
	data := marshal(body)
	for from, to := range ids {
		data = bytes.ReplaceAll(data, []byte(from), []byte(to))
	}
	return data
}
