package command

import (
	"bytes"

	"holdfast/backend/core/i18n"
	"holdfast/backend/exchange"
)

// absentFiles collects the names of the attachments that an export lacks, from the export that is written to it.
type absentFiles struct {
	partial []byte // the start of a line whose end has not arrived
	names   []string
}

func (a *absentFiles) Write(chunk []byte) (int, error) {
	for part := range bytes.Lines(chunk) {
		if a.partial = append(a.partial, part...); !bytes.HasSuffix(part, []byte("\n")) {
			break
		}
		if name, isAbsent := exchange.AbsentFile(a.partial); isAbsent {
			a.names = append(a.names, name)
		}
		a.partial = a.partial[:0]
	}
	return len(chunk), nil
}

// warn names each absent attachment. That is no failure, because a laptop need not store every file.
func (a *absentFiles) warn(to printer) {
	for _, name := range a.names {
		to.println(i18n.T(
			"command.attachmentAbsent",
			"Warning: the export lacks the attachment “{{.name}}”, which is damaged or not stored on this device.", "name", name,
		))
	}
}
