package desk

import (
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// Use is one field of one kind, with the records that refer to a target in it.
type Use struct {
	Kind  *record.Kind
	Field *record.Definition
	// Records are the open ones, and for succession.Everything the finished ones too. Finished counts those that are left out.
	Records  []record.ID
	Finished int
}

// PassesOn reports whether a successor takes over the use in open records. A saved filter is never edited.
func (u *Use) PassesOn(scope succession.Scope) bool {
	return u.Field.Query == nil && scope.Covers(u.Field, false) || u.Field.Name == succession.FieldReturnedFrom
}

// UsesOf returns where the records that the reader may see refer to a target, in the order of kinds and fields. It searches the lists,
// which hold no archived records and may lag behind the store.
func (d *Desk) UsesOf(target *record.State, scope succession.Scope) (uses []Use) {
	kinds, tables, key := d.Kinds(), d.Tables(), target.ID.String()
	for k := 0; k < len(kinds) && tables != nil; k++ {
		kind := &kinds[k]
		table := tables.For(kind.Name)
		for f := range kind.Fields {
			use := Use{Kind: kind, Field: &kind.Fields[f]}
			if table == nil || !use.Field.CanReferTo(target.Kind) || keepsMovedRecord(d, kind.Name, target) {
				continue
			}
			if d.findReferrers(table, &use, target, key, scope); len(use.Records)+use.Finished > 0 {
				uses = append(uses, use)
			}
		}
	}
	return uses
}

// findReferrers fills in the records of a use. key is the target's id as text.
func (d *Desk) findReferrers(table *query.Table, use *Use, target *record.State, key string, scope succession.Scope) {
	q := query.Referral{Kind: use.Kind.Name, Field: use.Field.Name, Key: key}
	isReturn := q.Field == succession.FieldReturnedFrom
	if use.Field.Type == record.TypeText {
		_, q.Site = d.NameInTexts(target)
		q.Matches = textsNaming(d, table, q, target)
	}
	site := q.Site
	if use.Kind.Shared {
		q.Site = ""
	}
	if scope != succession.Everything || isReturn {
		q.Skipped = finishedPhases
	}
	use.Records, use.Finished = table.Referrers(q)
	if site != q.Site {
		records := d.Records()
		use.Records = slices.DeleteFunc(use.Records, func(id record.ID) bool {
			return records.Get(id) == nil || !canNameIn(records.Get(id), site)
		})
	}
	switch all := len(use.Records); {
	case isReturn:
		records := d.Records()
		use.Records = slices.DeleteFunc(use.Records, func(id record.ID) bool {
			return !succession.AwaitsPickUp(records.Get(id), target)
		})
		use.Finished = 0
	case all > 0 && scope != succession.Everything && (endsWithTime(use.Kind) || d.RulesOf(q.Kind).IsDone != nil):
		records, now := d.Records(), d.Now()
		use.Records = slices.DeleteFunc(use.Records, func(id record.ID) bool {
			if row, listed := table.Row(id); listed && d.RulesOf(q.Kind).IsDone == nil { // a technician has thousands of visits
				end := table.Date(&row, trait.FieldEnd)
				return end != 0 && end < clock.At(now)
			}
			return records.Get(id) != nil && d.isHistory(use.Kind, records.Get(id), now)
		})
		use.Finished += all - len(use.Records)
	}
}

// NameInTexts returns the name by which a text field refers to a record, and the site in which it does so, or "" for all sites.
func (d *Desk) NameInTexts(target *record.State) (name, site string) {
	kind, known := d.Kinds().Kind(target.Kind)
	if !known {
		return "", ""
	}
	if !kind.Shared {
		site = target.Space.Site()
	}
	return target.Text(kind.Title), site
}

// finishedPhases are those in which a record only tells what happened.
var finishedPhases = []string{string(workflow.Resolved), string(workflow.Closed), PhaseMoved, PhaseMerged}

// endsWithTime reports whether a kind has an end instead of a status, as a visit has.
func endsWithTime(kind *record.Kind) bool {
	_, hasEnd := kind.Field(trait.FieldEnd)
	return hasEnd && !slices.ContainsFunc(kind.Fields, func(f record.Definition) bool { return f.Rule == record.RuleState })
}

// isHistory reports whether a record only tells what happened, so that a successor has nothing to take over in it.
func (d *Desk) isHistory(kind *record.Kind, state *record.State, now time.Time) bool {
	if isDone := d.RulesOf(kind.Name).IsDone; isDone != nil {
		return isDone(state)
	}
	if end := state.Shown(trait.FieldEnd).AsInstant(); end != 0 && endsWithTime(kind) {
		return end < clock.At(now)
	}
	return slices.Contains(finishedPhases, d.PhaseOf(state))
}

// Repoint returns the mutations that make one field of holder refer to the record to instead of from, or none if it does not refer to from.
// If to is nil or the holder itself, the reference is removed. It checks no permission.
func (d *Desk) Repoint(holder *record.State, field *record.Definition, from, to *record.State) (mutations []record.Mutation) {
	values := ValuesIn(holder, field.Name)
	for _, old := range values {
		isMergeLink := to != nil && to.ID == holder.ID && old.Equal(record.Link{As: link.DuplicatedBy, To: from.ID}.Value())
		if isMergeLink || !d.Means(holder, field, old, from) {
			continue
		}
		var value record.Value
		switch {
		case to == nil || to.ID == holder.ID:
		case field.Type == record.TypeText:
			value = record.Text(WithNameOf(d, old.AsText(), from, to))
		default:
			value = Retargeted(field, old, to.ID)
		}
		switch {
		case value.Equal(old):
		case field.Rule != record.RuleSet:
			mutations = append(mutations, holder.SetMutation(field.Name, value))
		default:
			mutations = append(mutations, record.Mutation{Op: record.OpRemove, Record: holder.ID, Field: field.Name, Value: old})
			if len(value) > 0 && !slices.ContainsFunc(values, value.Equal) {
				mutations = append(mutations, record.Mutation{Op: record.OpAdd, Record: holder.ID, Field: field.Name, Value: value})
			}
		}
	}
	if repointed := d.RulesOf(holder.Kind).Repointed; repointed != nil && len(mutations) > 0 && to != nil {
		mutations = append(mutations, repointed(holder, field.Name, from.ID, to.ID)...)
	}
	if holder.Kind == identity.Team && field.Name == identity.FieldMembers && to != nil {
		mutations = withDirectoryOrigin(holder, from, to, mutations)
	}
	for i := range mutations {
		holder.FillSeen(&mutations[i])
	}
	return mutations
}
