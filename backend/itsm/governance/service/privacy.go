package service

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/desk/merging"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/format/textextract"
	"holdfast/backend/itsm/access"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/ticket/correspondence"
	"holdfast/backend/site"
)

// PersonalData lists where a person appears in the records and files on this device.
type PersonalData struct {
	Names     []string            `json:"names" doc:"the names that were searched for"`
	Places    []PersonalDataMatch `json:"places" doc:"at most 2,000 matches, erasable ones first"`
	Total     int                 `json:"total"`
	Unread    int                 `json:"unread" doc:"the number of files that could not be searched: images, scans, large or password-protected files, and files that are not on this device"`
	MayRemove bool                `json:"mayRemove"`
	Coverage  i18n.Text           `json:"coverage" doc:"says which records were not searched"`
	Person    record.ID           `json:"-"`
}

// PersonalDataMatch is a field, entry or file in which a person appears.
type PersonalDataMatch struct {
	Record    site.RecordSummary `json:"record"`
	Field     string             `json:"field"`
	Label     string             `json:"label"`
	Item      string             `json:"item,omitempty"`
	How       string             `json:"how" enum:"own,named,wrote,filed,linked,former,unread,expired" doc:"filed: attached to their ticket; former: an overwritten value; unread: a file that could not be searched"`
	Text      string             `json:"text"`
	Removable bool               `json:"removable"`
	Kept      i18n.Text          `json:"kept,omitzero" doc:"why it cannot be erased"`
	Shared    bool               `json:"shared,omitempty" doc:"the file is also attached to other people's records, where it stays"`
	file      *attachment.File
	created   time.Time     // when its record was created
	id, team  record.ID     // its record, and the team to which that is restricted
	edit      record.EditID // see governance.PrivacyMatch.Edit
}

type PersonalInput struct {
	site.LocaleParams
	Person string   `query:"person" doc:"the id of their record, where they have one"`
	Also   []string `query:"also,explode" doc:"further spellings, former names, numbers"`
}

const maxMatchesShown = 2000

// PartialCoverage is stated whatever was found, because a desktop cannot know what it does not hold and a node must not tell.
var PartialCoverage = i18n.T(
	"governance.partialCoverage", "Records that are restricted to other teams, and sites that this device does not hold, are not included.",
)

// personalDataSearch searches all records for one person.
type personalDataSearch struct {
	*site.ReadContext
	localizer site.Localizer
	person    record.ID
	merged    []*record.State // the duplicates that were merged into the person
	names     governance.NameMatcher
	found     PersonalData
	files     textextract.Reader
	searched  map[record.Hash]searchedFile
	attached  map[record.Hash]int           // how often each file is attached, across all records
	former    map[record.ID][]record.Change // history entries that overwrote a text that named the person
}

// findSubject returns the person to search for, whose id is zero if they have no record, and their names. It fails with fault.Invalid if
// there is nothing to search for.
func findSubject(
	ctx context.Context, r *site.ReadContext, id string, also []string,
) (_ record.ID, names governance.NameMatcher, err error) {
	var person *record.State
	if id == "" {
		person, err = findPersonByName(ctx, r, also)
	} else {
		person, err = r.Find(ctx, identity.Person, id)
	}
	if err != nil {
		return record.ID{}, names, err
	}
	person = cmp.Or(merging.Survivor(r.Cache, person), person, &record.State{})
	for _, duplicate := range r.Cache.Duplicates(person) {
		also = slices.Concat(also, governance.NewNameMatcher(duplicate).Written)
	}
	if names = governance.NewNameMatcher(person, also...); len(names.Written) == 0 && id == "" {
		err = fault.New(
			fault.Invalid, "api.seek", i18n.T("governance.subjectRequired", "Choose a person or enter a name of at least three letters."),
		)
	}
	return person.ID, names, err
}

