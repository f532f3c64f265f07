package store

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"sync"
)

// durable knows which of the database's files need no further sync: nothing is written to them any more, and all of it has reached the disk.
type durable struct {
	mu    sync.Mutex
	files map[string]bool
}

// Sync makes everything durable that was written before: whoever calls it lets go of the other copy then. Badger's own Sync covers only the log that it writes
// to at the moment. The one before it, whose rows may not be in a table yet, is left to the operating system, and on Windows so is everything.
func (db *database) Sync() error {
	if err := db.DB.Sync(); err != nil {
		return err
	}
	if err := flushMapped(db.folder); err != nil {
		return err
	}
	db.durable.mu.Lock()
	defer db.durable.mu.Unlock()
	for {
		moved, err := db.syncFiles()
		if err != nil || !moved {
			return err
		}
	}
}

// syncFiles syncs what Badger leaves out. It is true where a log went meanwhile: its rows are in a table that may not have been looked at. The caller holds
// durable.mu.
func (db *database) syncFiles() (moved bool, err error) {
	entries, err := db.files.ReadDir(db.folder)
	if err != nil {
		return false, err
	}
	active := ""
	for _, e := range entries { // they are sorted, and Badger counts its logs with leading zeros
		if filepath.Ext(e.Name()) == logSuffix {
			active = e.Name()
		}
	}
	known := db.durable.files
	db.durable.files = map[string]bool{}
	for _, e := range entries {
		name := e.Name()
		if known[name] {
			db.durable.files[name] = true
			continue
		}
		if !leftOut(name, name == active) {
			continue
		}
		err := db.syncFile(name)
		if errors.Is(err, fs.ErrNotExist) {
			moved = true
			continue
		}
		if err != nil {
			return false, err
		}
		if name != active && filepath.Ext(name) != valuesSuffix {
			db.durable.files[name] = true
		}
	}
	return moved, nil
}

// Suffixes of Badger's files.
const (
	logSuffix    = ".mem"
	valuesSuffix = ".vlog"
	tableSuffix  = ".sst"
)

// leftOut reports whether Badger leaves it to the operating system when a file reaches the disk. On macOS it syncs, but not through the disk's own memory.
func leftOut(name string, active bool) bool {
	switch filepath.Ext(name) {
	case logSuffix:
		return !active || runtime.GOOS != "linux"
	case valuesSuffix, tableSuffix:
		return runtime.GOOS != "linux"
	}
	return false
}

func (db *database) syncFile(name string) error {
	f, err := db.files.OpenFile(filepath.Join(db.folder, name), os.O_RDWR, fileMode)
	if err != nil {
		return err
	}
	return errors.Join(f.Sync(), f.Close())
}

// Close closes the database. What it held is durable then.
func (db *database) Close() error {
	err := db.DB.Close()
	if runtime.GOOS == "linux" {
		return err
	}
	db.durable.mu.Lock()
	defer db.durable.mu.Unlock()
	_, syncErr := db.syncFiles()
	return errors.Join(err, syncErr)
}
