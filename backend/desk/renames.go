package desk

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/reference"
	"holdfast/backend/engine/succession"
)

// NamesRecord reports whether a field is a text that names a record, as the location of an asset does.
func NamesRecord(field *record.Definition) bool {
	return field.Type == record.TypeText && field.Target != "" && field.Rule == record.RuleRegister
}

// Means reports whether a value in a field of holder refers to a record. A text does so by a current or former name, in any letter case,
// unless another record has that name now.
func (d *Desk) Means(holder *record.State, field *record.Definition, value record.Value, target *record.State) bool {
	if field.Type != record.TypeText {
		return TargetOf(field, value) == target.ID
	}
	key := reference.Key(NameIn(d, target, value.AsText()))
	_, site := d.NameInTexts(target)
	return !target.Space.IsRestricted() && canNameIn(holder, site) &&
		slices.ContainsFunc(d.names.OfRecord(target), func(t reference.Tenure) bool {
			return t.Key == key && !isBorneByOther(d, holder, field, t)
		})
}

// isBorneByOther reports whether another listed record that a field of holder can name has the name of a tenure now.
func isBorneByOther(d *Desk, holder *record.State, field *record.Definition, own reference.Tenure) bool {
	return slices.ContainsFunc(d.bearersOf(holder, field, own.Key), func(t reference.Tenure) bool {
		return t.To == 0 && t.Record != own.Record
	})
}

// canNameIn reports whether a text of holder can name a record of a site, or a shared one if site is "". A person without a site can name
// those of any.
func canNameIn(holder *record.State, site string) bool {
	own := holder.Space.Site()
	if holder.Kind == identity.Person {
		own = cmp.Or(holder.Text(identity.FieldSite), own)
	}
	return site == "" || own == "" || strings.EqualFold(own, site)
}

// bearersOf returns when the listed records that a field of holder can name have had a name.
func (d *Desk) bearersOf(holder *record.State, field *record.Definition, name string) []reference.Tenure {
	kind, _ := d.Kinds().Kind(field.Target)
	return slices.DeleteFunc(slices.Clone(d.names.OfName(field.Target, name)), func(t reference.Tenure) bool {
		row, listed := d.Tables().Row(t.Record)
		return !listed || row.Space.IsRestricted() || !kind.Shared && !canNameIn(holder, row.Space.Site())
	})
}

// renamedIn returns the record that a text field names by a former name, or zero. detail is what follows the name, as in
// "Building 2, room 14".
func (d *Desk) renamedIn(holder *record.State, field *record.Definition) (id record.ID, detail string) {
	if !NamesRecord(field) {
		return id, ""
	}
	return renamedInText(d, holder, field, holder.Text(field.Name), holder.Origin(field.Name).At)
}

// renamedInText is renamedIn for a value of the field that holder has had since a time.
func renamedInText(
	d *Desk, holder *record.State, field *record.Definition, text string, written clock.Stamp,
) (id record.ID, detail string) {
	for end := len(text); end > 0; end = strings.LastIndex(text[:end], ",") {
		if bearers := d.bearersOf(holder, field, text[:end]); len(bearers) > 0 {
			id = formerBearer(bearers, written)
			wasHeld := slices.ContainsFunc(bearers, func(t reference.Tenure) bool { return isHeldAt(t, written) })
			if id != (record.ID{}) && !wasHeld && namesArchived(d, holder, field, text[:end], id) {
				return record.ID{}, ""
			}
			return id, text[end:]
		}
	}
	return id, ""
}

func isHeldAt(t reference.Tenure, at clock.Stamp) bool {
	return t.From <= at && (t.To == 0 || at < t.To)
}

// namesArchived reports whether a name in a field of holder may mean an archived record, which bearersOf leaves out. One that was
// merged into the record bearer does not count.
func namesArchived(d *Desk, holder *record.State, field *record.Definition, name string, bearer record.ID) bool {
	return slices.ContainsFunc(d.retiredNamed(field.Target, name), func(id record.ID) bool {
		state := d.Records().Get(id)
		if state == nil || !state.Archived || d.Records().Successor(id, succession.Everything) == bearer {
			return false
		}
		_, site := d.NameInTexts(state)
		return canNameIn(holder, site)
	})
}

