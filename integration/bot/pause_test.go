package bot_test

import (
	"testing"

	"parley/engine/event"
	"parley/engine/msg/cfg"
	"parley/engine/org"
	"parley/gateway/protocol"
)

// No bot can answer during the pause after a restore, so no customer waits for one.
func TestAPausedCentrePassesItsBots(t *testing.T) {
	inRig(t, func(r *rig) {
		configure := func(c *cfg.Command) { r.Do(event.Author{Kind: event.Actor_OPERATOR}, org.Self, c) }
		earlier := r.begin(1)
		configure(&cfg.Command{Body: &cfg.Command_Pause{Pause: &cfg.Pause{BackupAt: 1}}})
		done[any](r, r.customer, "send", protocol.Send{Conv: earlier, Text: "Anybody?"})
		if row := r.row(earlier); row.Status != "new" || row.Handover != "disabled" {
			t.Errorf("a conversation of the backup is %s, handover %q", row.Status, row.Handover)
		}
		if got := r.row(r.begin(2)).Status; got != "new" {
			t.Errorf("a new conversation is %s", got)
		}
		configure(&cfg.Command{Body: &cfg.Command_Resume{Resume: &cfg.Resume{}}})
		if got := r.row(r.begin(3)).Status; got != "bot" {
			t.Errorf("after the pause a new conversation is %s", got)
		}
	})
}
