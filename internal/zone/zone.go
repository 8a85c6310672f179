// Package zone finds time zones by their IANA names, also on machines without a database of them.
package zone

import (
	"fmt"
	"strings"
	"sync"
	"time"
	_ "time/tzdata" // for machines without a database
)

var found sync.Map // *time.Location by name, because time.LoadLocation reads a file each time

// Find returns a time zone. An empty name is UTC. Errors: an unknown name, also "Local", which differs between machines.
func Find(name string) (*time.Location, error) {
	if name == "Local" {
		return nil, fmt.Errorf("zone: %q has no fixed meaning", name)
	}
	if at, ok := found.Load(name); ok {
		return at.(*time.Location), nil
	}
	at, err := time.LoadLocation(name)
	if err == nil {
		found.Store(name, at)
	}
	return at, err
}

// OrUTC returns a time zone, or UTC when this machine does not know it.
func OrUTC(name string) *time.Location {
	at, err := Find(name)
	if err != nil {
		return time.UTC
	}
	return at
}

var regions = []string{"Europe", "America", "Asia", "Africa", "Australia", "Pacific", "Atlantic", "Indian"}

// Suggest returns the zone that has the name of a city, such as Europe/London for "london", or "" if there is none.
func Suggest(city string) string {
	words := strings.Fields(strings.ToLower(strings.ReplaceAll(city, "_", " ")))
	for i, word := range words {
		words[i] = strings.ToUpper(word[:1]) + word[1:]
	}
	for _, region := range regions {
		name := region + "/" + strings.Join(words, "_")
		if _, err := time.LoadLocation(name); err == nil {
			return name
		}
	}
	return ""
}
