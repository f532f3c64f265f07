//holdfast:serial

package module_test

import (
	"encoding/binary"
	"encoding/csv"
	"flag"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/itsm/routing"
	"holdfast/backend/itsm/routing/service"
	"holdfast/backend/itsm/ticket"
)

var (
	ticketsFile = flag.String("tickets", "", "a CSV file with a header, the columns title and body, and one ticket in each row, oldest first")
	fieldNames  = flag.String("fields", "category,service,team", "the columns to suggest, separated by commas")
	newestFirst = flag.Bool("newest-first", false, "the file starts with the newest ticket")
)

// learnedShare is the oldest part of the tickets, from which the suggestions for the others are made.
const learnedShare = 0.8

// pastTicket is a row of the file, by column.
type pastTicket map[string]string

// accuracy also counts how often the winning value is right, whether or not it is shown.
type accuracy struct {
	routing.Accuracy
	bestRight int
}

// BenchmarkAccuracy reports how often the suggestions are right for the tickets of a file, beside always guessing the commonest value.
func BenchmarkAccuracy(b *testing.B) {
	if *ticketsFile == "" {
		b.Skip("name a CSV file with -tickets")
	}
	tickets, fields := readTickets(b), strings.Split(*fieldNames, ",")
	if *newestFirst {
		slices.Reverse(tickets)
	}
	learned := int(float64(len(tickets)) * learnedShare)
	results := evaluate(b, tickets[:learned], tickets[learned:], fields)
	percent := func(part, whole int) string { return fmt.Sprintf("%.1f%%", 100*float64(part)/float64(max(whole, 1))) }
	b.Logf("learned from %d tickets, tested on the %d later ones", learned, len(tickets)-learned)
	for _, field := range fields {
		a := results[field]
		b.Logf(
			"%s (%d tickets): commonest value %s, best guess %s; shown for %s, then right in %s (commonest value %s)", field, a.Evaluated,
			percent(a.BaselineCorrect, a.Evaluated), percent(a.bestRight, a.Evaluated), percent(a.Suggested, a.Evaluated),
			percent(a.Correct, a.Suggested), percent(a.BaselineCorrectWhenSuggested, a.Suggested),
		)
	}
}

func TestAccuracyIsMeasuredOnUnseenTickets(t *testing.T) {
	printer, vpn := pastTicket{"title": "Printer jams", "team": "desk"}, pastTicket{"title": "VPN drops", "team": "network"}
	later := []pastTicket{
		vpn, printer, {"title": "VPN drops", "team": "desk"}, {"title": "Badge lost", "team": "facilities"}, {"title": "Printer jams"},
	}
	got := evaluate(t, []pastTicket{printer, printer, vpn}, later, []string{"team"})["team"]
	counts := routing.Accuracy{
		Evaluated: 4, Suggested: 3, Correct: 2, BaselineGuessed: 4, BaselineCorrect: 2, BaselineCorrectWhenSuggested: 2,
	}
	if want := (accuracy{Accuracy: counts, bestRight: 2}); *got != want {
		t.Errorf("got %+v, want %+v", *got, want)
	}
}

// readTickets reads the file that -tickets names.
func readTickets(b *testing.B) (tickets []pastTicket) {
	content, err := os.ReadFile(*ticketsFile)
	if err != nil {
		b.Fatal(err)
	}
	rows, err := csv.NewReader(strings.NewReader(string(content))).ReadAll()
	if err != nil || len(rows) < 2 {
		b.Fatalf("the file needs a header and tickets: %v", err)
	}
	for _, row := range rows[1:] {
		past := pastTicket{}
		for i, column := range rows[0] {
			past[column] = row[i]
		}
		tickets = append(tickets, past)
	}
	return tickets
}

