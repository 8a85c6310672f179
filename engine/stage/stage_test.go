package stage_test

import (
	"testing"

	"parley/engine/entity"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/stage"
)

// careless emits a public event of a customer and an internal one, at any cluster version.
type careless struct{ entity.Machine }

var customer = event.Customer(stage.ID(1))

func (careless) Decide(entity.Input, *entity.Env) (entity.Outcome, error) {
	body := &entity.Effect{Kind: 1}
	return entity.Outcome{Events: []entity.New{{Body: body, By: customer, Pub: true}, {Body: body}}}, nil
}

func (careless) Evolve(*event.Event) {}
func (careless) Dirty() []entity.Row { return nil }
func (careless) Head() []byte        { return nil }

func newStage() *stage.Stage {
	return stage.New(entity.Type{
		New:   func() entity.Machine { return careless{} },
		Event: func() event.Message { return &entity.Effect{} },
		Since: func(uint32) uint32 { return 5 },
	}, id.Ref{}, nil)
}

func TestEventsKeepTheirAuthorAndPublicNumber(t *testing.T) {
	s := newStage()
	s.Wake()
	s.Wake()
	for i, want := range []struct {
		by  event.Author
		pub uint64
	}{{customer, 1}, {event.System, 0}, {customer, 2}, {event.System, 0}} {
		if e := s.Log[i]; e.Seq != uint64(i+1) || e.By != want.by || e.Pub != want.pub || e.Version != 5 {
			t.Errorf("event %d is %+v", i+1, e)
		}
	}
}

func TestAnEventThatIsTooNewIsNotWritten(t *testing.T) {
	s := newStage()
	s.Version = 4
	defer func() {
		if recover() == nil || len(s.Log) > 0 {
			t.Errorf("the log has %v", s.Log)
		}
	}()
	s.Wake()
}
