// Package sample creates the starter pack of a new site and the sample organisation.
package sample

import (
	"cmp"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/goccy/go-yaml"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/ticket"
)

// sampleRecord is a record in a sample file: a new one, or an update of one from the starter pack. A value is a word, "@" and the key
// of another record, a list, or {en: …, de: …}.
type sampleRecord struct {
	Key    string // how other records refer to it
	Kind   string
	Site   string // a site code; the founder's site if empty
	Change string // the key of a record of the starter pack, instead of Key and Kind
	Ago    string // when it was created: "50m", or "3d 09:12" for that time three working days ago
	By     string
	Fields yaml.MapSlice
	Links  map[string][]string // meaning -> keys of records
	Then   []sampleStep
	// Unread are notes that arrive now, and so appear in the inbox, which leaves out what was imported.
	Unread []struct {
		By   string
		Note any
	}
}

// sampleStep is a later edit of a sample record.
type sampleStep struct {
	Ago, By        string
	Fields         yaml.MapSlice
	Notes, Replies any
	Rating         *ticket.Rating
}

// sampler turns sample records into edits whose times end today.
type sampler struct {
	*starter
	language string
	now      time.Time
	known    map[string]record.ID
}

// addSample adds the sample organisation in a language, as of now. The edits are imports, so that they can carry their own authors and
// times.
func (s *starter) addSample(language string, now time.Time) error {
	samples := s.sampler(language, now)
	records, err := readRecords("sample/*.yaml")
	if err == nil {
		err = samples.assignIDs(records)
	}
	if err != nil {
		return err
	}
	return samples.addRecords(records)
}

// sampler returns a sampler that knows the starter pack's records by key, and the actor as "me". A language without a starter pack
// means English.
func (s *starter) sampler(language string, now time.Time) *sampler {
	if !hasStarterPack(language) {
		language = "en"
	}
	samples := &sampler{starter: s, language: language, now: now, known: map[string]record.ID{"me": s.actor.Person}}
	for _, of := range []map[string]record.ID{s.teams, s.services, s.articles} {
		maps.Copy(samples.known, of)
	}
	return samples
}

// readRecords reads the records in all areas' sample files that match a pattern, in the order of the files' names.
func readRecords(pattern string) (records []sampleRecord, err error) {
	contents := map[string][]byte{}
	for _, module := range itsm.Areas() {
		if module.Sample == nil {
			continue
		}
		files, err := fs.Glob(module.Sample, pattern)
		if err != nil {
			return nil, err
		}
		for _, file := range files {
			if contents[file] != nil {
				return nil, fmt.Errorf("two areas have a sample file called %s", file)
			}
			if contents[file], err = fs.ReadFile(module.Sample, file); err != nil {
				return nil, err
			}
		}
	}
	for _, file := range slices.Sorted(maps.Keys(contents)) {
		var part []sampleRecord
		if err := yaml.UnmarshalWithOptions(contents[file], &part, yaml.Strict()); err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
		records = append(records, part...)
	}
	return records, nil
}

// assignIDs stores a new id in s.known for each record that has a key, so that records can refer to those that are created later.
func (s *sampler) assignIDs(records []sampleRecord) (err error) {
	for _, r := range records {
		if governance.IsSoAKind(r.Kind) { // its key is its title, from which every device derives the same id
			s.known[r.Key] = governance.SoARecordID(r.Kind, r.Key)
		} else if r.Key != "" {
			if s.known[r.Key], err = s.desk.NewID(); err != nil {
				return err
			}
		}
	}
	return nil
}

// addRecords adds a draft for each sample record. It stops at the first error, which names the record.
func (s *sampler) addRecords(records []sampleRecord) error {
	for i := range records {
		if err := s.addRecord(&records[i]); err != nil {
			return fmt.Errorf("the sample's %s: %w", cmp.Or(records[i].Key, records[i].Change), err)
		}
	}
	return nil
}

