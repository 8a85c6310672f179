// Package cache keeps values for a short time. It removes all of them together, which needs no
// timer and no order of use.
package cache

import (
	"sync"
	"time"
)

// Cache keeps values that depend on a version. It is safe for concurrent use.
type Cache[Key, Version comparable, Value any] struct {
	MaxAge  time.Duration
	MaxCost int // of all values, in any unit

	mu struct {
		sync.Mutex
		values  map[Key]Value
		version Version
		since   time.Time
		cost    int
	}
}

// Get returns the value of a key, or the zero value. It first empties a cache that is too old, too
// full, or of another version.
func (c *Cache[Key, Version, Value]) Get(key Key, version Version, now time.Time) Value {
	c.mu.Lock()
	defer c.mu.Unlock()
	if version != c.mu.version || now.Sub(c.mu.since) >= c.MaxAge || c.mu.cost > c.MaxCost {
		c.mu.values = map[Key]Value{}
		c.mu.version, c.mu.since, c.mu.cost = version, now, 0
	}
	return c.mu.values[key]
}

// Add keeps a value that Get has missed, unless the version has changed since. If another caller
// was faster, it keeps and returns the value of that one.
func (c *Cache[Key, Version, Value]) Add(key Key, version Version, value Value, cost int) Value {
	c.mu.Lock()
	defer c.mu.Unlock()
	if version != c.mu.version || c.mu.values == nil {
		return value
	}
	known, found := c.mu.values[key]
	if found {
		return known
	}
	c.mu.values[key] = value
	c.mu.cost += cost
	return value
}

// Remove forgets a value. Its cost counts until the cache is emptied.
func (c *Cache[Key, Version, Value]) Remove(key Key) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.mu.values, key)
}
