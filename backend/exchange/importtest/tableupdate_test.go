package importtest

import (
	"strings"
	"testing"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange"
	"holdfast/backend/itsm/ticket"
)

// fakeSite applies the edits of imports and people to records in memory.
type fakeSite struct {
	*tableFixture
	edits map[record.ID][]*record.Edit
	now   clock.Stamp
}

func newFakeSite(t *testing.T) *fakeSite {
	l := &fakeSite{tableFixture: newTableFixture(t, nil), edits: map[record.ID][]*record.Edit{}, now: clock.At(at(t, "2026-12-01 08:00"))}
	l.around.Views = l
	return l
}

func (s *fakeSite) View(id record.ID) (*record.State, error) {
	if len(s.edits[id]) == 0 {
		return nil, nil
	}
	return record.Fold(id, nil, s.edits[id]), nil
}

func (s *fakeSite) edit(mutations ...record.Mutation) {
	s.now += clock.Stamp(1 << 30)
	edit := &record.Edit{
		Header: record.Header{
			ID: record.EditID{Incarnation: record.Incarnation{Number: 1}, Sequence: uint64(s.now)}, Time: s.now, Space: space,
		},
	}
	edit.Mutations = mutations
	id := mutations[0].Record
	s.edits[id] = append(s.edits[id], edit)
}

// importTable imports a table and returns its items.
func (s *fakeSite) importTable(t *testing.T, table string) []exchange.Item {
	t.Helper()
	items, layout := s.read(t, table, exchange.TableMapping{})
	if len(openQuestions(layout)) > 0 {
		t.Fatalf("it asks %+v", layout.Questions)
	}
	for _, item := range items {
		if item.Skip.IsZero() {
			s.edit(item.Mutations...)
		}
	}
	return items
}

func (s *fakeSite) shown(t *testing.T, id record.ID, field string) string {
	t.Helper()
	state, err := s.View(id)
	if err != nil {
		t.Fatal(err)
	}
	if len(state.Fields[field].Values) > 1 {
		t.Errorf("%s has %d values that wait for a decision", field, len(state.Fields[field].Values))
	}
	return state.Shown(field).AsText()
}

const (
	listHeadings = "Ticket ID,Subject,Status,Agent,Group,Tags,Created time,Last update time,Resolved time,Location,Agent interactions\n"
	listBefore   = listHeadings + `7,VPN drops,Open,Ben Low,Network,vpn,2026-05-01 09:00,2026-05-01 09:00,,Lyon,` + "\n" +
		`8,Mouse,Open,Ben Low,Network,,2026-05-01 10:00,2026-05-01 10:00,,Lyon,` + "\n"
)

func TestReimportAppliesChangedValues(t *testing.T) {
	l := newFakeSite(t)
	first := l.importTable(t, listBefore)
	vpn := first[2]
	if vpn.Title != "VPN drops" || !vpn.IsNew {
		t.Fatalf("the third item is %+v", vpn)
	}
	for _, item := range l.importTable(t, listBefore) {
		if item.Skip.IsZero() {
			t.Errorf("the same list changes %s: %+v", item.Title, item.Mutations)
		}
	}
	later := strings.Replace(listBefore, "7,VPN drops,Open,Ben Low,Network,vpn,2026-05-01 09:00,2026-05-01 09:00,,Lyon,",
		"7,VPN drops every hour,Resolved,No Agent,Network,vpn;home,2026-05-01 09:00,2026-05-03 12:00,2026-05-03 12:00,Lyon,", 1)
	var changed []string
	for _, item := range l.importTable(t, later) {
		if item.Skip.IsZero() {
			changed = append(changed, item.Title)
		}
	}
	if strings.Join(changed, "|") != "VPN drops every hour" {
		t.Errorf("the next list changes %q", changed)
	}
	state, _ := l.View(vpn.Record)
	if got := l.shown(t, vpn.Record, trait.FieldTitle) + "/" + l.shown(
		t, vpn.Record, trait.FieldStatus,
	); got != "VPN drops every hour/resolved" {
		t.Errorf("the ticket is %s now", got)
	}
	if len(state.Shown(trait.FieldAssignee)) > 0 || len(state.Fields[trait.FieldTags].Elements) != 2 ||
		!state.Shown(trait.FieldResolvedAt).AsInstant().Time().Equal(at(t, "2026-05-03 12:00")) {
		t.Errorf(
			"assignee %v, tags %v, resolved at %v",
			state.Shown(trait.FieldAssignee),
			state.Fields[trait.FieldTags].Elements,
			state.Shown(trait.FieldResolvedAt).AsInstant().Time(),
		)
	}
	if phases := state.Fields[trait.FieldPhases].Items; len(phases) != 1 || !phases[0].When().Time().Equal(at(t, "2026-05-03 12:00")) {
		t.Errorf("its phases are %v", phases)
	}
	again := strings.NewReplacer(
		"VPN drops every hour", "VPN is back", "Resolved,No Agent", "Open,Ben Low", "05-03 12:00,2026-05-03 12:00", "05-04 07:00,",
	).
		Replace(later)
	l.importTable(t, again)
	if got := l.shown(t, vpn.Record, trait.FieldTitle) + "/" + l.shown(t, vpn.Record, trait.FieldStatus); got != "VPN is back/new" {
		t.Errorf("after the third list the ticket is %s", got)
	}
	if state, _ := l.View(vpn.Record); len(state.Shown(trait.FieldResolvedAt)) > 0 || len(state.Fields[trait.FieldPhases].Items) != 2 {
		t.Errorf(
			"a reopened ticket is resolved at %v, with phases %v", state.Shown(trait.FieldResolvedAt),
			state.Fields[trait.FieldPhases].Items,
		)
	}
}

