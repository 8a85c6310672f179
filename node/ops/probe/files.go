package probe

// NodeFiles is the number of files that a node opens beside the connections of its clients: 1,000 for the database,
// and the rest for indexes, links, attachments and snapshots.
const NodeFiles = 1500

// KeptFiles returns how many of a process's open files a node keeps for itself.
func KeptFiles(limit int) int { return min(NodeFiles, limit/2) }
