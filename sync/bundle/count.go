package bundle

import (
	"context"
	"errors"
	"io"
	"time"

	"holdfast/sync/session"
)

// timeOf converts Unix milliseconds to a time in UTC.
func timeOf(milliseconds int64) time.Time { return time.UnixMilli(milliseconds).UTC() }

// countSection reads the rest of a section and adds its messages to counts, without importing them.
func countSection(ctx context.Context, o *openSection, counts *Content) error {
	space := counts.space(o.Space)
	for {
		if err := ctx.Err(); err != nil {
			return err
		}
		m, err := o.next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		countMessage(m, space, counts)
	}
}

// countMessage adds what a message carries to the counts: edits, commits, a snapshot and the generation go to space, and a file's last
// chunk counts as one file in counts.
func countMessage(m session.Message, space *SpaceContent, counts *Content) {
	switch m := m.(type) {
	case *session.Hello:
		for _, position := range m.Positions {
			if position.Frontier.Space == space.Space {
				space.Generation = position.Frontier.Generation
			}
		}
	case *session.Edits:
		space.Edits += len(m.Run)
	case *session.Commits:
		space.addCommits(m.From, uint64(len(m.Rows)))
	case *session.SnapshotOffer:
		space.Snapshot, space.To = true, m.Frontier.Commit
	case *session.OutOfReach:
		space.Incomplete = true
	case *session.BlobChunk:
		if !m.Missing && m.Offset+uint64(len(m.Bytes)) == m.Total {
			counts.Files++
		}
	}
}
