package backups

import (
	"cmp"
	"context"
	"crypto/rand"
	"io"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/remote/s3"
	"holdfast/backend/site/operations"
	"holdfast/sync/backup"
	"holdfast/sync/backup/plan"
)

// Target is a folder or a bucket that holds backups.
type Target interface {
	backup.Destination
	// List returns the size of each file by its name.
	List(ctx context.Context) (map[string]int64, error)
	// Delete removes a file, if it exists.
	Delete(ctx context.Context, name string) error
}

// checksumSuffix names the file that is stored beside a backup once it is verified. S3 cannot rename an object to show that.
const checksumSuffix = ".sha256"

// IsS3 reports whether a location is in a bucket.
func IsS3(location string) bool { return strings.HasPrefix(location, s3.Scheme) }

// NewTarget validates the settings of a target, without accessing it.
func NewTarget(t operations.BackupTarget, secretKey string) (Target, error) {
	if !IsS3(t.Location) {
		return newFolder(t.Location)
	}
	return s3.New(s3.Config{
		Location: t.Location, Endpoint: t.Endpoint, Region: t.Region, AccessKey: t.AccessKey, SecretKey: secretKey,
		Certificates: t.Certificates,
	})
}

// ListTarget returns the scheduled backups of all devices in a target. It needs no data folder.
func ListTarget(ctx context.Context, target Target) (operations.StoredBackups, error) {
	list := operations.StoredBackups{Backups: []operations.StoredBackup{}}
	files, err := target.List(ctx)
	for _, stored := range backupsAmong(files) {
		list.Backups = append(list.Backups, operations.StoredBackup{
			Location: target.Location(stored.Name.String()), At: stored.Name.At, Bytes: stored.Bytes, Verified: stored.Verified,
		})
	}
	return list, err
}

// backupsAmong returns the scheduled backups among a target's files, newest first.
func backupsAmong(files map[string]int64) (backups []plan.Stored) {
	for file, size := range files {
		if name, isBackup := plan.ParseName(file); isBackup {
			backups = append(backups, plan.Stored{Name: name, Bytes: size, Verified: files[file+checksumSuffix] > 0})
		}
	}
	slices.SortFunc(backups, plan.NewestFirst)
	return backups
}

// putText stores a small file.
func putText(ctx context.Context, target Target, name, text string) error {
	return target.Put(ctx, name, io.NewSectionReader(strings.NewReader(text), 0, int64(len(text))))
}

// probe tries the operations that a run needs with a small file. A target may refuse to delete if all backups are kept.
func probe(ctx context.Context, target Target, keep plan.Retention) (err error) {
	if _, err := target.List(ctx); err != nil {
		return err
	}
	name := "holdfast-write-test-" + rand.Text()
	if err := putText(ctx, target, name, name); err != nil {
		return err
	}
	defer func() {
		if deleteErr := target.Delete(ctx, name); !keep.KeepsAll() {
			err = cmp.Or(err, deleteErr)
		}
	}()
	stored, err := target.Open(ctx, name)
	if err != nil {
		return err
	}
	defer stored.Close()
	if content, err := io.ReadAll(io.LimitReader(stored, 1024)); err != nil || string(content) != name {
		return fault.New(fault.Invalid, op, i18n.T(
			"backup.probeFailed", "A test file in {{.path}} could not be read back. Check the storage.", "path", target.Location(""),
		))
	}
	return nil
}
