package merging

import (
	"math"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/succession"
)

// MergeOutcome says what becomes of a duplicate's value. The values appear in the API.
type MergeOutcome string

// The outcomes.
const (
	MergeAdded  MergeOutcome = "added"  // the survivor gets it
	MergeChoice MergeOutcome = "choice" // the survivor keeps its own, unless Merge.Take names the field
	MergeFormer MergeOutcome = "former" // it becomes a former address
	MergeLeft   MergeOutcome = "left"   // it stays with the duplicate
)

// MergedField is a field in which a duplicate has a value that the survivor has not.
type MergedField struct {
	Field   record.Definition
	Outcome MergeOutcome
	// IsAllAmounts says that the field stands for all amounts and their currency, which pass to the survivor only together.
	IsAllAmounts bool
	mutations    []record.Mutation
}

// isAddressField reports whether a field holds a person's email addresses.
func isAddressField(kind, field string) bool {
	return kind == identity.Person &&
		(field == identity.FieldEmail || field == identity.FieldOtherEmails || field == identity.FieldFormerEmails)
}

// MergedFields compares two records in the order of their fields. It returns none unless they are of one known kind.
func MergedFields(d *desk.Desk, m Merge) (fields []MergedField) {
	kind, known := d.Kinds().Kind(m.Survivor.Kind)
	if !known || m.Duplicate.Kind != kind.Name {
		return nil
	}
	joint, whole := mergedAmounts(d, m, kind)
	var prevailing []string
	if prevails := d.RulesOf(kind.Name).PrevailingFields; prevails != nil {
		prevailing = prevails(m.Duplicate, m.Survivor)
	}
	for _, field := range kind.Fields {
		if field.Name == whole.Field.Name {
			fields = append(fields, whole)
		}
		merged := MergedField{Field: field, Outcome: MergeLeft, mutations: missingValues(m, &field)}
		if len(merged.mutations) == 0 || slices.Contains(joint, field.Name) || slices.Contains(d.FieldRules().StateReasons, field.Name) {
			continue
		}
		isAddress := isAddressField(kind.Name, field.Name)
		switch {
		case slices.Contains(prevailing, field.Name):
			merged.Outcome = MergeAdded
		case field.Rule == record.RuleState:
		case isAddress && field.Name != identity.FieldEmail || !mayGive(d, m, merged.mutations):
			if isAddress && mayGive(d, m, formerAddresses(m.Duplicate, m.Survivor, nil)) {
				merged.Outcome = MergeFormer
			}
		case len(m.Survivor.Shown(field.Name)) > 0:
			merged.Outcome = MergeChoice
		default:
			merged.Outcome = MergeAdded
		}
		fields = append(fields, merged)
	}
	return fields
}

// missingValues returns the mutations that give the survivor the duplicate's values in one field. A role or membership that only a
// directory gave is left out, because the directory could not withdraw the copy.
func missingValues(m Merge, field *record.Definition) (mutations []record.Mutation) {
	if !desk.IsMergedField(field) {
		return nil
	}
	own := desk.ValuesIn(m.Survivor, field.Name)
	for _, value := range desk.ValuesIn(m.Duplicate, field.Name) {
		var synced, manual []record.EditID
		switch field.Name {
		case identity.FieldRoles:
			synced, manual = identity.RoleGrant(value.AsText()).Origins(m.Duplicate, nil)
		case identity.FieldMembers:
			synced, manual = identity.TeamGrant(m.Duplicate.ID).Origins(&record.State{ID: value.AsRef()}, m.Duplicate)
		}
		switch {
		case slices.ContainsFunc(own, value.Equal), desk.TargetOf(field, value) == m.Survivor.ID, value.AsText() == record.Removed:
		case len(synced) > 0 && len(manual) == 0:
		case field.Rule == record.RuleSet:
			mutations = append(mutations, desk.Addition(m.Survivor, field.Name, value))
		default:
			mutations = append(mutations, desk.Replacement(m.Survivor, field, value))
		}
	}
	return mutations
}

// mayGive reports whether the merging person could make some mutations of the survivor by hand. It is false for none.
func mayGive(d *desk.Desk, m Merge, mutations []record.Mutation) bool {
	_, err := mergeDraft(d, m.Actor, m.Survivor, mutations[:min(len(mutations), limit.MutationsMax/2)])
	return err == nil
}

// mergedValues returns the mutations of the survivor, and those that free the duplicate's unique values.
func mergedValues(d *desk.Desk, m Merge) (gained, released []record.Mutation, err error) {
	untaken := slices.Clone(m.Take)
	for _, merged := range MergedFields(d, m) {
		if merged.Outcome == MergeAdded || merged.Outcome == MergeChoice && slices.Contains(m.Take, merged.Field.Name) {
			gained = append(gained, merged.mutations...)
			untaken = slices.DeleteFunc(untaken, func(name string) bool { return name == merged.Field.Name })
		}
	}
	if len(untaken) > 0 {
		return nil, nil, fault.New(fault.Invalid, opMerge, i18n.T(
			"merge.cannotTake", "The duplicate's value of “{{.field}}” cannot be taken over. Check the preview again.", "field", untaken[0],
		))
	}
	if former := formerAddresses(m.Duplicate, m.Survivor, gained); mayGive(d, m, former) {
		gained = append(gained, former...)
	}
	gained = append(gained, discardedValues(d, m)...)
	return gained, desk.ReleaseUniqueValues(d, m.Duplicate), nil
}

// discardedValues returns the mutations by which the survivor remembers the unique values that lose in a merge, if its kind keeps them.
func discardedValues(d *desk.Desk, m Merge) (mutations []record.Mutation) {
	kind, _ := d.Kinds().Kind(m.Survivor.Kind)
	if _, keeps := kind.Field(succession.FieldDiscarded); !keeps {
		return nil
	}
	for _, field := range kind.Fields {
		kept, lost := m.Survivor.Text(field.Name), m.Duplicate.Text(field.Name)
		if slices.Contains(m.Take, field.Name) {
			kept, lost = lost, kept
		}
		if field.Rule == record.RuleUnique && kept != "" && lost != "" && kept != lost {
			mutations = append(mutations, desk.Addition(m.Survivor, succession.FieldDiscarded, succession.DiscardedValue(field.Name, lost)))
		}
	}
	return mutations
}

// formerAddresses returns the mutation, if any, that keeps those addresses of two people which the survivor lacks after other mutations.
func formerAddresses(duplicate, survivor *record.State, others []record.Mutation) []record.Mutation {
	if survivor.Kind != identity.Person {
		return nil
	}
	edit := &record.Edit{Header: record.Header{Space: survivor.Space, Time: math.MaxInt64}, Payload: record.Payload{Mutations: others}}
	after := record.Fold(survivor.ID, survivor, []*record.Edit{edit})
	former := identity.WithFormerEmails(after, append(identity.AllEmails(duplicate), survivor.Text(identity.FieldEmail))...)
	if former.Equal(survivor.Shown(identity.FieldFormerEmails)) {
		return nil
	}
	return []record.Mutation{survivor.SetMutation(identity.FieldFormerEmails, former)}
}
