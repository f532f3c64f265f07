package gateway

import (
	"context"
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"holdfast/app/imports"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/exchange/inventory"
)

// Where files go that were read.
const (
	folderDone    = "done"
	folderRefused = "refused"
)

const (
	lookInterval = 3 * time.Second
	// filesAtOnce bounds the inventories in memory.
	filesAtOnce = 200
)

// Folder takes in the inventories that are dropped into it. It is looked at, as shares of a network tell of no changes.
type Folder struct {
	root *os.Root // others write here, and their links lead nowhere else
	take TakeInventories
	seen map[string]fs.FileInfo // at the last look
}

// OpenFolder makes the folder where it is missing. Its fault says why it cannot be written.
func OpenFolder(path string, take TakeInventories) (*Folder, error) {
	err := os.MkdirAll(filepath.Join(path, folderDone), 0o750)
	var root *os.Root
	if err == nil {
		root, err = os.OpenRoot(path)
	}
	if err != nil {
		return nil, fault.Wrap(err, diskfile.Code(err), "gateway.OpenFolder", "The folder "+path+" cannot be written. Name another one with --inventories.")
	}
	return &Folder{root: root, take: take}, nil
}

// Close lets go of the folder.
func (f *Folder) Close() error { return f.root.Close() }

// Watch looks at the folder every few seconds until ctx ends.
func (f *Folder) Watch(ctx context.Context, log *slog.Logger) {
	ticker := time.NewTicker(lookInterval)
	defer ticker.Stop()
	troubled := false
	for {
		err := f.Look(ctx)
		if err != nil && !troubled && ctx.Err() == nil {
			log.Warn("inventories wait in their folder; they are tried again", "error", err)
		}
		troubled = err != nil
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
	}
}

// Look takes in the files that have not changed since the last look, the oldest first: others may still be written.
func (f *Folder) Look(ctx context.Context) error {
	entries, err := fs.ReadDir(f.root.FS(), ".")
	if err != nil {
		return err
	}
	var resting []fs.FileInfo
	before := f.seen
	f.seen = map[string]fs.FileInfo{}
	for _, entry := range entries {
		info, err := entry.Info()
		if err != nil || !info.Mode().IsRegular() || !slices.Contains([]string{".json", ".xml", ".ocs"}, strings.ToLower(filepath.Ext(info.Name()))) {
			continue
		}
		f.seen[info.Name()] = info
		if info.Size() > 0 && unchanged(before[info.Name()], info) {
			resting = append(resting, info)
		}
	}
	slices.SortStableFunc(resting, func(a, b fs.FileInfo) int { return a.ModTime().Compare(b.ModTime()) })
	var errs []error
	for files := range slices.Chunk(resting, filesAtOnce) {
		errs = append(errs, f.takeAll(ctx, files))
	}
	return errors.Join(errs...)
}

func unchanged(before, now fs.FileInfo) bool {
	return before != nil && before.Size() == now.Size() && before.ModTime().Equal(now.ModTime())
}

func (f *Folder) takeAll(ctx context.Context, files []fs.FileInfo) error {
	var errs []error
	var read []fs.FileInfo
	var all []*inventory.Inventory
	for _, file := range files {
		told, err := f.read(file.Name())
		if err != nil {
			errs = append(errs, f.putAway(file, err))
			continue
		}
		read = append(read, file)
		all = append(all, told)
	}
	for i, failure := range f.take(ctx, all...) {
		errs = append(errs, f.putAway(read[i], failure))
	}
	return errors.Join(errs...)
}

func (f *Folder) read(name string) (*inventory.Inventory, error) {
	file, err := f.root.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return imports.ReadInventory(file)
}

// putAway moves a file out of the way, with the reason beside one that is refused. It stays where it may work later, or was written anew meanwhile.
func (f *Folder) putAway(file fs.FileInfo, failure error) error {
	if failure != nil && !fault.Is(failure, fault.Invalid) {
		return failure
	}
	if now, err := f.root.Stat(file.Name()); err != nil || !unchanged(file, now) {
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
