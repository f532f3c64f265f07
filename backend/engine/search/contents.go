package search

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
)

// contents is what the file of that name says: which shelves make up the index, the oldest first, and how far they have come. It is replaced as a whole, once
// new shelves are on disk and before old ones are removed: a stop at any instant leaves the index as it was before or after.
type contents struct {
	Format  int      `cbor:"1,keyasint"`
	Shelves []uint64 `cbor:"2,keyasint"`
	Mark    []byte   `cbor:"3,keyasint"`
}

const contentsName = "contents"

// format is that of all files. Another one is made anew: 1 was that of Bleve, 2 knew numbers only with their zeros, 3 knew INC0000896 only whole, 5 did
// not know what is done.
const format = 6

func (c *contents) write(dir string, key []byte) error {
	c.Format = format
	plain, err := record.Encode(c)
	if err != nil {
		return err
	}
	salt := newSalt()
	sealer, err := newSealer(key, salt)
	if err != nil {
		return err
	}
	return diskfile.Replace(filepath.Join(dir, contentsName), sealer.seal(salt, plain, 0, true), 0o600)
}

func readContents(dir string, key []byte) (*contents, error) {
	raw, err := os.ReadFile(filepath.Join(dir, contentsName))
	if err != nil {
		return nil, err
	}
	if len(raw) < saltBytes {
		return nil, errDamaged
	}
	sealer, err := newSealer(key, raw[:saltBytes])
	if err != nil {
		return nil, err
	}
	plain, err := sealer.open(raw[saltBytes:], 0, true)
	if err != nil {
		return nil, err
	}
	var c contents
	if err := record.Decode(plain, &c); err != nil {
		return nil, errors.Join(errDamaged, err)
	}
	if c.Format != format {
		return nil, fmt.Errorf("format %d", c.Format)
	}
	return &c, nil
}

// openContents gives what a folder holds, without what a stop left over; that of a folder with nothing that can be used is empty.
func openContents(c *Config) (*contents, error) {
	const op = "search.Open"
	kept, err := readContents(c.Dir, c.Key)
	if err == nil {
		return kept, tidy(c.Dir, kept.Shelves)
	}
	if _, statErr := os.Stat(c.Dir); !errors.Is(statErr, fs.ErrNotExist) {
		c.Log.Info("search index is made anew", "reason", err)
	}
	if err := os.RemoveAll(c.Dir); err != nil {
		return nil, fault.Wrap(
			err,
			fault.ReadOnly,
			op,
			"The search index cannot be written. Check that the data folder is writable; your records are not affected.",
		)
	}
	if err := os.MkdirAll(c.Dir, 0o700); err != nil {
		return nil, fault.Wrap(err, fault.ReadOnly, op, "The data folder cannot be written. Check its permissions and start Holdfast again.")
	}
	return &contents{}, nil
}

// tidy removes the files that are not of the index.
func tidy(dir string, shelves []uint64) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	for _, entry := range entries {
		own := func(number uint64) bool { return filepath.Base(shelfPath(dir, number)) == entry.Name() }
		if entry.Name() != contentsName && !slices.ContainsFunc(shelves, own) {
			err = errors.Join(err, os.RemoveAll(filepath.Join(dir, entry.Name())))
		}
	}
	return err
}
