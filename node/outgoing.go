package node

import (
	"fmt"
	"slices"
	"strings"

	"parley/actors"
)

// outgoingNote is the warning of the health page. A pause has its own.
func (n *Node) outgoingNote() string {
	var kinds []string
	for _, u := range n.actors.Unsent() {
		if u.Late(n.opts.Now()) {
			kinds = append(kinds, u.Kind)
		}
	}
	if len(kinds) == 0 || n.Paused() {
		return ""
	}
	slices.Sort(kinds)
	return fmt.Sprintf("the oldest item has waited for more than %.0f minutes to be sent: %s",
		actors.LateAfter.Minutes(), strings.Join(slices.Compact(kinds), ", "))
}
