package probe

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"slices"

	"parley/bench/fixture"
	"parley/engine/id"
	"parley/engine/synthetic"
	"parley/gateway/protocol"
)

// name is that of the probe's queue and inbox.
const name = "Availability probe"

type object = map[string]any

// IsInbox reports whether a key is that of an inbox which Setup has created. The probe writes into no other inbox.
func IsInbox(key string) bool {
	inbox, err := id.Parse(id.Inbox, key)
	return err == nil && synthetic.IsProbe(inbox)
}

// Setup returns the key of the probe's inbox. It creates the inbox and its queue if they are missing or archived, and
// changes nothing otherwise. api needs the rights of an administrator.
func Setup(ctx context.Context, api *fixture.API) (string, error) {
	for {
		inbox, err := trySetup(ctx, api)
		if fixture.CodeOf(err) != "config_changed" { // otherwise another probe may have been faster
			return inbox, err
		}
	}
}

func trySetup(ctx context.Context, api *fixture.API) (string, error) {
	config, err := api.ReadConfig(ctx)
	if err != nil {
		return "", err
	}
	var secret [8]byte
	rand.Read(secret[:])
	inbox := id.Format(id.Inbox, synthetic.ProbeInbox(binary.BigEndian.Uint64(secret[:])))
	n := slices.IndexFunc(config.Inboxes, func(i protocol.InboxConfig) bool { return IsInbox(i.ID) })
	if n >= 0 {
		inbox = config.Inboxes[n].ID
		if !fixture.ValueOf(config.Inboxes[n].Archived) {
			return inbox, nil
		}
	}
	queue := queueFields(&config)
	var changed protocol.VersionOK
	if err := api.Do(ctx, "put_queue", queue, &changed); err != nil {
		return "", err
	}
	// A conversation of the type messaging outlasts its connections, so a restarted probe continues it.
	return inbox, api.Do(ctx, "put_inbox", object{
		"id": inbox, "name": name, "queue": queue["id"], "style": "messaging", "anonymous": true,
		"retention_days": 1, "archived": false, "expect": changed.Version,
	}, nil)
}

func queueFields(config *protocol.ConfigOK) object {
	queue := id.Format(id.Queue, synthetic.ProbeQueue)
	fields := object{"id": queue, "name": name, "archived": false, "expect": config.Version}
	n := slices.IndexFunc(config.Queues, func(q protocol.Queue) bool { return q.ID == queue })
	switch {
	case n >= 0:
		fields["pool"] = config.Queues[n].Pool
	case len(config.Pools) > 0: // otherwise the server creates the centre's first pool
		fields["pool"] = config.Pools[0].ID
	}
	return fields
}
