package store

import (
	"encoding/hex"
	"errors"
	"os"
	"path/filepath"
	"time"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// holdersFolder records which other device holds a blob: one file per blob, containing the device's id.
const holdersFolder = "held"

// holderPath returns the path of the file that names another device that holds the blob.
func (b *Blobs) holderPath(h record.Hash) string {
	return filepath.Join(b.folder, holdersFolder, b.storage.fileName(h))
}

// Request marks a blob for download even if this device would not fetch it on its own. The request is stored as an empty partial
// download, so it survives a restart. It does nothing if the blob is present.
func (b *Blobs) Request(h record.Hash) error {
	if b.Has(h) {
		return nil
	}
	d := b.beginDownload(h)
	d.mu.Lock()
	defer d.mu.Unlock()
	f, err := os.OpenFile(b.partialPath(h), os.O_WRONLY|os.O_CREATE, fileMode)
	if err = errors.Join(err, closeIfOpen(f)); err != nil {
		return folderFault(err, "store.Blobs.Wish", b.folder)
	}
	b.mu.Lock()
	b.index.revision++
	b.mu.Unlock()
	return nil
}

// IsRequested reports whether a blob has been requested or partly downloaded.
func (b *Blobs) IsRequested(h record.Hash) bool {
	_, err := os.Stat(b.partialPath(h))
	return err == nil
}

// StoredAt returns when a blob was stored on this device.
func (b *Blobs) StoredAt(h record.Hash) (time.Time, error) {
	info, err := os.Stat(b.path(h))
	if err != nil {
		return time.Time{}, b.notFoundError(err)
	}
	return info.ModTime(), nil
}

// SetHolder records that another device holds a blob, replacing any earlier holder. It ignores blobs that are not present, so that a
// peer cannot fill the disk with such records. A blob that was kept only for this upload is deleted; see Store.MarkHandedOver.
func (b *Blobs) SetHolder(h record.Hash, by record.DeviceID) error {
	if b.isKeptForUpload(h) {
		if err := b.endUpload(h); err != nil {
			return err
		}
	}
	if holder, known := b.Holder(h); known && holder == by || !b.Has(h) {
		return nil
	}
	return folderFault(diskfile.Replace(b.holderPath(h), []byte(hex.EncodeToString(by[:])), fileMode), "store.Blobs.NoteHeld", b.folder)
}

// Holder returns another device that is known to hold a blob.
func (b *Blobs) Holder(h record.Hash) (record.DeviceID, bool) {
	raw, err := os.ReadFile(b.holderPath(h))
	if err != nil {
		return record.DeviceID{}, false
	}
	id, err := hex.DecodeString(string(raw))
	if err != nil || len(id) != len(record.DeviceID{}) {
		return record.DeviceID{}, false
	}
	return record.DeviceID(id), true
}

// Drop evicts a blob from this device; it can be downloaded again when needed. It fails with a conflict unless another device is known
// to hold it.
func (b *Blobs) Drop(blob BlobRef) error {
	const op = "store.Blobs.Drop"
	if _, known := b.Holder(blob.Hash); !known {
		return fault.New(
			fault.Conflict, op,
			i18n.T("store.blobOnlyCopy", "No other device is known to have this attachment, so it stays on this device."),
		)
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	err := os.Remove(b.path(blob.Hash))
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if err == nil {
		err = os.Remove(b.holderPath(blob.Hash))
	}
	if err != nil {
		return folderFault(err, op, b.folder)
	}
	if b.index.built {
		b.addMissingLocked(blob)
	}
	return nil
}
