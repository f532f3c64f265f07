package httpapi

import (
	"cmp"
	"context"
	"io"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/audit"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/governance"
)

// exportSubjectAccess searches for a person's data and returns it as an HTML download that answers a subject access request: the purposes
// and retention periods, then every match, with the matched files enclosed.
func exportSubjectAccess(
	ctx context.Context, r *api.ReadContext, in *personalInput, localizer api.Localizer,
) (*huma.StreamResponse, error) {
	s, err := searchPersonalData(ctx, r, in, localizer)
	if err != nil {
		return nil, err
	}
	b := &dossierBuilder{ReadContext: r, localizer: localizer}
	b.Title, b.Locale, b.Notes = localizer.Text(i18n.T("governance.personalData", "Personal data")), localizer.Locale,
		[]string{localizer.DateTime(r.AsOf)}
	b.addProcessingActivities()
	b.AddChapter(cmp.Or(r.Desk.NameOf(s.person), strings.Join(s.found.Names, ", ")))
	for rest := s.found.Places; len(rest) > 0; {
		count := 1
		for count < len(rest) && rest[count].Record.ID == rest[0].Record.ID {
			count++
		}
		b.addMatches(rest[:count])
		rest = rest[count:]
	}
	return api.Download("text/html", "personal-data.html", func(_ context.Context, w io.Writer) error { return b.Write(w) }), nil
}

// addProcessingActivities adds the parts of the record of processing activities that Article 15 of the GDPR requires.
func (b *dossierBuilder) addProcessingActivities() {
	kind, _ := b.Kinds.Kind(governance.KindProcessing)
	for i, activity := range b.Cache.Find(governance.KindProcessing, nil) {
		if i == 0 {
			b.AddChapter(b.localizer.Text(i18n.T("governance.processingPurposes", "Purposes of processing")))
		}
		sheet := audit.Sheet{Title: activity.Text(trait.FieldTitle)}
		for _, name := range []string{
			governance.FieldPurpose, governance.FieldSubjects, governance.FieldData, governance.FieldRecipients, governance.FieldKeptFor,
		} {
			field, _ := kind.Field(name)
			sheet.AddFact(b.localizer.Term(field.Label), activity.Text(name))
		}
		b.Add(sheet)
	}
}

// addMatches adds a section to a subject access export with the texts and files in which one record holds the person's data. The matches
// in all must belong to that record, and there must be at least one.
func (b *dossierBuilder) addMatches(all []PersonalDataMatch) {
	sheet := audit.Sheet{Title: api.JoinNonEmpty(" ", all[0].Record.Number, all[0].Record.Title)}
	sheet.AddFact(b.localizer.Text(i18n.T("governance.created", "Created")), b.localizer.DateTime(all[0].created))
	for _, place := range all {
		switch label := b.localizer.Term(place.Label); {
		case place.How == "former":
			sheet.AddFact(b.localizer.Text(i18n.T("governance.formerValue", "{{.field}} (former value)", "field", label)), place.Text)
		case place.How == "unread":
			sheet.AddFact(
				b.localizer.Text(i18n.T("governance.unsearchedFile", "File that could not be searched (not enclosed)")), place.Text,
			)
		case place.file != nil:
			sheet.Files = append(sheet.Files, b.enclose(*place.file))
		default:
			sheet.AddFact(label, place.Text)
		}
	}
	b.Add(sheet)
}
