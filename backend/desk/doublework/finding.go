package doublework

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
)

// Finding is one case of double work. Callers must not modify it.
type Finding struct {
	// ID is the same on every device, and changes when another edit becomes involved.
	ID string
	// Claims are the competing claims, oldest first.
	Claims []Claim
	pairs  []pair
}

// pair is two claims that compete.
type pair [2]Claim

func newFinding(pairs ...pair) Finding {
	f := Finding{pairs: pairs}
	for _, p := range pairs {
		f.Claims = append(f.Claims, p[:]...)
	}
	slices.SortFunc(f.Claims, byTime)
	f.Claims = slices.CompactFunc(f.Claims, func(a, b Claim) bool { return byTime(a, b) == 0 })
	var parts []string
	for _, claim := range f.Claims {
		parts = append(parts, claim.Record.String()+claim.Edit.String())
	}
	slices.Sort(parts) // the leader may still correct the times
	f.ID = digest(fmt.Sprint(parts))
	return f
}

func digest(text string) string { return fmt.Sprintf("%.12x", sha256.Sum256([]byte(text))) }

func byTime(a, b Claim) int {
	return cmp.Or(cmp.Compare(a.At, b.At), a.Edit.Compare(b.Edit), slices.Compare(a.Record[:], b.Record[:]))
}

// Records returns the records that make the claims, followed by the related ones.
func (f *Finding) Records() []record.ID {
	return f.collect(f.collect(nil, func(c *Claim) record.ID { return c.Record }), func(c *Claim) record.ID { return c.Related })
}

// People returns the authors of the claims.
func (f *Finding) People() []record.ID {
	return f.collect(nil, func(c *Claim) record.ID { return c.Author })
}

// collect appends an id of each claim to ids, without zeros and repetitions.
func (f *Finding) collect(ids []record.ID, idOf func(*Claim) record.ID) []record.ID {
	for i := range f.Claims {
		if id := idOf(&f.Claims[i]); id != (record.ID{}) && !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	return ids
}

// findAmong returns the double work among the claims on one resource. It reorders them.
func (r *Rule) findAmong(records *desk.RecordCache, claims []Claim) (findings []Finding) {
	if r.Shortfall != nil {
		return r.findShortage(records, claims)
	}
	for i := range claims {
		for j := range i {
			if !r.compete(&claims[j], &claims[i]) {
				continue
			}
			if p := (pair{claims[j], claims[i]}); p.isUnintended(records) {
				findings = append(findings, newFinding(p))
			}
		}
	}
	return findings
}

// findShortage returns at most one finding for a counted resource. It pairs each claim that arrived when too little was left with the
// last claim from another device before it.
func (r *Rule) findShortage(records *desk.RecordCache, claims []Claim) []Finding {
	if len(claims) < 2 || slices.ContainsFunc(claims, func(c Claim) bool { return records.Get(c.Record) == nil }) {
		return nil
	}
	sortByArrival(records, claims)
	var pairs []pair
	var taken, missing int64
	for i := len(claims) - 1; i > 0; taken, i = taken+claims[i].Units, i-1 {
		j := i - 1
		for j >= 0 && !r.compete(&claims[j], &claims[i]) {
			j--
		}
		if j < 0 {
			break
		}
		if p := (pair{claims[j], claims[i]}); p.isUnintended(records) {
			if len(pairs) == 0 { // counting can be slow, so it waits until it matters
				missing = r.Shortfall(records, records.Get(claims[i].Record))
			}
			if taken >= missing {
				break
			}
			pairs = append(pairs, p)
		}
	}
	if len(pairs) == 0 {
		return nil
	}
	return []Finding{newFinding(pairs...)}
}

// sortByArrival sorts claims in the leader's order, with tentative ones last. Claims in several spaces can only be sorted by time.
func sortByArrival(records *desk.RecordCache, claims []Claim) {
	slices.SortFunc(claims, byTime)
	space := records.Get(claims[0].Record).Space
	if !slices.ContainsFunc(claims, func(c Claim) bool { return records.Get(c.Record).Space != space }) {
		slices.SortStableFunc(claims, func(a, b Claim) int { return cmp.Compare(a.Commit-1, b.Commit-1) })
	}
}
