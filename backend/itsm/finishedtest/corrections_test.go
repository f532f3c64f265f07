package finishedtest

import (
	"encoding/json"
	"maps"
	"net/http"
	"testing"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// create returns the id of a new record, or "" if it is refused.
func (o *office) create(kind string, fields object) string {
	var made struct{ ID string }
	if response := o.Request(o.t, http.MethodPost, "/records/"+kind, object{"fields": fields}); response.Code == http.StatusOK {
		if err := json.Unmarshal(response.Body.Bytes(), &made); err != nil {
			o.t.Fatal(err)
		}
	}
	return made.ID
}

// filled returns the fields of a record that has as many values as its kind accepts together, so that others can be derived from them. A
// reason for the priority would fix that.
func (o *office) filled(kind *record.Kind) object {
	fields := o.required(kind)
	id := o.create(kind.Name, fields)
	for _, field := range o.editable(kind) {
		value := o.value(kind.Name, field)
		if isPlain := field.Rule != record.RuleUnique && field.Type != record.TypeRef &&
			field.Name != trait.FieldPriorityReason; id != "" && isPlain &&
			o.edit(id, set(field.Name, value)) {
			fields[field.Name] = value
		}
	}
	return fields
}

func TestACorrectedRecordEqualsOneThatWasRightAtOnce(t *testing.T) {
	o, compared := newOffice(t), 0
	o.CreateLiveService(t, "Mail")
	o.CreateLiveService(t, "Files")
	for _, kind := range registry {
		if o.Services().Presenter(kind.Name).CreatedByArea || o.Services().Presenter(kind.Name).HiddenFromActivity || kind.Title == "" {
			continue
		}
		fields, twins := o.filled(&kind), map[string][2]string{}
		for _, field := range o.editable(&kind) {
			wrong, right := maps.Clone(fields), maps.Clone(fields)
			wrong[field.Name], right[field.Name] = o.value(kind.Name, field), o.value(kind.Name, field)
			if field.Type == record.TypeText || field.Type == record.TypeMarkdown || wrong[field.Name] == right[field.Name] {
				continue
			}
			if twin := [2]string{o.create(kind.Name, wrong), o.create(kind.Name, right)}; twin[0] != "" && twin[1] != "" {
				if o.WaitCommitted(t); o.edit(twin[0], set(field.Name, right[field.Name])) {
					twins[field.Name] = twin
				}
			}
		}
		o.Settle(t)
		for corrected, twin := range twins {
			got, want := o.Record(t, twin[0]), o.Record(t, twin[1])
			for _, field := range kind.Fields {
				isSingle := field.Rule == record.RuleRegister || field.Rule == record.RuleState
				remembersMistake := field.Name == "was_inactive" // it only holds the time of the last edit of "active"
				if isSingle && !remembersMistake && !got.Shown(field.Name).Equal(want.Shown(field.Name)) {
					t.Errorf(
						"%s: after a correction of %s, %s is %q, want %q",
						kind.Name, corrected, field.Name, got.Shown(field.Name), want.Shown(field.Name),
					)
				}
			}
			compared++
		}
	}
	if compared < 150 {
		t.Errorf("only %d fields could be corrected", compared)
	}
}

func TestPartsFollowTheLocationOfTheirParent(t *testing.T) {
	o := newOffice(t)
	add := func(fields object) string {
		defer o.Settle(t)
		fields["name"], fields["class"] = o.text(), "laptop"
		return o.Create(t, "asset", fields)
	}
	cart := add(object{"location": "Ward 1"})
	computer, spare := add(object{"parent": cart}), add(object{"parent": cart, "location": "Workshop"})
	card := add(object{"parent": computer, "location": "Ward 1"})
	for _, place := range []string{"Ward 2", "Ward 1"} {
		o.Set(t, cart, "location", place)
		o.Settle(t)
		for id, want := range map[string]string{computer: place, card: place, spare: "Workshop"} {
			if got := o.Record(t, id).Text("location"); got != want {
				t.Errorf("a part is in %q, want %q", got, want)
			}
		}
	}
}
