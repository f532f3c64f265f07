//holdfast:serial

package moneytest

import (
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm"
	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/site"
)

// exempt lists the money fields that have no way in, with the reason.
var exempt = map[string]string{"contract.yearly_cost": "It is derived from the price."}

func newWorld(t *testing.T, base currency) *world {
	t.Helper()
	options := site.SiteOptions{Name: "Lyon", Code: "LYO", Person: "Ana", Zone: "UTC", Currency: base.code}
	app := apptest.New(t, apptest.WithSite(options), apptest.FrozenAt(time.Date(2026, 3, 10, 10, 0, 0, 0, time.UTC)))
	app.PublishFile(t, "fields/damage.yaml", "kinds: [problem]\nfields:\n  - {key: damage, label: Damage, type: money}\n")
	app.Settle(t)
	return &world{App: app, base: base, targets: map[string]string{}}
}

// eachField calls do with every money field of the registry and the configuration.
func (w *world) eachField(do func(kind *record.Kind, field string)) {
	for _, kind := range w.Desk().Kinds() {
		for _, field := range kind.Fields {
			if field.Type == record.TypeMoney && exempt[kind.Name+"."+field.Name] == "" {
				do(&kind, field.Name)
			}
		}
	}
}

// enter stores an amount for every field, currency and way in.
func (w *world) enter(t *testing.T, random *rand.Rand, currencies ...currency) {
	t.Helper()
	w.eachField(func(kind *record.Kind, field string) {
		for _, way := range slices.Sorted(maps.Keys(waysIn)) {
			first := len(w.entries)
			for _, c := range currencies {
				title := fmt.Sprintf("%s%04d", way, len(w.entries))
				w.entries = append(w.entries, &entry{
					kind: kind, field: field, title: title, hundredths: drawAmount(random, c), currency: c,
				})
			}
			waysIn[way](t, w, w.entries[first:])
		}
	})
	w.Settle(t)
	for _, e := range w.entries {
		found := w.Tables().For(e.kind.Name).FindByTitle(e.title)
		if len(found) != 1 {
			t.Fatalf("%s exists %d times", e, len(found))
		}
		e.id = found[0].String()
	}
}

// check compares every way out with the model, and ends the test if one differs.
func (w *world) check(t *testing.T, when string) {
	t.Helper()
	w.Settle(t)
	w.eachField(func(kind *record.Kind, field string) {
		outputs, total := w.lists(t, kind, field), int64(0)
		for _, e := range w.entries {
			if e.kind.Name != kind.Name || e.field != field {
				continue
			}
			total += e.in(w.base)
			fields := apptest.Get[site.RecordView](t, w.App, "/records/"+e.id).Fields
			shown := fields[slices.IndexFunc(fields, func(f site.FieldView) bool { return f.Name == field })]
			if shown.Value != float64(e.hundredths) || shown.Currency != e.code {
				t.Fatalf("%s, the page shows %s as %v %s, want %d %s", when, e, shown.Value, shown.Currency, e.hundredths, e.code)
			}
			for way, text := range outputs {
				if want := e.title + " " + e.plain() + " " + e.code; !strings.Contains(text, want) {
					t.Fatalf("%s, the %s with %s lacks %q:\n%s", when, way, e, want, text)
				}
			}
		}
		report := apptest.Get[reportingservice.Report](t, w.App, "/reports/sum?kind="+kind.Name+"&field="+field)
		if int64(math.Round(*report.Total*100)) != total || !strings.HasSuffix(report.Text, w.base.code) || len(report.Notes) > 0 {
			t.Fatalf("%s, %s.%s sums to %s %q, want %d %s", when, kind.Name, field, report.Text, report.Notes, total, w.base.code)
		}
	})
}

// lists returns the words of each output that lists a field with the titles. None of them is asked for the currency.
func (w *world) lists(t *testing.T, kind *record.Kind, field string) map[string]string {
	t.Helper()
	query := "kind=" + kind.Name + "&columns=" + kind.Title + "&columns=" + field
	outputs := map[string]string{"PDF": strings.Join(strings.Fields(w.PDFText(t, "/records/export?format=pdf&"+query, field)), " ")}
	for _, format := range []string{"csv", "xlsx"} {
		_, rows := w.ExportTable(t, query+"&format="+format)
		for _, row := range rows {
			amount, _ := strconv.ParseFloat(row[1], 64) // the headings and empty cells match no entry
			outputs[format] += fmt.Sprintf("%s %.2f %s\n", row[0], amount, row[len(row)-1])
		}
	}
	for _, row := range apptest.Get[site.RecordList](t, w.App, "/records?limit=200&kind="+kind.Name+"&fields="+field).Records {
		outputs["list"] += fmt.Sprintln(row.Title, row.Display[field], row.Currency)
	}
	return outputs
}

func TestAnAmountComesOutAsItWentIn(t *testing.T) {
	w, random := newWorld(t, euro), rand.New(rand.NewPCG(4, 71))
	for _, c := range currencies[1:] {
		w.Create(t, "exchange_rate", apptest.Fields{
			"currency": c.code, "unit_worth": fmt.Sprint(float64(c.euros) / 1000), "valid_from": "2026-01-01T00:00:00Z",
		})
	}
	w.enter(t, random, currencies...)
	w.check(t, "at first")

	w.PublishFile(t, "finance/books.yaml", "currency: USD\n")
	w.base = dollar
	w.enter(t, random, euro, dollar)
	w.check(t, "with a new base currency")

	var export strings.Builder
	if err := w.Imports().Export(t.Context(), &export, true); err != nil {
		t.Fatal(err)
	}
	other := newWorld(t, currencies[3])
	other.Import(t, export.String())
	other.entries = w.entries
	other.check(t, "in an empty site with another currency")
}

func TestEveryKindWithAmountsHasACurrency(t *testing.T) {
	for _, kind := range itsm.Kinds() {
		for _, field := range kind.Fields {
			if field.Type == record.TypeMoney && kind.CurrencyField() != record.FieldCurrency {
				t.Errorf("%s has the amount %s, so it needs record.CurrencyDefinition", kind.Name, field.Name)
			}
		}
	}
}
