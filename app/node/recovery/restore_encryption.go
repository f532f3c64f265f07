package recovery

import (
	"context"
	"io"
	"os"

	"holdfast/app/device/datafolder"
	"holdfast/backend/engine/record"
	"holdfast/sync/backup"
	"holdfast/sync/enrol"
)

// wantsEncryption reports whether the restored folder is encrypted. A backup of a device without a user restores a node, which must
// start while nobody is logged in. If the header cannot be read, the restore will usually fail too, and say why.
func (o RestoreOptions) wantsEncryption(ctx context.Context, folder *datafolder.Folder, key enrol.RecoveryKey) bool {
	if o.Encrypt || o.NoEncryption || !folder.CanEncryptWithKeyring(ctx) {
		return o.Encrypt
	}
	head, err := o.readHeader(ctx, key)
	return err != nil || head.Person != record.ID{}
}

// readHeader reads the header of the backup that the options name.
func (o RestoreOptions) readHeader(ctx context.Context, key enrol.RecoveryKey) (backup.Header, error) {
	identity, err := key.FileIdentity()
	if err != nil {
		return backup.Header{}, err
	}
	var source io.ReadCloser
	if o.Download != nil {
		source, err = o.Download(ctx)
	} else {
		source, err = os.Open(o.File)
	}
	if err != nil {
		return backup.Header{}, err
	}
	defer source.Close()
	return backup.ReadHeader(source, identity)
}
