//go:build linux

package neighbours_test

import "time"

// faults has each loss that a node can notice, and a cause for each alert. No node can notice that a key
// has leaked, or that ca.key or the private key of the backups is lost, because it has none of these.
var faults = []fault{
	// Losses.
	{
		name: "one node or zone of three", run: loseOneOfThree,
		status: "c is gone.*cannot lose a zone", alerts: "NodeDown",
	},
	{
		name: "two nodes of three or one zone of two", run: loseTwoOfThree,
		status: "10 of 10 shards have no leader.*b is gone; c is gone", alerts: "NodeDown ShardsWithoutLeader",
	},
	{name: "the site", run: loseSite, status: "parley restore", alerts: "NodeDown"},
	{name: "the disk with the keys", run: loseDiskAndKeys, status: `\(backups on a\)`, alerts: "ForeignBackups"},
	{name: "the folder of a running node", run: removeFolder, status: "folder was removed", alerts: "NeedsAttention"},
	{name: "the backups", run: removeBackups, status: "backups have disappeared", alerts: "NeedsAttention"},

	// The machine.
	{name: "full disk", run: fillDisk, status: "a is degraded.*disk", alerts: "DiskFull NodeDegraded"},
	{name: "little space", run: almostFillDisk, status: "the disk is almost full", alerts: "DiskAlmostFull"},
	{name: "slow disk", run: slowDownDisk(300 * time.Millisecond), status: "to sync", alerts: "SlowDisk", also: "SlowRequests"},
	{
		name: "very slow disk", run: slowDownDisk(1200 * time.Millisecond), status: "one of 100 requests",
		alerts: "SlowRequests", also: "SlowDisk Shedding",
	},
	{
		name: "slow disk in a busy centre", run: delayAcks, status: "to sync", alerts: "LatencyBudgetBurn",
		also: "SlowDisk SlowRequests Shedding",
	},
	{name: "no CPU time", run: starve, status: "lacks CPU time", alerts: "CPUSaturated", also: "SlowRequests"},
	{name: "little memory", run: limitMemory, status: "memory limit", alerts: "MemoryHigh"},
	{
		name: "pauses", run: pauseInTurn, status: "changed their leaders", alerts: "LeaderChurn",
		also: "NodeDegraded NeedsAttention",
	},
	{
		name: "overload", run: overload, heavy: true, status: "one of 100 commands.*told to wait",
		alerts: "SlowAnswers Shedding", also: "SlowDisk SlowRequests", // most requests are refused at once
	},
	{name: "old certificate", run: ageCertificate, status: "certificate of a expires", alerts: "CertificateEnds"},

	// The data.
	{name: "replicas differ", run: corruptReplica, status: "shards differ", alerts: "ReplicasDiffer", also: "NeedsAttention"},
	{
		name: "replica stalls", run: stallReplica, heavy: true, status: "a replica is far behind", alerts: "ReplicaBehind",
		also: "NeedsAttention ListsBehind Shedding SlowRequests",
	},
	{
		name: "indexes stall", run: stallIndexes, heavy: true, status: "indexes are far behind", alerts: "ListsBehind",
		also: "Shedding SlowRequests",
	},
	{name: "failing rules", run: breakContact, status: "in quarantine", alerts: "Quarantine"},
	{name: "commands fail", run: failStarts, status: "too many commands fail", alerts: "ErrorBudgetBurn"},
	{name: "parked effect", run: parkEffect, status: "were given up", alerts: "EffectsParked"},

	// Other systems. The status cannot know of the first two faults.
	{name: "the load balancer", run: closePublicAddress, alerts: "ProbeFails"},
	{name: "the probe", run: loseProbe, alerts: "ProbeDown"},
	{name: "mail server answers 421", run: refuseMail, status: "cannot send since.*421", alerts: "OutgoingLate"},
	{name: "mailbox fails", run: breakMailbox, status: `\(mail on a\)`, alerts: "MailboxesFail"},
	{name: "webhook is late", run: delayWebhook, status: "to be sent: webhook", alerts: "OutgoingLate"},
	{name: "webhook fails", run: floodWebhook, heavy: true, status: "wait for webhooks", alerts: "WebhooksBehind"},
	{name: "channel fails", run: breakChannel, status: "most replies fail", alerts: "ChannelRepliesFail"},
	{name: "attachment store fails", run: breakAttachments, status: `\(attachments on a\)`, alerts: "AttachmentStoreFails"},
	{
		name: "continuous backup fails", run: breakContinuousBackup, status: "continuous backup is at least",
		alerts: "ContinuousBackupBehind", also: "NeedsAttention",
	},
	{
		name: "scheduled backups fail", run: breakSchedule,
		status: "last full backup is .* old.*scheduled backup has failed", alerts: "BackupTooOld NeedsAttention",
	},
}
