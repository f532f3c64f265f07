package importtest

import (
	"encoding/json"
	"strings"
	"testing"

	"holdfast/backend/exchange"
	"holdfast/backend/exchange/shape"
)

func TestSmallTablesGiveTheirRecordsOrAQuestion(t *testing.T) {
	s := newTableFixture(t, nil)
	// Bars separate the expected texts, and an exclamation mark stands before one that must be absent.
	for _, c := range [][2]string{
		{"names-and-departments.csv", `person Uma Fenn|person Per Brandt|department: "Sales"`},
		{"staff-list.csv", `person Noa Falk|job_title: "Accountant"`},
		{"directory-users.csv", `person Bo Holt|person Bo Zeller|login: "bzeller"|"bholt@example.org"|Holt active: true|Zeller active: false`},
		{"asset-currencies.csv", `price: 15800000|"JPY"|price: 124900|"USD"|"EUR"|asks dollar|asks yen|!partial`},
		{"closed-without-status.csv", `incident Old jam|status: "closed" @2020-03-15`},
		{"contracts-without-title.csv", `contract Tonerhaus|contract Netline|contract Safekeep|price: 1250075`},
		{"row-numbers-1.csv", `asset Lagos laptop|asset Lagos printer|!serial|warns row_numbers S/N`},
		{"row-numbers-2.csv", `asset Abuja switch|asset Abuja UPS|!serial`},
		{"servicenow-changes.csv", `change Swap the hall switch|type: "standard"|status: "closed"|owner: Noa Falk`},
		{"servicenow-hardware.csv", `asset P100 - Fenwick Book 14|class: "computer"|"in_stock"|asset_tag: "P100"|price: 90000`},
		{"values-with-units.csv", `own_memory: 16|own_disk: 1000|!warns`},

		{"number,short_description,category\nINC001,null,Network\nINC002,NULL,", `incident Network INC001|incident INC002|!null|!NULL`},
		{"First name,Last name,Email\nBo,NULL,bo@example.org", `person Bo NULL`},
		{"Subject,Priority,Solution\nJam,Low,NULL\nHum,Low,&lt;p&gt;Oiled&lt;/p&gt;", `resolution_text: "Oiled"|!NULL`},
		{"Subject,Status\nJam,Resolved", `automatic closure`},
		{"Subject,Status\nJam,Closed", `incident Jam|!automatic closure`},
		{"Subject,Priority,Staff assigned\nJam,Low,@Bo Holt @Al Roy", `assignee: Bo Holt|person Al Roy`},
		{"Ticket ID,requests,briefDescription,operatorGroup\n7,/api/7/requests,Jam,Desk", `incident Jam|team: Desk|!/api`},
		{"Name,Login,Manager,Organizational Unit\nBo Holt,bo,CN=Al Roy,OU=Staff\nAl Roy,al,,OU=Staff", `superior: Al Roy|!CN=|!OU=`},
		{"Name,Serial,User\nPC1,X71,Bo Holt\nPC2,X72,Broken", `user: Bo Holt|!person Broken|warns unresolved User`},
		{"Subject,Priority\nInstala\xe7\xf5es do 2\xba andar,Low", `incident Instalações do 2º andar`},
		{"Name,Serial,User\nPC1,X71,Bo Holt\nPC2,X72,Room B7", `user: Bo Holt|!person Room`},
		{"DisplayName,Id,UserPrincipalName,A,B,C\nBo Holt,4,bo@example.org,1,2,3", `person Bo Holt|!asks`},
		{"Number,Description,Problem,Priority\nINC001,Jam,PRB0053944,Low\nINC002,,,Low", `incident Jam|incident INC002|!incident PRB`},
		{"Subject,Created,Opened\nJam,2020-01-02 10:05,2020-01-02 10:00", "doubts Opened (competing)"},
		{"Subject,Priority,Created by,Opened by\nJam,Low,robot,Bo Holt", "doubts Opened by (competing)"},
		{"Subject,Requester\nJam,\"Bo Holt, Ph.D. (bh)\"", `caller: Bo Holt, Ph.D. (bh)|!partial`},
		{"Subject,Requester\nJam,\"Bo Holt\nAl Roy\"\nHum,\"Uma\nFenn\"", `person Bo Holt|!Holt Al|watchers: Al Roy|Uma Fenn`},
		{"Subject,Priority,Caller\nJam,Low,\"{'dynamicName': 'Bo Holt', 'email': 'bo@example.org'}\"", `caller: Bo Holt`},
		{"Name,Serial,Model\nPC1,ND,T14\nPC2,ND,T14", `asset PC1|asset PC2|!serial|warns placeholder Serial`},
		{"Subject,Created,Closed\nJam,2020-04-02,2020-02-04\nHum,2020-04-02 10:00,2020-04-02", `warns unlikely_date Closed`},
		{"Subject,Created,Closed\nHum,2020-04-02 10:00,2020-04-02", `incident Hum|!unlikely_date`},
		{"Issue key,Issue id,Summary,Issue Type\nIT-1,7,Jam,Epic", `unless you map them: Epic`},
		{
			"Issue key,Issue id,Summary,Reporter,Reporter Id,Description\nIT-1,7,Jam,Bo Holt,712020:4e,[~accountid:712020:4e] [http://a.b|http://a.b]",
			`description: "@Bo Holt <http://a.b>"`,
		},
		{"Issue key,Issue id,Summary,Description\nIT-1,7,Jam,[~bholt]Please look", `description: "@bholt Please look"`},
		{"Name,Serial,Managed by\nPC1,X71,Intune", "asset PC1|doubts Managed by"},
		{"DisplayName,Mail,Phone\nBo Holt,bo@example.org,System.String[]", `person Bo Holt|!System|warns unreadable Phone`},
		{"Name,Title,Email\nNoa Falk,CEO,noa@example.org", `person Noa Falk|job_title: "CEO"`},
		{"Name,Serial,Warranty status\nPC1,X71,Active\nPC2,X72,Active", "asset PC1|doubts Warranty status (guessed)"},
		{"Name,Serial,Status\nPC1,X71,Needs Repair\nPC2,X72,Inactive", `"in_repair"|"retired"|Status: Inactive`},
		{"Name,Serial,Category,Type\nPC1,X71,Accessories,Windows PC", "doubts Type (competing)|Category: Accessories|Type: Windows PC"},
		{"Name,Serial,Type\nB1,X71,Laptop bag", "asks values|Type: Laptop bag"},
		{"Subject,Priority,Status\nJam,P2 (High),Fixed by vendor", `priority: "2"|status: "resolved"`},
		{"Number,Title,Status,Risk\nCHG001,Patch,In Review,Medium", `status: "authorize"|risk: "moderate"`},
		{"Subject,Team\nJam,Desk<br>Field", `team: Desk|!<br>|warns partial Team`},
		{"Subject,Department,Team\nJam,Sales,Desk", `team: Desk|!Sales`},
		{"Priority, Subject\nHigh, \"Jam, again\"\nLow, \"Big\" screen", `incident Jam, again|incident "Big" screen`},
		{"Client,Start date,End date,Status,Description\nNetline,2025-01-15,2026-01-15,Draft,Hosting", "doubts Client (ambiguous)"},
		{"Title,Year,Genre\nAlien,1979,Horror", `asks kind`},
		{"ticket_id,title,description,fix\nT-1,VPN fails,Since Monday,Reset the profile", `incident VPN fails|resolution_text`},
		{"Subject,Department,Assigned Team\nJam,Finance,Desk", `team: Desk|!Finance`},
		{"Tag,Model,Serial,Laptop Serial No\nA1,T14,,X71", `serial: "X71"`},
		{"Name,Department\nPC-01,Sales\nPC-02,Sales", `asks kind`},
		{"S/N,Name,Department\n1,Uma Fenn,Sales\n2,Per Brandt,Sales", `person Uma Fenn`},
		{"S/N,Name\n48211,Hall laptop\n48212,Desk laptop", `serial: "48212"`},
		{"Name,Vorname,Abteilung\nHolt,Bo,Einkauf", `person Bo Holt`},
		{"givenName,sn,mail,userAccountControl\nBo,Holt,bo@example.org,514", `person Bo Holt|active: false`},
		{"FIRSTNAME,last_name,Email,Disabled\nBo,Holt,n/a,yes\nAl,Roy,n/a,yes", `person Bo Holt|person Al Roy|!email|!active: true`},
		{"Name,SamAccountName,Manager\nBo Holt,bo,\"CN=Roy\\, Al,OU=IT,DC=example\"\nAl Roy,al,uf\nUma Fenn,uf,", `superior: Al Roy|superior: Uma Fenn|!CN=`},
		{
			"userPrincipalName,displayName,surname,mail,givenName,id,userType,jobTitle,accountEnabled,state\nb@example.org,Bo Holt,Holt,bo@example.org,Bo,7f,Member,Buyer,False,WA",
			`person Bo Holt|login: "b@example.org"|email: "bo@example.org"|job_title: "Buyer"|active: false`,
		},
		{
			"Device ID,Device name,Serial number,Model,Total storage,Free storage,Primary user UPN,Primary user display name,OS,Device state\nd1,NB-1,X71,T14,262144,100,bo@example.org,Bo Holt,Windows,Managed",
			`asset NB-1|own_disk: 256|user: Bo Holt|"bo@example.org"|own_operating_system: "Windows"|!warns`,
		},
		{"Name,SamAccountName,OperatingSystem,Enabled\nWS01,WS01$,Windows 11 Pro,True", `asset WS01`},
		{"number,short_description,state\nINC0010001,Jam,7", `status: "closed"`},
		{"TICKETID,TicketSubject,priority_level,Status,Group\n7,Jam,High,InProgress,No Group", `incident Jam|priority: "2"|"in_progress"|!team`},
		{"Subject,First name,Last name,Priority\nJam,Bo,Holt,Low", `caller: Bo Holt|!warns`},
		{"Subject,Requester,Resolved\nJam,17,yes\nHum,18,no", "doubts Requester (values)|doubts Resolved (values)|!person"},
		{"Subject,Requester,Comment\nJam,\"Bo Holt; Al Roy\",\"3 rollers ordered; paid; due soon\"", `watchers: Al Roy|3 rollers ordered`},
		{"Tag,Name,RAM (MB),Disk,Price\nA1,Hall,8192,2 x 1.5TB SSD,12 per month", `own_memory: 8|own_disk: 3000|partial Disk|partial Price|!partial RAM`},
		{"Vendor,Start date,End date,Notice period\nNetline,2026-01-01,2027-01-01,30 days", `notice: 30|notice_unit: "days"`},
		{"Subject,Priority,Customer\nJam,Low,Tonerhaus GmbH\nHum,Low,Netline Ltd", `doubts Customer (values)|Customer: Tonerhaus GmbH|!person`},
		{"contract_id,start_date,end_date,annual_spend_usd,region\nK-7,2026-01-01,Open-ended,900,West\nK-8,2026-01-01,2027-01-01,5,\nK-9,,2027-01-01,,", `contract K-7|price: 90000|"USD"|price_period: "year"|region: West|Open-ended`},
		{"Vendor,Start,End,Annual cost\nNetline,2026-01-01,2027-01-01,1200", `price: 120000|price_period: "year"`},
		{"LicenseID,Software,Total licenses,Cost per seat,In use,LicKey\nL-1,Drawpad,20,15,12,QQ-77", `price: 30000|program: "Drawpad"|asks cost (seat)|In use: 12|!QQ-77`},
		{"ID,Hostname,OS,Owner\nPC-10,ws1,Linux,Finance\nPC-11,ws2,Linux,IT Team", `asset_tag: "PC-10"|doubts Owner (values)|Owner: Finance|!person`},
		{"ID,Hostname,OS\nG-1,ws1,Linux\nG-1,ws2,Linux\nG-1,ws3,Linux\nG-2,ws4,Linux", `asset ws2|asset ws3|ID: G-1|!asset_tag`},
		{"Serial,Name,Owner\nX1,ws1,Uma Sales\nX2,ws2,Bo Head\nX3,ws3,HR\nX4,ws4,Al Roy\nX5,ws5,Per Brandt", `owner: Uma Sales|owner: Bo Head|Owner: HR|!person HR`},
		{"Name,Model,Serial\nEast Wing,ThinkPad T14,X71", `asset East Wing|!person`},
		{"Name,Serial,Model\nAnna's Mac,X71,A2338", `asset Anna's Mac|!person`},
		{"Asset tag,Name,Serial\nA-1,,\n,,X72", `asset A-1|asset X72`},
		{"Serial,Location\nX71,Hall\nX72,Desk", `asset X71|asset X72`},
		{"Body,Priority\n\"Hi there,\n\nI hope you are well. VPN fails\",Low\n\"Hi it jams, again\",Low", `incident VPN fails|incident Hi it jams`},
		{"Bo,Holt,bo@example.org\nAl,Roy,al@example.org", `asks headings (absent)|asks kind|!secret`},
		{"Name,Serial,2024,2025,2026\nPC1,X71,1,2,3\nPC2,X72,4,5,6", `asset PC1|!asks headings`},
		{"Serial,Name,User\nX1,ws1,Bo Holt\nX2,ws2,Vacant\nX3,ws3,Server Room", "user: Bo Holt|doubts User (values)"},
		{"Subject,Priority,Created\nJam,Low,yes\nHum,Low,no", "doubts Created (values)"},
		{"Name,Serial\nPC1,X71\nPC2,X71\npc1.example.org,X71", `asset PC2|Serial: X71|shared_key Serial|line 4:|repeated_key Serial`},
		{"Name,Email\nBo Holt,a@example.org\nAl Roy,b@example.org\nB. Holt,a@example.org", `line 4:|warns repeated_key Email`},
		{"GivenName,Name,Surname,Login\nBo,Bo Holt,Holt,bo", `person Bo Holt|!warns`},
		{"Number,Short description,Type,Risk,u_stage,u_substate\nCHG1,Patch,Normal,Low,Closed,Change Cancelled", `"closed"|: Change Cancelled`},
		{"Name,Serial\nPC1,X71\nPC2,X72\nName,Serial\nPC3,X73", `asset PC3|!asset Name`},
		{"Subject,Priority,botReply\nJam,Low,Please reset the printer first", `incident Jam|!description`},
		{"Subject,Priority\nJam,1", `priority: "1"|asks scale (1-highest)`},
		{"subject,priority,status,fr_escalated\nJam,1,5,false", `priority: "4"|"closed"|offers scale (4-highest)|!asks scale`},
		{"title,priority,urgency,status,entities_id\nJam,4,1,5,0", `priority: "2"|urgency: "3"|"resolved"|!asks scale`},
		{"Subject,Priority,Comment\nJam,Low,User error", `notes: "User error"|!warns public_comments|!asks scale`},
		{"Subject,Priority,Comments,Work notes\nJam,Low,Fixed,User error", `replies: "Fixed"|!warns`},
		{"Number,State,CI type,Affected User\nINC0071,Resolved,Laptop,Bo Holt", `incident INC0071|"resolved"|caller: Bo Holt`},
		{"Name of Asset,Type of Asset,Name of User,Serial\npc-1,Laptop,Bo Holt,X71", `asset pc-1|class: "laptop"|user: Bo Holt`},
		{"Subject,Priority,Department\nJam,Low,HR\nHum,Low,Finance", "incident Jam|doubts Department (ambiguous)|dated today"},
		{"Ticket ID,Name,Description,Priority\n7,Printer jams,Since Monday,Low", "doubts Name (ambiguous)"},
		{"Name,Serial,Gateway IP,IPv4\npc-1,X71,10.0.0.254,10.0.0.7", `own_ip_address: "10.0.0.7"`},
	} {
		s.want(t, c[0], exchange.TableMapping{Answers: exchange.Answers{Separator: ","}}, c[1]+"|!line 2:|!line 3:")
	}
}

