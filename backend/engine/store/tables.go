package store

import (
	"crypto/aes"
	"encoding/binary"
	"errors"
	"fmt"
	"os"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/fb"
	"github.com/dgraph-io/badger/v4/options"
	"github.com/dgraph-io/badger/v4/pb"
	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/badger/v4/y"
	"github.com/dgraph-io/ristretto/v2"
	"github.com/dgraph-io/ristretto/v2/z"
	"golang.org/x/sync/errgroup"
)

// tableReaders is how many tables are read at once.
const tableReaders = 3

// checkTables reads every table of a database folder against its checksums. Badger would do so as it opens, but on goroutines of its own, where
// it panics on damaged blocks and ends the program, and leaves out tables whose index is damaged as if they had never been.
func checkTables(o badger.Options) error {
	proven := readProven(o.Dir)
	err := readTables(o, func(id uint64, path string, open func() (uint64, error)) error {
		return proven.holds(id, path, func() error {
			_, wrong := open()
			return wrong
		})
	})
	if err != nil {
		return err
	}
	if err := proven.keep(); err != nil {
		o.Logger.Warningf("The next start takes longer, as it could not be noted which tables are whole: %v", err)
	}
	return nil
}

// eachTable opens every table that the manifest names as o.ChecksumVerificationMode wants it and tells found, from several goroutines, the version of its
// newest row, or what is wrong with it.
func eachTable(o badger.Options, found func(id, newest uint64, wrong error) error) error {
	return readTables(o, func(id uint64, _ string, open func() (uint64, error)) error {
		newest, wrong := open()
		return found(id, newest, wrong)
	})
}

// readTables calls read for every table that the manifest names, from several goroutines. open is checkTable for it.
func readTables(o badger.Options, read func(id uint64, path string, open func() (newest uint64, wrong error)) error) error {
	manifest, err := readManifest(o)
	if err != nil || manifest.missing {
		return err
	}
	keys, err := dataKeys(o)
	if err != nil {
		return err
	}
	defer keys.Close()
	indexes, err := indexCache(o)
	if err != nil {
		return err
	}
	defer indexes.Close()
	var reading errgroup.Group
	reading.SetLimit(tableReaders)
	for id, entry := range manifest.tables {
		key, err := keys.DataKey(entry.KeyID)
		if err != nil {
			return errors.Join(err, reading.Wait())
		}
		path := table.NewFilename(id, o.Dir)
		reading.Go(func() error {
			return read(id, path, func() (uint64, error) { return checkTable(path, o, entry.Compression, key, indexes) })
		})
	}
	return reading.Wait()
}

func dataKeys(o badger.Options) (*badger.KeyRegistry, error) {
	return badger.OpenKeyRegistry(badger.KeyRegistryOptions{Dir: o.Dir, ReadOnly: true, EncryptionKey: o.EncryptionKey})
}

type indexesOfTables = ristretto.Cache[uint64, *fb.TableIndex]

func indexCache(o badger.Options) (*indexesOfTables, error) {
	return ristretto.NewCache(&ristretto.Config[uint64, *fb.TableIndex]{NumCounters: 1 << 10, MaxCost: o.IndexCacheSize, BufferItems: 64})
}

// checkTable opens one table and gives the version of its newest row.
func checkTable(path string, o badger.Options, compression options.CompressionType, key *pb.DataKey, indexes *indexesOfTables) (newest uint64, err error) {
	if info, err := os.Stat(path); err == nil && info.Size() == 0 {
		return 0, fmt.Errorf("%s is empty", path) // mapping it would fail as if the disk could not be used
	}
	mapped, err := z.OpenMmapFile(path, os.O_RDONLY, 0)
	if err != nil {
		return 0, err
	}
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("%s: %v", path, p)
		}
		err = errors.Join(err, mapped.Close(-1))
	}()
	if err := checkClaims(mapped.Data, compression, key); err != nil {
		return 0, fmt.Errorf("%s: %w", path, err)
	}
	mode, whole := o.ChecksumVerificationMode, false
	if mode == options.OnTableRead {
		// Badger unmaps a table that fails while it is opened with its checksums, and whoever unmaps it again takes away what another goroutine has mapped
		// there meanwhile.
		mode, whole = options.NoVerification, true
	}
	opened, err := table.OpenTable(mapped, table.Options{
		ReadOnly: true, BlockSize: o.BlockSize, BloomFalsePositive: o.BloomFalsePositive, ChkMode: mode,
		Compression: compression, DataKey: key, IndexCache: indexes,
	})
	if err != nil {
		return 0, err
	}
	if whole {
		err = opened.VerifyChecksum()
	}
	return opened.MaxVersion(), err
}

// blockBytesMax is more than any block holds: one is larger than Badger's block size only where a single row is.
const blockBytesMax = 2 * memTableBytes

// checkClaims looks at what the blocks of a table say that they unfold to, as Badger reserves that much memory, up to 4 GiB, before it finds a block damaged.
// What else is wrong with the table it leaves to Badger, or panics where the index makes no sense.
func checkClaims(raw []byte, compression options.CompressionType, key *pb.DataKey) error {
	if compression != options.Snappy {
		return nil
	}
	// The end of a table: its index, the length of it, the index's checksum, the length of that.
	const length = 4
	end := len(raw) - length
	end -= int(binary.BigEndian.Uint32(raw[end:])) + length
	size := int(binary.BigEndian.Uint32(raw[end:]))
	plain, err := unlocked(raw[end-size:end], size, key)
	if err != nil {
		return err
	}
	index := fb.GetRootAsTableIndex(plain, 0)
	if index.OffsetsLength() == 0 {
		return errors.New("it has no blocks") // Badger would end the program
	}
	for i := range index.OffsetsLength() {
		var at fb.BlockOffset
		index.Offsets(&at, i)
		head, err := unlocked(raw[at.Offset():][:at.Len()], binary.MaxVarintLen64, key)
		if err != nil {
			return err
		}
		if claimed, n := binary.Uvarint(head); n <= 0 || claimed > blockBytesMax {
			return fmt.Errorf("block %d says that it holds %d bytes", i, claimed)
		}
	}
	return nil
}

// unlocked gives the first bytes of what Badger has encrypted, or of the same where it has not.
func unlocked(locked []byte, most int, key *pb.DataKey) ([]byte, error) {
	if key == nil {
		return locked[:min(most, len(locked))], nil
	}
	end := len(locked) - aes.BlockSize // behind it stands the start of the counter
	return y.XORBlockAllocate(locked[:min(most, end)], key.Data, locked[end:])
}
