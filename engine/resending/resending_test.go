package resending_test

import (
	"testing"
	"time"

	"parley/engine/centre"
	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/msg/rsd"
	"parley/engine/resending"
	"parley/engine/stage"
)

type rig struct {
	*stage.Stage
	t    *testing.T
	step *entity.Send // that was requested last
}

func started(t *testing.T) *rig {
	r := &rig{Stage: stage.New(resending.Type(), resending.Of(stage.ID(1)), &centre.Config{}), t: t}
	r.do(entity.Input{By: event.System, Body: &rsd.Command{Body: &rsd.Command_Start{Start: 1}}})
	return r
}

// do reports whether the input has requested a step.
func (r *rig) do(in entity.Input) bool {
	r.t.Helper()
	out, err := r.Do(in)
	if err == nil {
		err = r.Check()
	}
	if err != nil {
		r.t.Fatal(err)
	}
	if len(out.Effects) > 0 {
		r.step = &out.Effects[0]
	}
	return len(out.Effects) > 0
}

func (r *rig) answer(of *entity.Send, step *rsd.Step) bool {
	return r.do(entity.Input{By: event.System, Answered: &entity.Answered{Effect: *of, Reply: entity.EncodeRow(step)}})
}

func (r *rig) run() *rsd.Run { return r.Type.View(r.Machine, r.Self.ID, r.Config).(*rsd.Run) }

func TestStepsWaitOnlyWithoutProgress(t *testing.T) {
	r := started(t)
	for _, c := range []struct {
		step *rsd.Step
		wait time.Duration
	}{
		{&rsd.Step{}, 0},
		{&rsd.Step{Error: "503"}, time.Second},
		{&rsd.Step{Error: "503"}, 2 * time.Second},
		{&rsd.Step{Error: "503", Sent: 3}, 0},
		{&rsd.Step{Error: "503"}, time.Second},
		{&rsd.Step{Error: "429", Sent: 1, WaitMs: 1 << 40}, time.Hour},
	} {
		c.step.Status = rsd.Status_RUNNING
		if r.answer(r.step, c.step) != (c.wait == 0) {
			t.Fatalf("after %v: %v", c.step, r.run())
		}
		if c.wait > 0 {
			r.Advance(c.wait - time.Millisecond)
			early := r.do(entity.Input{Wake: true})
			if r.Advance(time.Millisecond); early || !r.do(entity.Input{Wake: true}) {
				t.Fatalf("%v does not wait for %v", c.step, c.wait)
			}
		}
	}
	r.Advance(resending.GiveUpAfter)
	if r.answer(r.step, &rsd.Step{Status: rsd.Status_RUNNING, Error: "503"}) || r.run().Status != rsd.Status_FAILED || r.run().Sent != 4 || !r.Machine.Wake().IsZero() {
		t.Errorf("after a day without progress: %v", r.run())
	}
}

func TestTheStepOfAnEndedRunChangesNothing(t *testing.T) {
	r := started(t)
	replaced, step := r.step, &rsd.Step{Status: rsd.Status_RUNNING, Sent: 5}
	r.do(entity.Input{By: event.System, Body: &rsd.Command{Body: &rsd.Command_Start{Start: 2}}})
	if r.answer(replaced, step) || r.run().Sent != 0 || r.run().Since != 2 {
		t.Errorf("replaced: %v", r.run())
	}
	r.do(entity.Input{By: event.System, Body: &rsd.Command{Body: &rsd.Command_Cancel{Cancel: true}}})
	if r.answer(r.step, step) || r.run().Status != rsd.Status_CANCELLED {
		t.Errorf("cancelled: %v", r.run())
	}
}
