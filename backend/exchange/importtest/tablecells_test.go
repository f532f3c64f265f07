package importtest

import (
	"strings"
	"testing"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
)

// cellCase is a table with the fields of its columns in order. want is written as wantOnly takes it.
type cellCase struct{ kind, table, fields, want string }

// checkCells reads each table with its own mapping and the suggested values. The field "key" marks the key column, and without fields the
// mapping is detected.
func (f *tableFixture) checkCells(t *testing.T, cases ...cellCase) {
	t.Helper()
	for _, c := range cases {
		mapping := exchange.TableMapping{Kind: c.kind, Answers: exchange.Answers{Separator: ",", Values: "suggested"}}
		if c.fields != "" {
			mapping.Fields = map[string]string{}
			headings := strings.Split(c.table[:strings.IndexByte(c.table, '\n')], ",")
			for i, field := range strings.Split(c.fields, ",") {
				if field == "key" {
					mapping.Key = headings[i]
				} else if field != "" {
					mapping.Fields[headings[i]] = field
				}
			}
		}
		f.want(t, c.table, mapping, c.want)
	}
}

func TestSeveralColumnsMakeOneValue(t *testing.T) {
	newTableFixture(t, nil).checkCells(t, []cellCase{
		{"incident", "Subject,Closing Time,Status,Closing Date\nJam,11:07,Closed,2024-08-11", "", `closed_at: 2024-08-11 11:07|!warns`},
		{"incident", "Subject,Date,Time\nJam,2024-08-11 00:00:00,2:05 PM", "title,created_at", `@2024-08-11 14:05|!warns`},
		{"incident", "Subject,A,B\nJam,9:30,45000\nHum,10:00,", "title,created_at,created_at", `@2023-03-15 09:30|partial A|!line`},
		{"incident", "Subject,Date,Time spent\nJam,2024-08-11,1:30", "title,created_at", `@2024-08-11 00:00`},
		{
			"asset", "Name,Rack,Room No.,Floor,City,Site\nR1,A3,12,2.0,Lyon,Lyon North\nR2,,Lab,n/a,,",
			"name,location,location,location,location,location", `"Lyon > Lyon North > Floor 2 > Room 12 > Rack A3"|location: "Lab"|!warns`,
		},
		{"asset", "Name,Old room,New room\nR1,Lab,Hall", "name,location,location", `location: "Lab"|warns partial New room`},
		{"location", "Building,Room\nMain,Lab\nMain,Hall", "title,title", `location Main > Lab|location Main > Hall|!warns`},
		{"location", "Name,Country,City,Street\nHQ,FR,Lyon,1 Rue Roy", "title,address,address,address", `"1 Rue Roy, Lyon, FR"|!warns`},
		{"supplier", "Name,Address,State\nNetline,1 Rue Roy,Active", "", `Address: 1 Rue Roy|State: Active`},
		{"supplier", "Name,City,Address,Country\nNetline,Lyon,1 Rue Roy,FR", "", `Address: 1 Rue Roy, Lyon, FR|!City:`},
	}...)
}

func TestKeysLeadToOtherRows(t *testing.T) {
	const staff = "title,employee_number,superior"
	newTableFixture(t, nil).checkCells(t, []cellCase{
		{"person", "Name,No,Boss\nBo Holt,EMP1,EMP2\nAl Roy,EMP2,EMP9", staff, `superior: Al Roy|!person EMP|warns unresolved Boss`},
		{"person", "Name,EmpNo,Manager\nBo Holt,07,8.0\nAl Roy,08,0\nUma Fenn,09,7.0", "title,,superior", `superior: Al Roy|superior: Bo Holt`},
		{"person", "id,Name,Manager\n1,Bo Holt,2\n2,Al Roy,2", "", `superior: Al Roy|!person 2|warns circular Manager`},
		{"person", "Name,DN,Manager\nBo Holt,CN=b1,CN=a1\nAl Roy,CN=a1,", "title,,superior", `superior: Al Roy|!person a1`},
		{"location", "id,Name,parent_id\n1,Lab,2\n2,Main,77", "key,title,parent_location", `parent_location: Main|!location 77|warns unresolved`},
		{"incident", "Subject,requester_id\nJam,40", "title,caller", `!person|warns unresolved requester_id`},
	}...)
}