// addRecord adds the edit that creates or updates one record, with all its later steps.
func (s *sampler) addRecord(r *sampleRecord) error {
	id, err := s.lookupID(cmp.Or(r.Key, r.Change))
	if err != nil {
		return err
	}
	kindName := r.Kind
	if r.Change != "" {
		kindName = s.kinds[id]
	}
	kind, known := s.desk.Kinds().Kind(kindName)
	if !known {
		return fault.New(
			fault.Internal, "desk.sample",
			i18n.T("sample.unknownKind", "The sample data refers to the unknown record type {{.kind}}.", "kind", kindName),
		)
	}
	site := cmp.Or(r.Site, s.actor.Site)
	t := recordBuilder{sampler: s, kind: kind, id: id}
	if r.Key != "" {
		if err := t.setOrigin(cmp.Or(r.Ago, "40d 09:00"), cmp.Or(r.By, "me")); err != nil {
			return err
		}
		t.add(record.Mutation{Op: record.OpCreate, Kind: kind.Name})
		if _, sited := kind.Field(identity.FieldSite); sited {
			t.add(record.Mutation{Op: record.OpSet, Field: identity.FieldSite, Value: record.Text(site)})
		}
		if state := s.desk.InitialState(kind.Name); state != "" {
			if err := t.transitionTo(state); err != nil {
				return err
			}
		}
	} else {
		t.state = s.desk.InitialState(kind.Name)
	}
	if err := t.setFields(r.Fields); err != nil {
		return err
	}
	if err := t.addLinks(r.Links); err != nil {
		return err
	}
	for _, step := range r.Then {
		if err := t.addStep(&step); err != nil {
			return err
		}
	}
	space := record.Organisation
	if !kind.Shared {
		space = record.SiteSpace(site)
	}
	s.drafts = append(s.drafts, record.Draft{Space: space, Author: s.actor.Person, Action: desk.ActionImport, Mutations: t.mutations})
	for _, unread := range r.Unread {
		note := recordBuilder{sampler: s, kind: kind, id: id}
		author, err := s.lookupID(unread.By)
		if err := cmp.Or(err, note.appendText(trait.FieldNotes, fmt.Sprint(s.localise(unread.Note)))); err != nil {
			return err
		}
		s.drafts = append(s.drafts, record.Draft{Space: space, Author: author, Action: "note", Mutations: note.mutations})
	}
	return nil
}

// lookupID returns the id of the record that the sample files call key, with or without a leading "@". It fails for an unknown key.
func (s *sampler) lookupID(key string) (record.ID, error) {
	id, known := s.known[strings.TrimPrefix(key, "@")]
	if !known {
		return id, fault.New(
			fault.Internal, "desk.sample",
			i18n.T("sample.unknownRecord", "The sample data refers to the unknown record {{.key}}.", "key", key),
		)
	}
	return id, nil
}

// localise returns the text in the sample's language if the value has several, and otherwise the value itself.
func (s *sampler) localise(value any) any {
	if words, several := value.(map[string]any); several {
		if text, translated := words[s.language]; translated {
			return text
		}
		return words["en"]
	}
	return value
}

// parseAgo parses a time before s.now: a duration such as "90m", a number of working days back with a time of day such as "3d 09:12", or
// a negative number of calendar days such as "-400" (see parseDay).
func (s *sampler) parseAgo(ago string) (time.Time, error) {
	if strings.HasPrefix(ago, "-") {
		return s.parseDay(ago)
	}
	days, at, aDay := strings.Cut(ago, "d ")
	if !aDay {
		span, err := time.ParseDuration(ago)
		return s.now.Add(-span), err
	}
	count, err := strconv.Atoi(days)
	if err != nil {
		return time.Time{}, err
	}
	day := s.now
	for count > 0 {
		if day = day.AddDate(0, 0, -1); !isWeekend(day) {
			count--
		}
	}
	clockTime, err := time.Parse("15:04", at)
	return time.Date(day.Year(), day.Month(), day.Day(), clockTime.Hour(), clockTime.Minute(), 0, 0, s.now.Location()), err
}

