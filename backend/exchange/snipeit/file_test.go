package snipeit

import (
	"strings"
	"testing"
)

func TestFilesAreToldApartByTheirHeadings(t *testing.T) {
	for _, c := range []struct{ headings, kind string }{
		{"Name,Titel,E-Mail,Benutzername,Ort,Lizenzen,Login aktiviert", "person"},
		{",Standortname,Übergeordneter Standort,Benutzer,Währung,Adresse,Ort", "location"},
		{"Name,Model No.,Min QTY,Assets,Remaining,Category,EOL Rate,Fieldset", "asset_model"},
		{"Lizenz, Seriennummer, Lizenzen, Verbleibende Aktivierungen", "licence"},
		{"Item Name,Company,Serial number,Category,Quantity", "supply"},
		{"Asset,QTY,Notes,Date", "supply"},
		{"Name,Username,Email,Active", ""},
		{"Title,User,Date,Notes,Created By", ""},
		{"Name,Asset Tag,Model,Checked out to", ""},
		{"Name,Parent location,Address,Location manager", ""},
	} {
		got := ""
		if file := Detect(strings.Split(c.headings, ",")); file != nil {
			got = file.Kind
		}
		if got != c.kind {
			t.Errorf("%s gives %q, want %q", c.headings, got, c.kind)
		}
	}
}

func TestHoldersAreReadFromTheirLabels(t *testing.T) {
	for cell, want := range map[string]Holder{
		"Tom Baker (tbaker)": {Name: "Tom Baker", Login: "tbaker"}, "Room 4": {Name: "Room 4"},
		"nb-1 (old) (A-1) - Book (2024)": {Tag: "A-1"}, "(A-2) - Book": {Tag: "A-2"},
	} {
		if got := ParseHolder(cell); got != want {
			t.Errorf("%s gives %+v", cell, got)
		}
	}
}

func TestNumbersAreRecognisedAfterASpreadsheetSavedThem(t *testing.T) {
	for pair, want := range map[[2]string]bool{
		{"3.53307E+15", "3533069599460644"}: true, {"4,93012E+11", "+493012345678"}: true, {"217", "000217"}: true,
		{"3.53306E+15", "3533069599460644"}: false, {"000217", "217"}: false, {"", "0"}: false, {"A1", "0A1"}: false,
	} {
		if IsSpreadsheetCopy(pair[0], pair[1]) != want {
			t.Errorf("%q does not give %t", pair, want)
		}
	}
}

func FuzzCellsYieldOnlyTheirOwnText(f *testing.F) {
	for _, seed := range []string{"`=1", "'--", "36 months", "a (b) - c", "Tom (t)", "de-DE", "3.5E+15", "007"} {
		f.Add(seed)
	}
	file := &File{Headings: []string{"name", "warranty", "language", "groups"}}
	f.Fuzz(func(t *testing.T, cell string) {
		cells, holder := []string{cell, cell, cell, cell}, ParseHolder(cell)
		file.Clean(cells)
		if IsSpreadsheetCopy(cell, "3533069599460644") && !strings.Contains(cell, "E+") {
			t.Errorf("%q passes for a rounded number", cell)
		}
		for _, part := range append(cells, holder.Name, holder.Login, holder.Tag) {
			if !strings.Contains(cell, part) {
				t.Errorf("%q gives %q", cell, part)
			}
		}
	})
}
