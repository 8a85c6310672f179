package audit

import (
	"cmp"
	"encoding/binary"
	"slices"

	"parley/cluster/feed"
	"parley/cluster/journal"
	"parley/engine/answers"
	"parley/engine/audit"
	"parley/engine/centre"
	"parley/engine/event"
	"parley/engine/id"
	"parley/engine/msg/agt"
	"parley/engine/msg/ans"
	"parley/engine/msg/art"
	"parley/engine/msg/asd"
	"parley/engine/msg/ban"
	"parley/engine/msg/cfg"
	"parley/engine/msg/conv"
	"parley/engine/msg/ctc"
	"parley/index/store"
)

// writer collects what some events change in a shard.
type writer struct {
	x        *Index
	shard    uint16
	events   eventReader
	seqs     map[id.Ref]uint64
	objects  map[string]*cfg.Event
	entries  []*audit.Entry
	versions map[*audit.Entry]*cfg.Event // the object after each change of the configuration
	states   map[id.ID]*audit.State      // the last one of each agent
	names    map[id.ID]string            // of content
	displays map[string]*agt.TokenOpened // by hash; nil: the link has ended
	bans     map[id.ID]id.ID             // the contact of each; zero: the ban has ended
	articles articleChanges
}

// eventReader reads events of one shard, like feed.Pinned.Events.
type eventReader func(e id.Ref, fromSeq uint64, limit int) ([]journal.Event, error)

func (x *Index) writer(shard uint16, events eventReader) *writer {
	return &writer{
		x: x, shard: shard, events: events, seqs: map[id.Ref]uint64{}, objects: map[string]*cfg.Event{}, versions: map[*audit.Entry]*cfg.Event{},
		states: map[id.ID]*audit.State{}, names: map[id.ID]string{}, displays: map[string]*agt.TokenOpened{}, bans: map[id.ID]id.ID{},
		articles: newArticleChanges(),
	}
}

func entityKey(shard uint16, e id.Ref) []byte {
	return store.Key(keySeq, shard, append([]byte{byte(e.Kind)}, e.ID[:]...)...)
}

// read returns the seq of the last event that was read of an entity.
func (w *writer) read(e id.Ref) (uint64, error) {
	if seq, ok := w.seqs[e]; ok {
		return seq, nil
	}
	stored, err := w.x.store.Get(entityKey(w.shard, e))
	if err != nil || len(stored) != 8 {
		return 0, err
	}
	return binary.BigEndian.Uint64(stored), nil
}

// private reports whether an entity has the views and canned responses of one agent, which are not audited.
func private(e id.Ref) bool { return e.Kind == id.Answers && e != answers.Shared }

// workloadKinds are the events that each conversation causes in the log of its agent. They add nothing to the audit log.
var workloadKinds = feed.EventKinds(&agt.Event{}, "reserved", "confirmed", "released")

func onlyWorkload(events []journal.Event) bool {
	return !slices.ContainsFunc(events, func(e journal.Event) bool { return !slices.Contains(workloadKinds, feed.HeaderOf(e).Kind) })
}

func (w *writer) apply(entity id.Ref, events []journal.Event) error {
	if private(entity) || entity.Kind == id.Agent && onlyWorkload(events) {
		return nil
	}
	if removable(entity) {
		return w.removals(entity, events)
	}
	seq, err := w.read(entity)
	if err != nil {
		return err
	}
	add := w.configured
	switch entity.Kind {
	case id.Articles, id.Answers:
		add = w.edited
	case id.Bans:
		add = w.banned
	case id.SetAside:
		add = w.setAsideChanged
	case id.Agent:
		add = func(e *event.Event) error { return w.acted(entity.ID, e) }
	}
	for _, raw := range events {
		if raw.Seq <= seq {
			continue // erased meanwhile
		}
		seq = raw.Seq
		if e := w.decode(entity, raw); e != nil {
			if err := add(e); err != nil {
				return err
			}
		}
	}
	w.seqs[entity] = seq
	return nil
}

// bodies returns an empty event for each of Index.Kinds.
var bodies = map[id.Kind]func() event.Message{
	id.Org:          func() event.Message { return &cfg.Event{} },
	id.Agent:        func() event.Message { return &agt.Event{} },
	id.Articles:     func() event.Message { return &art.Event{} },
	id.Answers:      func() event.Message { return &ans.Event{} },
	id.Bans:         func() event.Message { return &ban.Event{} },
	id.SetAside:     func() event.Message { return &asd.Event{} },
	id.Conversation: func() event.Message { return &conv.Event{} },
	id.Contact:      func() event.Message { return &ctc.Event{} },
}

// decode returns nil for an event that cannot be decoded.
func (w *writer) decode(entity id.Ref, raw journal.Event) *event.Event {
	e, err := event.Decode(raw.Data, bodies[entity.Kind])
	if err != nil {
		w.x.opts.Logger.Warn("an event cannot be decoded, and the audit log ignores it", "entity", entity, "seq", raw.Seq, "err", err)
		return nil
	}
	return &e
}

func (w *writer) configured(e *event.Event) error {
	body, ok := e.Body.(*cfg.Event)
	object := audit.Object(body)
	if !ok || object == nil {
		return nil
	}
	name := string(binary.BigEndian.AppendUint32(nil, e.Kind))
	if f := object.Descriptor().Fields().ByName("id"); f != nil {
		name += string(object.Get(f).Bytes())
	}
	before := w.objects[name]
	if before == nil {
		stored, err := w.x.store.Get(store.Key(keyObject, w.shard, []byte(name)...))
		if err != nil {
			return err
		}
		if stored != nil {
			before = &cfg.Event{}
			if err := before.UnmarshalVT(stored); err != nil {
				return err
			}
		}
	}
	entry, now := audit.Configured(e, before)
	w.objects[name] = now
	// The key of an integration follows it, which has an entry of its own. Only a new token is news.
	if body.GetApiKeyPut().GetUse() == centre.KeyUse_PROGRAM || before != nil && len(entry.Secrets) > 0 {
		w.entries = append(w.entries, entry)
		w.versions[entry] = audit.WithoutSecrets(now)
	}
	return nil
}

