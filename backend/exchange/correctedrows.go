package exchange

import (
	"io"
	"maps"
	"slices"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/match"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/ticket"
)

// contentID returns the id that a row without a number or a unique value derives from its cells.
func (t *Table) contentID(cells []string) record.ID {
	return t.deriveID("row:"+t.defaultKind.Name, strings.Join(cells, "\x1f"))
}

// findCorrections finds the records of corrected rows that have no number. Such a row no longer derives its record's id, so t.corrections
// maps its contentID to that id, or to the zero id if it only resembles a record. Unchanged rows keep their records.
func (t *Table) findCorrections(from io.ReadSeeker) error {
	if isKnownByName(t.kind) || len(t.identifying) > 0 || t.snipe != nil || t.directory == nil {
		return nil
	}
	unclaimed := map[record.ID]bool{}
	for kind, ids := range t.directory.imported.unnumbered {
		if kind == t.kind.Name || ticket.IsTicket(kind) && ticket.IsTicket(t.kind.Name) {
			for _, id := range ids {
				unclaimed[id] = true
			}
		}
	}
	for _, id := range t.undoneWithNumber("") {
		if replacement, err := t.views.View(id); err != nil {
			return err
		} else if replacement == nil {
			unclaimed[id] = true
		}
	}
	before, rows := len(unclaimed), map[record.ID]match.Traits{}
	if before == 0 {
		return nil
	}
	err := t.eachDataRow(from, func(cells []string) error {
		if t.sourceNumber(cells) != "" {
			return nil
		}
		id := t.contentID(cells)
		state, err := t.viewReplaced(id)
		if state != nil {
			delete(unclaimed, id)
			delete(unclaimed, state.ID)
		} else if undone := t.directory.undone.latest(id); unclaimed[undone] {
			delete(unclaimed, undone)
		} else {
			rows[id] = t.traitsOfRow(cells)
		}
		return err
	})
	if err != nil || len(rows) == 0 {
		return err
	}
	records, err := t.traitsOfImported(unclaimed)
	t.corrections = match.Corrections(rows, records, len(unclaimed) < before)
	activeTitles := map[string]bool{}
	for id, traits := range records {
		if _, isUndone := t.directory.undone.byID[id]; !isUndone {
			activeTitles[traits.Title] = true
		}
	}
	maps.DeleteFunc(t.corrections, func(row, id record.ID) bool { return id == record.ID{} && !activeTitles[rows[row].Title] })
	return err
}

func (t *Table) traitsOfRow(cells []string) match.Traits {
	title, _ := t.titleOf(cells)
	traits := match.Traits{Title: normaliseName(title), Text: textTrait(t.toMarkdown(t.cellOf(cells, trait.FieldDescription)))}
	if at, isDated := t.parseDate(max(0, slices.Index(t.targets, vocabulary.CreatedAt)), t.creationCell(cells)); isDated {
		traits.Created, traits.HasTimeOfDay = minuteKey(at), !at.Equal(startOfDay(at))
	}
	person := t.requesterOf(cells)
	traits.Requester = person.cellText()
	if known, found := onlyMatch(t.matchPeople(mention{name: person.name, address: person.address}, t.matching)); found {
		traits.Requester = known.ID.String()
	}
	return traits
}

// traitsOfImported describes those of the records that a person has imported into this site. Emails and schedules derive ids too.
func (t *Table) traitsOfImported(ids map[record.ID]bool) (map[record.ID]match.Traits, error) {
	records := map[record.ID]match.Traits{}
	for id := range ids {
		state, err := t.views.View(id)
		if err != nil {
			return nil, err
		}
		if _, isUndone := t.directory.undone.byID[id]; isUndone {
			records[id] = t.traitsOfUndone(id)
		}
		if state == nil || !t.kind.Shared && state.Space.Site() != t.space.Site() || t.options.History == nil {
			continue
		}
		rows, err := t.options.History(id)
		if err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(rows, func(row record.Change) bool { return row.Edit == state.Created.Edit && row.Action == Action }) {
			continue
		}
		imported := map[string]record.Value{} // people may have edited the record since
		for _, row := range rows {
			if row.Action == Action {
				imported[row.Field] = row.To
			}
		}
		traits := match.Traits{
			Title: normaliseName(imported[t.kind.Title].AsText()), Text: textTrait(imported[trait.FieldDescription].AsText()),
			Created: createdTrait(state),
		}
		if requester := imported[trait.FieldCaller].AsRef(); requester != (record.ID{}) {
			traits.Requester = requester.String()
		}
		records[id] = traits
	}
	return records, nil
}

func textTrait(text string) string { return checksum([]byte(normaliseName(text))) }
