package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/textextract"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/service/metrics"
)

// PersonalData is where a person stands in the records and files of this device.
type PersonalData struct {
	Names     []string        `json:"names" doc:"what was looked for"`
	Places    []PersonalPlace `json:"places" doc:"at most 2,000, first those that can be removed"`
	Total     int             `json:"total"`
	Unread    int             `json:"unread" doc:"files that could not be searched: pictures, scans, large ones, those with a password, and those that are not here"`
	MayRemove bool            `json:"mayRemove"`
}

// PersonalPlace is one of them.
type PersonalPlace struct {
	Record    api.LinkedView `json:"record"`
	Field     string         `json:"field"`
	Label     string         `json:"label"`
	Item      string         `json:"item,omitempty"`
	How       string         `json:"how" enum:"own,named,wrote,filed,linked,former,unread" doc:"filed: on their ticket; former: overwritten; unread: a file not searched"`
	Text      string         `json:"text"`
	Removable bool           `json:"removable"`
	Shared    bool           `json:"shared,omitempty" doc:"a file that records of others have too, and keep"`
	file      *attachment.File
	created   time.Time // of its record
}

type personalInput struct {
	api.Reader
	Person string   `query:"person" doc:"the id of their record, where they have one"`
	Also   []string `query:"also,explode" doc:"further spellings, former names, numbers"`
}

const placesShown = 2000

func (s routes) registerPrivacy(router huma.API) {
	api.Handle(router, http.MethodGet, "/personal-data", "personal-data", "Find a person in all records and files", api.WithReading(s.Server, api.Localized(personalData)))
	api.HandleDownload(router, "/personal-data/file", "personal-data-file", "The same as one page with the files, to be given out", "text/html", api.WithDocument(s.Server, givenOut))
	api.Handle(router, http.MethodPost, "/removals", "remove-places", "Remove texts and files for good, up to the first that is refused", api.WithReading(s.Server, removePlaces))
}

// seeking goes through all records for one person.
type seeking struct {
	*api.Reading
	reader   api.Localizer
	person   record.ID
	names    governance.Names
	found    PersonalData
	files    textextract.Reader
	searched map[record.Hash]searchedFile
	attached map[record.Hash]int           // how often each file is, in all records
	former   map[record.ID][]record.Change // changes that overwrote a text with the person
}

func seek(ctx context.Context, r *api.Reading, in *personalInput, reader api.Localizer) (s *seeking, err error) {
	person := &record.State{}
	if id := cmp.Or(in.Person, onlyOneCalled(r, in.Also)); id != "" {
		if person, err = r.Find(ctx, identity.Person, id); err != nil {
			return nil, err
		}
	}
	s = &seeking{Reading: r, reader: reader, person: person.ID, names: governance.NamesOf(person, in.Also...)}
	s.searched, s.attached = map[record.Hash]searchedFile{}, map[record.Hash]int{}
	if len(s.names.Written) == 0 && in.Person == "" {
		return nil, fault.New(fault.Invalid, "api.seek", "Choose a person, or write a name of at least three letters.")
	}
	s.found = PersonalData{Names: append([]string{}, s.names.Written...), Places: []PersonalPlace{}}
	defer s.files.Close()
	if err := s.lookBack(ctx); err != nil {
		return nil, err
	}
	s.lookInto(ctx, person)
	err = r.Store.EachView(ctx, func(state *record.State) error {
		if state.ID != person.ID {
			s.lookInto(ctx, state)
		}
		return nil
	})
	s.markSharedFiles()
	return s, err
}

// onlyOneCalled gives the id of the person whose whole name was typed, so that what points to their record is found too; "" for none or several.
func onlyOneCalled(r *api.Reading, names []string) string {
	var ids []record.ID
	for _, name := range names {
		ids = append(ids, r.Tables.For(identity.Person).Called(strings.TrimSpace(name))...)
	}
	if ids = slices.Compact(ids); len(ids) != 1 {
		return ""
	}
	return ids[0].String()
}

// markSharedFiles tells which files others have too, such as a logo or a form.
func (s *seeking) markSharedFiles() {
	for _, place := range s.found.Places {
		if place.file != nil {
			s.attached[place.file.Blob]--
		}
	}
	for i, place := range s.found.Places {
		if place.file != nil && s.attached[place.file.Blob] > 0 {
			s.found.Places[i].Shared = true
		}
	}
}

