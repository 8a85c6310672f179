package archive

import (
	"bytes"
	"context"
	"slices"

	"parley/engine/conversation"
	"parley/engine/id"
	"parley/engine/msg/conv"
	"parley/gateway/protocol"
	"parley/service"
)

// importMerges links the conversation with its target and its sources. Both sides name a merge, so
// whichever is imported later makes the link. A repeated import completes one that has failed.
func (m *conversationImport) importMerges(ctx context.Context) *protocol.Error {
	written := []string{protocol.ImportCreated, protocol.ImportUpdated, protocol.ImportUnchanged}
	continued := m.view != nil && !conversation.TakesImport(m.view)
	if continued || m.from.More || !slices.Contains(written, m.result.Outcome) {
		return nil
	}
	var r service.Reader
	var into id.ID
	if m.from.MergedInto != "" {
		into = importedRef(m.Exec, &r, id.Conversation, "merged_into", m.from.MergedInto).ID
	}
	if before := id.FromBytes(m.view.GetMergedInto()); before != into && !before.IsZero() {
		undone := &conv.Merged{Conversation: m.view.Id, Number: m.view.Number}
		if err := m.writeMerge(ctx, before, undone); err != nil {
			return err
		}
	}
	if !into.IsZero() {
		if err := m.link(ctx, m.conversation.ID, into); err != nil {
			return err
		}
	}
	for _, name := range m.from.Merged {
		source := importedRef(m.Exec, &r, id.Conversation, "merged", name)
		if err := m.link(ctx, source.ID, m.conversation.ID); err != nil {
			return err
		}
	}
	return nil
}

// link records a merge if the centre has both conversations. Their customers may differ, because
// exports have no merges of records.
func (m *conversationImport) link(ctx context.Context, from, into id.ID) *protocol.Error {
	source, err := service.ViewOf[*conv.View](ctx, m.Backend, id.Ref{Kind: id.Conversation, ID: from})
	if source == nil || len(source.MergedInto) > 0 {
		return err
	}
	if source.CloseReason != conv.CloseReason_MERGED {
		if from == m.conversation.ID { // otherwise its own import may still come
			m.leaveOutMerge("an earlier import has already closed the conversation")
		}
		return nil
	}
	target, err := service.ViewOf[*conv.View](ctx, m.Backend, id.Ref{Kind: id.Conversation, ID: into})
	if target == nil {
		return err
	}
	chain, err := m.MergeChain(ctx, target)
	if err != nil {
		return err
	}
	switch {
	case slices.ContainsFunc(chain, func(v *conv.View) bool { return bytes.Equal(v.Id, source.Id) }):
		m.leaveOutMerge("it would lead back to its source")
	case !conversation.TakesImport(source) || !conversation.TakesImport(target):
		m.leaveOutMerge("one of the conversations has gone on in this centre")
	default:
		return m.writeMerge(ctx, into, &conv.Merged{
			Conversation: source.Id, Number: source.Number, Into: target.Id, IntoNumber: target.Number,
		})
	}
	return nil
}

// writeMerge writes the source last, because the next import goes by that side.
func (m *conversationImport) writeMerge(
	ctx context.Context, target id.ID, merged *conv.Merged,
) *protocol.Error {
	command := &conv.Command{Body: &conv.Command_Import{Import: &conv.Import{Merged: merged}}}
	for _, side := range []id.ID{target, id.FromBytes(merged.Conversation)} {
		_, err := m.AskAsSystem(ctx, id.Ref{Kind: id.Conversation, ID: side}, id.ID{}, command)
		if service.Passing(err) != nil {
			return err
		}
		if err != nil {
			m.leaveOutMerge("it or its undoing was refused with " + err.Code)
			break
		}
	}
	return nil
}

func (m *conversationImport) leaveOutMerge(why string) {
	m.result.Problems = append(m.result.Problems, "a merge is left out, because "+why)
}
