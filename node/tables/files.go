package tables

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"maps"
	"path"
	"slices"
	"strings"

	"parley/gateway/protocol"
)

// rows yields the rows of a file in their order. An error ends the sequence.
type rows = iter.Seq2[row, error]

// format is a kind of file.
type format interface {
	// encode returns the same bytes for the same rows.
	encode(columns []column, all rows) ([]byte, error)
	// decode finds columns by their names. Those that the file lacks are null.
	decode(columns []column, data []byte) rows
}

var formats = map[string]format{"parquet": parquetFormat{}, "csv": csvFormat{}}

func (r *run) pathOf(table, day string) string { return table + "/" + day + "." + r.Format }

// writeFiles writes the files that have changed, removes those that are left over, and enters the result in the next
// manifest.
func (r *run) writeFiles(ctx context.Context) error {
	r.next.Files = map[string]file{}
	days := r.conversations.days()
	if r.last == nil {
		// An old manifest would let the run after a crash continue files that have another form by then.
		if err := r.To.Remove(ctx, manifestPath); err != nil {
			return err
		}
	} else {
		outdated := r.last.outdatedBy(r.centre)
		for name, f := range r.last.Files {
			r.next.Files[name] = f
			if outdated && path.Dir(name) == conversationsTable {
				days = append(days, strings.TrimSuffix(path.Base(name), path.Ext(name)))
			}
		}
	}
	for _, day := range sortedSet(days) {
		if err := r.writeConversations(ctx, day); err != nil {
			return err
		}
	}
	for _, day := range sortedSet(r.states.days()) {
		if err := r.writeStates(ctx, day); err != nil {
			return err
		}
	}
	if err := r.writeAgents(ctx); err != nil {
		return err
	}
	// A run that was interrupted has changed only files that this one has written too.
	for name, f := range r.next.Files {
		if r.sizes[name] != int64(f.Bytes) {
			return fmt.Errorf("%w: %s was changed by another program", errStale, name)
		}
	}
	r.result.Unchanged = len(r.next.Files) - r.result.Written
	return r.removeOthers(ctx)
}

func sortedSet(all []string) []string {
	slices.Sort(all)
	return slices.Compact(all)
}

