package operations

import (
	"context"
	"io"

	"holdfast/backend/engine/audit"
	"holdfast/backend/engine/record"
)

// Audit exports data that an auditor can verify without access to the cluster.
type Audit interface {
	// History writes the committed history of every space that the request's principal may read, in the format that package audit reads.
	History(ctx context.Context, w io.Writer) error
	// Excerpt is like History for the commits that touch the given records and no others.
	Excerpt(ctx context.Context, w io.Writer, records map[record.ID]bool) error
	// Signer returns this device's identity for signing audit packs.
	Signer() audit.Signer
}
