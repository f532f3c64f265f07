package exchange

import (
	"bufio"
	"io"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// exportProbeLines is how many lines RequireExport searches for an exported record.
const exportProbeLines = 20

// RequireExport returns an error for a JSON file that another program wrote, that is, one with no exported record in its first lines.
// On success it rewinds the file.
func RequireExport(from io.ReadSeeker) error {
	scanner := bufio.NewScanner(from)
	scanner.Buffer(make([]byte, 64<<10), lineBytesMax)
	for n := 0; n < exportProbeLines && scanner.Scan(); n++ {
		if read, err := parseLine(scanner.Bytes()); err == nil && read.Kind != "" && read.ID != (record.ID{}) {
			_, err := from.Seek(0, io.SeekStart)
			return err
		}
	}
	return invalidFileError(
		i18n.T(
			"exchange.notAnExport",
			"This JSON file is not a Holdfast export. Export the list from the other program as CSV or XLSX, and import that file.",
		),
		scanner.Err(),
	)
}
