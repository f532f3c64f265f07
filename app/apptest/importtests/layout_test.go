package importtests_test

import (
	"archive/zip"
	"errors"
	"strings"
	"testing"
	"testing/fstest"

	"holdfast/app/apptest"
	"holdfast/backend/exchange/imports"
)

func TestAPageGetsTheTitleThatWasTypedInThePreview(t *testing.T) {
	p := apptest.New(t)
	id := p.PlanDocuments(t, "article", map[string]string{"vpn.md": "# Acme wiki\n\nRestart the client.\n"}).ID
	p.ReplanImport(t, id, imports.ImportCorrections{Answers: map[string]string{"title:vpn.md": " VPN\tguide "}})
	p.ReplanImport(t, id, imports.ImportCorrections{Answers: map[string]string{"namesakes": "keep"}})
	p.RunImport(t, id)
	list := p.Body(t, "/records?kind=article")
	apptest.AssertContains(t, list, `"title":"VPN guide"`)
	apptest.AssertOmits(t, list, `"title":"Acme wiki"`)
}

func TestTwoPagesWithOneTitleGetAWarningUntilOneIsRenamed(t *testing.T) {
	p := apptest.New(t)
	id := p.PlanDocuments(t, "article", map[string]string{"a.md": "# VPN\n\nConnect.\n", "b.md": "# VPN\n\nLeave.\n"}).ID
	apptest.AssertContains(t, p.Body(t, "/imports/"+id), "same title")
	p.ReplanImport(t, id, imports.ImportCorrections{Answers: map[string]string{"title:a.md": "Tunnel"}})
	apptest.AssertOmits(t, p.Body(t, "/imports/"+id), "same title")
}

func TestARememberedMappingFillsOnlyANewCustomField(t *testing.T) {
	p := apptest.New(t)
	const fields = "kinds: [incident]\nfields:\n  - {key: rack, label: Rack, type: text}\n"
	p.PublishFile(t, "fields/place.yaml", fields)
	p.ImportTable(
		t, "incident", "Number,Title,Rack,Shelf\nT1,Jam,R4,S2\n", imports.ImportCorrections{Columns: map[string]string{"Rack": ""}},
	)
	p.PublishFile(t, "fields/place.yaml", fields+"  - {key: shelf, label: Shelf, type: text}\n")
	importSettled(t, p, "incident", "Number,Title,Rack,Shelf\nT2,Hum,R5,S3\n")
	if state := activeTitled(t, p, "Hum"); state.Text("own_shelf") != "S3" || state.Text("own_rack") != "" {
		t.Errorf("the ticket is %+v", state)
	}
}

func TestARememberedMappingOutlivesACustomField(t *testing.T) {
	p := apptest.New(t)
	const fields = "kinds: [incident]\nfields:\n  - {key: rack, label: Rack, type: text}\n"
	p.PublishFile(t, "fields/place.yaml", fields+"  - {key: shelf, label: Shelf, type: text}\n")
	importSettled(t, p, "incident", "Number,Title,Rack,Shelf\nT1,Jam,R4,S2\n")
	p.PublishFile(t, "fields/place.yaml", fields)
	apptest.AssertContains(t, p.Body(t, "/imports/"+p.Import(t, "Number,Title,Rack,Shelf\nT1,Jam,R5,S2\n").ID), `"unused_column"`)
	if state := activeTitled(t, p, "Jam"); state.Text("own_rack") != "R5" {
		t.Errorf("the ticket is %+v", state)
	}
}

func TestATableIsTakenOutOfItsZIPFile(t *testing.T) {
	p := apptest.New(t)
	var packed strings.Builder
	archive := zip.NewWriter(&packed)
	files := fstest.MapFS{"out/printers.csv": {Data: []byte("Name,Serial number\nAda,X71\n")}, "__MACOSX/._printers.csv": {}}
	if err := errors.Join(archive.AddFS(files), archive.Close()); err != nil {
		t.Fatal(err)
	}
	p.RunImport(t, p.PlanFile(t, "Devices.ZIP", packed.String()).ID)
	if state := activeTitled(t, p, "Ada"); state.Text("serial") != "X71" {
		t.Errorf("the asset is %+v", state)
	}
}

func TestAnAdministratorsContractsAreProposedAsActive(t *testing.T) {
	p := apptest.New(t)
	const table = "Contract name,Supplier,Start date,End date\nLine,Netline,2020-01-01,2060-01-01\n"
	p.ImportTable(t, "contract", table, imports.ImportCorrections{})
	if state := activeTitled(t, p, "Line"); state.Text("status") != "active" {
		t.Errorf("the contract is %+v", state)
	}
}
