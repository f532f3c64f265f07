package desk

import (
	"slices"
	"time"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/automation"
)

// ActionRecur is the action of the system's edits that make a record which comes back.
const ActionRecur = "recur"

// ComingBack gives the system's edits that make what has come back by now, each once at a site. Of what was missed while nobody led, only the newest is made.
// The errors say what cannot be made, by what it is called.
func (d Automation) ComingBack(r record.Reader, now time.Time) (drafts []record.Draft, errs map[string]error) {
	errs = map[string]error{}
	for i := range d.Rulebook().Recurring {
		one := &d.Rulebook().Recurring[i]
		at := one.Plan.Last(now)
		if at.IsZero() || !d.planned(one.Key, at) {
			continue
		}
		for _, site := range d.SiteCodes(r, one.Sites) {
			id := one.Record(site, at)
			if there, err := r.Committed(id); err != nil || there != nil {
				continue
			}
			draft, err := d.comingBack(one, site, id)
			if err != nil {
				errs[one.Label] = err
				continue
			}
			drafts = append(drafts, draft)
		}
	}
	return drafts, errs
}

// planned reports whether a recurring record was in the configuration when it came back: one that is written today does not bring yesterday's.
func (d Automation) planned(key string, at time.Time) bool {
	rules := d.Rulebook()
	if rules.At != nil {
		rules = rules.At(at)
	}
	return rules != nil && slices.ContainsFunc(rules.Recurring, func(one automation.Recurring) bool { return one.Key == key })
}

// SiteCodes gives the codes of the sites named, or of all.
func (d *Desk) SiteCodes(r record.Reader, named []string) []string {
	if len(named) > 0 {
		return named
	}
	var codes []string
	for _, id := range d.Having(identity.Site, nil) {
		if site, err := r.Committed(id); err == nil && site != nil && !site.Archived {
			codes = append(codes, site.Shown(identity.FieldCode).AsText())
		}
	}
	slices.Sort(codes)
	return codes
}

func (d Automation) comingBack(one *automation.Recurring, site string, id record.ID) (record.Draft, error) {
	kind, known := d.Kinds().Kind(one.Kind)
	fields := map[string]record.Value{}
	if known {
		for _, field := range kind.Fields {
			word, given := one.Fields[field.Name]
			if !given {
				continue
			}
			value, err := d.valueCalled(field, one.File, word)
			if err != nil {
				return record.Draft{}, err
			}
			fields[field.Name] = value
		}
	}
	creation := Creation{ID: id, Kind: one.Kind, Site: site, Action: ActionRecur, Fields: fields, Elements: map[string][]record.Value{}}
	for _, tag := range one.Tags {
		creation.Elements[trait.FieldTags] = append(creation.Elements[trait.FieldTags], record.Text(tag))
	}
	draft, _, err := d.DraftOf(Actor{Site: site}, creation)
	return draft, err
}
