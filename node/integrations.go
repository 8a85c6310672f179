package node

import (
	"parley/actors"
)

// handlers returns what executes the effects on other systems. All of them wait while a restored centre is paused.
func (n *Node) handlers() []actors.Handler {
	all := []actors.Handler{
		n.sender.Handler(),
	}
	for i := range all {
		all[i].Paused = n.Paused
	}
	return all
}
