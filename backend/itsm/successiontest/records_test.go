package successiontest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/testtier"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm"
	"holdfast/backend/site"
)

// exemptFields are the references that the test cannot plant, with the reason. So are hidden ones and those of internal kinds, which are
// the program's bookkeeping.
var exemptFields = map[string]string{
	"restricted_to":  "it moves the record to another space; see TestRestrictedWorkIsNeitherCountedForNorGivenToOutsiders",
	"deciders":       "the leader derives it from the approval, which has its own rules for inactive approvers",
	"split_from":     "only a split sets it, and the original message stays on an archived ticket",
	"converted_from": "only a conversion sets it, and a former record cannot be archived",
	"merged_into":    "it ends the ticket",

	"privacy_request": "a request with an open task cannot be archived",
}

// reference is one field of one kind, with the kind of its target.
type reference struct {
	kind   *record.Kind
	field  record.Definition
	target string
}

func references(kinds record.Catalogue, w way) (all []reference) {
	for k := range kinds {
		for _, field := range kinds[k].Fields {
			refers := field.Type == record.TypeRef || field.Type == record.TypeLink || field.Target != ""
			if refers && !kinds[k].Has(trait.Internal) && !field.Hidden && exemptFields[field.Name] == "" &&
				(!w.onlyPeople || field.Target == "person") {
				all = append(all, reference{&kinds[k], field, cmp.Or(field.Target, "asset")})
			}
		}
	}
	return all
}

// valueFor returns the value by which the field refers to a record.
func (r reference) valueFor(id record.ID, age string) record.Value {
	switch r.field.Type {
	case record.TypeLink:
		return record.Link{As: "relates_to", To: id}.Value()
	case record.TypeText:
		return record.Text(age + " " + r.target)
	}
	return record.Ref(id)
}

// holder is a record that was created with one reference.
type holder struct {
	reference
	id             record.ID
	finished, late bool
}

func (r reference) fate() fate { return fateOf(r.kind.Name, r.field.Name) }

func (h holder) actual(o office, p pair) (found string) {
	state := o.Record(o.t, h.id.String())
	values := []record.Value{state.Shown(h.field.Name)}
	for _, element := range state.Fields[h.field.Name].Elements {
		values = append(values, element.Value)
	}
	if slices.ContainsFunc(values, h.valueFor(p.old, "Old").Equal) {
		found += "old"
	}
	if slices.ContainsFunc(values, h.valueFor(p.successor, "New").Equal) {
		found += "new"
	}
	return found
}

// plant creates a holder like model for each reference.
func (o office) plant(all []reference, pairs map[string]pair, model holder) (holders []holder) {
	var drafts []record.Draft
	for _, r := range all {
		m := record.Mutation{Op: record.OpSet, Field: r.field.Name, Value: r.valueFor(pairs[r.target].old, "Old")}
		if r.field.Rule == record.RuleSet {
			m.Op = record.OpAdd
		}
		id, draft := o.creation(r.kind.Name, fmt.Sprint(r.field.Name, model.finished, model.late), model.finished, m)
		isReopened := model.finished && r.kind.Name == "privacy_request" // by the leader, until it has searched
		if id != (record.ID{}) && !isReopened {
			holders, drafts = append(holders, holder{r, id, model.finished, model.late}), append(drafts, draft)
		}
	}
	o.save(drafts...)
	return holders
}

func TestEveryReferenceInTheUsualWaysOfRetiring(t *testing.T) { checkReferences(t, false) }

func TestEveryReferenceInTheOtherWaysOfRetiring(t *testing.T) {
	testtier.Slow(t)
	checkReferences(t, true)
}

