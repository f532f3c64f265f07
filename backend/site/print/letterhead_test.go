//holdfast:serial

package print

import (
	"fmt"
	"testing"
	"time"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/pdf"
	"holdfast/backend/site"
)

// brandedSite has a configured letterhead, and one site with an address.
type brandedSite struct {
	Records
	organisation string
	address      []string
}

func (b brandedSite) Brand(o *pdf.Options) { o.Organisation, o.Address = b.organisation, b.address }

func (brandedSite) SiteByCode(code string) (*record.State, error) {
	text := func(text string) record.Field { return record.Field{Values: []record.Held{{Value: record.Text(text)}}} }
	return &record.State{Fields: map[string]record.Field{identity.FieldTitle: text(code), identity.FieldAddress: text("1 Rue Haute")}}, nil
}

func TestTheSiteCompletesALetterhead(t *testing.T) {
	for want, configured := range map[string]brandedSite{
		"LYO [1 Rue Haute]":        {},
		"Clinic [1 Rue Haute]":     {organisation: "Clinic"},
		"LYO [PO box 1 Rue Haute]": {address: []string{"PO box"}},
		"Clinic [PO box]":          {organisation: "Clinic", address: []string{"PO box"}},
	} {
		printer := &Printer{Records: configured, Site: "LYO", Now: time.Now}
		letterhead, err := printer.Letterhead("Report", "", site.Localizer{Location: time.UTC})
		if got := fmt.Sprint(letterhead.Organisation, " ", letterhead.Address); err != nil || got != want {
			t.Errorf("the letterhead is %s, want %s: %v", got, want, err)
		}
	}
}