// parseDay parses a number of days from today, optionally with a time: "-400", "3 12:30".
func (s *sampler) parseDay(word string) (time.Time, error) {
	away, at, timed := strings.Cut(word, " ")
	days, err := strconv.Atoi(away)
	var of time.Time
	if timed && err == nil {
		of, err = time.Parse("15:04", at)
	}
	year, month, day := s.now.Date()
	return time.Date(year, month, day+days, of.Hour(), of.Minute(), 0, 0, s.now.Location()), err
}

// recordBuilder collects the mutations of one sample record.
type recordBuilder struct {
	*sampler
	kind      *record.Kind
	id        record.ID
	by        record.ID
	on        clock.Stamp
	state     string
	mutations []record.Mutation
}

// setOrigin sets the time and author for the mutations that are added to the sample record next. ago is a time in the past, such as
// "3d 09:12", and by is the author's key in the sample files.
func (b *recordBuilder) setOrigin(ago, by string) error {
	when, err := b.parseAgo(ago)
	if err == nil {
		b.by, err = b.sampler.lookupID(by)
	}
	b.on = clock.At(when)
	return err
}

// add appends a mutation on the record, with the author and time from setOrigin.
func (b *recordBuilder) add(m record.Mutation) {
	m.Record, m.By, m.On = b.id, b.by, b.on
	b.mutations = append(b.mutations, m)
}

// setFields adds the mutations that set sample values, choosing the operation by each field's merge rule. A state field becomes a
// transition. It fails for an unknown field.
func (b *recordBuilder) setFields(fields yaml.MapSlice) error {
	for _, item := range fields {
		field, known := b.kind.Field(fmt.Sprint(item.Key))
		if !known {
			return fault.New(
				fault.Internal, "desk.sample",
				i18n.T(
					"sample.unknownField", "The record type “{{.kind}}” has no field {{.field}}.", "kind", i18n.Term(b.kind.Label), "field",
					fmt.Sprint(item.Key),
				),
			)
		}
		value := b.localise(item.Value)
		switch field.Rule {
		case record.RuleState:
			if err := b.transitionTo(fmt.Sprint(value)); err != nil {
				return err
			}
		case record.RuleSet:
			members, _ := value.([]any)
			for _, member := range members {
				if err := b.set(record.OpAdd, field, member); err != nil {
					return err
				}
			}
		case record.RuleCounter:
			count, err := strconv.ParseInt(fmt.Sprint(value), 10, 64)
			if err != nil {
				return err
			}
			b.add(record.Mutation{Op: record.OpCount, Field: field.Name, Delta: count})
		case record.RuleText:
			if err := b.set(record.OpText, field, value); err != nil {
				return err
			}
		default:
			if err := b.set(record.OpSet, field, value); err != nil {
				return err
			}
		}
	}
	return nil
}

// set parses a sample value by its field's type and adds a mutation with op for it.
func (b *recordBuilder) set(op record.Op, field record.Definition, raw any) error {
	value, err := b.parseValue(field, strings.TrimSpace(fmt.Sprint(raw)))
	if err != nil {
		return fmt.Errorf("%s: %w", field.Name, err)
	}
	b.add(record.Mutation{Op: op, Field: field.Name, Value: value})
	return nil
}

// stepTime is the value of a date field that stands for the time of the edit that sets it.
const stepTime = "then"