// edited adds changes of articles, categories, shared views and shared canned responses.
func (w *writer) edited(e *event.Event) error {
	for _, entry := range audit.ContentChanged(e) {
		of := id.FromBytes(entry.Entity)
		name, known := w.names[of]
		if !known {
			stored, err := w.x.store.Get(store.Key(keyName, w.shard, of[:]...))
			if err != nil {
				return err
			}
			name = string(stored)
		}
		entry.Content.After(name)
		if body, ok := e.Body.(*art.Event); ok {
			if err := w.knowledgeChanged(entry, body); err != nil {
				return err
			}
		}
		w.names[of] = entry.Content.Name
		w.entries = append(w.entries, entry)
	}
	return nil
}

// setAsideChanged adds what supervisors did with set-aside e-mail.
func (w *writer) setAsideChanged(e *event.Event) error {
	if entry := audit.SetAsideChanged(e); entry != nil {
		w.entries = append(w.entries, entry)
	}
	return nil
}

// acted adds what happened to an agent.
func (w *writer) acted(agent id.ID, e *event.Event) error {
	if noted := cmp.Or(audit.DeedNoted(e, agent), audit.SignInChanged(e, agent)); noted != nil {
		w.entries = append(w.entries, noted)
		return nil
	}
	if hash := audit.DisplayToken(e); hash != nil {
		return w.displayChanged(agent, hash, e)
	}
	before, known := w.states[agent]
	if !known {
		for stored, err := range w.x.store.Prefix(store.Key(keyState, w.shard, agent[:]...)) {
			if err != nil {
				return err
			}
			before = &audit.State{}
			if err := before.UnmarshalVT(stored.Value); err != nil {
				return err
			}
			break
		}
		w.states[agent] = before
	}
	if s := audit.StateAfter(e, before); s != nil {
		w.states[agent] = s
		w.entries = append(w.entries, audit.StateSet(e, agent, s))
	}
	return nil
}

// displayChanged adds that a link for wall displays was made or ended. The link is stored, because only its first event has its name.
func (w *writer) displayChanged(maker id.ID, hash []byte, e *event.Event) error {
	before, known := w.displays[string(hash)]
	if !known {
		stored, err := w.x.store.Get(store.Key(keyDisplay, w.shard, hash...))
		if err != nil {
			return err
		}
		if stored != nil {
			before = &agt.TokenOpened{}
			if err := before.UnmarshalVT(stored); err != nil {
				return err
			}
		}
	}
	entry, after := audit.DisplayChanged(e, maker, before)
	w.displays[string(hash)] = after
	if entry != nil {
		w.entries = append(w.entries, entry)
	}
	return nil
}

// stateKey returns the key of a state of an agent. The newest one comes first.
func stateKey(shard uint16, agent []byte, at int64, seq uint64) []byte {
	k := binary.BigEndian.AppendUint64(store.Key(keyState, shard, agent...), ^uint64(at))
	return binary.BigEndian.AppendUint64(k, ^seq)
}

// historyPrefix returns the beginning of the keys of one history.
func historyPrefix(shard uint16, history []byte) []byte {
	return store.Key(keyHistory, shard, append([]byte{byte(len(history))}, history...)...)
}

// commit writes everything in one step, with the log index that the shard has reached; 0 = it has not reached one yet.
func (w *writer) commit(upTo uint64) error {
	b := w.x.store.Batch()
	for _, e := range w.entries {
		value, _ := e.MarshalVT() // has no error
		b.Set(store.Key(keyEntry, w.shard, append([]byte{byte(e.Kind)}, e.Position()...)...), value)
		if e.State != nil {
			state, _ := e.State.MarshalVT()
			b.Set(stateKey(w.shard, e.Entity, e.At, e.Seq), state)
		}
		e.Version = w.versions[e]
		for _, history := range e.Histories(e.Version) {
			e.Article = e.ArticleIn(history, w.articles.versions[e])
			value, _ := e.MarshalVT()
			b.Set(append(historyPrefix(w.shard, []byte(history)), e.Position()...), value)
		}
	}
	w.articles.write(b, w.shard)
	for name, object := range w.objects {
		value, _ := object.MarshalVT()
		b.Set(store.Key(keyObject, w.shard, []byte(name)...), value)
	}
	for of, name := range w.names {
		b.Set(store.Key(keyName, w.shard, of[:]...), []byte(name))
	}
	for hash, link := range w.displays {
		if key := store.Key(keyDisplay, w.shard, []byte(hash)...); link == nil {
			b.Delete(key)
		} else {
			value, _ := link.MarshalVT()
			b.Set(key, value)
		}
	}
	for ban, contact := range w.bans {
		if key := store.Key(keyBan, w.shard, ban[:]...); contact.IsZero() {
			b.Delete(key)
		} else {
			b.Set(key, contact.Bytes())
		}
	}
	for e, seq := range w.seqs {
		b.Set(entityKey(w.shard, e), binary.BigEndian.AppendUint64(nil, seq))
	}
	return w.x.store.CommitUpTo(b, w.shard, upTo)
}