// Another site's export has a column for the legacy number beside the number that becomes the legacy number here.
func TestReimportKeepsTheLegacyNumber(t *testing.T) {
	for _, c := range []struct{ name, legacyCell, numberHere string }{
		{"empty column", "", "INC-LON-00001"},
		{"filled column", "INC0000017", "INC-LON-00001"},
		{"empty column and the same number here", "", "INC-BER-00006"},
		{"filled column and the same number here", "INC0000017", "INC-BER-00006"},
	} {
		t.Run(c.name, func(t *testing.T) {
			l := newFakeSite(t)
			list := "Number,Title,Number in the former tool,Created\nINC-BER-00006,Mouse," + c.legacyCell + ",2026-04-01 08:00\n"
			id := l.importTable(t, list)[0].Record
			l.edit(record.Mutation{Op: record.OpSet, Record: id, Field: record.FieldNumber, Value: record.Text(c.numberHere)})
			if again := l.importTable(t, list)[0]; again.Skip.IsZero() || len(again.Kept) > 0 {
				t.Errorf("the same list changes %v, and keeps %v", again.Mutations, again.Kept)
			}
			if got := l.shown(t, id, trait.FieldSourceNumber); got != "INC-BER-00006" {
				t.Errorf("the legacy number is %q", got)
			}
		})
	}
}

func TestReimportKeepsLocalEdits(t *testing.T) {
	l := newFakeSite(t)
	vpn := l.importTable(t, listBefore)[2].Record
	state, _ := l.View(vpn)
	l.edit(
		record.Mutation{
			Op: record.OpSet, Record: vpn, Field: trait.FieldTitle, Value: record.Text("VPN of Ana"), Seen: state.SeenIn(trait.FieldTitle),
		},
		record.Mutation{
			Op:     record.OpTransition,
			Record: vpn,
			Field:  trait.FieldStatus,
			From:   "new",
			Value:  record.Text("in_progress"),
			Seen:   state.SeenIn(trait.FieldStatus),
		},
	)
	l.edit(
		record.Mutation{
			Op:     record.OpRemove,
			Record: vpn,
			Field:  trait.FieldTags,
			Value:  record.Text("vpn"),
			Seen:   state.Fields[trait.FieldTags].Elements[0].Adds,
		},
	)
	items := l.importTable(
		t,
		strings.Replace(
			listBefore,
			"VPN drops,Open,Ben Low,Network,vpn,2026-05-01 09:00,2026-05-01 09:00,,Lyon",
			"VPN drops daily,Resolved,Ben Low,Network,vpn,2026-05-01 09:00,2026-05-02 09:00,,Graz",
			1,
		),
	)
	got := items[len(items)-2]
	if strings.Join(got.Kept, "|") != "status|title|tags" || !got.Skip.IsZero() {
		t.Errorf("%q are told to stay, skipped: %q", got.Kept, got.Skip)
	}
	if got := l.shown(t, vpn, trait.FieldTitle) + "/" + l.shown(t, vpn, trait.FieldStatus) + "/" +
		l.shown(t, vpn, ticket.FieldLocation); got != "VPN of Ana/in_progress/Graz" {
		t.Errorf("the ticket is %s", got)
	}
}

func at(t *testing.T, text string) time.Time {
	t.Helper()
	then, err := time.Parse("2006-01-02 15:04", text)
	if err != nil {
		t.Fatal(err)
	}
	return then
}

// A resolved ticket closes automatically after a while. Its source list still says resolved, which must not reopen it.
func TestATicketThatClosedByItselfStaysClosed(t *testing.T) {
	l := newFakeSite(t)
	const list = "Ticket Number,Title,Status,Created,Resolved\nT-1,Mouse,Resolved,2026-04-01 08:00,2026-04-02 08:00\n"
	id := l.importTable(t, list)[0].Record
	l.edit(
		record.Mutation{
			Op:     record.OpTransition,
			Record: id,
			Field:  trait.FieldStatus,
			From:   "resolved",
			Value:  record.Text("closed"),
			Seen:   l.seen(t, id, trait.FieldStatus),
		},
	)
	for range 2 {
		if again := l.importTable(t, list)[0]; again.Skip.IsZero() || len(again.Kept) > 0 {
			t.Fatalf("the same list changes %v, and keeps %v", again.Mutations, again.Kept)
		}
	}
	if got := l.shown(t, id, trait.FieldStatus); got != "closed" {
		t.Errorf("it is %q again", got)
	}
}

func (s *fakeSite) seen(t *testing.T, id record.ID, field string) []record.EditID {
	t.Helper()
	state, err := s.View(id)
	if err != nil {
		t.Fatal(err)
	}
	return state.SeenIn(field)
}
