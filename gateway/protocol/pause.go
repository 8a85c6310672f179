package protocol

// PauseOK says whether the centre is paused, because it was restored from a backup.
type PauseOK struct {
	Paused   bool  `json:"paused" doc:"no e-mail is sent or fetched, and no Web Push is sent"`
	BackupAt int64 `json:"backup_at,omitempty" doc:"when the backup was made"`
	Waiting  int   `json:"waiting,omitempty" doc:"e-mails and requests to integrations that wait to be sent, from the backup or written since"`
}

// ResumeOutbound ends the pause.
type ResumeOutbound struct {
	Withhold bool `json:"withhold,omitempty" doc:"do not send the e-mails that were waiting in the backup: they fail with mail_withheld, and send_mail sends replies again"`
}