const dinars = "Asset tag,Name,Price,Currency\nA1,Cable,\"1,234\",KWD"

func TestTheAnswerDecidesWhatACommaInDinarsMeans(t *testing.T) {
	s := newTableFixture(t, nil)
	for answer, want := range map[string]string{"decimals": "price: 123\n", "thousands": "price: 123400\n"} {
		got := s.describe(t, dinars, exchange.TableMapping{Answers: exchange.Answers{Amounts: answer}})
		if !strings.Contains(got, want) || strings.Contains(got, "asks") {
			t.Errorf("%s gives\n%s", answer, got)
		}
	}
}

func FuzzUnpackFindsTheNameOfAnObject(f *testing.F) {
	f.Add(`O'Neil, "Bo" {é}`)
	f.Fuzz(func(t *testing.T, name string) {
		shape.Unpack(name)
		name = strings.ToValidUTF8(name, "")
		cell, _ := json.Marshal(map[string]any{"name": name, "team": map[string]string{"name": "Desk"}})
		if names, _ := shape.Unpack(string(cell)); len(names) != 1 || names[0] != name {
			t.Errorf("%s has the names %q", cell, names)
		}
	})
}

func TestSeparatorsAndUnclearCells(t *testing.T) {
	s := newTableFixture(t, nil)
	for _, c := range [][2]string{
		{"Subject,Status\nJam,Not resolved\nHum,Open / Closed\nFan,To be closed\nVPN,New", "asks values|line 2:|line 4:|incident VPN"},
		{"Subject;Caller;Team\nJam;{'id': 4, 'name': 'Noa Falk'};{'link': 'x', 'value': 'a1'}", `caller: Noa Falk|!team|warns unreadable Team`},
		{"\xff\xfe\x00\x00" +
			strings.Join(strings.Split("Subject~Priority~Tags\r\nJam~High~\r\n", ""), "\x00\x00\x00") + "\x00\x00\x00", `"2"`},
		{"Subject¤Priority¤Status\nJam¤High¤New", `priority: "2"`},
		{"Subject,Priority,Team,Tags\n\"Jam\nagain\",High,\nHum,Low,", `priority: "2"|incident Hum`},
	} {
		s.want(t, c[0], exchange.TableMapping{}, c[1])
	}
}

