package migration

import (
	"maps"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Provenance says where a ticket came from. It is stored in trait.FieldSource.
type Provenance struct {
	Import                         record.ID // zero unless the ticket came by API
	Tool, ID, Number, URL, Version string
	IsOpen                         bool // in the tool
	IsCopy                         bool
}

// ProvenanceOf reads a ticket's provenance.
func ProvenanceOf(state *record.State) Provenance {
	stored := state.Shown(trait.FieldSource)
	if len(stored) == 0 {
		return Provenance{}
	}
	facts := stored.AsNamed()
	return Provenance{
		Import: facts["import"].AsRef(), Tool: facts["system"].AsText(), ID: facts["id"].AsText(), Number: facts["number"].AsText(),
		URL: facts["url"].AsText(), Version: facts["version"].AsText(), IsOpen: facts["open"].AsFlag(), IsCopy: facts["copy"].AsFlag(),
	}
}

// Mutation returns the mutation that stores the provenance on a ticket, and keeps what a file import has noted there.
func (p Provenance) Mutation(state *record.State) record.Mutation {
	facts := map[string]record.Value{}
	maps.Copy(facts, state.Shown(trait.FieldSource).AsNamed())
	maps.Copy(facts, map[string]record.Value{
		"import": record.Ref(p.Import), "system": record.Text(p.Tool), "id": record.Text(p.ID), "number": record.Text(p.Number),
		"url": record.Text(p.URL), "version": record.Text(p.Version), "open": record.Flag(p.IsOpen), "copy": record.Flag(p.IsCopy),
	})
	maps.DeleteFunc(facts, func(_ string, value record.Value) bool { return len(value) == 0 || value.Equal(record.Flag(false)) })
	return state.SetMutation(trait.FieldSource, record.Named(facts))
}

// IsCopy reports whether a record is a read-only copy of a ticket in another tool.
func IsCopy(state *record.State) bool {
	stored := state.Shown(trait.FieldSource)
	return len(stored) > 0 && stored.AsNamed()["copy"].AsFlag()
}

// CopyTag returns the tag that marks the copies from a tool in lists and exports.
func CopyTag(tool string) string { return "copy-of-" + tool }

// FollowUpTag marks the follow-ups of copies, whose work has to be carried over to the other tool.
const FollowUpTag = "follow-up-of-copy"

// ImportedAt returns when an import by API last changed a ticket or cut it over, or zero for any other record. What fell due before then
// was the other tool's concern.
func ImportedAt(state *record.State) clock.Stamp {
	if ProvenanceOf(state).Import == (record.ID{}) {
		return 0
	}
	return state.Origin(trait.FieldSource).At
}

// IsEditedHere reports whether a field of an imported ticket was set in Holdfast. Imports backdate the values that they set.
func IsEditedHere(state *record.State, field string) bool {
	origin := state.Origin(field)
	return !origin.Edit.IsZero() && origin.On == 0 && origin.Edit != state.Created.Edit
}

// IsUntouched reports whether a ticket came by API, and nobody has changed its status, priority or assignment in Holdfast since.
func IsUntouched(state *record.State) bool {
	fields := []string{trait.FieldStatus, trait.FieldPriority, trait.FieldAssignee, trait.FieldTeam}
	return ProvenanceOf(state).Import != record.ID{} && !slices.ContainsFunc(fields, func(field string) bool {
		return IsEditedHere(state, field) && state.Origin(field).Author != record.ID{}
	})
}

// CutOverMutations returns the mutations that make a copy editable, or none for any other ticket.
func CutOverMutations(state *record.State) []record.Mutation {
	provenance := ProvenanceOf(state)
	if !provenance.IsCopy {
		return nil
	}
	provenance.IsCopy = false
	untag := record.Mutation{Op: record.OpRemove, Record: state.ID, Field: trait.FieldTags, Value: record.Text(CopyTag(provenance.Tool))}
	state.FillSeen(&untag)
	return []record.Mutation{provenance.Mutation(state), untag}
}
