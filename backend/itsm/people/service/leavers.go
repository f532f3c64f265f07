package service

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/access"
	"holdfast/backend/itsm/asset"
)

// maxLeaverAge is how long after a deactivation a checklist is still created. A checklist that is configured later is not for everybody
// who ever left.
const maxLeaverAge = 7 * 24 * time.Hour

// LeaverChecklists returns the system edits that create an offboarding record from the template checklist for each person deactivated
// within maxLeaverAge who has none for that deactivation yet. People who were created as inactive get none. The record lists the assets,
// devices and tokens that the person still has. issued describes, by person, the credentials that they leave behind; only those give an
// archived person a checklist.
func LeaverChecklists(
	d *desk.Desk, checklist desk.Creation, issued map[record.ID]string, now time.Time,
) (drafts []record.Draft, err error) {
	records := d.CommittedRecords()
	leavers := records.Find(identity.Person, map[string][]string{identity.FieldActive: {query.No}})
	for id := range issued {
		if person := records.Get(id); person != nil && person.Archived {
			leavers = append(leavers, person)
		}
	}
	for _, person := range leavers {
		left, c := departureOf(person), checklist
		c.ID = LeaverChecklistID(person)
		if identity.IsActive(person) || left.Edit == person.Created.Edit || now.Sub(left.At.Time()) > maxLeaverAge ||
			records.Get(c.ID) != nil {
			continue
		}
		c.Action, c.Site, c.Fields = desk.ActionLeaver, records.SiteOf(person, c.Site), maps.Clone(c.Fields)
		c.Fields[trait.FieldTitle] = record.Text(
			strings.TrimSpace(c.Fields[trait.FieldTitle].AsText()) + " " + person.Text(identity.FieldTitle),
		)
		c.Fields[trait.FieldCallerName] = person.Shown(identity.FieldTitle)
		locale := d.LocaleFor(person) // the checklist has no reader yet, and colleagues are likely to share the language
		facts := describeLeaver(d, person, locale) + leaverAccess(records, person.ID, locale) + issued[person.ID]
		c.Fields[trait.FieldDescription] = record.Text(facts + c.Fields[trait.FieldDescription].AsText())
		draft, _, err := d.CreationDraft(desk.Actor{}, c)
		if err != nil {
			return nil, err
		}
		tasks, err := d.PlannedTasks(desk.Actor{}, c.ID, c)
		if err != nil {
			return nil, err
		}
		for _, assigned := range records.Referring(asset.Asset, asset.FieldUser, person.ID) {
			tasks = append(tasks, record.Mutation{
				Op: record.OpAdd, Record: c.ID, Field: record.FieldLinks, Value: record.Link{As: link.Affects, To: assigned.ID}.Value(),
			})
		}
		draft.Mutations = append(draft.Mutations, tasks...)
		drafts = append(drafts, draft)
	}
	return drafts, records.Err()
}

// departureOf returns the edit that deactivated a person, or else the one that archived them.
func departureOf(person *record.State) record.Origin {
	if active := person.Shown(identity.FieldActive); len(active) > 0 && !active.AsFlag() {
		return person.Origin(identity.FieldActive)
	}
	return person.Origin(record.FieldArchived)
}

// LeaverChecklistID returns the id of an inactive person's offboarding request.
func LeaverChecklistID(person *record.State) record.ID {
	return uuid.NewSHA1(person.ID, []byte("left "+departureOf(person).Edit.String()))
}

// describeLeaver returns a Markdown list of a person's name, login, mail address, department and manager.
func describeLeaver(d *desk.Desk, person *record.State, locale i18n.Locale) (lines string) {
	kind, _ := d.Kinds().Kind(identity.Person)
	for _, name := range []string{
		identity.FieldTitle, identity.FieldLogin, identity.FieldEmail, identity.FieldDepartment, identity.FieldSuperior,
	} {
		field, _ := kind.Field(name)
		if value := cmp.Or(d.NameOf(person.Ref(name)), person.Text(name)); value != "" {
			lines += "- " + locale.Term(field.Label) + ": " + markdown.Escape(value) + "\n"
		}
	}
	return lines + "\n"
}

// leaverAccess lists the enrolled devices and script tokens of a leaver, with what remains to be done about each.
func leaverAccess(s *desk.RecordCache, person record.ID, locale i18n.Locale) (lines string) {
	add := func(item i18n.Text) { lines += "- " + markdown.Escape(locale.Text(item)) + "\n" }
	for _, device := range s.Find(identity.Device, nil) {
		switch {
		case !slices.Contains(identity.PeopleOf(device), person) || device.Text(identity.FieldRevoked) != "":
		case device.Ref(identity.FieldPerson) != person:
			add(i18n.T(
				"people.leaverShared", "Shared computer: {{.name}} (they can no longer sign in; remove them from it)", "name",
				device.Text(identity.FieldTitle),
			))
		case len(identity.PeopleOf(device)) > 1 && device.Text(identity.FieldRole) != identity.RoleNode:
			add(i18n.T(
				"people.leaverSharedOwner", "Shared computer: {{.name}} (still syncs for its other people; revoke it if the leaver has it)",
				"name", device.Text(identity.FieldTitle),
			))
		case device.Text(identity.FieldRole) == identity.RoleNode:
			add(i18n.T(
				"people.leaverNode", "Sync node: {{.name}} (still serves the site and holds all its data; replace it)", "name",
				device.Text(identity.FieldTitle),
			))
		default:
			add(i18n.T(
				"people.leaverDevice", "Device: {{.name}} (no longer syncs; revoke it and erase its data)", "name",
				device.Text(identity.FieldTitle),
			))
		}
	}
	for _, token := range s.Find(access.KindToken, nil) {
		if token.Ref(access.FieldActsAs) == person {
			add(i18n.T(
				"people.leaverToken", "API token: {{.name}} (no longer works; archive it, or choose another person and renew it)", "name",
				token.Text(trait.FieldTitle),
			))
		}
	}
	if lines == "" {
		return ""
	}
	return locale.Text(i18n.T("people.leaverAccess", "Devices and tokens in Holdfast:")) + "\n\n" + lines + "\n"
}