func TestAKeyLeadsToAnExistingPerson(t *testing.T) {
	var here existingRecords
	al := here.add(identity.Person, "Al Roy", identity.FieldEmail, "al@example.org")
	uma := here.add(identity.Person, "Uma Fenn", identity.FieldEmployeeNumber, "E9")
	items, _ := newTableFixture(t, here).read(t, "Name,Email,No,Boss\nBo Holt,,E1,E2\nAl Roy,al@example.org,E2,E9", exchange.TableMapping{
		Kind: identity.Person, Fields: map[string]string{"Name": "title", "Email": "email", "No": "employee_number", "Boss": "superior"},
	})
	for i, want := range []record.ID{al, uma} {
		if len(items) != 2 || valueIn(record.Draft{Mutations: items[i].Mutations}, identity.FieldSuperior).AsRef() != want {
			t.Fatalf("it became\n%s", formatItems(items))
		}
	}
}

func TestUnusualWordsGetSensibleChoices(t *testing.T) {
	const risks = "title,likelihood,risk_impact"
	newTableFixture(t, nil).checkCells(t, []cellCase{
		{"asset", "Name,Type\nA,Workstation (High-end)\nB,Storage Array\nC,UPS Module", "name,class", `"desktop"|"storage"|"ups"|Array`},
		{"incident", "Subject,Status,Source,fr_escalated\nA,6.0,3,no", "title,status,channel", `"on_hold"|channel: "phone"`},
		{"incident", "Subject,Type\nA,End User Request\nB,Bug", "title,ticket_kind", `request A|incident B`},
		{"risk", "Risk,L,I\nA,25,VERY HIGH\nB,4,Minor (1)", risks, `hood: "5"|hood: "1"|impact: "5"|impact: "1"|L: 25|warns partial L`},
		{"risk", "Risk,L (1-3),I\nA,3,3\nB,2,4", risks, `hood: "5"|hood: "3"|impact: "3"|!partial I`},
		{"risk", "Risk,Treatment\nA,MITIGATE\nB,Accept", "title,status", `"treated"|"accepted"`},
	}...)
}

func TestDamagedRowsLoseNoRecord(t *testing.T) {
	const assets = "name,asset_tag,serial"
	newTableFixture(t, nil).checkCells(t, []cellCase{
		{"asset", "Name,Tag,Serial\nA,17.0,1.822748126632E12", assets, `asset_tag: "17"|serial: "1822748126632"`},
		{"asset", "Name,Tag,Serial\nBed,LOAN,X1\nBed,LOAN,X2\nBed,LOAN,X3", assets, `"X1"|"X2"|"X3"|Tag: LOAN|!asset_tag|!line`},
		{"asset", "Name,Tag,Serial\nBed,T1,X1\nBed,T1,X2\nBed,T3,X1\nBed,T1,X1", assets, `"X2"|"T3"|!line 3|!line 4|line 5`},
		{"incident", "No,Subject\nT-1,Jam\nT-1,VPN fails\nT-1,Jam", "key,title", `incident VPN fails|warns shared_key No|line 4`},
		{"incident", "No,Subject,Status,Priority\nT-1,,New,Low", "key,title,status,priority", `incident Incident T-1`},
		{"asset", "Name,Bought\nA,Q3 2021\nB,2019", "name,purchased_at", `Bought: Q3 2021|Bought: 2019|warns unreadable|!line`},
		{"risk", "Risk,Asset\nPhishing,Employees", "title,of_asset", `risk Phishing|Asset: Employees|warns unresolved Asset`},
		{"person", "Name,Login\nJo Holt,jh\nJan Hart,jh", "title,login", `person Jan Hart|warns shared_key Login|!line`},
		{"person", "Name,Login\nHolt*Bo#Jan,bo", "title,login", `person Holt Bo Jan`},
		{"incident", "Subject,Requester\nJam,Bo Holt;#12", "title,caller", `caller: Bo Holt|!12|!warns`},
		{"incident", "Subject,Created\nA,20240105103000.0Z\nB,Tue Jan 9 15:04:05 EST 2024", "title,created_at", `01-05 10:30|01-09 20:04`},
		{"incident", "Subject,Created\nA,2024-01-05 10:30:00+01\nB,2024-Jan-09 at 3 PM", "title,created_at", `01-05 09:30|01-09 15:00`},
	}...)
}
