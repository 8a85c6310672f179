// Package feed passes the events of the log to consumers. Each consumer is an Index, which maintains its own store on every node
// that holds a shard. docs/internals/development.md explains how to add one.
package feed
