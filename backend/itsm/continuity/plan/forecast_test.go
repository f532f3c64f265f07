package plan

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"
	"pgregory.net/rapid"

	"holdfast/backend/engine/record"
)

var outageStart = time.Date(2026, 3, 10, 8, 0, 0, 0, time.UTC)

func minute(n int) time.Time { return outageStart.Add(time.Duration(n) * time.Minute) }

// exampleEvent returns the event that the examples use. Step n has role n, which person n holds.
func exampleEvent() (*Event, map[record.ID]Role) {
	e, roles := &Event{Start: outageStart, Declared: outageStart, AcknowledgeTimeout: defaultAcknowledgeTimeout}, map[record.ID]Role{}
	after := []string{"", "1", "1", "2 3", "4", "5", "1"}
	for i, minutes := range []int{15, 60, 45, 90, 30, 20, 10} {
		id := record.ID{byte(i + 1)}
		roles[id] = Role{ID: id, Holder: id}
		e.Steps = append(e.Steps, Step{Key: strconv.Itoa(i + 1), Minutes: minutes, Role: id, After: strings.Fields(after[i])})
	}
	return e, roles
}

func (e *Event) addEntry(step int, what string, at int) *TimelineEntry {
	e.Timeline = append(e.Timeline, TimelineEntry{
		ID: uuid.New(), By: record.ID{byte(step)}, Step: strconv.Itoa(step), Action: what, At: minute(at),
	})
	return &e.Timeline[len(e.Timeline)-1]
}

func TestForecastWithoutProgress(t *testing.T) {
	e, roles := exampleEvent()
	f := e.Forecast(roles, outageStart)
	var path []string
	for _, p := range f.Steps {
		if p.Slack == 0 {
			path = append(path, p.Key)
		}
	}
	if f.RecoveryMinutes() != 215 || strings.Join(path, "-") != "1-2-4-5-6" || Minutes(f.Steps[2].Slack) != 15 {
		t.Errorf("%d minutes by %v, and 3 may slip %v", f.RecoveryMinutes(), path, f.Steps[2].Slack)
	}
	roles[record.ID{3}] = roles[record.ID{2}]
	if f = e.Forecast(roles, outageStart); f.RecoveryMinutes() != 260 || f.Steps[2].BlockedBy != &f.Steps[1] || f.Steps[1].Slack != 0 {
		t.Errorf("with one person for 2 and 3: %d minutes, %+v", f.RecoveryMinutes(), f.Steps[1:3])
	}
}

func TestDelayIsChargedToTheLateStepOnly(t *testing.T) {
	for _, c := range []struct {
		ends  []int
		total int
		late  map[string]int
	}{
		{[]int{15, 110, 60, 190, 220, 240, 25}, 240, map[string]int{"2": 35}},
		{[]int{15, 75, 100, 210, 240, 260, 25}, 260, map[string]int{"3": 40, "4": 20}},
	} {
		for _, now := range []int{c.ends[3], 1000} { // forecast as soon as step 4 is done, and in retrospect
			e, roles := exampleEvent()
			for i, end := range c.ends {
				if end <= now {
					e.addEntry(i+1, Done, end)
				}
			}
			f, late := e.Forecast(roles, minute(now)), map[string]int{}
			for _, p := range f.Steps {
				if p.Delay > 0 {
					late[p.Key] = Minutes(p.Delay)
				}
			}
			if f.RecoveryMinutes() != c.total || !maps.Equal(late, c.late) {
				t.Errorf("%v at %d: %d minutes, late %v", c.ends, now, f.RecoveryMinutes(), late)
			}
		}
	}
}

func TestUnstartedStepPassesToTheDeputy(t *testing.T) {
	e, roles := exampleEvent()
	holder, deputy := record.ID{1}, record.ID{9}
	roles[holder] = Role{Holder: holder, Deputy: deputy}
	e.Declared = minute(30) // nobody could have started earlier
	for now, want := range map[int]record.ID{44: holder, 45: deputy} {
		if f := e.Forecast(roles, minute(now)); f.Steps[0].Person != want || slices.Contains(f.IdlePeople(roles), want) ||
			f.RecoveryMinutes() != now+215 {
			t.Errorf("after %d minutes: %+v", now, f.Steps[0])
		}
	}
	e.addEntry(1, Begun, 46)
	if f := e.Forecast(roles, minute(50)); f.Steps[0].Person != holder || !slices.Contains(f.IdlePeople(roles), deputy) {
		t.Errorf("the holder came after all: %+v", f.Steps[0])
	}
}