func checkReferences(t *testing.T, isSpecial bool) {
	for _, w := range ways {
		if isSpecial != (w.onlyPeople || w.merges) {
			continue
		}
		t.Run(w.name, func(t *testing.T) {
			o := office{apptest.New(t), t}
			o.PublishFile(t, "fields/incident.yaml", "kinds: [incident]\nfields: [{key: sponsor, label: Sponsor, type: person}]\n")
			all := references(o.Desk().Kinds(), w)
			var targets []string
			for _, r := range all {
				targets = append(targets, r.target)
			}
			pairs := o.newPairs(targets)
			holders := append(o.plant(all, pairs, holder{}), o.plant(all, pairs, holder{finished: true})...)
			for kind, p := range pairs {
				o.checkPreview(kind, p, holders)
			}
			for _, p := range pairs {
				w.retire(o, p.old.String(), p.successor.String())
			}
			o.finish()
			holders = append(holders, o.plant(all, pairs, holder{late: true})...)
			o.finish()
			needed := map[string]bool{}
			for _, h := range holders {
				if got, want := h.actual(o, pairs[h.target]), expected(h.kind.Name, h.field.Name, h.finished, w); got != want {
					t.Errorf("%s.%s (finished: %t, late: %t) is %q, want %q", h.kind.Name, h.field.Name, h.finished, h.late, got, want)
				}
				needed[h.target] = needed[h.target] || !w.hasSuccessor && h.fate() == passes && h.field.Type == record.TypeRef
			}
			for kind, want := range needed {
				if got := o.isReported(pairs[kind].old.String()); got != want {
					t.Errorf("administrators are told about the %s: %t, want %t", kind, got, want)
				}
			}
			t.Logf("%d references in %d records", len(all), len(holders))
		})
	}
}

// checkPreview checks that "Where is this used?" shows every holder of a reference to the old record of a kind, and what will happen to it.
func (o office) checkPreview(kind string, p pair, holders []holder) {
	groups := o.uses(p.old.String()).Groups
	for _, h := range holders {
		if h.target != kind {
			continue
		}
		at := slices.IndexFunc(groups, func(g site.UseGroup) bool {
			isListed := slices.ContainsFunc(g.Records, func(r site.Ref) bool { return r.ID == h.id.String() })
			return g.Kind == h.kind.Name && g.Field == h.field.Name && isListed != h.finished && (isListed || g.Finished == 1)
		})
		if at < 0 {
			o.t.Errorf("%s.%s (finished: %t) is not shown as a use", h.kind.Name, h.field.Name, h.finished)
		} else if g := groups[at]; g.Passes != (h.fate() == passes) || g.Returns != returnsToQueue(g.Kind, g.Field) {
			o.t.Errorf("%s.%s %s, but the preview says: passes %t, returns %t", g.Kind, g.Field, h.fate(), g.Passes, g.Returns)
		}
	}
}

func TestTheModelNamesEveryReferenceOnceAndNothingElse(t *testing.T) {
	known := map[string]bool{}
	for _, r := range references(itsm.Kinds(), way{}) {
		known[r.field.Name], known[r.kind.Name+"."+r.field.Name] = true, true
		if r.fate() == "" {
			t.Errorf("%s.%s is missing from fates: add it where a user would expect it", r.kind.Name, r.field.Name)
		}
	}
	for _, groups := range fates {
		for name := range strings.FieldsSeq(strings.Join(groups, " ")) {
			if !known[name] {
				t.Errorf("%s is in fates twice, or is no reference", name)
			}
			delete(known, name)
		}
	}
}

// No running test would notice if these passed on.
func TestAuthorityThatCannotBePlantedNeverPassesOn(t *testing.T) {
	authority := []string{"restricted_to", "deciders", "merged_into", "converted_from", "split_from"}
	for _, kind := range itsm.Kinds() {
		for _, field := range kind.Fields {
			isAuthority := kind.Has(trait.Internal) || slices.Contains(authority, field.Name)
			if field.IsReference() && isAuthority && field.Meaning != record.Binding {
				t.Errorf("%s.%s can pass to another record", kind.Name, field.Name)
			}
		}
	}
}
