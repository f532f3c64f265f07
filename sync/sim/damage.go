package sim

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// memoryTableSuffix is the extension of the file that holds the database's newest writes until they are flushed to a table. The
// database syncs it only on request.
const memoryTableSuffix = ".mem"

// keyFile identifies the key that encrypts a database. If it is damaged, the store reports a wrong key and touches nothing.
const keyFile = "KEYREGISTRY"

// databaseFiles returns the non-empty files of a data folder's database in order, except the key file.
func databaseFiles(dir string) ([]string, error) {
	name, err := os.ReadFile(filepath.Join(dir, "CURRENT"))
	if err != nil {
		return nil, err
	}
	folder := filepath.Join(dir, "db", strings.TrimSpace(string(name)))
	entries, err := os.ReadDir(folder)
	if err != nil {
		return nil, err
	}
	var all []string
	for _, e := range entries {
		path := filepath.Join(folder, e.Name())
		end, err := dataEnd(path)
		if errors.Is(err, fs.ErrNotExist) {
			continue // the database's background work has just removed it
		}
		if err != nil {
			return nil, err
		}
		if end > 0 && e.Name() != keyFile {
			all = append(all, path)
		}
	}
	return all, nil
}

// dataEnd returns the offset just past a file's last non-zero byte.
func dataEnd(path string) (int64, error) {
	f, err := os.Open(path)
	if err != nil {
		return 0, err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return 0, err
	}
	var end int64
	block := make([]byte, blockBytes)
	for at := nextData(f, 0, info.Size()); at < info.Size(); at = nextData(f, at, info.Size()) {
		n, err := f.ReadAt(block[:min(blockBytes, info.Size()-at)], at)
		if n == 0 {
			return 0, err
		}
		if filled := len(bytes.TrimRight(block[:n], "\x00")); filled > 0 {
			end = at + int64(filled)
		}
		at += int64(n)
	}
	return end, nil
}

// memoryTables returns the database's memory table files in order.
func memoryTables(dir string) ([]string, error) {
	name, err := os.ReadFile(filepath.Join(dir, "CURRENT"))
	if err != nil {
		return nil, err
	}
	return filepath.Glob(filepath.Join(dir, "db", strings.TrimSpace(string(name)), "*"+memoryTableSuffix))
}

// flushTimeout is how long, in real time, a database may take to flush its memory tables after opening.
const flushTimeout = 20 * time.Second

// awaitFlush waits until a database has flushed the memory tables that it found on opening, and returns the remaining one. After that
// its files stay unchanged until the next write. The files are the only sign of this.
func awaitFlush(ctx context.Context, dir string) (newest string, err error) {
	deadline, end := context.WithTimeout(ctx, flushTimeout)
	defer end()
	ticker := time.NewTicker(time.Millisecond)
	defer ticker.Stop()
	for {
		tables, err := memoryTables(dir)
		if err != nil || len(tables) == 1 {
			return strings.Join(tables, ""), err
		}
		select {
		case <-ticker.C:
		case <-deadline.Done():
			return "", fmt.Errorf("the database in %s does not come to rest: %v: %w", dir, tables, deadline.Err())
		}
	}
}

// dropUnsyncedWrites removes what a power cut may take from a database: the end of what was written after the offset since. part is the
// fraction that stays, from 0 to 1.
func dropUnsyncedWrites(dir string, since int64, part float64) error {
	tables, err := memoryTables(dir)
	if err != nil || len(tables) == 0 {
		return err
	}
	last := tables[len(tables)-1]
	end, err := dataEnd(last)
	if err != nil || end <= since {
		return err
	}
	return zeroRange(last, since+int64(part*float64(end-since)), end)
}

// zeroRange overwrites a file's bytes from offset from up to offset to with zeros.
func zeroRange(path string, from, to int64) error {
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	_, err = f.WriteAt(make([]byte, to-from), from)
	return errors.Join(err, f.Close())
}

// damageRandomFile flips bytes in, truncates or deletes one of a database's files, and describes what it did.
func damageRandomFile(dir string, random *rand.Rand) (what string, err error) {
	files, err := databaseFiles(dir)
	if err != nil || len(files) == 0 {
		return "nothing", err
	}
	path := files[int(random.Float64()*float64(len(files)))]
	end, err := dataEnd(path)
	if err != nil {
		return "", err
	}
	at := int64(random.Float64() * float64(end))
	switch random.IntN(4) {
	case 0:
		return fmt.Sprintf("%s ends at %d", filepath.Base(path), at), os.Truncate(path, at)
	case 1:
		return filepath.Base(path) + " is gone", os.Remove(path)
	}
	return fmt.Sprintf("%s is wrong at %d of %d", filepath.Base(path), at, end), flipBytes(path, at)
}

// flipBytes corrupts up to eight bytes of a file, starting at an offset.
func flipBytes(path string, at int64) error {
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	b := make([]byte, 8)
	n, err := f.ReadAt(b, at)
	for i := range n {
		b[i] ^= 0x5a
	}
	if n > 0 {
		_, err = f.WriteAt(b[:n], at)
	}
	return errors.Join(err, f.Close())
}
