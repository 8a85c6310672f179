package protocol

// appendListRows appends rows without reflection, because subscriptions encode their pages again after each change.
func appendListRows(b []byte, rows []ListRow) ([]byte, error) {
	w := writer{b: b}
	list(&w, "", rows, w.listRow)
	return w.b, w.err
}

func (w *writer) listRow(r *ListRow) {
	w.text(`{"conv":`, r.Conv)
	w.uint(`,"number":`, r.Number)
	w.text(`,"status":`, r.Status)
	w.text(`,"route":`, r.Route)
	w.text(`,"contact":`, r.Contact)
	w.text(`,"inbox":`, r.Inbox)
	w.named(`,"queue":`, &r.Queue)
	w.text(`,"name":`, r.Name)
	w.optional(`,"email":`, r.Email)
	w.named(`,"owner":`, r.Owner)
	w.named(`,"offered_to":`, r.OfferedTo)
	w.named(`,"returns_to":`, r.ReturnsTo)
	w.int(`,"started_at":`, r.StartedAt)
	w.int(`,"active_at":`, r.ActiveAt)
	w.nonZero(`,"queued_at":`, r.QueuedAt)
	w.nonZero(`,"ended_at":`, r.EndedAt)
	w.optional(`,"merged_into":`, r.MergedInto)
	if r.MergedIntoNumber != 0 {
		w.uint(`,"merged_into_number":`, r.MergedIntoNumber)
	}
	w.nonZero(`,"snoozed_until":`, r.SnoozedUntil)
	w.optional(`,"priority":`, r.Priority)
	w.nonZero(`,"snooze_ended_at":`, r.SnoozeEndedAt)
	w.nonZero(`,"unanswered_since":`, r.UnansweredSince)
	w.nonZero(`,"reply_warn":`, r.ReplyWarn)
	w.nonZero(`,"reply_due":`, r.ReplyDue)
	w.nonZero(`,"resolve_due":`, r.ResolveDue)
	w.optional(`,"policy":`, r.Policy)
	if r.Breached {
		w.raw(`,"breached":true`)
	}
	if r.Last != nil {
		w.line(`,"last":`, r.Last)
	}
	w.optional(`,"score":`, r.Score)
	w.nonZero(`,"rated_at":`, r.RatedAt)
	w.optional(`,"comment":`, r.Comment)
	if len(r.Labels) > 0 {
		list(w, `,"labels":`, r.Labels, func(label *string) { w.text("", *label) })
	}
	w.text(`,"kind":`, r.Kind)
	w.optional(`,"subject":`, r.Subject)
	w.nonZero(`,"deleted_at":`, r.DeletedAt)
	w.optional(`,"channel":`, r.Channel)
	w.optional(`,"channel_name":`, r.ChannelName)
	w.nonZero(`,"undelivered":`, int64(r.Undelivered))
	w.nonZero(`,"mail_next":`, r.MailNext)
	w.nonZero(`,"mail_failed_at":`, r.MailFailedAt)
	w.text(`,"cursor":`, r.Cursor)
	if len(r.Attributes) > 0 {
		w.value(`,"attributes":`, r.Attributes)
	}
	if r.Details != nil {
		w.value(`,"details":`, r.Details)
	}
	w.raw("}")
}
