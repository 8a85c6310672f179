package measure

import (
	"context"
	"errors"
	"os/exec"
	"strings"
	"testing"

	"parley/internal/testlevel"
)

func TestAChildThatStopsEndsTheRun(t *testing.T) {
	testlevel.Slow(t)
	child, err := StartChild("the server", exec.Command("sleep", "600"))
	if err != nil {
		t.Skip(err)
	}
	defer child.Stop()
	other := errors.New("something else")
	if err := child.During(t.Context(), func(context.Context) error { return other }); err != other {
		t.Errorf("while it runs: %v", err)
	}
	err = child.During(t.Context(), func(ctx context.Context) error {
		child.Kill()
		<-ctx.Done()
		return ctx.Err()
	})
	if err == nil || !strings.Contains(err.Error(), "the server has stopped during the run (signal: killed)") {
		t.Errorf("after the kill: %v", err)
	}
}
