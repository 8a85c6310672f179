package report

import (
	"slices"
	"strings"

	"parley/cluster/feed"
	"parley/engine/centre"
	"parley/engine/report"
	"parley/index/store"
)

// keepGroupings removes the values by which reports cannot group from a change.
// It keeps those of an unknown attribute, because the configuration of this node can be behind the shard.
//
// Errors: feed.ErrNotReady while the node has no configuration. A rebuild would keep all texts.
func (x *Index) keepGroupings(change *centre.ValueChange) error {
	config := x.opts.Config()
	if config.Version == 0 && len(change.Values) > 0 {
		return feed.ErrNotReady
	}
	change.Values = slices.DeleteFunc(change.Values, func(v *centre.Value) bool {
		attribute := config.Attribute(v.Key)
		return attribute != nil && !report.IsGrouping(attribute) && v.Value != nil
	})
	return nil
}

// isConfigured reports whether a tag is a label, or a value that the configuration offers.
// An import can set any other text, which must not get into the dictionary: no erasure reaches it there.
func (x *Index) isConfigured(tag string) bool {
	key, value, _ := strings.Cut(tag, "=")
	if key == "" {
		return true
	}
	attribute := x.opts.Config().Attribute(key)
	return attribute.GetType() == centre.AttributeType_CHECKBOX || slices.Contains(attribute.GetChoices(), value)
}

// Erasing reports whether the files may contain attributes of a conversation that is erased,
// or whose shard this node does not hold any more.
func (x *Index) Erasing() bool { return x.store.Erasing() }

// eraseShard has the attributes of a shard purged that a batch deletes, unless it has no tags.
func (x *Index) eraseShard(b *store.Batch, shard uint16) {
	for range x.store.Prefix(store.Key(keyTags, shard)) {
		b.Erase(store.Key(keyProgress, shard))
		b.Erase(store.Key(keyTags, shard))
		return
	}
}
