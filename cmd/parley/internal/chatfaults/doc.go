// Package chatfaults proves with its tests what people who talk notice when nodes of a cluster are killed, paused, drained
// and cut off: nothing but a pause. See docs/internals/fault-tests.md.
package chatfaults
