package module_test

import (
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/exchange/imports"
)

func TestImportedLeaverGetsAChecklist(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	const list = "Kind,Name,E-mail,Active\nPerson,Carl,carl@n.example,"
	p.Import(t, list+"yes")
	id := p.PlanImport(t, list+"no").ID
	p.ReplanImport(t, id, imports.ImportCorrections{Answers: map[string]string{"inactive": "leave"}})
	p.RunImport(t, id)
	p.WaitForText(t, "/tickets", "Leaver: Carl")
}