// writeConversations replaces the rows of the conversations of a day that have changed.
func (r *run) writeConversations(ctx context.Context, day string) error {
	changed := r.conversations.rows(day)
	for _, t := range []conversationTable{conversationsOf(r.centre, r.Personal, r.zone), partsOf(r.zone)} {
		name := r.pathOf(t.name, day)
		err := r.writeFile(ctx, name, t.columns, func(old []byte) rows {
			if r.last == nil || old == nil {
				return withNames(t.columns, r.centre.Names, decoded(changed, t.rows))
			}
			oldRows := atLeast(r.last.Files[name].Rows, formats[r.Format].decode(t.columns, old))
			return withNames(t.columns, r.centre.Names, merged(oldRows, changed, t.rows))
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// writeStates replaces a whole day, because the centre sends whole days.
func (r *run) writeStates(ctx context.Context, day string) error {
	states := r.states.rows(day)
	fields := stateFields(r.zone)
	return r.writeFile(ctx, r.pathOf(statesTable, day), columnsOf(fields), func([]byte) rows {
		return decoded(states, func(s *protocol.TableState) []row { return []row{rowOf(fields, s)} })
	})
}

func (r *run) writeAgents(ctx context.Context) error {
	fields := agentFields(r.Personal)
	return r.writeFile(ctx, r.pathOf(agentsTable, agentsTable), columnsOf(fields), func([]byte) rows {
		return func(yield func(row, error) bool) {
			for _, a := range r.centre.Agents {
				if !yield(rowOf(fields, &a), nil) {
					return
				}
			}
		}
	})
}

// rowsPerYield is the number of rows after which a run may rest or end.
const rowsPerYield = 100

// writeFile writes a file unless it has this content already, or no rows. content gets the present file, or nil.
func (r *run) writeFile(ctx context.Context, name string, columns []column, content func(old []byte) rows) (err error) {
	var old []byte
	if _, present := r.sizes[name]; present {
		if old, err = r.To.Get(ctx, name); err != nil {
			return err
		}
	}
	count := 0
	data, err := formats[r.Format].encode(columns, func(yield func(row, error) bool) {
		for one, err := range content(old) {
			count++
			if err == nil && count%rowsPerYield == 0 {
				err = r.pacer.Yield(ctx)
			}
			if !yield(one, err) {
				return
			}
		}
	})
	switch {
	case err != nil:
		return fmt.Errorf("%s: %w", name, err)
	case count == 0:
		delete(r.next.Files, name)
		return nil
	}
	sum := sha256.Sum256(data)
	r.next.Files[name] = file{Rows: count, Bytes: len(data), SHA256: hex.EncodeToString(sum[:])}
	r.sizes[name] = int64(len(data))
	if !bytes.Equal(data, old) {
		if err := r.To.Put(ctx, name, data); err != nil {
			return err
		}
		r.result.Written++
	}
	r.Progress(r.result)
	return nil
}

func (r *run) removeOthers(ctx context.Context) error {
	for _, name := range slices.Sorted(maps.Keys(r.sizes)) {
		if _, listed := r.next.Files[name]; listed {
			continue
		}
		if err := r.To.Remove(ctx, name); err != nil {
			return err
		}
		r.result.Removed++
	}
	return nil
}

// atLeast ends with an error if there are fewer than n rows. Runs never remove a row, so another program has done that.
func atLeast(n int, all rows) rows {
	return func(yield func(row, error) bool) {
		count := 0
		for one, err := range all {
			count++
			if !yield(one, err) {
				return
			}
		}
		if count < n {
			yield(nil, fmt.Errorf("it has %d rows of %d", count, n))
		}
	}
}

// checkSorted yields an error for a row that is not in the order of the first column, as after a spreadsheet has sorted a file.
func checkSorted(all rows) rows {
	return func(yield func(row, error) bool) {
		previous := ""
		for one, err := range all {
			switch {
			case err != nil:
			case one[0] == nil:
				err = errors.New("a row has no id")
			case one[0].(string) < previous:
				err = errors.New("the rows are not sorted by id")
			default:
				previous = one[0].(string)
			}
			if !yield(one, err) {
				return
			}
		}
	}
}

// decoded yields the rows of what a spool has returned.
func decoded[T any](spooled entries, rowsOf func(*T) []row) rows {
	return merged(func(func(row, error) bool) {}, spooled, rowsOf)
}

// merged is decoded with the old rows whose keys are not among the spooled ones. The key of an old row is its first
// column, by which they are sorted. Errors: errStale if they cannot be read, or are in another order.
func merged[T any](old rows, spooled entries, rowsOf func(*T) []row) rows {
	return func(yield func(row, error) bool) {
		pull, stop := iter.Pull2(spooled)
		defer stop()
		next, failure, more := pull()
		replaced := "" // the key of the last spooled entry
		yieldNext := func() bool {
			var object T
			if failure == nil {
				failure = json.Unmarshal(next.data, &object)
			}
			if failure != nil {
				yield(nil, failure)
				return false
			}
			replaced = next.key
			next, failure, more = pull()
			return !slices.ContainsFunc(rowsOf(&object), func(one row) bool { return !yield(one, nil) })
		}
		for one, err := range checkSorted(old) {
			if err != nil {
				yield(nil, fmt.Errorf("%w: %w", errStale, err))
				return
			}
			key := one[0].(string)
			for more && next.key <= key {
				if !yieldNext() {
					return
				}
			}
			if key != replaced && !yield(one, nil) {
				return
			}
		}
		for more && yieldNext() {
		}
	}
}

// withNames fills the columns that have the present name of the object, or the objects, in the column before them.
func withNames(columns []column, names map[string]string, all rows) rows {
	return func(yield func(row, error) bool) {
		for one, err := range all {
			for n := range one {
				if columns[n].namesPrevious {
					one[n] = nameOf(one[n-1], names)
				}
			}
			if !yield(one, err) {
				return
			}
		}
	}
}

func nameOf(ids any, names map[string]string) any {
	switch ids := ids.(type) {
	case string:
		return unlessZero(names[ids])
	case []string:
		all := make([]string, len(ids))
		for n, one := range ids {
			all[n] = names[one]
		}
		return all
	}
	return nil
}
