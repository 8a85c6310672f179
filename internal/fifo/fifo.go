// Package fifo has a queue for owners of which there are many and that are mostly idle, such as mailboxes and sockets. An empty queue is
// one nil pointer. A queue with items borrows its memory from a pool, so it makes no garbage.
package fifo

import "sync"

// maxKept is the capacity above which memory is not returned to the pool, so that a burst does not occupy it for long.
const maxKept = 1024

// Pool has the memory of the queues of one type. The zero value is ready to use.
type Pool[T any] struct{ free sync.Pool }

// Queue is a first-in, first-out queue. The zero value is empty. It is not safe for concurrent use.
type Queue[T any] struct{ *buffer[T] }

type buffer[T any] struct {
	pool  *Pool[T]
	items []T
	first int // the items before it were removed, and are zero
}

// Push adds an item at the end.
func (q *Queue[T]) Push(p *Pool[T], item T) {
	if q.buffer == nil {
		if q.buffer, _ = p.free.Get().(*buffer[T]); q.buffer == nil {
			q.buffer = &buffer[T]{pool: p}
		}
	}
	if len(q.items) == cap(q.items) && 2*q.first >= len(q.items) {
		n := copy(q.items, q.items[q.first:])
		clear(q.items[n:])
		q.items, q.first = q.items[:n], 0
	}
	q.items = append(q.items, item)
}

// Items returns the items in order. They may be changed in place, and are valid until the queue is changed.
func (q *Queue[T]) Items() []T {
	if q.buffer == nil {
		return nil
	}
	return q.items[q.first:]
}

// Len returns the number of items.
func (q *Queue[T]) Len() int { return len(q.Items()) }

// Pop removes and returns the first item, which must exist.
func (q *Queue[T]) Pop() T {
	item := q.items[q.first]
	var zero T
	q.items[q.first] = zero
	if q.first++; q.first == len(q.items) {
		q.Truncate(0)
	}
	return item
}

// Truncate removes all items after the first n.
func (q *Queue[T]) Truncate(n int) {
	b := q.buffer
	if b == nil {
		return
	}
	clear(b.items[b.first+n:])
	if b.items = b.items[:b.first+n]; n > 0 {
		return
	}
	b.items, b.first, q.buffer = b.items[:0], 0, nil
	if cap(b.items) <= maxKept {
		b.pool.free.Put(b)
	}
}
