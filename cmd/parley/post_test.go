package main

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/config"
	"parley/engine/id"
)

// withPost adds a delivery consumer to this program that needs a mailbox: a folder "box" beside the data folder.
func withPost() {
	deliveries = func(conf config.Config) []feed.Delivery {
		return []feed.Delivery{mailDelivery{filepath.Join(filepath.Dir(conf.Data), "box")}}
	}
}

type mailDelivery struct{ box string }

func (mailDelivery) Name() string { return "post" }

func (mailDelivery) Kinds() []id.Kind { return []id.Kind{id.Conversation} }

func (mailDelivery) Retry() feed.Retry {
	return feed.Retry{Timeout: time.Second, First: 10 * time.Millisecond, Most: 10 * time.Millisecond, Deadline: 50 * time.Millisecond}
}

// Begin leaves a folder for each shard, because only the events after it are delivered.
func (p mailDelivery) Begin(_ context.Context, shard uint16, _ feed.Pinned) error {
	return os.MkdirAll(filepath.Join(p.box+".begun", strconv.Itoa(int(shard))), 0o700)
}

func (p mailDelivery) Deliver(context.Context, id.Ref, []journal.Event) error {
	if _, err := os.Stat(p.box); err != nil {
		return errors.New("there is no mailbox")
	}
	return nil
}
