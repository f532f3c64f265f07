package doublework

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Action is the action of an edit that marks pairs of claims as intended.
const Action = "keep_both"

// markPrefix returns the start of a member of trait.FieldIntendedWork. The sequence number of the second edit follows it. A mark also
// covers that device's earlier edits of the second record, because they arrive in order.
func (p pair) markPrefix() string {
	incarnation := record.EditID{Incarnation: p[1].Edit.Incarnation, Sequence: 1}
	return digest(p[0].Record.String()+p[0].Edit.String()+p[1].Record.String()+incarnation.String()) + ":"
}

// isMarkedOn reports whether a record says that the first claim is meant to stand beside the second.
func (p pair) isMarkedOn(state *record.State) bool {
	prefix := p.markPrefix()
	return slices.ContainsFunc(state.Fields[trait.FieldIntendedWork].Elements, func(mark record.Element) bool {
		digits, matches := strings.CutPrefix(mark.Value.AsText(), prefix)
		if !matches {
			return false
		}
		sequence, err := strconv.ParseUint(digits, 10, 64)
		return err == nil && sequence >= p[1].Edit.Sequence
	})
}

// isUnintended reports whether both claims still have their records, were not imported, and are not marked as intended.
func (p pair) isUnintended(records *desk.RecordCache) bool {
	return !slices.ContainsFunc(p[:], func(claim Claim) bool {
		state := records.Get(claim.Record)
		return state == nil || p.isMarkedOn(state) || pair{p[1], p[0]}.isMarkedOn(state) || isImported(records, &claim)
	})
}

// Accept marks a finding as intended, for everybody. The actor must be allowed to edit its records.
func (f *Finding) Accept(ctx context.Context, d *desk.Desk, actor desk.Actor) error {
	drafts, err := f.AcceptDrafts(d, actor)
	if err == nil {
		_, err = d.Store().Append(ctx, drafts...)
	}
	return err
}

// AcceptDrafts is the dry run of Accept.
func (f *Finding) AcceptDrafts(d *desk.Desk, actor desk.Actor) ([]record.Draft, error) {
	drafts := markDrafts(d.Records(), actor.Person, f.pairs)
	for _, draft := range drafts {
		if err := d.CheckLocally("doublework.Accept", draft); err != nil {
			return nil, err
		}
	}
	return drafts, nil
}

// markDrafts returns the edits that mark pairs as intended, omitting those with a record that cannot be read. A mark is stored in the
// first record or, so that nothing hints at it elsewhere, in a restricted second one.
func markDrafts(records *desk.RecordCache, author record.ID, pairs []pair) (drafts []record.Draft) {
	newestFirst := func(a, b pair) int { return cmp.Compare(b[1].Edit.Sequence, a[1].Edit.Sequence) }
	covered, marks := map[string]bool{}, map[*record.State][]record.Mutation{}
	for _, p := range slices.SortedFunc(slices.Values(pairs), newestFirst) {
		holder, other, prefix := records.Get(p[0].Record), records.Get(p[1].Record), p.markPrefix()
		if covered[prefix] || holder == nil || other == nil || holder.IsPlaceholder() || other.IsPlaceholder() {
			continue
		}
		if covered[prefix] = true; other.RestrictedTo() != (record.ID{}) {
			holder = other
		}
		mark := record.Text(prefix + strconv.FormatUint(p[1].Edit.Sequence, 10))
		m := record.Mutation{Op: record.OpAdd, Record: holder.ID, Field: trait.FieldIntendedWork, Value: mark}
		holder.FillSeen(&m)
		marks[holder] = append(marks[holder], m)
	}
	for holder, all := range marks {
		for mutations := range slices.Chunk(all, limit.MutationsMax) {
			drafts = append(drafts, record.Draft{Space: holder.Space, Author: author, Action: Action, Mutations: mutations})
		}
	}
	return drafts
}

// AcceptVisible marks the claims of newly saved edits as intended beside the competing claims that their author can see on own, the
// author's desk. An edit does not otherwise say what its author knew of other records. A phone may not have shown what its node knows, so
// its edits are left out.
func (x *Index) AcceptVisible(ctx context.Context, s Source, own *desk.Desk, saved []record.Draft, ids []record.EditID) error {
	records := s.Desk.Records()
	var drafts []record.Draft
	for _, draft := range saved {
		if draft.Author == (record.ID{}) || draft.Action == Action || draft.Action == desk.ActionImport {
			continue
		}
		for id := range desk.ValuesSetBy(draft.Mutations) {
			for i := range s.Rules {
				if claims := s.Rules[i].newClaims(records, id, ids, s.Now); len(claims) > 0 {
					drafts = append(drafts, markDrafts(own.Records(), draft.Author, x.competitors(s, &s.Rules[i], records, claims))...)
				}
			}
		}
	}
	drafts = slices.DeleteFunc(drafts, func(draft record.Draft) bool { return own.CheckLocally("doublework.Accept", draft) != nil })
	if len(drafts) == 0 || records.Err() != nil {
		return records.Err()
	}
	_, err := s.Desk.Store().Append(ctx, drafts...)
	return err
}

// newClaims returns the claims that one of the given edits made on a record, unless it came from a phone.
func (r *Rule) newClaims(records *desk.RecordCache, id record.ID, edits []record.EditID, now time.Time) []Claim {
	return slices.DeleteFunc(r.claimsOf(records, id, now), func(claim Claim) bool {
		return claim.Edit.HoldsClientActions() || !slices.Contains(edits, claim.Edit)
	})
}