// lookBack finds the person in the histories, which go on showing what was corrected.
func (s *seeking) lookBack(ctx context.Context) error {
	s.former = map[record.ID][]record.Change{}
	return s.Store.EachOverwritten(ctx, func(id record.ID, change *record.Change) error {
		if s.names.In(change.From.AsText()) {
			s.former[id] = append(s.former[id], *change)
		}
		return nil
	})
}

// formerPlaces gives the fields of a record that had the person, and are not among its places for what they hold now.
func (s *seeking) formerPlaces(kind *record.Kind, state *record.State, present []PersonalPlace) (places []PersonalPlace) {
	for _, change := range s.former[state.ID] {
		field, known := kind.Field(change.Field)
		listed := func(place PersonalPlace) bool { return place.Field == change.Field }
		if !known || slices.ContainsFunc(present, listed) || slices.ContainsFunc(places, listed) {
			continue
		}
		if p := (governance.Passage{Field: &field, Value: change.From}); p.Text() != "" {
			places = append(places, PersonalPlace{
				Record: s.LinkedView(state.ID), Field: field.Name, Label: field.Label, How: "former", Text: p.Text(), Removable: offered(kind.Name, &p),
			})
		}
	}
	return places
}

func (s *seeking) lookInto(ctx context.Context, state *record.State) {
	kind, known := s.Kinds.Kind(state.Kind)
	if !known {
		return
	}
	var places []PersonalPlace
	for _, p := range governance.Passages(kind, state) {
		how, file := s.how(ctx, state, &p)
		if how != "" {
			if text := passageWords(s.Reading, kind, &p, s.reader); text != "" && text != record.Removed {
				places = append(places, PersonalPlace{
					Record: s.LinkedView(state.ID), Field: p.Field.Name, Label: p.Field.Label, Item: api.IDOrEmpty(p.Item),
					How: how, Text: text, Removable: offered(kind.Name, &p), file: file,
				})
			}
		}
	}
	places = append(places, s.formerPlaces(kind, state, places)...)
	if slices.ContainsFunc(places, func(p PersonalPlace) bool { return p.How != "unread" }) {
		for _, place := range places {
			place.created = state.Created.When().Time()
			s.found.Places = append(s.found.Places, place)
		}
	}
}

// searchedFile says whether a file names the person, and whether all of it could be read.
type searchedFile struct{ named, whole bool }

// search reads a file once, however often it is attached.
func (s *seeking) search(ctx context.Context, file attachment.File) searchedFile {
	searched, known := s.searched[file.Blob]
	if !known {
		content := contentOf(s.Reading, file, textextract.BytesMax)
		words, whole := s.files.Words(ctx, content)
		searched = searchedFile{named: s.names.In(words), whole: whole && content != nil}
		s.searched[file.Blob] = searched
	}
	return searched
}

// how tells in which way a passage has the person; "": in none.
func (s *seeking) how(ctx context.Context, state *record.State, p *governance.Passage) (how string, file *attachment.File) {
	named := s.names.In(p.Text())
	if p.Field.Name == attachment.Field {
		if attached, is := attachment.Read(p.Value); is {
			s.attached[attached.Blob]++
			searched := s.search(ctx, attached)
			named, file = named || searched.named, &attached
			if !searched.whole {
				how = "unread"
				s.found.Unread++
			}
		}
	}
	switch {
	case s.person == record.ID{} && named:
		return "named", file
	case s.person == record.ID{}:
		return how, file
	case state.ID == s.person:
		return "own", file
	case p.Field.Type == record.TypeRef && p.Value.AsRef() == s.person:
		return "linked", file
	case named:
		return "named", file
	case p.By == s.person && p.Written(state.Kind), p.Field.Name == trait.FieldDescription && state.Ref(trait.FieldCaller) == s.person:
		return "wrote", file
	case file != nil && state.Ref(trait.FieldCaller) == s.person:
		return "filed", file
	}
	return how, file
}

func personalData(ctx context.Context, r *api.Reading, in *personalInput, reader api.Localizer) (PersonalData, error) {
	s, err := seek(ctx, r, in, reader)
	if err != nil {
		return PersonalData{}, err
	}
	found := s.found
	slices.SortStableFunc(found.Places, func(a, b PersonalPlace) int { return int(metrics.Whether(b.Removable) - metrics.Whether(a.Removable)) })
	found.Total, found.Places = len(found.Places), found.Places[:min(len(found.Places), placesShown)]
	found.MayRemove, err = mayRemove(r)
	return found, err
}
