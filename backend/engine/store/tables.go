package store

import (
	"crypto/aes"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"runtime/debug"

	"holdfast/backend/core/diskfile"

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

// checkTables verifies the checksums of every table in a database folder, and saves which passed so that the next start can check them
// faster. Badger could do this on opening, but it panics on damaged blocks in its own goroutines, which kills the process, and it
// silently skips tables with a damaged index.
func checkTables(o badger.Options) error {
	verified := readVerifiedTables(o.Dir)
	err := readTables(o, func(id uint64, path string, open func() (uint64, error)) error {
		return verified.verify(id, path, func() error {
			_, tableErr := open()
			return tableErr
		})
	})
	if err != nil || o.ReadOnly {
		return err
	}
	if err := verified.save(); err != nil {
		o.Logger.Warningf("the list of verified tables could not be saved, so the next start will take longer: %v", err)
	}
	return nil
}

// eachTable opens every listed table according to o.ChecksumVerificationMode and calls found, concurrently, with the version of its
// newest row or its damage. It fails if a table is inaccessible.
func eachTable(o badger.Options, found func(id, newest uint64, tableErr error) error) error {
	return readTables(o, func(id uint64, _ string, open func() (uint64, error)) error {
		newest, tableErr := open()
		if diskfile.IsInaccessible(tableErr) {
			return tableErr
		}
		return found(id, newest, tableErr)
	})
}

// readTables calls read concurrently for every table in the manifest. open runs checkTable on that table.
func readTables(o badger.Options, read func(id uint64, path string, open func() (newest uint64, tableErr error)) error) error {
	manifest, err := readManifest(o)
	if err != nil || manifest.missing {
		return err
	}
	keys, err := openKeyRegistry(o)
	if err != nil {
		return err
	}
	defer keys.Close()
	indexes, err := newIndexCache(o)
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

func openKeyRegistry(o badger.Options) (*badger.KeyRegistry, error) {
	return badger.OpenKeyRegistry(badger.KeyRegistryOptions{Dir: o.Dir, ReadOnly: true, EncryptionKey: o.EncryptionKey})
}

type tableIndexCache = ristretto.Cache[uint64, *fb.TableIndex]

func newIndexCache(o badger.Options) (*tableIndexCache, error) {
	return ristretto.NewCache(&ristretto.Config[uint64, *fb.TableIndex]{NumCounters: 1 << 10, MaxCost: o.IndexCacheSize, BufferItems: 64})
}

// checkTable opens one table, verifies it as far as o.ChecksumVerificationMode asks, and returns the version of its newest row.
// Badger's panics become errors.
func checkTable(
	path string, o badger.Options, compression options.CompressionType, key *pb.DataKey, indexes *tableIndexCache,
) (newest uint64, err error) {
	if info, err := os.Stat(path); err == nil && info.Size() == 0 {
		return 0, fmt.Errorf("%s is empty", path) // mapping it would fail with what looks like a disk error
	}
	mapped, err := z.OpenMmapFile(path, os.O_RDONLY, 0)
	if err != nil {
		return 0, err
	}
	// A table that a full disk interrupted is sparse, and on tmpfs even reading a hole through a memory map needs free space.
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("%s: %v", path, p)
		}
		err = errors.Join(err, mapped.Close(-1))
	}()
	if err := checkBlockSizes(mapped.Data, compression, key); err != nil {
		return 0, fmt.Errorf("%s: %w", path, err)
	}
	mode, verifyBlocks := o.ChecksumVerificationMode, false
	if mode == options.OnTableRead {
		// Badger unmaps a table that fails verification while opening. Unmapping it again could remove another goroutine's mapping at
		// the same address, so verify separately.
		mode, verifyBlocks = options.NoVerification, true
	}
	opened, err := table.OpenTable(mapped, table.Options{
		ReadOnly: true, BlockSize: o.BlockSize, BloomFalsePositive: o.BloomFalsePositive, ChkMode: mode,
		Compression: compression, DataKey: key, IndexCache: indexes,
	})
	if err != nil {
		return 0, err
	}
	if verifyBlocks {
		err = opened.VerifyChecksum()
	}
	return opened.MaxVersion(), err
}

// blockBytesMax is an upper bound on a block's size. A block exceeds Badger's block size only if a single row does.
const blockBytesMax = 2 * memTableBytes

// checkBlockSizes validates the uncompressed size that each block declares, because Badger allocates that much, up to 4 GiB, before it
// notices damage. Other damage is left to Badger. It panics if the index is malformed.
func checkBlockSizes(raw []byte, compression options.CompressionType, key *pb.DataKey) error {
	if compression != options.Snappy {
		return nil
	}
	// A table ends with its index, the index's length, the index's checksum and the checksum's length.
	const length = 4
	end := len(raw) - length
	end -= int(binary.BigEndian.Uint32(raw[end:])) + length
	size := int(binary.BigEndian.Uint32(raw[end:]))
	plain, err := decryptPrefix(raw[end-size:end], size, key)
	if err != nil {
		return err
	}
	index := fb.GetRootAsTableIndex(plain, 0)
	if index.OffsetsLength() == 0 {
		return errors.New("it has no blocks") // Badger would exit the process
	}
	for i := range index.OffsetsLength() {
		var at fb.BlockOffset
		index.Offsets(&at, i)
		head, err := decryptPrefix(raw[at.Offset():][:at.Len()], binary.MaxVarintLen64, key)
		if err != nil {
			return err
		}
		if claimed, n := binary.Uvarint(head); n <= 0 || claimed > blockBytesMax {
			return fmt.Errorf("block %d says that it holds %d bytes", i, claimed)
		}
	}
	return nil
}

// decryptPrefix returns up to maxBytes leading bytes of data written by Badger, decrypted if key is not nil.
func decryptPrefix(data []byte, maxBytes int, key *pb.DataKey) ([]byte, error) {
	if key == nil {
		return data[:min(maxBytes, len(data))], nil
	}
	end := len(data) - aes.BlockSize // the initialization vector is stored at the end
	return y.XORBlockAllocate(data[:min(maxBytes, end)], key.Data, data[end:])
}
