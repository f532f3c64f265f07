package desk

import (
	"slices"

	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
)

// withSourcedValues adds to an edit that gives a record another source the values that follow from it; see record.Definition.Source.
func (d *Desk) withSourcedValues(state *record.State, mutations []record.Mutation) []record.Mutation {
	for _, field := range d.sourcedFields(state.Kind) {
		edited, lookUp := ValuesOf(state.ID, mutations), fieldLookup(d.Views())
		if _, isSet := edited[field.Name]; isSet || len(edited[field.Source]) == 0 {
			continue
		}
		own, value := state.Shown(field.Name), lookUp(edited[field.Source].AsRef(), field.Name)
		if len(value) > 0 && !value.Equal(own) && (len(own) == 0 || own.Equal(lookUp(state.Ref(field.Source), field.Name))) {
			mutations = append(slices.Clip(mutations), state.SetMutation(field.Name, value))
		}
	}
	return mutations
}

// fillFromSources gives the empty fields of a new record the values of their sources.
func (d *Desk) fillFromSources(kind *record.Kind, fields map[string]record.Value) {
	for _, field := range d.sourcedFields(kind.Name) {
		if len(fields[field.Name]) > 0 || len(fields[field.Source]) == 0 {
			continue
		}
		if value := fieldLookup(d.Views())(fields[field.Source].AsRef(), field.Name); len(value) > 0 {
			fields[field.Name] = value
		}
	}
}

// sourcedFields returns the fields of a kind that have a source.
func (d *Desk) sourcedFields(name string) (fields []record.Definition) {
	kind, known := d.kinds.Kind(name)
	for i := 0; known && i < len(kind.Fields); i++ {
		if kind.Fields[i].Source != "" {
			fields = append(fields, kind.Fields[i])
		}
	}
	return fields
}

// followers returns the mutations that pass an edit of a record on to those whose values follow it, directly or through others. A record
// that was given a value of its own keeps it.
func (d *Desk) followers(records *RecordCache, state *record.State, edited map[string]record.Value) (mutations []record.Mutation) {
	for _, field := range d.sourcedFields(state.Kind) {
		value, isSet := edited[field.Name]
		if !isSet || value.Equal(state.Shown(field.Name)) && !IsInConflict(state, field.Name) {
			continue
		}
		reached := []record.ID{state.ID}
		for i := 0; i < len(reached); i++ {
			for _, follower := range records.Referring(state.Kind, field.Source, reached[i]) {
				own := follower.Shown(field.Name)
				follows := len(own) == 0 || own.Equal(value) || HoldsValue(state, record.Pair{Field: field.Name, Value: own})
				if !follows || follower.Ref(field.Source) != reached[i] || slices.Contains(reached, follower.ID) ||
					follower.IsInTransit() || sitemove.MovedTo(follower) != "" {
					continue
				}
				if reached = append(reached, follower.ID); !own.Equal(value) || IsInConflict(follower, field.Name) {
					mutations = append(mutations, follower.SetMutation(field.Name, value))
				}
			}
		}
	}
	return mutations
}

// followerDrafts returns the effects of a person's edit on its record's followers, so that they show offline too.
func (d *Desk) followerDrafts(state *record.State, draft record.Draft) (effects []record.Draft) {
	if len(d.sourcedFields(state.Kind)) == 0 {
		return nil
	}
	records := d.Records()
	for _, m := range d.followers(records, state, ValuesOf(state.ID, draft.Mutations)) {
		effect := record.Draft{
			Space: records.Get(m.Record).Space, Author: draft.Author, Action: draft.Action, Mutations: []record.Mutation{m}, IsEffect: true,
		}
		if d.CheckLocally("desk.Change", effect) == nil {
			effects = append(effects, effect)
		}
	}
	return effects
}

// updateFollowers is the leader's part, for edits that bring no effects: those of imports, rules and earlier releases.
func updateFollowers(c *EffectContext) (mutations []record.Mutation) {
	if !c.Edit.First.IsZero() || KeepsMeaning(c.Edit.Author, c.Edit.Action) {
		return nil
	}
	for _, id := range RecordsUpdatedBy(c.Edit) {
		if c.Touched[id] == nil || len(c.Desk.sourcedFields(c.Touched[id].Kind)) == 0 {
			continue
		}
		if records := c.Desk.RecordsFrom(c.Reader); records.Get(id) != nil {
			following := c.Desk.followers(records, records.Get(id), ValuesOf(id, c.Edit.Mutations))
			mutations = append(mutations, slices.DeleteFunc(following, func(m record.Mutation) bool {
				return c.Touched[m.Record] != nil || records.Get(m.Record).Space != c.Edit.Space
			})...)
		}
	}
	return mutations[:min(len(mutations), limit.MutationsMax/2)]
}
