package importtest

import (
	"strings"
	"testing"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
	"holdfast/backend/itsm/ticket"
)

func TestARowThatComesTwiceIsOneRecord(t *testing.T) {
	for table, want := range map[string]int{
		"Ticket Number,Title\nT-1,Mouse\nT-2,Screen\nT-1,Mouse again\n":                                2,
		"Name,Login,E-mail\nAna Lima,ana,ana@example.org\nA. Lima,ANA,\nAna,,Ana@example.org\nBen,,\n": 2,
	} {
		items, _ := newTableFixture(t, nil).read(t, table, exchange.TableMapping{})
		fresh, skipped := 0, ""
		for _, item := range items {
			if item.Skip.IsZero() && item.Problem.IsZero() {
				fresh++
			}
			skipped += item.Skip.String()
		}
		if fresh != want || !strings.Contains(skipped, "earlier in the file") {
			t.Errorf("%d records are made of, skipped with %q\n%s", fresh, skipped, table)
		}
	}
}

func TestRejectedItemBecomesAProblemWithItsReason(t *testing.T) {
	source, err := exchange.ReadTable(
		strings.NewReader("Title,Agent\nMouse,Ben Low\nScreen,\n"),
		exchange.TableMapping{},
		newTableFixture(t, nil).kinds,
		newTableFixture(t, nil).around,
	)
	if err != nil {
		t.Fatal(err)
	}
	refusing := exchange.WithValidation(source, func(item *exchange.Item) (i18n.Text, error) {
		if draft := item.Draft(space, record.ID{}); draft.Space == space && item.Kind == identity.Person {
			return i18n.Verbatim("Your roles do not allow it."), nil
		}
		return i18n.Text{}, nil
	})
	summary, err := exchange.Plan(t.Context(), refusing, func(int) {})
	if err != nil {
		t.Fatal(err)
	}
	if summary.ProblemCount != 1 || summary.Problems[0].Line != 2 || summary.Problems[0].Reason.String() != "Your roles do not allow it." ||
		summary.Create[ticket.Incident] != 2 {
		t.Errorf("the plan is %+v", summary)
	}
}
