package paging

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/people/rota"
)

var ana, ben, cem = record.ID{'A'}, record.ID{'B'}, record.ID{'C'}

// berlin parses a wall-clock time of 2026, in which summer time ends on 25 October.
func berlin(t *testing.T, text string) time.Time {
	t.Helper()
	zone, err := time.LoadLocation("Europe/Berlin")
	if err != nil {
		t.Fatal(err)
	}
	at, err := time.ParseInLocation("2006-01-02 15:04", "2026-"+text, zone)
	if err != nil {
		t.Fatal(err)
	}
	return at
}

// daily returns a schedule that is on call for some hours a day from 20:00, and escalates after 15 minutes.
func daily(t *testing.T, hours int, members ...record.ID) Schedule {
	settings := rota.Settings{Members: members, First: berlin(t, "10-19 20:00"), Days: 28, Hours: hours}
	return Schedule{Rota: &rota.Rota{Schedule: rota.Schedule{{Settings: settings}}, EscalationDelay: 15 * time.Minute}}
}

func editAt(sequence uint64, at time.Time) record.Origin {
	return record.Origin{Edit: record.EditID{Sequence: sequence}, At: clock.At(at)}
}

func newEscalation(created time.Time, schedules ...Schedule) *Escalation {
	incident := &record.State{ID: record.ID{1}, Created: editAt(1, created), Fields: map[string]record.Field{}}
	return &Escalation{Incident: incident, Start: incident.Created, Schedules: schedules}
}

// describe formats each page as its person's initial and wall-clock time, followed by when the next one may fall due.
func describe(e *Escalation, now time.Time) string {
	pages, next := e.Pages(now)
	var words []string
	for _, page := range pages {
		words = append(words, fmt.Sprintf("%c %s", page.Person[0], page.Due.In(now.Location()).Format("15:04")))
	}
	return strings.Join(append(words, "next "+next.In(now.Location()).Format("15:04")), ", ")
}

func TestPagesFollowTheSchedules(t *testing.T) {
	for name, c := range map[string]struct {
		schedules          []Schedule
		created, now, want string
	}{
		"each person in turn": {
			[]Schedule{daily(t, 24, ana, ben)}, "10-20 10:00", "10-20 10:30", "A 10:00, B 10:15, A 10:30, next 10:45",
		},
		"hourly after three rounds": {
			[]Schedule{daily(t, 24, ana)}, "10-20 10:00", "10-20 11:45", "A 10:00, A 10:15, A 10:30, A 11:30, next 12:30",
		},
		"nobody before the shift": {[]Schedule{daily(t, 12, ana)}, "10-20 10:00", "10-20 19:00", "next 20:00"},
		"a gap is skipped": {
			[]Schedule{daily(t, 12, ana, ben)}, "10-20 07:50", "10-20 20:05", "A 07:50, B 20:00, next 20:15",
		},
		"the general schedule fills a team's gap": {
			[]Schedule{daily(t, 12, ana), daily(t, 24, cem)}, "10-20 07:50", "10-20 08:10", "A 07:50, C 08:05, next 08:20",
		},
		"the hour that is repeated in autumn counts": {
			[]Schedule{daily(t, 24, ana)}, "10-25 01:00", "10-25 03:00", "A 01:00, A 01:15, A 01:30, A 02:30, A 02:30, next 03:30",
		},
		"a clock that is behind does not delay the first page": {
			[]Schedule{daily(t, 24, ana, ben)}, "10-20 10:00", "10-20 09:55", "A 10:00, next 10:15",
		},
	} {
		if got := describe(newEscalation(berlin(t, c.created), c.schedules...), berlin(t, c.now)); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestPagesKeepTheirOrderWhateverThatOfTheirNotes(t *testing.T) {
	e, now := newEscalation(berlin(t, "10-20 10:00"), daily(t, 24, ana, ben, cem)), berlin(t, "10-20 10:40")
	predicted, _ := e.Pages(now)
	var notes record.Field
	for _, page := range []Page{predicted[1], predicted[0]} {
		notes.Items = append(notes.Items, record.Item{Origin: editAt(2, now), ID: page.ID, Value: page.Note("Paged").Value})
	}
	e.Incident.Fields[trait.FieldNotes] = notes
	if got, want := describe(e, now), "A 10:00, B 10:15, C 10:30, next 10:45"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestPagesThatAreDueAtOnceKeepTheirOrder(t *testing.T) {
	due := berlin(t, "10-20 10:00")
	var notes record.Field
	for _, page := range []Page{{Person: cem, Number: 2, Due: due}, {Person: ana, Due: due}, {Person: ben, Number: 1, Due: due}} {
		notes.Items = append(notes.Items, record.Item{Origin: editAt(2, due), Value: page.Note("Paged").Value})
	}
	pages := RecordedSince(&record.State{Fields: map[string]record.Field{trait.FieldNotes: notes}}, due)
	if len(pages) != 3 || pages[0].Person != ana || pages[1].Person != ben || pages[2].Person != cem {
		t.Errorf("the pages are %+v", pages)
	}
}

func TestRecordingPagesLateChangesNeitherIDsNorTimes(t *testing.T) {
	e, now := newEscalation(berlin(t, "10-20 10:00"), daily(t, 24, ana, ben, cem)), berlin(t, "10-20 10:40")
	predicted, _ := e.Pages(now)
	if want := uuid.NewSHA1(e.Incident.ID, []byte("call 0")); predicted[0].ID != want {
		t.Errorf("the first page has the id %s, but earlier releases record %s", predicted[0].ID, want)
	}
	var notes record.Field
	for _, page := range predicted[:2] {
		notes.Items = append(notes.Items, record.Item{Origin: editAt(2, now), ID: page.ID, Value: page.Note("Paged").Value})
	}
	e.Incident.Fields[trait.FieldNotes] = notes
	pages, _ := e.Pages(now)
	if got, want := describe(e, now), "A 10:00, B 10:15, C 10:30, next 10:45"; got != want {
		t.Fatalf("got %q, want %q", got, want)
	}
	for i, page := range pages {
		if page.ID != predicted[i].ID || page.Recorded != (i < 2) {
			t.Errorf("page %d is %+v, and was predicted as %+v", i, page, predicted[i])
		}
	}
}

func TestUnassigningStartsANewEscalation(t *testing.T) {
	e := newEscalation(berlin(t, "10-20 10:00"), daily(t, 24, ana, ben))
	first, _ := e.Pages(berlin(t, "10-20 10:00"))
	acknowledgement := Entry{Event: Acknowledged, Person: ana}.Mutation(e.Incident.ID, record.ID{2})
	e.Incident.Fields[FieldLog] = record.Field{
		Items: []record.Item{{Origin: editAt(2, berlin(t, "10-20 10:05")), Value: acknowledgement.Value}},
	}
	if entry, found := FirstAcknowledgement(e.Incident, StartOf(e.Incident, false).At); !found || entry.Person != ana {
		t.Fatalf("the acknowledgement is %+v", entry)
	}
	unassigned := berlin(t, "10-20 12:00")
	e.Incident.Fields[trait.FieldAssignee] = record.Field{Values: []record.Held{{Origin: editAt(3, unassigned)}}}
	e.Start = StartOf(e.Incident, false)
	if _, found := FirstAcknowledgement(e.Incident, e.Start.At); found {
		t.Error("the earlier acknowledgement still counts")
	}
	if again, _ := e.Pages(unassigned); len(again) != 1 || again[0].Person != ana || again[0].ID == first[0].ID {
		t.Errorf("want one page for the person on call under a new id, got %+v", again)
	}
}
