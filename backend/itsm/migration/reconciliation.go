package migration

import (
	"crypto/sha256"
	"crypto/subtle"
	"encoding/hex"
	"fmt"
	"slices"
	"strconv"
	"time"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Content is what the reconciliation compares of one ticket: by field, its value or one text for each of its entries.
type Content map[string][]string

// ImportCounts sums up tickets.
type ImportCounts struct {
	Tickets     int    `json:"tickets"`
	Replies     int    `json:"replies"`
	Notes       int    `json:"notes"`
	Attachments int    `json:"attachments"`
	Hash        string `json:"hash" doc:"the exclusive or of the tickets' SHA-256 hashes"`
}

// Add counts a ticket. The hash does not depend on the order of tickets or of their entries.
func (c *ImportCounts) Add(content Content) {
	c.Tickets++
	c.Replies += len(content[trait.FieldReplies])
	c.Notes += len(content[trait.FieldNotes])
	c.Attachments += len(content[attachment.Field])
	var lines []string
	for field, values := range content {
		for _, value := range values {
			lines = append(lines, field+"="+value)
		}
	}
	slices.Sort(lines)
	sum := sha256.Sum256(fmt.Appendf(nil, "%q", lines))
	before, _ := hex.DecodeString(c.Hash) // empty for the first ticket
	subtle.XORBytes(sum[:], sum[:], before)
	c.Hash = hex.EncodeToString(sum[:])
}

// ImportReconciliation compares the tool's tickets with what is stored.
type ImportReconciliation struct {
	At          time.Time    `json:"at" doc:"when it ended"`
	Source      ImportCounts `json:"source"`
	Stored      ImportCounts `json:"stored"`
	Differences int          `json:"differences"`
}

// Difference is one finding of a reconciliation. It quotes nothing from the ticket, because every site can read it.
type Difference struct {
	Number  string
	Record  record.ID
	Message Message
}

// DifferencesPerPage is how many differences one progress record holds.
const DifferencesPerPage = 100

// DifferencesJob returns the name of the progress record with a page of differences, counted from 0.
func DifferencesJob(page int) string { return "differences " + strconv.Itoa(page) }
