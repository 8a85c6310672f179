package protocol

// MergeConversations is the body of merge_conversations.
type MergeConversations struct {
	Conv string `json:"conv" doc:"the source, which ends"`
	Into string `json:"into" doc:"the target: another conversation of the same customer that is not closed"`

	MergedContact string `json:"merged_contact,omitempty" doc:"the record of one of the two customers, if merge_contacts has merged it into the other for this merge. An undo then separates the records too. It needs contact.edit"`
}

// UnmergeOK is the answer to unmerge_conversation.
type UnmergeOK struct {
	StillMerged *MergedContacts `json:"still_merged,omitempty" doc:"the records of the two customers, if they were merged apart from the conversations and so stay merged"`
}

// MergedContacts names two merged records as separate_contacts takes them.
type MergedContacts struct {
	Contact string `json:"contact" class:"plain"`
	From    string `json:"from" class:"plain" doc:"the record that was merged into it"`
}

// MergedConversation names one side of a merge.
type MergedConversation struct {
	Conv   string `json:"conv" class:"plain"`
	Number uint64 `json:"number"`
}

// MergedBody reports a merge, or that it was undone.
type MergedBody struct {
	Conv       string `json:"conv" class:"plain" doc:"the source"`
	Number     uint64 `json:"number"`
	Into       string `json:"into" class:"plain" doc:"the target"`
	IntoNumber uint64 `json:"into_number"`
}

// MergedHook is MergedBody for webhooks, in which conv is the conversation that has the event.
type MergedHook struct {
	Source       string `json:"source" class:"plain"`
	SourceNumber uint64 `json:"source_number"`
	Into         string `json:"into" class:"plain" doc:"the target"`
	IntoNumber   uint64 `json:"into_number"`
}
