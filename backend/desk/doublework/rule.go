// Package doublework finds work that was done twice by people who could not see each other's edits, such as two bookings of one
// technician. Each edit is valid, so the leader commits both. Findings are derived from the records on every device, and disappear with
// their cause. Only the fact that a pair of edits is intended is stored.
package doublework

import (
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
)

// Rule describes one type of double work. An area says what its records claim, and this package compares the claims.
type Rule struct {
	// Name identifies the type in the API.
	Name string
	// Kinds are the kinds whose records make claims. They need the field trait.IntendedWork.
	Kinds []string
	// DependsOn names the other kinds that Shortfall reads or, without it, Claims. Every edit of one repeats all of those calls.
	DependsOn []string
	// Candidates, if not nil, narrows the recently edited records of a kind to those that can make claims.
	Candidates func(kind string, q *query.Request)
	// Claims returns what a record claims. It is not called for an archived one.
	Claims func(records *desk.RecordCache, state *record.State) []Claim
	// Shortfall returns how many units of a counted resource are missing. If it is nil, only one record may claim a resource at a time.
	Shortfall func(records *desk.RecordCache, state *record.State) int64
	// Describe says what the named people did twice and how to correct it. It returns no text if the claims are compatible after all.
	Describe func(records *desk.RecordCache, claims []Claim, people i18n.Text) i18n.Text
}

// Claim is one edit's use of a resource, such as an email address or a piece in stock.
type Claim struct {
	record.Origin
	Resource string
	// From and Until limit the claim to a period, unless they are zero.
	From, Until time.Time
	// Units is how much of a counted resource is taken, and Commit orders such claims. It is zero while the edit is tentative.
	Units  int64
	Commit uint64
	// Related is a further record that is concerned, or zero.
	Related record.ID
	// Record is the record that makes the claim. Rules need not set it.
	Record record.ID
}

// maxAge is how long an edit is compared with others. It keeps old data out of the findings and out of memory.
const maxAge = 90 * 24 * time.Hour

// isCurrent reports whether the claim is recent and its period is not over.
func (c *Claim) isCurrent(now time.Time) bool {
	return now.Sub(c.At.Time()) < maxAge && (c.Until.IsZero() || c.Until.After(now))
}

// claimsOf returns the current claims of a record that people made themselves.
func (r *Rule) claimsOf(records *desk.RecordCache, id record.ID, now time.Time) (claims []Claim) {
	state := records.Get(id)
	if state == nil || state.Archived || state.IsPlaceholder() || !slices.Contains(r.Kinds, state.Kind) {
		return nil
	}
	for _, claim := range r.Claims(records, state) {
		if claim.Record = id; claim.Author != (record.ID{}) && claim.On == 0 && claim.isCurrent(now) {
			claims = append(claims, claim)
		}
	}
	return claims
}

// compete reports whether two claims on one resource could exclude each other and were made in different places.
func (r *Rule) compete(a, b *Claim) bool {
	overlap := a.Until.IsZero() || a.From.Before(b.Until) && b.From.Before(a.Until)
	return overlap && (r.Shortfall != nil || a.Record != b.Record) && !isSameDevice(a, b)
}

// isSameDevice reports whether two claims were entered on one device. The edits of all phones bear the id of the node that received them.
func isSameDevice(a, b *Claim) bool {
	if a.Edit.HoldsClientActions() || b.Edit.HoldsClientActions() {
		return a.Author == b.Author
	}
	return a.Edit.Device == b.Edit.Device
}

// History returns the history of a record, reading it once for each cache. It is empty if it cannot be read.
func History(records *desk.RecordCache, id record.ID) []record.Change {
	type key struct{ record.ID }
	return desk.Memoise(records, key{id}, func() []record.Change {
		changes, _ := records.Desk().History(id)
		return changes
	})
}

// ClaimOfChange returns the claim that a row of a record's history makes. That of an import is empty, and is ignored.
func ClaimOfChange(change *record.Change, resource string, units int64) Claim {
	if change.Action == desk.ActionImport {
		return Claim{}
	}
	origin := record.Origin{Edit: change.Edit, Author: change.Author, At: change.At}
	return Claim{Origin: origin, Resource: resource, Units: units, Commit: change.Commit}
}

// ClaimOfElement returns the claim on one unit by the first edit that added a member to one of a record's sets.
func ClaimOfElement(records *desk.RecordCache, id record.ID, element record.Element, resource string) Claim {
	changes := History(records, id)
	for i := range changes {
		if slices.Contains(element.Adds, changes[i].Edit) {
			return ClaimOfChange(&changes[i], resource, 1)
		}
	}
	return Claim{}
}

// isImported reports whether an import made a claim. Not every import gives its values the time of their source.
func isImported(records *desk.RecordCache, claim *Claim) bool {
	return slices.ContainsFunc(History(records, claim.Record), func(change record.Change) bool {
		return change.Edit == claim.Edit && change.Action == desk.ActionImport
	})
}
