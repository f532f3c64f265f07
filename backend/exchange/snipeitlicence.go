package exchange

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"math"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/snipeit"
	"holdfast/backend/itsm/contract/licence"
)

const (
	omitKeys    = "omit"
	costPerSeat = "seat"
	costInTotal = "total"
	// factKeyFingerprint is the source fact that tells licences of one name apart.
	factKeyFingerprint = "key_fingerprint"
)

// askAboutLicences asks what the cost refers to, and which team may read the product keys.
func (s *snipeImport) askAboutLicences() error {
	if slices.Contains(s.targets, licence.FieldPrice) {
		s.addQuestion("cost", cmp.Or(s.Mapping.Cost, costInTotal), QuestionChoice{Key: costInTotal}, QuestionChoice{Key: costPerSeat})
		s.reopenInvalidAnswer()
	}
	if column := s.file.KeyColumn(); column < 0 || len(s.Samples[column]) == 0 {
		return nil
	}
	teams, err := s.recordsOf(identity.Team)
	choices := []QuestionChoice{{Key: omitKeys}}
	for _, team := range teams {
		if title := team.Text(identity.FieldTitle); len(s.options.Directory.Match(identity.Team, title)) == 1 {
			choices = append(choices, QuestionChoice{Key: title})
		}
	}
	s.addQuestion("keys", cmp.Or(s.Mapping.Keys, omitKeys), choices...)
	s.reopenInvalidAnswer()
	return err
}

// reopenInvalidAnswer leaves the last question open if its answer is not among its choices.
func (s *snipeImport) reopenInvalidAnswer() {
	question := &s.Questions[len(s.Questions)-1]
	if !slices.ContainsFunc(question.Choices, func(choice QuestionChoice) bool { return choice.Key == question.Answer }) {
		question.Answer = ""
	}
}

// recordsOf returns the records of a kind that are neither archived nor hidden, sorted by title.
func (t *Table) recordsOf(kind string) (records []*record.State, err error) {
	err = t.options.Directory.each(func(state *record.State) error {
		if state.Kind == kind && !state.Archived && !state.IsPlaceholder() {
			records = append(records, state)
		}
		return nil
	})
	slices.SortFunc(records, func(a, b *record.State) int {
		return cmp.Or(strings.Compare(a.Text(trait.FieldTitle), b.Text(trait.FieldTitle)), slices.Compare(a.ID[:], b.ID[:]))
	})
	return records, err
}

// completeLicence adds what Holdfast needs to count a licence, the seats of its further rows, and its product key.
func (s *snipeImport) completeLicence(b *rowBuilder, e *snipeEntry) (problem i18n.Text, err error) {
	b.setDefault(licence.FieldProgram, record.Text(e.title), e.existing)
	if e.existing == nil {
		b.setDefault(licence.FieldMetric, record.Text(licence.PerPerson), nil)
	}
	seats, _ := parseInteger(s.cellOf(e.Cells, licence.FieldSeats))
	if at := b.indexOf(licence.FieldPrice); at >= 0 && s.Mapping.Cost == costPerSeat && seats > 0 {
		price := b.item.Mutations[at].Value.AsInteger()
		if max(price, -price) > math.MaxInt64/seats {
			return i18n.T("exchange.costTooLarge", "The cost of all seats is too large. Correct the cost or the number of seats."), nil
		}
		b.item.Mutations[at].Value = record.Integer(price * seats)
	}
	for _, cells := range e.seats {
		if problem, err := (&rowBuilder{table: s.Table, item: b.item, cells: cells}).addSnipeITReferences(); err != nil {
			return problem, err
		}
	}
	s.addProductKey(b, e)
	return i18n.Text{}, nil
}

// addProductKey stores a licence's key in a note if only the chosen team can read it, and otherwise warns. An existing licence must be
// restricted already, because an edit that restricts it still reaches every device of the site.
func (s *snipeImport) addProductKey(b *rowBuilder, e *snipeEntry) {
	fingerprint, column := s.keyFingerprint(e.Cells), s.file.KeyColumn()
	if fingerprint == "" {
		return
	}
	b.setDefault(trait.FieldSource, record.Named(map[string]record.Value{
		"system": record.Text(snipeit.Tool), factKeyFingerprint: record.Text(fingerprint),
	}), nil)
	team, chosen := onlyMatch(s.options.Directory.Match(identity.Team, s.Mapping.Keys))
	switch {
	case s.targets[column] != "": // the user chose a field
	case !chosen || s.Mapping.Keys == omitKeys || e.existing != nil && e.existing.Space.Team() != team.ID:
		s.warn(WarnProductKey, column, e.Cells[column])
	default:
		b.setDefault(record.FieldRestrictedTo, record.Ref(team.ID), e.existing)
		b.addNote(formatDetail(s.Headings[column], e.Cells[column]))
	}
}

// maskProductKey keeps the note with a row's product key out of the differences that the preview lists.
func (s *snipeImport) maskProductKey(item *Item, cells []string) {
	column := s.file.KeyColumn()
	for i, difference := range item.Differences {
		if column >= 0 && difference.There.AsText() == formatDetail(s.Headings[column], cells[column]) {
			item.Differences[i].There = record.Text(formatDetail(s.Headings[column], s.sampleOf(column, cells[column])))
		}
	}
}

// keyFingerprint returns a hash of a row's product key that is too short to recover the key from, or "" if the row has none.
func (s *snipeImport) keyFingerprint(cells []string) string {
	column := s.file.KeyColumn()
	if column < 0 || isBlank(cells[column]) {
		return ""
	}
	sum := sha256.Sum256([]byte(normaliseName(cells[column])))
	return hex.EncodeToString(sum[:4])
}

// storedKeyFingerprint returns the fingerprint of the key with which a licence was imported, or "".
func storedKeyFingerprint(state *record.State) string {
	return state.Shown(trait.FieldSource).AsNamed()[factKeyFingerprint].AsText()
}