// SearchPersonalData searches all records, overwritten values and attached files on this device for a person, given by record, by names
// or both. It leaves out unfinished privacy requests, whose names the teams still need.
func SearchPersonalData(ctx context.Context, r *site.ReadContext, in *PersonalInput, localizer site.Localizer) (PersonalData, error) {
	person, names, err := findSubject(ctx, r, in.Person, in.Also)
	if err != nil {
		return PersonalData{}, err
	}
	s := personalDataSearch{ReadContext: r, localizer: localizer, person: person, names: names}
	return s.run(ctx, func(state *record.State) bool {
		return state.Kind != governance.KindPrivacyRequest || governance.ProgressOf(state).IsFinal
	})
}

// searchRestricted returns the matches of a privacy request in the records that are restricted to a team, or to any team if that is zero.
func searchRestricted(
	ctx context.Context, r *site.ReadContext, request *record.State, team record.ID, localizer site.Localizer,
) (PersonalData, error) {
	covers := func(state *record.State) bool {
		owner := state.RestrictedTo()
		return owner != record.ID{} && owner == cmp.Or(team, owner) && state.Ref(governance.FieldRequest) != request.ID
	}
	if request.Text(governance.FieldRequestType) == governance.ForRetention {
		return searchExpired(ctx, r, request, request.Created.At.Time(), covers)
	}
	names := governance.MatcherOfTerms(request.Text(governance.FieldTerms))
	s := personalDataSearch{ReadContext: r, localizer: localizer, person: request.Ref(governance.FieldSubject), names: names}
	return s.run(ctx, covers)
}

// run searches the records that covers accepts, beginning with the person's own.
func (s *personalDataSearch) run(ctx context.Context, covers func(*record.State) bool) (PersonalData, error) {
	s.searched, s.attached = map[record.Hash]searchedFile{}, map[record.Hash]int{}
	s.found = PersonalData{
		Names: append([]string{}, s.names.Written...), Places: []PersonalDataMatch{}, Coverage: PartialCoverage, Person: s.person,
	}
	defer s.files.Close()
	person := s.Cache.Get(s.person)
	if person != nil {
		s.merged = s.Cache.Duplicates(person)
	}
	if err := s.searchHistories(ctx); err != nil {
		return s.found, err
	}
	if person != nil && covers(person) {
		s.searchRecord(ctx, person)
	}
	err := s.Store.EachView(ctx, func(state *record.State) error {
		if state.ID != s.person && covers(state) {
			s.searchRecord(ctx, state)
		}
		return nil
	})
	s.markSharedFiles()
	return s.found, err
}

// isSubject reports whether a record is the person's own, or was merged into that.
func (s *personalDataSearch) isSubject(id record.ID) bool {
	return id == s.person || slices.ContainsFunc(s.merged, func(duplicate *record.State) bool { return duplicate.ID == id })
}

// findPersonByName returns the only person whose full name is in names, so that their record and the references to it are found too. It
// includes archived people, and counts a duplicate as the person who was kept. It returns nil for none or several.
func findPersonByName(ctx context.Context, r *site.ReadContext, names []string) (*record.State, error) {
	var named []record.ID
	err := r.Store.EachView(ctx, func(state *record.State) error {
		if state.Kind != identity.Person || desk.IsUndoneImport(state) || state.Shown(identity.FieldTitle).IsErased() {
			return nil
		}
		title := state.Text(identity.FieldTitle)
		if slices.ContainsFunc(names, func(name string) bool { return strings.EqualFold(strings.TrimSpace(name), title) }) {
			named = append(named, state.ID)
		}
		return nil
	})
	var only *record.State
	for _, id := range named {
		person := cmp.Or(merging.Survivor(r.Cache, r.Cache.Get(id)), r.Cache.Get(id))
		if person == nil || only != nil && only.ID != person.ID {
			return nil, err
		}
		only = person
	}
	return only, err
}

