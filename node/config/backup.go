package config

import (
	"net/url"
	"path/filepath"
	"strings"
	"time"

	"filippo.io/age"
)

// S3 configures the access to an S3-compatible store.
type S3 struct {
	Endpoint    string   `yaml:"endpoint" doc:"Address of the S3-compatible store, such as https://s3.example.org; empty: AWS_ENDPOINT_URL, or else Amazon S3."`
	Region      string   `yaml:"region" doc:"Region of the bucket; empty: AWS_REGION, or else the store is asked."`
	PathStyle   string   `yaml:"path_style" oneof:"auto true false" doc:"true: the bucket is named in the path of a request. false: in the host name. auto: in the host name for Amazon, Google and Alibaba, otherwise in the path."`
	Credentials string   `yaml:"credentials" oneof:"keys role" doc:"keys: the access key and the secret key. role: the AWS role of the instance, the container or the pod's web identity, for which a metadata service is asked."`
	AccessKey   string   `yaml:"access_key" doc:"Access key of the store; empty: AWS_ACCESS_KEY_ID."`
	SecretKey   string   `yaml:"secret_key" secret:"" doc:"Secret key of the store; empty: AWS_SECRET_ACCESS_KEY."`
	SSE         string   `yaml:"sse" oneof:"none AES256 aws:kms" doc:"Server-side encryption that each write asks for, for a bucket whose policy requires that. none: the default encryption of the bucket applies."`
	KMSKeyID    string   `yaml:"kms_key_id" doc:"Id, ARN or alias of the key for aws:kms; empty: the default key of the store."`
	Timeout     Duration `yaml:"timeout" range:"1s..10m" doc:"How long a request to the store may make no progress. It is tried three times."`
}

// Attachments configures where attachments are kept. All nodes need the same values.
type Attachments struct {
	Store string `yaml:"store" doc:"Where new attachments and received e-mails are kept: s3://BUCKET/PREFIX, with the settings s3.*; empty: in the data folders of the nodes."`
}

// Backup configures the backups that the cluster makes by itself. All nodes need the same values.
type Backup struct {
	To          string   `yaml:"to" path:"" doc:"Destination of scheduled backups: s3://BUCKET/PREFIX, or the full path of a folder that all nodes share. none: no backups are made. Empty: a single node keeps seven backups beside its data, in the folder DATA-backups, and a cluster makes none."`
	Every       Duration `yaml:"every" range:"5m..720h" doc:"Time between two scheduled backups."`
	At          string   `yaml:"at" doc:"Time of day in UTC from which backup.every is counted, such as 03:30."`
	Keep        int      `yaml:"keep" range:"0..365" doc:"Number of this cluster's backups that stay in backup.to; older ones are removed. 0: none is removed."`
	Recipients  string   `yaml:"recipients" doc:"Public keys of age (age1…) to which scheduled backups are encrypted, separated by spaces. none: they are not encrypted. Empty: like none, but a new destination in S3 is refused."`
	Incremental bool     `yaml:"incremental" doc:"true: a scheduled backup writes only what the destination does not have yet."`
	Continuous  bool     `yaml:"continuous" doc:"true: between the scheduled backups, all changes are written to backup.to within 5 seconds, so that parley restore --until can return to any moment."`
}

// None is the value of Backup.To and Backup.Recipients with which an operator declines backups or their encryption.
const None = "none"

// Destination returns the place that To names, or "" if To is empty or None.
func (b Backup) Destination() string {
	if b.To == None {
		return ""
	}
	return b.To
}

// Encrypted reports whether Recipients names a key.
func (b Backup) Encrypted() bool { return b.Recipients != "" && b.Recipients != None }

// LocalBackups returns the folder beside the data folder in which a single node keeps its backups while Backup.To
// is empty.
func (c Config) LocalBackups() string {
	data, err := filepath.Abs(c.Data)
	if err != nil { // the working directory is gone
		data = filepath.Clean(c.Data)
	}
	return data + "-backups"
}

// timeOfDay is the layout of Backup.At and Tables.At.
const timeOfDay = "15:04"

// LastDue returns the latest time, not after now, at which a backup was due. b must be valid.
func (b Backup) LastDue(now time.Time) time.Time {
	at, _ := time.Parse(timeOfDay, b.At)
	offset := time.Duration(at.Hour())*time.Hour + time.Duration(at.Minute())*time.Minute
	return now.Add(-offset).Truncate(time.Duration(b.Every)).Add(offset)
}

func (s S3) validate(add func(key, format string, args ...any)) {
	u, err := url.Parse(s.Endpoint)
	if s.Endpoint != "" && (err != nil || u.Host == "" || u.Scheme != "http" && u.Scheme != "https" || strings.Trim(u.Path, "/") != "") {
		add("s3.endpoint", "%q is not an address such as https://s3.example.org, without the bucket", s.Endpoint)
	}
	if s.KMSKeyID != "" && s.SSE != "aws:kms" {
		add("s3.kms_key_id", "is set, but s3.sse is not aws:kms")
	}
	if s.AccessKey == "" && s.SecretKey != "" {
		add("s3.access_key", "is empty, but s3.secret_key is set")
	}
	if s.AccessKey != "" && s.SecretKey == "" {
		add("s3.secret_key", "is empty, but s3.access_key is set")
	}
}

func (a Attachments) validate(add func(key, format string, args ...any)) {
	if rest, ok := strings.CutPrefix(a.Store, "s3://"); a.Store != "" && (!ok || rest == "") {
		add("attachments.store", "%q is not s3://BUCKET/PREFIX", a.Store)
	}
}

func (b Backup) validate(add func(key, format string, args ...any)) {
	to := b.Destination()
	if to != "" && !strings.HasPrefix(to, "s3://") && !filepath.IsAbs(to) {
		add("backup.to", "%q is neither s3://BUCKET/PREFIX, nor the full path of a folder, nor the word none", to)
	}
	if b.Continuous && to == "" {
		add("backup.continuous", "is true, but backup.to names no destination")
	}
	if _, err := time.Parse(timeOfDay, b.At); err != nil {
		add("backup.at", "%q is not a time of day such as 03:30", b.At)
	}
	keys := strings.Fields(strings.ReplaceAll(b.Recipients, ",", " "))
	if len(keys) > 0 && b.Encrypted() {
		//lint:ignore SA1019 the replacement refuses the X25519 keys of existing settings
		if _, err := age.ParseRecipients(strings.NewReader(strings.Join(keys, "\n"))); err != nil { // the value may be a private key
			add("backup.recipients", "has something that is not a public key of age: give the age1… that age-keygen prints")
		}
	}
}
