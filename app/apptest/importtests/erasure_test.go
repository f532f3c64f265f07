package importtests_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/exchange/imports"
)

func TestTheResultOfAnImportDoesNotShowWhatWasErasedSince(t *testing.T) {
	p := apptest.New(t)
	done := importSettled(t, p, "incident", ticketsToUndo)
	shows := func() bool {
		job := apptest.Call[imports.Import](t, p, http.MethodGet, "/imports/"+done.ID, nil)
		raw, err := json.Marshal(job)
		if err != nil || job.Result.Create["incident"] != 3 {
			t.Fatalf("the result is %+v: %v", job.Result, err)
		}
		return strings.Contains(string(raw), "Printer jams")
	}
	if !shows() {
		t.Fatal("the result does not quote the title")
	}
	erasing := erasure.Request{Field: "title", Why: "Pasted"}
	if _, err := erasure.Erase(t.Context(), p.Desk(), p.Services().Actor, activeTitled(t, p, "Printer jams").ID, erasing); err != nil {
		t.Fatal(err)
	}
	if p.Settle(t); shows() {
		t.Error("the result still quotes the erased title")
	}
}

func TestAnErasedNameMatchesNothing(t *testing.T) {
	for name, file := range map[string][2]string{
		"staff list":      {"person", "Name,Department\nEva Lund,Sales\nFinn Roth,Sales\n"},
		"with addresses":  {"person", "Name,Email\nEva Lund,eva@n.example\nFinn Roth,finn@n.example\n"},
		"requester's row": {"incident", "Number,Title,Requester\nT1,Jam,Eva Lund\n"},
	} {
		t.Run(name, func(t *testing.T) {
			p := apptest.New(t)
			importSettled(t, p, file[0], file[1])
			erased := p.Record(t, p.Tables().For("person").FindByTitle("Eva Lund")[0].String())
			for _, field := range []string{"title", "email", "department"} {
				if erased.Text(field) != "" {
					apptest.Post[any](t, p, "/records/"+erased.ID.String()+"/remove", apptest.Fields{"field": field, "why": "Asked for"})
				}
			}
			p.Settle(t)
			people := p.Tables().For("person").Len()
			for range 2 {
				importSettled(t, p, file[0], strings.Replace(file[1], "T1,Jam", "T2,Hum", 1))
			}
			importSettled(t, p, "incident", "Number,Title,Requester\nT3,Exported,[removed]\n")
			found := p.Tables().For("person").FindByTitle("Eva Lund")
			if len(found) != 1 || found[0] == erased.ID || p.Tables().For("person").Len() != people+1 {
				t.Errorf("%d people have become %d, and the name finds %v", people, p.Tables().For("person").Len(), found)
			}
			if activeTitled(t, p, "Exported").Ref("caller") == erased.ID {
				t.Error("the placeholder matches the erased person")
			}
		})
	}
}