// markSharedFiles marks the matched files that are also attached elsewhere, such as a logo or a form. To find them, it subtracts the
// matches from the counts in s.attached.
func (s *personalDataSearch) markSharedFiles() {
	for _, match := range s.found.Places {
		if match.file != nil {
			s.attached[match.file.Blob]--
		}
	}
	for i, match := range s.found.Places {
		if match.file != nil && s.attached[match.file.Blob] > 0 {
			s.found.Places[i].Shared = true
		}
	}
}

// searchHistories fills s.former with the history rows whose overwritten value names the person or is on their own record, since histories
// still show those values. The values of edits that were not applied count like them.
func (s *personalDataSearch) searchHistories(ctx context.Context) error {
	s.former = map[record.ID][]record.Change{}
	consider := func(id record.ID, change *record.Change) error {
		if s.isSubject(id) || markdown.Matches(change.From.AsText(), s.names.Matches) {
			s.former[id] = append(s.former[id], *change)
		}
		return nil
	}
	proposed, err := s.Parked().ProposedValues(ctx)
	for id, values := range proposed {
		for _, value := range values {
			err = cmp.Or(err, consider(id, &record.Change{Field: value.Field, From: value.Value}))
		}
	}
	return cmp.Or(err, s.Store.EachOverwritten(ctx, consider))
}

// formerMatches returns the fields of a record that once named the person and are not among the present matches.
func (s *personalDataSearch) formerMatches(
	kind *record.Kind, state *record.State, present []PersonalDataMatch,
) (matches []PersonalDataMatch) {
	for _, change := range s.former[state.ID] {
		field, known := kind.Field(change.Field)
		listed := func(match PersonalDataMatch) bool { return match.Field == change.Field }
		if !known || field.Hidden || slices.ContainsFunc(present, listed) || slices.ContainsFunc(matches, listed) {
			continue
		}
		if p := (governance.Passage{Field: &field, Value: change.From}); p.Text() != "" {
			matches = append(matches, PersonalDataMatch{
				Record: s.RecordSummary(state.ID), Field: field.Name, Label: field.Label, How: "former", Text: p.Text(),
				Removable: isErasable(s.Desk, kind.Name, &p),
			})
		}
	}
	return matches
}

// searchRecord adds a record's current and former matches to s.found. Files that could not be searched are listed only if the record
// has another match.
func (s *personalDataSearch) searchRecord(ctx context.Context, state *record.State) {
	kind, known := s.Kinds.Kind(state.Kind)
	if !known {
		return
	}
	kind = erasure.KindForErasure(s.Desk, kind, state)
	var matches []PersonalDataMatch
	for _, p := range governance.Passages(kind, state) {
		how, file := s.matchType(ctx, state, &p)
		if how != "" {
			if text := passageText(s.ReadContext, kind, &p, s.localizer); text != "" && text != record.Removed {
				if p.Field.Type == record.TypeEntry && trait.CommentHeader(p.Value) != "" {
					text = markdown.PlainText(correspondence.TextConcerning(p.Value, func(line string) bool {
						return markdown.Matches(line, s.names.Matches)
					}))
				}
				matches = append(matches, PersonalDataMatch{
					Record: s.RecordSummary(state.ID), Field: p.Field.Name, Label: p.Field.Label, Item: site.IDOrEmpty(p.Item),
					How: how, Text: text, Removable: isErasable(s.Desk, kind.Name, &p), file: file,
				})
			}
		}
	}
	matches = append(matches, s.formerMatches(kind, state, matches)...)
	if slices.ContainsFunc(matches, func(p PersonalDataMatch) bool { return p.How != "unread" }) {
		for _, match := range matches {
			match.created, match.id, match.team = state.Created.When().Time(), state.ID, state.RestrictedTo()
			if !match.Removable {
				match.Kept = keptMessage(match.How)
			}
			if match.Item == "" && match.How != "former" {
				match.edit = state.Origin(match.Field).Edit
			}
			if state.Kind == connection.KindProgress && match.Field == connection.FieldPosition {
				match.Text = s.ownStrings(match.Text)
			}
			s.found.Places = append(s.found.Places, match)
		}
	}
}

