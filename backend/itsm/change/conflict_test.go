package change_test

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/change"
	"holdfast/backend/service/sla"
)

func id(n int) record.ID { return record.ID{15: byte(n)} }

func berlin(t *testing.T) *time.Location {
	t.Helper()
	zone, err := time.LoadLocation("Europe/Berlin")
	if err != nil {
		t.Fatal(err)
	}
	return zone
}

// planned returns a change to the given assets. Times have the form "2026-03-28 21:30" and are in Berlin time.
func planned(t *testing.T, number int, from, to string, assets ...int) change.Planned {
	t.Helper()
	at := func(text string) time.Time {
		when, err := time.ParseInLocation("2006-01-02 15:04", text, berlin(t))
		if err != nil {
			t.Fatal(err)
		}
		return when
	}
	p := change.Planned{ID: id(number), Start: at(from), End: at(to)}
	for _, asset := range assets {
		p.Assets = append(p.Assets, id(asset))
	}
	return p
}

// weekly returns a calendar that is open on one day of the week.
func weekly(t *testing.T, day time.Weekday, openHour, closeHour int) *sla.Calendar {
	t.Helper()
	rules := sla.Rules{Key: "window", Zone: berlin(t)}
	rules.Week[day] = []sla.Window{{Open: openHour * 3600, Close: closeHour * 3600}}
	calendar, err := sla.NewCalendar(rules)
	if err != nil {
		t.Fatal(err)
	}
	return calendar
}

// formatConflicts formats conflicts as "asset 1m".
func formatConflicts(conflicts []change.Conflict) string {
	all := make([]string, len(conflicts))
	for i, clash := range conflicts {
		all[i] = string(clash.Reason) + " " + strconv.Itoa(int(clash.Time.Minutes())) + "m"
	}
	return strings.Join(all, ", ")
}

const server, virtualMachine, printer = 101, 102, 103

// hosting relates the server and the virtual machine that runs on it.
func hosting(asset record.ID) []record.ID {
	switch asset {
	case id(server):
		return []record.ID{id(virtualMachine)}
	case id(virtualMachine):
		return []record.ID{id(server)}
	}
	return nil
}

func TestOverlappingChangesConflictOnRelatedAssets(t *testing.T) {
	morning := planned(t, 1, "2026-03-10 10:00", "2026-03-10 11:00", server)
	for _, c := range []struct {
		name  string
		other change.Planned
		want  string
	}{
		{"one after the other", planned(t, 2, "2026-03-10 11:00", "2026-03-10 12:00", server), ""},
		{"a minute too early", planned(t, 2, "2026-03-10 10:59", "2026-03-10 12:00", server), "asset 1m"},
		{"nothing in common", planned(t, 2, "2026-03-10 10:00", "2026-03-10 11:00", printer), ""},
		{"a host and its machine", planned(t, 2, "2026-03-10 10:00", "2026-03-10 11:00", virtualMachine), "related 60m"},
		{"without an end", change.Planned{ID: id(2), Start: morning.Start, Assets: morning.Assets}, ""},
	} {
		schedule := change.Schedule{Others: []change.Planned{morning, c.other}, RelatedAssets: hosting}
		if got := formatConflicts(schedule.Conflicts(&morning)); got != c.want {
			t.Errorf("%s: %q, want %q", c.name, got, c.want)
		}
		if got := formatConflicts(schedule.Conflicts(&c.other)); got != c.want {
			t.Errorf("%s, seen from the other one: %q, want %q", c.name, got, c.want)
		}
	}
	ana := id(50)
	other := planned(t, 2, "2026-03-10 10:30", "2026-03-10 12:00", printer)
	morning.Implementer, other.Implementer = ana, ana
	schedule := change.Schedule{Others: []change.Planned{other}}
	if got := formatConflicts(schedule.Conflicts(&morning)); got != "person 30m" {
		t.Errorf("one person for both: %q", got)
	}
}

func TestAChangeOutsideOfTheWindowOfItsAssets(t *testing.T) {
	saturday := change.Window{
		Label: "Servers", Times: weekly(t, time.Saturday, 22, 26), AssetFilter: func(asset record.ID) bool { return asset == id(server) },
	}
	schedule := change.Schedule{Windows: []change.Window{saturday}}
	early := planned(t, 1, "2026-03-14 21:30", "2026-03-14 23:00", server)
	if got := formatConflicts(schedule.Conflicts(&early)); got != "window 30m" {
		t.Errorf("half an hour before the window: %q", got)
	}
	elsewhere := planned(t, 1, "2026-03-14 21:30", "2026-03-14 23:00", printer)
	if got := formatConflicts(schedule.Conflicts(&elsewhere)); got != "" {
		t.Errorf("an asset without a window: %q", got)
	}
}

