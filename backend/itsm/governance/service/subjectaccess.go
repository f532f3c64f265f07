package service

import (
	"cmp"
	"context"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/audit"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/site"
)

// SearchTask returns the matches of a privacy task. Only the members of its team can read the task, and they need no other permission.
func SearchTask(ctx context.Context, r *site.ReadContext, id string, localizer site.Localizer) (found PersonalData, _ error) {
	task, err := r.Find(ctx, governance.KindPrivacyTask, id)
	if err != nil {
		return found, err
	}
	request, err := r.Find(ctx, governance.KindPrivacyRequest, task.Ref(governance.FieldRequest).String())
	if err != nil {
		return found, err
	}
	found, err = searchRestricted(ctx, r, request, task.RestrictedTo(), localizer)
	found.MayRemove, found.Coverage = AllowsErasure(request), TaskCoverage(r.Cache, task)
	return found, err
}

// AddProcessingActivities adds the parts of the record of processing activities that Article 15 of the GDPR requires.
func (b *DossierBuilder) AddProcessingActivities() {
	kind, _ := b.Kinds.Kind(governance.KindProcessing)
	for i, activity := range b.Cache.Find(governance.KindProcessing, nil) {
		if i == 0 {
			b.AddChapter(b.Localizer.Text(i18n.T("governance.processingPurposes", "Purposes of processing")))
		}
		sheet := audit.Sheet{Title: activity.Text(trait.FieldTitle)}
		for _, name := range []string{
			governance.FieldPurpose, governance.FieldSubjects, governance.FieldData, governance.FieldRecipients, governance.FieldKeptFor,
		} {
			field, _ := kind.Field(name)
			sheet.AddFact(b.Localizer.Term(field.Label), activity.Text(name))
		}
		b.Add(sheet)
	}
}

// AddMatches adds a section to a subject access export with the texts and files in which one record holds the person's data. The matches
// in all must belong to that record, and there must be at least one.
func (b *DossierBuilder) AddMatches(all []PersonalDataMatch) {
	sheet := audit.Sheet{Title: site.JoinNonEmpty(" ", all[0].Record.Number, all[0].Record.Title)}
	sheet.AddFact(b.Localizer.Text(i18n.T("governance.created", "Created")), b.Localizer.DateTime(all[0].created))
	for _, place := range all {
		switch label := b.Localizer.Term(place.Label); {
		case place.How == "former":
			sheet.AddFact(b.Localizer.Text(i18n.T("governance.formerValue", "{{.field}} (former value)", "field", label)), place.Text)
		case place.How == "unread":
			sheet.AddFact(
				b.Localizer.Text(i18n.T("governance.unsearchedFile", "File that could not be searched (not enclosed)")), place.Text,
			)
		case place.file != nil:
			sheet.Files = append(sheet.Files, b.enclose(*place.file))
		default:
			sheet.AddFact(label, place.Text)
		}
	}
	b.Add(sheet)
}

// SubjectAccessDossier lists the processing activities, and then the matches by record.
func SubjectAccessDossier(r *site.ReadContext, found PersonalData, localizer site.Localizer) *DossierBuilder {
	b := &DossierBuilder{ReadContext: r, Localizer: localizer}
	b.Title, b.Locale, b.Notes = localizer.Text(i18n.T("governance.personalData", "Personal data")), localizer.Locale,
		[]string{localizer.DateTime(r.AsOf), localizer.Text(found.Coverage)}
	b.AddProcessingActivities()
	b.AddChapter(cmp.Or(r.Desk.NameOf(found.Person), strings.Join(found.Names, ", ")))
	for rest := found.Places; len(rest) > 0; {
		count := 1
		for count < len(rest) && rest[count].Record.ID == rest[0].Record.ID {
			count++
		}
		b.AddMatches(rest[:count])
		rest = rest[count:]
	}
	return b
}
