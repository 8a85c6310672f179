// Package faults is the proof with real processes: three nodes on loopback, with real links, real data folders and real
// signals, and relays between them that can be cut. It holds tests only; docs/internals/fault-tests.md describes them.
package faults
