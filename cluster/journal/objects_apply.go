package journal

import (
	"bytes"
	"errors"

	"github.com/cockroachdb/pebble/v2"
)

// get returns the value of a key of the state while an entry is applied, or nil.
func (a *applier) get(key []byte) ([]byte, error) {
	p := &a.g.pending
	if o, found := p.last(key); found {
		if o.deletes {
			return nil, nil
		}
		return bytes.Clone(p.value(o)), nil
	}
	v, closer, err := a.s.db.withoutPending().Get(key)
	if errors.Is(err, pebble.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return bytes.Clone(v), closer.Close()
}

func (a *applier) objectOf(f FileRef) (Object, bool, error) {
	v, err := a.get(objectKey(a.shard, f))
	if err != nil {
		return Object{}, false, err
	}
	return readObject(f, v)
}

func (a *applier) setLoose(o Object, state ObjectState) {
	a.g.pending.add(change{}, looseKey(a.shard, o), o.append([]byte{format, byte(state)}))
}

func (a *applier) remove(key []byte) { a.g.pending.add(change{deletes: true}, key, nil) }

// release takes an attachment's object from it, so that the object is removed from the store.
func (a *applier) release(o Object) {
	a.remove(objectKey(a.shard, o.FileRef))
	a.setLoose(o, ObjectReleased)
}

// objects applies what a batch means for objects.
func (a *applier) objects(t *Batch) error {
	for _, f := range t.Files {
		switch o, found, err := a.objectOf(FileRef{t.Entity.ID, f.Hash}); {
		case err != nil:
			return err
		case !found:
		case !f.Gone:
			a.remove(looseKey(a.shard, o))
		case len(t.Erased) > 0:
			a.release(o)
		default:
			a.setLoose(o, ObjectUnsent)
		}
	}
	if t.Object == nil {
		return nil
	}
	return a.changeObject(t.Object)
}

func (a *applier) changeObject(c *ObjectChange) error {
	v, err := a.get(looseKey(a.shard, c.Object))
	if err != nil {
		return err
	}
	loose, err := readLoose(c.FileRef, v)
	if err != nil {
		return err
	}
	current, found, err := a.objectOf(c.FileRef)
	if err != nil {
		return err
	}
	named, err := a.get(fileKey(nil, a.shard, c.FileRef))
	if err != nil {
		return err
	}
	switch writing := loose.State == ObjectWriting; {
	case c.Op == ObjectBegun && loose.State == 0 && current.Name != c.Name:
		a.setLoose(c.Object, ObjectWriting)
	case writing && (c.Op == ObjectAbandoned || c.Op == ObjectMoved && named == nil):
		a.setLoose(c.Object, ObjectReleased)
	case writing && (c.Op == ObjectUploaded || c.Op == ObjectMoved):
		if found {
			a.setLoose(current, ObjectReleased)
		}
		a.g.pending.add(change{}, objectKey(a.shard, c.FileRef), c.append([]byte{format}))
		if named == nil {
			a.setLoose(c.Object, ObjectUnsent)
			break
		}
		a.remove(looseKey(a.shard, c.Object))
		a.named, a.urgent = append(a.named, c.FileRef), true // MissingFiles removes the local copy
	case c.Op == ObjectExpired && loose.State == ObjectUnsent:
		a.release(c.Object)
	case c.Op == ObjectRemoved && loose.State == ObjectReleased:
		a.remove(looseKey(a.shard, c.Object))
	}
	return nil
}
