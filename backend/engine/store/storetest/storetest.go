// Package storetest lets tests read the files of a store without opening it.
package storetest

import (
	"encoding/binary"
	"fmt"

	"github.com/dgraph-io/badger/v4/fb"
	"github.com/klauspost/compress/s2"
)

// TableSuffix ends the name of a database table.
const TableSuffix = ".sst"

// DecodeTable returns the uncompressed blocks of an unencrypted database table, which include deleted and overwritten rows. It fails for
// a table that is still being written.
func DecodeTable(raw []byte) (rows []byte, err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("the table is incomplete: %v", p)
		}
	}()
	// A table ends with its index, the index's length, the index's checksum and the checksum's length.
	const length = 4
	end := len(raw) - length
	end -= int(binary.BigEndian.Uint32(raw[end:])) + length
	index := fb.GetRootAsTableIndex(raw[end-int(binary.BigEndian.Uint32(raw[end:])):end], 0)
	for i := range index.OffsetsLength() {
		var at fb.BlockOffset
		index.Offsets(&at, i)
		block, err := s2.Decode(nil, raw[at.Offset():][:at.Len()])
		if err != nil {
			return nil, err
		}
		rows = append(rows, block...)
	}
	return rows, nil
}