// parseValue parses a value by its field's type. A date is a number of days from today, such as -400 or "3 12:30", or a duration from now,
// such as -90m. An amount is written 1249.00.
func (b *recordBuilder) parseValue(field record.Definition, word string) (record.Value, error) {
	switch field.Type {
	case record.TypeRef:
		id, err := b.sampler.lookupID(word)
		return record.Ref(id), err
	case record.TypeInstant:
		if word == stepTime {
			return record.Instant(b.on), nil
		}
		if span, err := time.ParseDuration(word); err == nil && span != 0 {
			return record.Instant(clock.At(b.now.Add(span))), nil
		}
		at, err := b.parseDay(word)
		return record.Instant(clock.At(at)), err
	case record.TypeFlag:
		return record.Flag(word == "yes"), nil
	case record.TypeInteger:
		number, err := strconv.ParseInt(word, 10, 64)
		return record.Integer(number), err
	case record.TypeMoney:
		cents, err := strconv.ParseInt(strings.Replace(word, ".", "", 1), 10, 64)
		return record.Integer(cents), err
	}
	return record.Text(word), nil
}

// addLinks adds the record's links, given as keys of sample records by link type.
func (b *recordBuilder) addLinks(links map[string][]string) error {
	for _, as := range slices.Sorted(maps.Keys(links)) {
		for _, key := range links[as] {
			to, err := b.sampler.lookupID(key)
			if err != nil {
				return err
			}
			b.add(record.Mutation{Op: record.OpAdd, Field: record.FieldLinks, Value: record.Link{As: as, To: to}.Value()})
		}
	}
	return nil
}

// addStep adds the mutations for a later event in a sample record's history: its field values, rating, note and reply, attributed to the
// step's author and time.
func (b *recordBuilder) addStep(step *sampleStep) error {
	if err := b.setOrigin(step.Ago, step.By); err != nil {
		return err
	}
	if err := b.setFields(step.Fields); err != nil {
		return err
	}
	if step.Rating != nil {
		if err := b.appendEntry(ticket.FieldRatings, step.Rating.Value()); err != nil {
			return err
		}
	}
	for _, entry := range []struct {
		field string
		text  any
	}{{trait.FieldNotes, step.Notes}, {trait.FieldReplies, step.Replies}} {
		if entry.text == nil {
			continue
		}
		if err := b.appendText(entry.field, strings.TrimSpace(fmt.Sprint(b.localise(entry.text)))); err != nil {
			return err
		}
	}
	return nil
}

// transitionTo moves the record to a state. On entering a new phase it records that phase, and when the record was resolved or closed,
// so that its SLA timers are right.
func (b *recordBuilder) transitionTo(state string) error {
	field := b.kind.Fields[slices.IndexFunc(b.kind.Fields, func(f record.Definition) bool { return f.Rule == record.RuleState })].Name
	before, phase := b.desk.Phase(b.kind.Name, b.state), b.desk.Phase(b.kind.Name, state)
	b.add(record.Mutation{Op: record.OpTransition, Field: field, From: b.state, Value: record.Text(state)})
	first := b.state == ""
	if b.state = state; first || phase == before || !b.kind.Has(trait.HasWorkflow) {
		return nil
	}
	if err := b.appendText(trait.FieldPhases, phase); err != nil {
		return err
	}
	for _, end := range []struct {
		phase workflow.Phase
		field string
	}{{workflow.Resolved, trait.FieldResolvedAt}, {workflow.Closed, trait.FieldClosedAt}} {
		if phase == string(end.phase) {
			b.add(record.Mutation{Op: record.OpSet, Field: end.field, Value: record.Instant(b.on)})
		}
	}
	return nil
}

// appendText adds an entry with a text to a list.
func (b *recordBuilder) appendText(list, text string) error {
	return b.appendEntry(list, record.Named(map[string]record.Value{trait.ItemText: record.Text(text)}))
}

// appendEntry adds a mutation that appends an entry with a new id to a list field.
func (b *recordBuilder) appendEntry(list string, entry record.Value) error {
	item, err := b.desk.NewID()
	b.add(record.Mutation{Op: record.OpAppend, Field: list, Item: item, Value: entry})
	return err
}
