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

func TestColumnsArePreselectedByTheirValues(t *testing.T) {
	const repeats = "inc_number,inc_short_description,inc_assigned_to,inc_close_code\n" +
		"I71,Jam,Bo Holt,Fault is not in list\nI71,Jam,Al Roy,Fault is not in list\nI72,Hum,Al Roy,Fault is not in list"
	const files = "bo,16/06/2025,Erro ao abrir o menu,anexos\\2019-02-08.png\nal,16/06/2025,Erro na rede do andar,scan1.pdf"
	wantProposals(t, [][3]string{
		{"tickets.csv", repeats, `source_number: "I72"|line 3:|!description:`},
		{"tickets.csv", "Ticket No.,Subject,Status\n7,Jam,New\n7,Hum,New", "incident Jam|incident Hum"},
		{"chamados.csv", files, "scan1.pdf|!secret"},
		{"team.csv", "holt,holt@example.org\nroy,roy@example.org\nal_k,al@example.org", `asks kind (person)|login: "roy"`},
		{"员工.csv", "*员工姓名 （必填）,*员工账号 （必填）,*角色 （必填）\n王小明,wxm,全量", `person 王小明|login: "wxm"|!小明 全量`},
	})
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
