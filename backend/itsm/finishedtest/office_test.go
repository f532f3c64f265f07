//holdfast:serial

package finishedtest

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm"
	"holdfast/backend/service/bounds"
)

type object = apptest.Fields

var registry = itsm.Kinds()

// office is a site on 23 October 2026, with a seeded source of values.
type office struct {
	*apptest.App
	t       *testing.T
	random  *rand.Rand
	targets map[string]string // a record of each kind to which others must refer
	texts   int
}

func newOffice(t *testing.T, with ...apptest.Option) *office {
	with = append([]apptest.Option{apptest.WithSite(apptest.Office), apptest.FrozenAt(apptest.OfficeStart)}, with...)
	return &office{App: apptest.New(t, with...), t: t, random: rand.New(rand.NewPCG(1, 2)), targets: map[string]string{}}
}

func pick[T any](o *office, values ...T) T { return values[o.random.IntN(len(values))] }

// post reports whether a request was accepted. Only a failure of the server fails the test.
func (o *office) post(path string, body any) bool {
	response := o.Request(o.t, http.MethodPost, path, body)
	if response.Code >= http.StatusInternalServerError {
		o.t.Fatalf("%s: %d %s", path, response.Code, response.Body)
	}
	return response.Code == http.StatusOK
}

func (o *office) edit(id string, operations ...object) bool {
	return o.post("/records/"+id+"/changes", apptest.EditBody(operations...))
}

func set(field string, value any) object { return object{"op": "set", "field": field, "value": value} }

func transition(to string, with object) object {
	return object{"op": "transition", "to": to, "with": with}
}

func (o *office) all(kind string) []*record.State { return o.Desk().Records().Find(kind, nil) }

func (o *office) text() string {
	o.texts++
	return fmt.Sprint("Text ", o.texts)
}

// required returns the fields without which a record of a kind cannot be created.
func (o *office) required(kind *record.Kind) object {
	fields := o.RequiredFields(o.t, kind, o.text(), o.targets)
	if _, isDue := fields[trait.FieldDueOn]; isDue {
		fields[trait.FieldDueOn] = o.Clock.Day(30)
	}
	return fields
}

// editable returns the single-valued fields of a kind that people fill in.
func (o *office) editable(kind *record.Kind) []record.Definition {
	return slices.DeleteFunc(slices.Clone(kind.Fields), func(field record.Definition) bool {
		isSingle := field.Rule == record.RuleRegister || field.Rule == record.RuleText || field.Rule == record.RuleUnique
		return !isSingle || field.Hidden || field.Name == record.FieldRestrictedTo || o.Services().IsReadOnly(kind.Name, field)
	})
}

// value returns a random value for a field, or nil if there is none to choose.
func (o *office) value(kind string, field record.Definition) any {
	switch field.Type {
	case record.TypeText, record.TypeMarkdown:
		return o.text()
	case record.TypeFlag:
		return pick(o, true, false)
	case record.TypeInstant:
		return o.Clock.Day(1 + o.random.IntN(60))
	case record.TypeMoney:
		return 100 * (1 + o.random.IntN(500))
	case record.TypeInteger:
		lowest, _, _ := bounds.Range(&field)
		return lowest + 1 + o.random.Int64N(9)
	case record.TypeChoice:
		if choices := o.Services().Choices(kind, field.Name); len(choices) > 0 {
			return pick(o, choices...).Key
		}
	case record.TypeRef:
		if targets := o.all(field.Target); len(targets) > 0 {
			return pick(o, targets...).ID.String()
		}
	}
	return nil
}

// advance takes an offered transition to a status that is not among the avoided ones, and cancels only if nothing else is possible.
func (o *office) advance(id string, avoided ...string) bool {
	state := o.Record(o.t, id)
	offered, err := o.Desk().OfferedTransitions(state, trait.FieldStatus, o.Actor().Person)
	if err != nil {
		o.t.Fatal(err)
	}
	for _, mayCancel := range []bool{false, true} {
		for _, step := range offered {
			with := object{}
			for _, field := range step.Required {
				if len(state.Shown(field.Name)) == 0 || slices.Contains(step.Expired, field.Name) {
					with[field.Name] = cmp.Or(o.value(state.Kind, field), "")
				}
			}
			if (step.To == "cancelled") == mayCancel && !slices.Contains(avoided, step.To) && o.edit(id, transition(step.To, with)) {
				return true
			}
		}
	}
	return false
}
