package wire

import (
	"parley/engine/centre"
	"parley/gateway/protocol"
)

// Requirements returns required skills in the format of the protocol.
func Requirements(all []*centre.Requirement) (out []protocol.Requirement) {
	for _, r := range all {
		out = append(out, protocol.Requirement{Name: r.Name, Level: r.Level, ForMS: r.ForMs, Until: r.Until})
	}
	return out
}

// ReadRequirements converts required skills of a command. The entities check their limits.
func ReadRequirements(all []protocol.Requirement) (out []*centre.Requirement) {
	for _, r := range all {
		out = append(out, &centre.Requirement{Name: r.Name, Level: r.Level, ForMs: r.ForMS})
	}
	return out
}
