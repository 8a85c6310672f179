package protocol

// Erase names either a customer or a conversation.
type Erase struct {
	Contact string `json:"contact,omitempty" doc:"the customer, with all conversations and merged records"`
	Conv    string `json:"conv,omitempty"`
}

// EraseOK says what the erasure of a customer leaves.
type EraseOK struct {
	MaybeSame []string `json:"maybe_same,omitempty" class:"plain" doc:"the other customers with the same e-mail address, as far as the caller may read them. They are not erased: erase those who are the same person"`
}

// Erasures asks for the receipts of erasures.
type Erasures struct {
	Redactions bool `json:"redactions,omitempty" doc:"the receipts of masked messages instead of the others"`

	Contact string `json:"contact,omitempty" doc:"only those of this customer"`
	Conv    string `json:"conv,omitempty" doc:"only that of this conversation, if it was erased by itself"`
	Number  uint64 `json:"number,omitempty" doc:"the same, by the number of the conversation"`
	Who     string `json:"who,omitempty" doc:"only those that this agent has asked for"`
	Since   int64  `json:"since,omitempty" doc:"only erasures at that time or later"`
	Until   int64  `json:"until,omitempty" doc:"only erasures before that time"`
	After   string `json:"after,omitempty" doc:"after of the page before"`
	Limit   int    `json:"limit,omitempty" doc:"1 to 200; left out: 50. The first page has up to 100 erasures that have just begun in addition"`
}

// ErasuresOK is a page of receipts, the newest first.
type ErasuresOK struct {
	Erasures []Erasure `json:"erasures"`
	After    string    `json:"after,omitempty" class:"plain" doc:"where the next page begins; left out: there is none"`
}

// Erasure is the receipt of an erasure.
type Erasure struct {
	Contact       string   `json:"contact,omitempty" class:"plain"`
	Conv          string   `json:"conv,omitempty" class:"plain"`
	Number        uint64   `json:"number,omitempty" doc:"of the conversation, as people see it"`
	MessageSeq    uint64   `json:"message_seq,omitempty" doc:"only parts of this message were erased"`
	At            int64    `json:"at"`
	By            *Named   `json:"by,omitempty" doc:"left out: the cluster"`
	Why           string   `json:"why" class:"plain" enum:"on_request,deleted_before" doc:"deleted_before: the time to restore it was over"`
	Conversations int      `json:"conversations" doc:"how many were erased; 0 in the first seconds"`
	Done          bool     `json:"done" doc:"no file of a node of the cluster contains the data"`
	Nodes         []string `json:"nodes" class:"plain" doc:"names of the nodes that have not finished; may be empty in the first seconds"`
	Lost          []string `json:"lost,omitempty" class:"plain" doc:"nodes that were removed from the cluster before they had finished: their disks have to be destroyed"`
	Backups       []Backup `json:"backups" doc:"that contain the data and were not reported as destroyed: the newest 10, with stored logs first"`
	OlderBackups  int      `json:"older_backups,omitempty" doc:"how many more there are"`

	Tables []TablesCopy `json:"tables,omitempty" doc:"destinations of parley tables that were written before"`
}

// Backup is a backup that an operator has made, or the stored log of a continuous backup.
type Backup struct {
	Name string `json:"name" class:"mixed"`
	At   int64  `json:"at"`
	Path string `json:"path" class:"plain" doc:"host and folder to which it was written"`
	Log  bool   `json:"log,omitempty" doc:"it is the stored log of a continuous backup, which has what was written since at"`
}
