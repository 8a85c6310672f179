package actornode

import (
	"parley/actors/entityactor"
	"parley/engine/centre"
	"parley/engine/id"
)

// Hold blocks the actor of a shard that this node leads until release is called.
func (n *Node) Hold(shard uint16) (release func()) {
	held, end := make(chan struct{}), make(chan struct{})
	n.shards[shard].Load().After(0, func() {
		close(held)
		<-end
	})
	<-held
	return func() { close(end) }
}

// Route passes a call to its entity, as the actors of the node do.
func (n *Node) Route(c *entityactor.Call) { n.route(c) }

// Panics asks the actor of a shard that this node leads for something and panics in the answer. failed is called afterwards.
func (n *Node) Panics(shard uint16, failed func(error)) {
	n.shards[shard].Load().RetryEffect(id.Ref{}, 0, func(_ bool, err error) {
		if err == nil {
			panic("the answer")
		}
		failed(err)
	})
}

// PassConfig returns the configuration as another node gets it.
func PassConfig(c *centre.Config) (*centre.Config, error) {
	return decodeConfig(encodeConfig(c), &centre.Config{})
}

// PanicsWhileItEnds makes the actor of a shard panic in a message during which it is told to stop. It returns a function
// that asks this actor a question.
func (n *Node) PanicsWhileItEnds(shard uint16) (ask func() error) {
	l := n.shards[shard].Load()
	l.RetryEffect(id.Ref{}, 0, func(_ bool, err error) {
		if err == nil {
			l.End()
			panic("the answer")
		}
	})
	return func() error {
		answer := make(chan error, 1)
		l.RetryEffect(id.Ref{}, 0, func(_ bool, err error) { answer <- err })
		return <-answer
	}
}
