package inbound

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// asPersonalEdits turns the system edits for a mail into edits of the person who adds its file, and checks their permissions. The result
// also creates the unknown people and attaches the original.
func (r *mailRouter) asPersonalEdits(drafts []record.Draft) ([]record.Draft, error) {
	author := r.addedBy
	people, missing, err := r.newPeopleOf(author)
	if err != nil {
		return nil, err
	}
	for i := range drafts {
		drafts[i].Author = author
		drafts[i].Mutations = withoutPeople(drafts[i].Mutations, missing)
	}
	first := &drafts[0]
	ticketID := first.Mutations[0].Record
	if first.Mutations[0].Op == record.OpCreate {
		first.Action = desk.ActionMailFile
		for i := range first.Mutations {
			if m := &first.Mutations[i]; m.Field != trait.FieldDescription {
				m.By = record.ID{}
			}
		}
		values := desk.ValuesSetBy(first.Mutations)[ticketID]
		if len(values[trait.FieldCaller])+len(values[trait.FieldCallerName]) == 0 {
			unknown := r.desk.Locale().Text(i18n.T("mailFile.unknownSender", "Unknown sender"))
			first.Mutations = append(first.Mutations, requesterName(ticketID, mail.Address{Name: cmp.Or(r.From.Name, unknown)}))
		}
	}
	if err := r.desk.CheckLocally(opAddMailFile, *first); err != nil {
		return nil, err
	}
	// The original is an edit of its own, so that it belongs to no message and the requester does not see it.
	if !r.Partial { // otherwise a message has it already
		original := ticketservice.Message{Files: []attachment.File{r.Original}}
		drafts = append(drafts, original.ApplyTo(record.Draft{Space: first.Space, Author: author, Action: desk.ActionMailFile}, ticketID))
	}
	if r.desk.IsAgent(author) {
		return append(people, drafts...), nil
	}
	// Somebody who may only create tickets can add nothing afterwards.
	for _, later := range drafts[1:] {
		drafts[0].Mutations = append(drafts[0].Mutations, later.Mutations...)
	}
	drafts[0].Blobs = attachment.Blobs(drafts[0].Mutations)
	return append(people, drafts[0]), r.desk.CheckLocally(opAddMailFile, drafts[0])
}

// newPeopleOf returns the author's edits that create the unknown people of the mail, and those whom the author may not create. They count
// as imported, which lets whoever may import tickets add people without a role.
func (r *mailRouter) newPeopleOf(author record.ID) (drafts []record.Draft, missing map[record.ID]mail.Address, err error) {
	missing = map[record.ID]mail.Address{}
	for _, draft := range r.personEdits {
		id := draft.Mutations[0].Record
		if draft.Mutations[0].Op != record.OpCreate {
			continue // an old mail says nothing about whether an address works today
		}
		draft.Author, draft.Action = author, "create"
		if err = r.desk.CheckLocally(opAddMailFile, draft); fault.Is(err, fault.Forbidden) {
			draft.Action = desk.ActionImport
			err = r.desk.CheckLocally(opAddMailFile, draft)
		}
		switch values := desk.ValuesSetBy(draft.Mutations)[id]; {
		case err == nil:
			drafts = append(drafts, draft)
		case fault.Is(err, fault.Forbidden):
			missing[id] = mail.Address{Name: values[identity.FieldTitle].AsText(), Email: values[identity.FieldEmail].AsText()}
		default:
			return nil, nil, err
		}
	}
	return drafts, missing, nil
}

// withoutPeople removes the references to people who have no record. A requester's name and address remain as text.
func withoutPeople(mutations []record.Mutation, missing map[record.ID]mail.Address) (kept []record.Mutation) {
	for _, m := range mutations {
		if _, isMissing := missing[m.By]; isMissing {
			m.By = record.ID{}
		}
		if who, isMissing := missing[m.Value.AsRef()]; !isMissing {
			kept = append(kept, m)
		} else if m.Field == trait.FieldCaller {
			kept = append(kept, requesterName(m.Record, who))
		}
	}
	return kept
}

// requesterName returns the mutation that names a requester who has no record.
func requesterName(ticketID record.ID, who mail.Address) record.Mutation {
	name := cmp.Or(who.Name, who.Email)
	if who.Email != "" && name != who.Email {
		name += " <" + who.Email + ">"
	}
	return record.Mutation{Op: record.OpSet, Record: ticketID, Field: trait.FieldCallerName, Value: record.Text(name)}
}

// repeatsMail reports whether an edit adds a mail, or a person from it, that another device or a mailbox has added in the meantime.
func repeatsMail(_ *desk.Desk, r record.Reader, e *record.Edit) (bool, error) {
	if len(e.Mutations) == 0 {
		return false, nil
	}
	first := &e.Mutations[0]
	switch {
	case first.Kind == identity.Person && e.Author != record.ID{}:
		email := desk.ValuesSetBy(e.Mutations)[first.Record][identity.FieldEmail].AsText()
		if first.Record != identity.IDByAddress(email) || len(e.Mutations) > personMutationsMax {
			return false, nil
		}
		person, err := r.Committed(first.Record)
		return person != nil && strings.EqualFold(person.Text(identity.FieldEmail), email), err
	case e.Action != desk.ActionMailFile && e.Action != desk.ActionMail:
		return false, nil
	}
	// A mailbox's edit starts with the mail's own record.
	if at := slices.IndexFunc(e.Mutations, func(m record.Mutation) bool { return m.Kind == ticket.Incident }); at >= 0 {
		first = &e.Mutations[at]
	}
	state, err := r.Committed(first.Record)
	if state == nil || e.Author == (record.ID{}) && first.Kind != ticket.Incident || state.Space.Site() != e.Space.Site() {
		return false, err
	}
	if e.Author != (record.ID{}) && first.Op == record.OpCreate && opensOtherMail(state, e.Mutations) {
		return false, nil // guardReusedID refuses it.
	}
	return first.Op == record.OpCreate || desk.HasAllEntries(state, e.Mutations[:1]), nil
}

// personMutationsMax is the size of the edit that creates a person from an address: the creation, the name, the address and "active".
const personMutationsMax = 4
