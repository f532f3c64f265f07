package operations

import (
	"context"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
)

// ScheduledBackups controls this device's scheduled backups. Every method but Checks needs the permission to manage the cluster.
type ScheduledBackups interface {
	// Checks returns a failed check while the last run has left a problem.
	Checks() []site.Check
	Status(ctx context.Context) (BackupStatus, error)
	// Configure tests a new target, and saves the schedule only if the target works.
	Configure(ctx context.Context, request BackupScheduleRequest) (BackupStatus, error)
	// Disable forgets the schedule and its credentials. It deletes no backup.
	Disable(ctx context.Context) (BackupStatus, error)
	// RunNow makes a backup as the schedule would, and waits for it.
	RunNow(ctx context.Context) (BackupStatus, error)
	List(ctx context.Context) (StoredBackups, error)
}

// BackupTarget is where scheduled backups are stored. A folder needs only the location.
type BackupTarget struct {
	Location     string `json:"location" maxLength:"900" doc:"the absolute path of a folder, or s3://bucket/prefix"`
	Endpoint     string `json:"endpoint,omitempty" maxLength:"300" doc:"the URL of the S3 server"`
	Region       string `json:"region,omitempty" doc:"us-east-1 if empty"`
	AccessKey    string `json:"accessKey,omitempty" maxLength:"300"`
	Certificates string `json:"certificates,omitempty" doc:"additional certificate authorities, as PEM"`
}

// BackupRetention says how many backups are kept. If all numbers are 0, none is deleted.
type BackupRetention struct {
	Last    int `json:"last"`
	Daily   int `json:"daily"`
	Weekly  int `json:"weekly"`
	Monthly int `json:"monthly"`
}

// BackupSchedule is a device's settings for scheduled backups, without the secret.
type BackupSchedule struct {
	Target     BackupTarget    `json:"target"`
	At         string          `json:"at" doc:"a time of day in the site's time zone, such as 02:00"`
	EveryHours int             `json:"everyHours" doc:"a divisor of 24"`
	Keep       BackupRetention `json:"keep"`
}

// BackupScheduleRequest sets up or changes scheduled backups.
type BackupScheduleRequest struct {
	Schedule  BackupSchedule `json:"schedule"`
	SecretKey string         `json:"secretKey,omitempty" doc:"may be left out if the endpoint and the access key are unchanged"`
}

// BackupStatus reports on this device's scheduled backups.
type BackupStatus struct {
	Enabled  bool           `json:"enabled"`
	Schedule BackupSchedule `json:"schedule" doc:"the defaults while scheduled backups are off"`
	Zone     string         `json:"zone" doc:"the time zone of the schedule"`
	Running  bool           `json:"running"`
	Next     *time.Time     `json:"next,omitempty" doc:"when the next run or retry is due; in the past if it is about to start"`
	Last     *Backup        `json:"last,omitempty" doc:"the newest backup that was verified in this target"`
	Problem  i18n.Text      `json:"problem" doc:"what went wrong in the last run; empty if nothing did"`
}

// StoredBackup is a scheduled backup in a target.
type StoredBackup struct {
	Location string    `json:"location" doc:"the argument for holdfast restore"`
	At       time.Time `json:"at"`
	Bytes    int64     `json:"bytes"`
	Verified bool      `json:"verified" doc:"it passed a test restore when it was made"`
}

// StoredBackups lists the scheduled backups of all devices in a target, newest first.
type StoredBackups struct {
	Backups []StoredBackup `json:"backups"`
}

// Backup describes a backup file that was verified by restoring it.
type Backup struct {
	File    string    `json:"file"`
	At      time.Time `json:"at"`
	Bytes   int64     `json:"bytes"`
	Files   int       `json:"files" doc:"the number of attachments in the backup"`
	Waiting int       `json:"waiting" doc:"the number of tentative edits in the backup"`
	Spaces  int       `json:"spaces"`

	DamagedFiles int `json:"damagedFiles,omitempty" doc:"attachments that are left out because this device's copy is damaged"`
}