// formerBearer returns the record that a name meant when it was written, or zero if that record still has the name. If none had it then, as
// for an author who missed a rename, it means the last one to have it.
func formerBearer(bearers []reference.Tenure, written clock.Stamp) record.ID {
	meant := slices.DeleteFunc(slices.Clone(bearers), func(t reference.Tenure) bool { return !isHeldAt(t, written) })
	if len(meant) == 0 {
		meant = bearers
	}
	for _, then := range meant {
		if slices.ContainsFunc(bearers, func(now reference.Tenure) bool { return now.To == 0 && now.Record == then.Record }) {
			return record.ID{}
		}
	}
	return slices.MaxFunc(meant, func(a, b reference.Tenure) int { return cmp.Compare(a.To, b.To) }).Record
}

func hasOutdatedName(d *Desk, state *record.State) bool {
	kind, known := d.Kinds().Kind(state.Kind)
	for i := 0; known && i < len(kind.Fields); i++ {
		if id, _ := d.renamedIn(state, &kind.Fields[i]); id != (record.ID{}) || len(renamedFilters(d, state, &kind.Fields[i])) > 0 {
			return true
		}
	}
	return false
}

func proposeCurrentNames(c *JobContext) ([]record.Draft, error) {
	records := c.Desk.RecordsFrom(c.Reader)
	drafts := records.CurrentNames(c.State)
	return drafts, records.Err()
}

// CurrentNames returns the system edit, if any, that replaces the former names in a record's texts. holder may be nil. A text that is in
// conflict waits for the people to resolve that.
func (c *RecordCache) CurrentNames(holder *record.State) []record.Draft {
	d := c.desk
	if holder == nil || holder.Archived || holder.IsInTransit() || !hasOutdatedName(d, holder) || d.IsWorkedOnElsewhere(c.from, holder) {
		return nil
	}
	var mutations []record.Mutation
	kind, _ := d.Kinds().Kind(holder.Kind)
	for i := range kind.Fields {
		field := &kind.Fields[i]
		for _, filter := range renamedFilters(d, holder, field) {
			mutations = append(mutations, filter.mutations(c, holder, field.Name)...)
		}
		if id, detail := d.renamedIn(holder, field); c.Get(id) != nil && !IsInConflict(holder, field.Name) {
			if name, _ := d.NameInTexts(c.Get(id)); name+detail != holder.Text(field.Name) && name != record.Removed {
				mutations = append(mutations, holder.SetMutation(field.Name, record.Text(name+detail)))
			}
		}
	}
	if len(mutations) == 0 {
		return nil
	}
	return []record.Draft{SystemDraft(holder.Space, ActionFollowRename, mutations)}
}

// NamedInTexts returns the kinds whose records are named in the text fields of others.
func (d *Desk) NamedInTexts() (kinds []string) {
	for k := range d.kinds {
		for i := range d.kinds[k].Fields {
			if field := &d.kinds[k].Fields[i]; NamesRecord(field) && !slices.Contains(kinds, field.Target) {
				kinds = append(kinds, field.Target)
			}
		}
	}
	return kinds
}

// UsingFormerNames returns the listed records with a text or filter that may name one of the records of a kind by a former name.
func (d *Desk) UsingFormerNames(target string, named []*record.State) (ids []record.ID) {
	former := map[string]bool{}
	for _, state := range named {
		for _, tenure := range d.names.OfRecord(state) {
			if tenure.To != 0 {
				former[tenure.Key] = true
			}
		}
	}
	matches := func(text string) bool {
		for name := range possibleNames(text) {
			if former[reference.Key(name)] {
				return true
			}
		}
		return false
	}
	for _, kind := range d.kinds {
		for i := range kind.Fields {
			if field := &kind.Fields[i]; NamesRecord(field) && field.Target == target {
				found, _ := d.Tables().For(kind.Name).Referrers(query.Referral{Kind: kind.Name, Field: field.Name, Matches: matches})
				ids = append(ids, found...)
			} else if field.Query != nil && len(former) > 0 {
				ids = append(ids, d.Having(kind.Name, map[string][]string{query.FacetKind: {kind.Name}})...)
			}
		}
	}
	return ids
}
