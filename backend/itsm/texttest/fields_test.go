package texttest

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"holdfast/app/api"
	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/connection"
)

// exempt lists the kinds whose long texts cannot be entered into a new record, with the reason.
var exempt = map[string]string{
	"soa": isGenerated, "soa_entry": isGenerated, "privacy_task": isGenerated, "month_close": isGenerated,
	"mailbox": connects, "directory": connects, "entra_directory": connects, "google_directory": connects, "webhook": connects,
	"discovery_range": connects, "check": connects, "channel": connects, "api_import": connects, "sign_in_method": connects,
}

const (
	isGenerated = "Holdfast creates these records itself."
	connects    = "The record would make the site connect to another system."
)

func TestAnotherToolsTableIsLiteral(t *testing.T) {
	app, e := apptest.New(t), newEntry("a ServiceNow table", 0, samples)
	table := "Number,Short description,Description\nINC0000001," + e.word + `,"` + e.typed + `"`
	app.ImportTable(t, "incident", table, imports.ImportCorrections{})
	app.Settle(t)
	e.id = app.Tables().For("incident").FindByTitle(e.word)[0].String()
	e.check(t, recordOutputs(t, app, e))
}

func TestEveryLongTextComesOutAsItWentIn(t *testing.T) {
	app, random, targets := apptest.New(t), rand.New(rand.NewPCG(5, 72)), map[string]string{}
	entries := map[[2]string]*entry{}
	for _, kind := range app.Desk().Kinds() {
		texts := map[string]*entry{}
		for _, field := range kind.Fields {
			if field.Type == record.TypeMarkdown && field.Name != connection.FieldCertificate { // which is never rendered
				texts[field.Name] = newEntry(kind.Name+"."+field.Name, len(entries)+len(texts), drawLines(random))
			}
		}
		if len(texts) == 0 || exempt[kind.Name] != "" {
			continue
		}
		fields := app.RequiredFields(t, &kind, kind.Name, targets)
		for name, e := range texts {
			fields[name] = markdown.Escape(e.typed)
		}
		id := app.Create(t, kind.Name, fields)
		for name, e := range texts {
			e.id, entries[[2]string{kind.Name, name}] = id, e
		}
	}
	app.Settle(t)
	other := importedCopy(t, app)
	for key, e := range entries {
		field, query := key[1], "kind="+key[0]+"&columns="+key[1]+"&columns=kind"
		page := func(app *apptest.App) string {
			return visible(apptest.Get[api.RecordDetail](t, app, "/records/"+e.id).HTML[field])
		}
		table := func(options string) string {
			_, rows := app.ExportTable(t, query+options)
			return fmt.Sprint(rows)
		}
		e.check(t, map[string]string{
			"page": page(app), "CSV": table("&text=plain"), "XLSX": table("&text=plain&format=xlsx"),
			"list as PDF": app.PDFText(t, "/records/export?format=pdf&"+query, field),
		})
		if kind, _ := app.Desk().Kinds().Kind(key[0]); exchange.IsImportable(kind) { // the others, such as tokens, stay in their cluster
			e.check(t, map[string]string{"page after a full export": page(other)})
		}
		apptest.AssertContainsVerbatim(t, table(""), markdown.Escape(e.typed)) // scripts and imports read Markdown
	}
}