// evaluate puts the earlier tickets into a search index, and compares what the program would suggest for each later one with its values.
func evaluate(t testing.TB, earlier, later []pastTicket, fields []string) map[string]*accuracy {
	index, described := indexTickets(t, earlier)
	results, commonest := map[string]*accuracy{}, map[string]string{}
	for _, field := range fields {
		results[field], commonest[field] = &accuracy{}, commonestValue(earlier, field)
	}
	for _, past := range later {
		describe := func(id record.ID) routing.Neighbour { return described[id] }
		neighbours, err := service.Neighbours(t.Context(), index, past["title"]+"\n"+past["body"], record.ID{}, describe)
		if err != nil {
			t.Fatal(err)
		}
		for _, field := range fields {
			suggestion := routing.Suggest(neighbours, field)
			results[field].Count(past[field], commonest[field], suggestion)
			if past[field] != "" && suggestion.Value == past[field] {
				results[field].bestRight++
			}
		}
	}
	return results
}

// indexTickets returns a search index of tickets, and what the program would read from the record of each.
func indexTickets(t testing.TB, tickets []pastTicket) (*search.Index, map[record.ID]routing.Neighbour) {
	index, err := search.Open(search.Config{Dir: t.TempDir(), Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := index.Close(); err != nil {
			t.Error(err)
		}
	})
	described := map[record.ID]routing.Neighbour{}
	for i, past := range tickets {
		var id record.ID
		binary.BigEndian.PutUint64(id[:], uint64(i+1))
		index.Put(search.Document{ID: id, Kind: ticket.Incident, Title: past["title"], Text: past["body"], Changed: time.Unix(int64(i), 0)})
		described[id] = routing.Neighbour{Length: len(past["title"]) + len(past["body"]), Values: past}
	}
	return index, described
}

// commonestValue returns the value that most tickets have in a field.
func commonestValue(tickets []pastTicket, field string) string {
	var baseline routing.Baseline
	for _, past := range tickets {
		baseline.Learn(past[field])
	}
	return baseline.Guess
}

func TestErrorCodesOutweighManyLooseMatches(t *testing.T) {
	for _, title := range []string{"Kiosk fault ", "Lobby kiosk stops at startup and shows fault "} {
		rare, common := pastTicket{"title": title + "809", "team": "network"}, pastTicket{"title": title + "691", "team": "hardware"}
		described := pastTicket{"title": title + "809", "body": "Since this morning", "team": "network"}
		for _, counts := range [][2]int{{3, 6}, {1, 100}} {
			earlier := slices.Concat(slices.Repeat([]pastTicket{rare}, counts[0]), slices.Repeat([]pastTicket{common}, counts[1]))
			if got := evaluate(t, earlier, []pastTicket{rare, common, described}, []string{"team"})["team"]; got.Correct != 3 {
				t.Errorf("%q with %v tickets: got %+v", title, counts, *got)
			}
		}
	}
}

func TestDatesAndTimesSuggestNothing(t *testing.T) {
	for _, when := range []string{"2027-03-15", "15.03.2027", "3/15/2027", "10:45", "2027-03-15T10:45:00Z"} {
		earlier := slices.Repeat([]pastTicket{{"title": "Printer jammed " + when, "team": "desk"}}, 3)
		later := []pastTicket{{"title": "Badge lost " + when, "team": "facilities"}}
		if got := evaluate(t, earlier, later, []string{"team"})["team"]; got.Suggested != 0 {
			t.Errorf("%s led to a suggestion", when)
		}
	}
}

func TestOneSharedWordSuggestsNothing(t *testing.T) {
	earlier := slices.Repeat([]pastTicket{{"title": "Laptop screen broken", "team": "desk"}}, 10)
	for title, want := range map[string]int{"Chair broken": 0, "Broken": 0, "Screen broken": 1} {
		if got := evaluate(t, earlier, []pastTicket{{"title": title, "team": "desk"}}, []string{"team"})["team"]; got.Suggested != want {
			t.Errorf("%q has %d suggestions, want %d", title, got.Suggested, want)
		}
	}
}
