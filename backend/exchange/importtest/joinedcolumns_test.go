package importtest

import (
	"maps"
	"strings"
	"testing"

	"holdfast/backend/exchange"
)

func TestJoinedColumnsLoseNoPart(t *testing.T) {
	const place = "name,location,location,location"
	newTableFixture(t, nil).checkCells(t, []cellCase{
		{"asset", "Name,Site,Building,Room\nR1,Lyon,Main,Opposite main desk", place, `"Lyon > Main > Opposite main desk"|!warns`},
		{"asset", "Name,Site,Building,Room\nR1,Lyon,D Wing,D??", place, `"Lyon > D Wing > D??"`},
		{"asset", "Name,Site,Building,Room\nR1,Lyon,LYON,Lab 2.0", place, `"Lyon > Lab 2.0"`},
		{"asset", "Name,Zq,Zr,Zs\nR1,Lyon,-1,1", place, `"Lyon > -1 > 1"`},
		{"asset", "Name,Old room,New room,Building\nR1,Lab,Lab,Main\nR2,,Hall,East", place, `location: "East"|New room: Hall|warns partial`},
		{"asset", "Name,Building,Old room,New room\nR1,Main,Lab,Lab", place, `"Main > Lab"|!warns`},
		{"asset", "Name,Room,Building,Location\nR1,Lab,Main,Lyon\nR2,Hall,Main,Paris", place, `"Paris > Main > Hall"`},
		{"asset", "Name,Floor,Building,Location\nR1,1,Main,Lyon-Main\nR2,1,Main,Nice-Main", place, `"Nice-Main > Main > Floor 1"`},
		{"person", "Vorname,Nachname,Full name\nRobert,Holt,Bo Holt", "title,title,title", `person Bo Holt|warns partial Vorname|!Nachname`},
		{"asset", "Name,User,Last name\nR1,Bo,Holt", "name,user,user", `Last name: Holt|warns partial Last name`},
	}...)
}

func TestAChosenColumnReplacesOthersHoweverTheyWereMapped(t *testing.T) {
	for _, c := range []struct {
		kind, table string
		chosen      map[string]string
		want        string
	}{
		{"person", "Name,Zq\nadmin,holt", map[string]string{"Zq": "title"}, "person holt\n"},
		{"person", "Zr,Zq\nadmin,holt\nagent,roy", map[string]string{"Zq": "title"}, "person holt\n"},
		{"person", "Name,Vorname,Nachname\nAl Roy,Bo,Holt", map[string]string{"Vorname": "title", "Nachname": "title"}, "person Bo Holt\n"},
		{"person", "First name,Last name,Zq\nAl,Roy,Bo Holt", map[string]string{"Zq": "title"}, "person Bo Holt\n"},
		{"incident", "Subject,Zq\nJam,Hum", map[string]string{"zq": "title"}, "incident Hum\n"},
		{"incident", "Subject,Status,Zq\nJam,New,Closed", map[string]string{"Zq": "status"}, `"closed"`},
		{"incident", "Subject,Created,Zq\nJam,2026-01-05,2026-02-17", map[string]string{"Zq": "created_at"}, "@2026-02-17"},
		{"incident", "Subject,Assignee,Zq\nJam,Al Roy,Bo Holt", map[string]string{"Zq": "assignee"}, "assignee: Bo Holt"},
		{"asset", "Name,Model,Zq email\nP1,T14,X13", map[string]string{"Zq email": "model"}, `model: "X13"`},
	} {
		s := newTableFixture(t, nil)
		_, detected := s.read(t, c.table, exchange.TableMapping{Kind: c.kind})
		s.around.Chosen = c.chosen
		for _, isUnconfirmed := range []bool{true, false} {
			mapping := detected.Mapping
			mapping.Fields, mapping.Unconfirmed = maps.Clone(mapping.Fields), isUnconfirmed
			maps.Copy(mapping.Fields, c.chosen)
			got := s.describe(t, c.table, mapping)
			if !strings.Contains(got, c.want) || strings.Contains(got, "warns partial") {
				t.Errorf("%s\nbecame\n%swant %s", c.table, got, c.want)
			}
		}
		wantParts(t, s.describe(t, c.table, exchange.TableMapping{Kind: c.kind}), c.want)
	}
}

func TestCellsAreNotTakenForWhatTheyOnlyResemble(t *testing.T) {
	newTableFixture(t, nil).checkCells(t, []cellCase{
		{"incident", "Title,Zq\nJam,George|Jared", "title,watchers", "person George\n|person Jared\n"},
		{"incident", "Title,Zq\nJam,(no one is watching)", "title,watchers", "incident Jam|!person"},
		{"incident", "Title,Priority\nJam,Critique\nHum,Majeure", "title,priority", `priority: "2"`},
		{"asset", "Name,Price\nR1,TX256577", "name,price", "TX256577|!25657700"},
		{"asset", "Name,Price\nR1,INR56500", "name,price", "5650000"},
	}...)
}

func TestPartsOfALocationGoFromTheGeneralToTheSpecific(t *testing.T) {
	for _, c := range [][3]string{
		{"Room", "Floor", "Building"}, {"Raum", "Etage", "Gebäude"}, {"Desk", "Office", "Site"},
	} {
		s := newTableFixture(t, nil)
		mapping := mappingOf("asset", "Name", "name", c[0], "location", c[1], "location", c[2], "location")
		rows := "\npc-1,Store,Ground,Main\npc-2,Lab,Ground,Main\npc-3,Hall,Upper,Main"
		if got := s.describe(t, "Name,"+c[0]+","+c[1]+","+c[2]+rows, mapping); !strings.Contains(got, "Main > Ground > Store") {
			t.Errorf("%v became %s", c, got)
		}
	}
}

func TestAChosenColumnReplacesTheDetectedOne(t *testing.T) {
	s := newTableFixture(t, nil)
	const table = "Name,Gefahr X,Likelihood\nLaptops,Theft from a car,3"
	_, asked := s.read(t, table, exchange.TableMapping{Kind: "risk"})
	mapping := asked.Mapping
	mapping.Columns, mapping.Fields["Gefahr X"] = "confirmed", "title"
	s.around.Chosen = map[string]string{"Gefahr X": "title"}
	wantParts(t, s.describe(t, table, mapping), "risk Theft from a car", "warns unused_column Name")
}

func TestAnArticleKeepsEachColumnOfProseUnderItsHeading(t *testing.T) {
	s := newTableFixture(t, nil)
	const table = "title,description,resolution_notes,internal_notes,Workflow,Author\n" +
		"VPN,The connection drops after signing in.,Clear the saved credentials and try again.,Ask the vendor for a new key.,Published,Bo Holt"
	got := s.describe(t, table, exchange.TableMapping{Kind: "article"})
	wantParts(t, got, `## Description\n\nThe connection drops after signing in.\n\n## Resolution notes\n\nClear the saved`,
		`status: "published"`, "owner: Bo Holt")
	if strings.Contains(got, "## Internal") {
		t.Errorf("internal notes are proposed as part of the text:\n%s", got)
	}
}
