package gatewaytest

import (
	"fmt"
	"time"

	"parley/engine/event"
	"parley/engine/msg/cfg"
	"parley/engine/org"
)

// KeyCanary begins each key of RotateSecretKey.
const KeyCanary = "this key for secrets is never shown, "

// RotateSecretKey raises the version of the key for secrets, and returns the end of the overlap. It must run in a bubble, in which a
// second passes before and after.
func (n *Node) RotateSecretKey(overlap time.Duration) int64 {
	n.t.Helper()
	time.Sleep(time.Second)
	version := n.Config().SecretKeys.CurrentVersion() + 1
	n.Do(event.Author{Kind: event.Actor_OPERATOR}, org.Self, &cfg.Command{Body: &cfg.Command_RotateSecretKey{
		RotateSecretKey: &cfg.RotateSecretKey{Version: version, Key: fmt.Sprint(KeyCanary, version), OverlapMs: overlap.Milliseconds()}}})
	time.Sleep(time.Second)
	return n.Config().SecretKeys.OverlapUntil
}