// ownStrings returns the parts of an integration's stored JSON that name the person. The summary of a directory sync lists many other
// people, who must not appear in this person's export. A conflict joins its accounts with "↔".
func (s *personalDataSearch) ownStrings(stored string) string {
	parts := strings.FieldsFunc(stored, func(r rune) bool { return r == '"' || r == '↔' })
	return strings.Join(slices.Compact(slices.DeleteFunc(parts, func(part string) bool { return !s.names.Matches(part) })), ", ")
}

// searchedFile says whether a file names the person, and whether all of it could be read.
type searchedFile struct{ named, complete bool }

// searchFile reports whether an attachment mentions the person and whether all of it could be read. It caches the result by content.
func (s *personalDataSearch) searchFile(ctx context.Context, file attachment.File) searchedFile {
	searched, known := s.searched[file.Blob]
	if !known {
		content := readAttachment(s.ReadContext, file, textextract.BytesMax)
		words, whole := s.files.Words(ctx, content)
		searched = searchedFile{named: s.names.Matches(words), complete: whole && content != nil}
		s.searched[file.Blob] = searched
	}
	return searched
}

// matchType returns how a field value or list entry relates to the person: "own" on their own record, "linked", "named", "wrote",
// "filed" for a file on their ticket, "unread" for a file that could not be searched, or "". If it is an attachment, matchType searches
// the file, counts it in s and returns it.
func (s *personalDataSearch) matchType(
	ctx context.Context, state *record.State, p *governance.Passage,
) (how string, file *attachment.File) {
	named := p.Matches(s.names.Matches)
	if p.Field.Name == attachment.Field {
		if attached, is := attachment.Read(p.Value); is {
			s.attached[attached.Blob]++
			searched := s.searchFile(ctx, attached)
			named, file = named || searched.named, &attached
			if !searched.complete {
				how = "unread"
				s.found.Unread++
			}
		}
	}
	switch {
	case s.person == record.ID{} && named:
		return "named", file
	case s.person == record.ID{}, p.Field.Hidden && !named && p.Field.Type != record.TypeRef:
		return how, file
	case s.isSubject(state.ID),
		state.Kind == access.KindSignInMethod && p.Field.Name == trait.FieldTitle && s.isSubject(state.Ref(identity.FieldPerson)):
		return "own", file
	case p.Field.Type == record.TypeRef && s.isSubject(p.Value.AsRef()):
		return "linked", file
	case named:
		return "named", file
	case s.isSubject(p.By) && p.IsFreeText(state.Kind),
		p.Field.Name == trait.FieldDescription && s.isSubject(state.Ref(trait.FieldCaller)):
		return "wrote", file
	case file != nil && s.isSubject(state.Ref(trait.FieldCaller)):
		return "filed", file
	}
	return how, file
}

// GetPersonalData searches the records for a person's data and returns the first maxMatchesShown matches, erasable ones first, with
// their total and whether the user may erase them.
func GetPersonalData(ctx context.Context, r *site.ReadContext, in *PersonalInput, localizer site.Localizer) (PersonalData, error) {
	found, err := SearchPersonalData(ctx, r, in, localizer)
	if err == nil {
		found.MayRemove, err = canErase(r)
	}
	if found = found.Shortened(); found.MayRemove {
		withdrawRefused(r, found.Places)
	}
	return found, err
}

// Shortened counts the matches and keeps the first maxMatchesShown, erasable ones first. If not all of those fit, the person's own record
// gives way, because the rest is found by its names.
func (d PersonalData) Shortened() PersonalData {
	isLong := len(d.Places) > maxMatchesShown
	rank := func(match PersonalDataMatch) int {
		switch {
		case !match.Removable:
			return 2
		case isLong && match.How == "own":
			return 1
		}
		return 0
	}
	slices.SortStableFunc(d.Places, func(a, b PersonalDataMatch) int { return rank(a) - rank(b) })
	d.Total, d.Places = len(d.Places), d.Places[:min(len(d.Places), maxMatchesShown)]
	return d
}
