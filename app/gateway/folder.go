package gateway

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/exchange/inventory"
)

// The subfolders to which processed files are moved.
const (
	folderDone    = "done"
	folderRefused = "refused"
)

// filesPerBatch limits the inventories in memory.
const filesPerBatch = 200

// Folder imports the inventories that are dropped into a folder. It polls, because network shares send no change notifications.
type Folder struct {
	root *os.Root               // others write here, so symbolic links must not lead outside
	seen map[string]fs.FileInfo // the files at the previous scan
}

// OpenFolder opens the drop folder for inventory files, creating it if necessary. The error explains why the folder cannot be written.
func OpenFolder(path string) (*Folder, error) {
	err := os.MkdirAll(filepath.Join(path, folderDone), 0o750)
	var root *os.Root
	if err == nil {
		root, err = os.OpenRoot(path)
	}
	if err != nil {
		return nil, fault.Wrap(
			err, diskfile.Code(err), "gateway.OpenFolder",
			i18n.T(
				"gateway.folderNotWritable", "The folder {{.path}} is not writable. Specify another folder with --inventories.", "path",
				path,
			),
		)
	}
	return &Folder{root: root}, nil
}

// Close releases the folder.
func (f *Folder) Close() error { return f.root.Close() }

// Scan imports, oldest first, the non-empty inventory files that have not changed since the previous scan; others may still be
// being written. It moves them to the done or refused folder, but leaves a file whose import may succeed on a retry.
func (f *Folder) Scan(ctx context.Context, importAll ImportInventories) error {
	entries, err := fs.ReadDir(f.root.FS(), ".")
	if err != nil {
		return err
	}
	var stable []fs.FileInfo
	before := f.seen
	f.seen = map[string]fs.FileInfo{}
	for _, entry := range entries {
		info, err := entry.Info()
		if err != nil || !info.Mode().IsRegular() || !isInventoryName(info.Name()) {
			continue
		}
		f.seen[info.Name()] = info
		if info.Size() > 0 && isUnchanged(before[info.Name()], info) {
			stable = append(stable, info)
		}
	}
	slices.SortStableFunc(stable, func(a, b fs.FileInfo) int { return a.ModTime().Compare(b.ModTime()) })
	var errs []error
	for files := range slices.Chunk(stable, filesPerBatch) {
		errs = append(errs, f.importFiles(ctx, files, importAll))
	}
	return errors.Join(errs...)
}

// isInventoryName reports whether a file has an extension that agents write, which .gz may follow.
func isInventoryName(name string) bool {
	return slices.Contains([]string{".json", ".xml", ".ocs"}, filepath.Ext(strings.TrimSuffix(strings.ToLower(name), ".gz")))
}

// isUnchanged reports whether a file was seen before and still has the same size and modification time.
func isUnchanged(before, now fs.FileInfo) bool {
	return before != nil && before.Size() == now.Size() && before.ModTime().Equal(now.ModTime())
}

// importFiles parses and imports a batch of inventory files, and moves each to the done or refused folder. Files with a temporary
// failure stay, and their errors are returned.
func (f *Folder) importFiles(ctx context.Context, files []fs.FileInfo, importAll ImportInventories) error {
	var errs []error
	var read []fs.FileInfo
	var counts []int // of the inventories in each file that was read
	var all []*inventory.Inventory
	for _, file := range files {
		parsed, err := f.read(file.Name())
		if err != nil {
			errs = append(errs, f.moveProcessed(file, err))
			continue
		}
		read, counts, all = append(read, file), append(counts, len(parsed)), append(all, parsed...)
	}
	failures := importAll(ctx, all...)
	for i, file := range read {
		errs = append(errs, f.moveProcessed(file, cmp.Or(failures[:counts[i]]...)))
		failures = failures[counts[i]:]
	}
	return errors.Join(errs...)
}

// read parses the named file in the folder as an inventory.
func (f *Folder) read(name string) ([]*inventory.Inventory, error) {
	file, err := f.root.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return inventory.Read(file)
}

// moveProcessed moves a file to the done folder, or to the refused folder with the reason beside it. The file stays if a retry may
// succeed or if it was rewritten meanwhile.
func (f *Folder) moveProcessed(file fs.FileInfo, failure error) error {
	if failure != nil && !fault.Is(failure, fault.Invalid) {
		return failure
	}
	if now, err := f.root.Stat(file.Name()); err != nil || !isUnchanged(file, now) {
		return err
	}
	into := folderDone
	if failure != nil {
		into = folderRefused
	}
	if err := f.root.MkdirAll(into, 0o750); err != nil {
		return err
	}
	target := filepath.Join(into, file.Name())
	if failure != nil {
		if err := f.root.WriteFile(target+".txt", []byte(fault.SentenceOf(failure)+"\n"), 0o640); err != nil {
			return err
		}
	}
	return f.root.Rename(file.Name(), target)
}