// A window follows the wall clock, so daylight saving time makes it shorter or longer.
func TestWindowsFollowDaylightSavingTime(t *testing.T) {
	sunday := change.Window{Label: "Night", Times: weekly(t, time.Sunday, 1, 4)}
	schedule := change.Schedule{Windows: []change.Window{sunday}}
	spring := planned(t, 1, "2026-03-29 01:00", "2026-03-29 04:30", server) // two and a half hours that night
	if got := formatConflicts(schedule.Conflicts(&spring)); got != "window 30m" {
		t.Errorf("when clocks go forward: %q", got)
	}
	autumn := planned(t, 1, "2026-10-25 01:00", "2026-10-25 02:30", server)
	autumn.End = autumn.Start.Add(150 * time.Minute)
	if got := formatConflicts(schedule.Conflicts(&autumn)); got != "" {
		t.Errorf("when clocks go back: %q", got)
	}
}

func TestOnlyEmergenciesOverrideABlackout(t *testing.T) {
	end := planned(t, 0, "2026-12-18 00:00", "2027-01-04 00:00")
	times := change.Spans{{From: end.Start, To: end.End}}
	schedule := change.Schedule{Windows: []change.Window{{Label: "Year end", Blackout: true, Times: times}}}
	for _, c := range []struct{ from, to, want string }{
		{"2026-12-17 22:00", "2026-12-18 00:00", ""},
		{"2026-12-30 10:00", "2026-12-30 11:00", "blackout 60m"},
		{"2027-01-04 00:00", "2027-01-04 01:00", ""},
	} {
		of := planned(t, 1, c.from, c.to, server)
		conflicts := schedule.Conflicts(&of)
		if got := formatConflicts(conflicts); got != c.want || len(conflicts) > 0 && conflicts[0].Overridable {
			t.Errorf("from %s: %q, want %q, which stops it", c.from, got, c.want)
		}
	}
	emergency := planned(t, 1, "2026-12-30 10:00", "2026-12-30 11:00")
	emergency.Emergency = true
	if conflicts := schedule.Conflicts(&emergency); len(conflicts) != 1 || !conflicts[0].Overridable {
		t.Errorf("an emergency cannot proceed with a justification: %+v", conflicts)
	}
}

func TestNextFreeSlotHasNoConflicts(t *testing.T) {
	of := planned(t, 1, "2026-03-14 21:30", "2026-03-14 23:00", server)
	schedule := change.Schedule{
		Others:        []change.Planned{planned(t, 2, "2026-03-14 22:00", "2026-03-14 23:10", virtualMachine)},
		Windows:       []change.Window{{Label: "Servers", Times: weekly(t, time.Saturday, 22, 26)}},
		RelatedAssets: hosting,
	}
	free, found := schedule.NextFreeSlot(&of, of.Start)
	if got := free.In(berlin(t)).Format("2006-01-02 15:04"); !found || got != "2026-03-14 23:15" {
		t.Errorf("free at %s", got)
	}
}

func TestAnyOfSeveralWindowsSuffices(t *testing.T) {
	schedule := change.Schedule{Windows: []change.Window{
		{Label: "Saturday", Times: weekly(t, time.Saturday, 22, 26)}, {Label: "Sunday", Times: weekly(t, time.Sunday, 1, 4)},
	}}
	for end, want := range map[string]string{"2026-03-14 23:30": "", "2026-03-15 04:00": "", "2026-03-15 04:20": "window 20m"} {
		of := planned(t, 1, "2026-03-14 23:00", end, server, printer)
		if got := formatConflicts(schedule.Conflicts(&of)); got != want {
			t.Errorf("until %s: %q, want %q", end, got, want)
		}
	}
}

func TestAllConflictsMatchesIndividualChecks(t *testing.T) {
	var schedule change.Schedule
	for n := range 200 {
		start := time.Unix(0, 0).Add(time.Duration(n*n%211) * time.Hour)
		end := start.Add(time.Duration(n%5) * time.Hour)
		schedule.Others = append(schedule.Others, change.Planned{
			ID: record.ID{1, byte(n)}, Start: start, End: end, Assets: []record.ID{{2, byte(n % 7)}},
		})
	}
	found := map[record.ID]int{}
	for current, conflicts := range schedule.AllConflicts(func(*change.Planned) bool { return true }) {
		found[current.ID] = len(conflicts)
	}
	for _, current := range schedule.Others {
		if want := len(schedule.Conflicts(&current)); found[current.ID] != want || len(found) == 0 {
			t.Errorf("%v has %d clashes, want %d", current, found[current.ID], want)
		}
	}
}