func TestAWarningSaysThatItsCellIsKept(t *testing.T) {
	items, _ := newTableFixture(t, nil).read(t, "Name,Serial,Price\nB1,X71,gift\nB2,X72,900", exchange.TableMapping{})
	if warnings := items[0].Warnings; len(warnings) != 1 || !warnings[0].Kept {
		t.Errorf("the warnings are %+v", warnings)
	}
}

func TestDatesThatASpreadsheetSwappedNeedAnAnswer(t *testing.T) {
	s := newTableFixture(t, nil)
	book := workbookOf(t, "Subject,Created", "Jam,25/03/2020", "Hum,2020-01-04", "Fan,2020-02-04")
	for answer, want := range map[string]string{"": "asks dates (day-first)", "day-first": "@2020-04-02", "month-first": "@2020-02-04"} {
		got := s.describe(t, book, exchange.TableMapping{Answers: exchange.Answers{Dates: answer}})
		if !strings.Contains(got, want) || answer != "" && !strings.Contains(got, "@2020-03-25") {
			t.Errorf("%q gives\n%s", answer, got)
		}
	}
}

func TestOneSwappedColumnSpeaksForTheOthers(t *testing.T) {
	book := workbookOf(t, "Subject,Created,Resolved", "Jam,25/03/2020,", "Hum,2020-01-04,2020-03-04", "Fan,2020-02-04,")
	got := newTableFixture(t, nil).describe(t, book, exchange.TableMapping{Answers: exchange.Answers{Dates: "day-first"}})
	if !strings.Contains(got, `"resolved" @2020-04-03`) {
		t.Errorf("the workbook gives\n%s", got)
	}
}
