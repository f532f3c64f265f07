package exchange

import (
	"bufio"
	"io"

	"holdfast/backend/engine/record"
)

// foreignLines is how far into a file a record of an export is looked for.
const foreignLines = 20

// OfExport refuses a file of JSON that another program wrote: none of its first lines is a record of an export. It leaves the file at its beginning.
func OfExport(from io.ReadSeeker) error {
	scanner := bufio.NewScanner(from)
	scanner.Buffer(make([]byte, 64<<10), lineBytesMax)
	plain := newPlainReader()
	for n := 0; n < foreignLines && scanner.Scan(); n++ {
		if read, err := parse(plain, scanner.Bytes()); err == nil && read.Kind != "" && read.ID != (record.ID{}) {
			_, err := from.Seek(0, io.SeekStart)
			return err
		}
	}
	return unreadable("This file is JSON, but no export of Holdfast. Have the other program save its list as CSV or XLSX, and import that.", scanner.Err())
}