func TestDecisionSelectsABranch(t *testing.T) {
	for answers, want := range map[string]int{"": 230, "network": 215, "storage": 200, "network storage": 215} {
		e, roles := exampleEvent()
		e.Steps[1].OnlyIf, e.Steps[2].OnlyIf = []Condition{{"1", "network"}}, []Condition{{"1", "storage"}}
		roles[record.ID{3}] = roles[record.ID{2}]
		for answer := range strings.FieldsSeq(answers) {
			e.addEntry(1, Done, 15).Answer = answer
		}
		if got := e.Forecast(roles, minute(15)).RecoveryMinutes(); got != want {
			t.Errorf("with %q: %d minutes, want %d", answers, got, want)
		}
	}
}

func TestSkippedStepPreservesDependencies(t *testing.T) {
	e, roles := exampleEvent()
	e.addEntry(4, Skipped, 0)
	if f := e.Forecast(roles, outageStart); f.Steps[4].Status != Waiting || f.RecoveryMinutes() != 125 {
		t.Errorf("5 is %s, all takes %d", f.Steps[4].Status, f.RecoveryMinutes())
	}
}

func TestReopeningUndoesOnlyWhatItsAuthorSaw(t *testing.T) {
	e, roles := exampleEvent()
	e.addEntry(1, Done, 5)
	if why := e.PrepareEntry(e.addEntry(1, Reopened, 9), minute(9)); !why.IsZero() ||
		e.Forecast(roles, minute(9)).Steps[0].Status != Ready {
		t.Fatalf("it is not open again: %q", why)
	}
	e.addEntry(1, Done, 7).By = record.ID{2}
	if p := e.Forecast(roles, minute(10)).Steps[0]; p.Status != Finished || !slices.Equal(p.By, []record.ID{{2}}) {
		t.Errorf("what another one did unseen is gone: %+v", p)
	}
}

func TestAnyPlanKeepsItsOrderAndGivesNobodyTwoStepsAtOnce(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		e, roles := exampleEvent()
		for i := range e.Steps {
			e.Steps[i].Minutes, e.Steps[i].Role = rapid.IntRange(0, 90).Draw(t, "minutes"), record.ID{rapid.ByteRange(1, 3).Draw(t, "role")}
			e.Steps[i].After = rapid.SliceOfN(rapid.StringMatching("[1-7]"), 0, 3).Draw(t, "after")
		}
		f := e.Forecast(roles, outageStart)
		for i, p := range f.Steps {
			for _, before := range f.Steps[:i] {
				early := p.Begin.Before(before.End)
				if early && (slices.Contains(p.After, before.Key) || p.Person == before.Person && before.Begin.Before(p.End)) {
					t.Fatalf("%s begins before %s has ended", p.Key, before.Key)
				}
			}
		}
	})
}

func TestRolesThatCallEachOtherStayInTheCallTree(t *testing.T) {
	var got []string
	for _, call := range CallTree([]Role{
		{ID: record.ID{1}, CalledBy: record.ID{2}}, {ID: record.ID{2}, CalledBy: record.ID{1}}, {ID: record.ID{3}},
	}) {
		got = append(got, fmt.Sprint(call.ID[0], call.Depth))
	}
	if want := []string{"3 0", "1 0", "2 1"}; !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
}

// The worst case: few people, and no step waits for another.
func BenchmarkForecast(b *testing.B) {
	for _, count := range []int{MaxSteps / 10, MaxSteps} {
		e, roles := exampleEvent()
		for i := len(e.Steps); i < count; i++ {
			e.Steps = append(e.Steps, Step{Key: strconv.Itoa(i + 1), Minutes: 5, Role: record.ID{byte(i%7 + 1)}})
		}
		b.Run(strconv.Itoa(count), func(b *testing.B) {
			for b.Loop() {
				e.Forecast(roles, outageStart)
			}
		})
	}
}
