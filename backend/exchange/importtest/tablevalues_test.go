package importtest

import (
	"encoding/json"
	"strings"
	"testing"

	"holdfast/backend/exchange"
	"holdfast/backend/exchange/shape"
)

func TestTablesAreJudgedByTheirValues(t *testing.T) {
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
		{"Subject,Priority,Start,End\nJam,Low,2020-01-02,2020-01-05\nHum,Low,2020-01-02,", `"resolved" @2020-01-05|status: "new"`},
		{"Subject,Priority,Staff assigned\nJam,Low,@Bo Holt @Al Roy", `assignee: Bo Holt|person Al Roy`},
		{"Ticket ID,requests,briefDescription,operatorGroup\n7,/api/7/requests,Jam,Desk", `incident Jam|team: Desk|!/api`},
		{"Name,Login,Manager,Organizational Unit\nBo Holt,bo,CN=Al Roy,OU=Staff\nAl Roy,al,,OU=Staff", `superior: Al Roy|!CN=|!OU=`},
		{"Name,Serial,User\nPC1,X71,Bo Holt\nPC2,X72,Broken", `user: Bo Holt|!person Broken|warns unresolved User`},
		{"Subject,Priority\nInstala\xe7\xf5es do 2\xba andar,Low", `incident Instalações do 2º andar`},
		{"Name,Serial,User\nPC1,X71,Bo Holt\nPC2,X72,Room B7", `user: Bo Holt|!person Room`},
		{"Name,Serial,User\nPC1,X71,101-STUDENT\nPC2,X72,102-TEACHER", `asset PC1|!person|User: 101-STUDENT`},
		{"DisplayName,Id,UserPrincipalName,A,B,C\nBo Holt,4,bo@example.org,1,2,3", `person Bo Holt|!asks`},
		{"Number,Description,Problem,Priority\nINC001,Jam,PRB0053944,Low\nINC002,,,Low", `incident Jam|incident INC002|!incident PRB`},
		{"Subject,Created,Opened\nJam,2020-01-02 10:05,2020-01-02 10:00", `@2020-01-02 10:00|warns partial Created`},
		{"Subject,Priority,Created by,Opened by\nJam,Low,robot,Bo Holt", `caller: Bo Holt`},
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
		{"Name,Serial,Managed by\nPC1,X71,Intune", `asset PC1|!person`},
		{"DisplayName,Mail,Phone\nBo Holt,bo@example.org,System.String[]", `person Bo Holt|!System|warns unreadable Phone`},
		{"Name,Serial,Tenant,Role,Type\nR1,X71,,Router,Edge VM", `model: "Edge VM"|"network_device"`},
		{"Name,Login,Description\nBo Holt,bo,Accountant", `job_title: "Accountant"`},
		{"Name,Title,Email\nNoa Falk,CEO,noa@example.org", `person Noa Falk|job_title: "CEO"`},
		{"Name,Title,Email\nNoa Falk,Printer is broken,noa@example.org", `incident Printer is broken`},
		{"Name,Serial,Record State,Substate\nPC1,X71,2,Disposed\nPC2,X72,2,Lost", `status: "disposed"|status: "retired"`},
		{"Name,Serial,Where\nPC1,X71,Disposed\nPC2,X72,In use", `status: "disposed"|status: "in_use"`},
		{"Name,Serial,Warranty status\nPC1,X71,Active\nPC2,X72,Active", `asset PC1|!"in_use"|!warns`},
		{"Name,Serial,Record State\nPC1,X71,Z\nPC2,X72,Q", `warns unreadable Record State`},
		{"Name,Serial,Status\nPC1,X71,Needs Repair\nPC2,X72,Inactive", `"in_repair"|"retired"|Status: Inactive`},
		{"Name,Serial,Category,Type\nPC1,X71,Accessories,Windows PC", `class: "desktop"|Category: Accessories|Type: Windows PC|!warns`},
		{"Name,Serial,Type\nB1,X71,Laptop bag", `class: "other"|Type: Laptop bag|warns unknown_class Type`},
		{"Name,Serial,Role,Type,Site,Room\nR1,X71,Core Router,c7200,Lyon,B2", `model: "c7200"|"network_device"|"Lyon > Room B2"|!warns`},
		{"srv_name,srv_os,srv_ip\nweb1,Debian,10.0.0.1", `asset web1|"Debian"`},
		{"Subject,Priority,Status\nJam,P2 (High),Fixed by vendor", `priority: "2"|status: "resolved"`},
		{"Number,Title,Status,Risk\nCHG001,Patch,In Review,Medium", `status: "authorize"|risk: "moderate"`},
		{"Nombre del equipo,Serie\nPC1,X71", `asset PC1`},
		{"Subject,Team\nJam,Desk<br>Field", `team: Desk|!<br>|warns partial Team`},
		{"Subject,Department,Team\nJam,Sales,Desk", `team: Desk|!Sales`},
		{"Priority, Subject\nHigh, \"Jam, again\"\nLow, \"Big\" screen", `incident Jam, again|incident "Big" screen`},
		{"Name,Supplier code,Email,Phone\nNetline,F1,a@example.org,0123456789", `asks kind ()`},
		{"Client,Start date,End date,Status,Description\nNetline,2025-01-15,2026-01-15,Draft,Hosting", `asks kind ()`},
		{"Title,Year,Genre\nAlien,1979,Horror", `asks kind ()`},
		{"Id,Title\n1,Emma\n2,Ulysses\n3,Dune\n4,Beloved", `asks kind ()`},
		{"Model,Stock new,Refund\nT14,30,0", `asks kind ()`},
		{"Name,Description,Category,Price\nScone,With cream,Cakes,3", `asks kind ()`},
		{"ticket_id,title,description,fix\nT-1,VPN fails,Since Monday,Reset the profile", `incident VPN fails|resolution_text`},
		{"Subject,Department,Assigned Team\nJam,Finance,Desk", `team: Desk|!Finance`},
		{"Tag,Model,Serial,Laptop Serial No\nA1,T14,,X71", `serial: "X71"`},
		{"Metric,Reading\nRain,8", `asks kind ()`},
		{"Name,Email,Phone\nTonerhaus GmbH,info@example.org,555 0101", `asks kind ()`},
		{"Name,Department\nPC-01,Sales\nPC-02,Sales", `asks kind ()`},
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
		{"Subject,Requester,Resolved\nJam,17,yes\nHum,18,no", `warns misfit Requester|status: "resolved"|status: "new"|!person`},
		{"Subject,Requester,Comment\nJam,\"Bo Holt; Al Roy\",\"3 rollers ordered; paid; due soon\"", `watchers: Al Roy|3 rollers ordered`},
		{"Tag,Name,RAM (MB),Disk,Price\nA1,Hall,8192,2 x 1.5TB SSD,12 per month", `own_memory: 8|own_disk: 3000|partial Disk|partial Price|!partial RAM`},
		{"Vendor,Start date,End date,Notice period\nNetline,2026-01-01,2027-01-01,30 days", `notice: 30|notice_unit: "days"`},
		{
			"Resumen,Clave de incidencia,ID de la incidencia,Estado,Prioridad,Informador,ID del informador,Creada,Comentario\nSin red,AY-1,10,En curso,Alta,Bo Holt,7:ab,06/ago/25 2:05 p. m.,07/dic/25 9:00;7:ab;Sigue",
			`incident Sin red|"in_progress" @2025-08-06 14:05|priority: "2"|caller: Bo Holt|"Sigue" by Bo Holt @2025-12-07|"AY-1"|` +
				`notes: "Sigue"|!warns un|!warns partial|!warns misfit`,
		},
		{"ID,Título,Status,Requerente - Requerente,Data de abertura\n7,Sem rede,Fechado,Bo Holt,3 de outubro de 2025", `"closed" @2025-10-03|caller: Bo Holt`},
		{"Oggetto,Stato,Priorità,Creato\nRete lenta,Risolto,Bassa,1760000000", `"resolved" @2025-10-09 08:53|priority: "4"`},
		{"Voornaam,Achternaam,Afdeling,Salaris\nBo,Holt,Inkoop,4100", `person Bo Holt|department: "Inkoop"|unused_column Salaris|!4100`},
		{"Subject,Priority,Customer\nJam,Low,Tonerhaus GmbH", `Customer: Tonerhaus GmbH|!person`},
		{"contract_id,start_date,end_date,annual_spend_usd,region\nK-7,2026-01-01,Open-ended,900,West\nK-8,2026-01-01,2027-01-01,5,\nK-9,,2027-01-01,,", `contract K-7|price: 90000|"USD"|price_period: "year"|region: West|Open-ended`},
		{"Vendor,Start,End,Annual cost\nNetline,2026-01-01,2027-01-01,1200", `price: 120000|price_period: "year"`},
		{"LicenseID,Software,Total licenses,Cost per seat,In use,LicKey\nL-1,Drawpad,20,15,12,QQ-77", `price: 30000|program: "Drawpad"|asks cost (seat)|In use: 12|!QQ-77`},
		{"ID,Hostname,OS,Owner\nPC-10,ws1,Linux,Finance\nPC-11,ws2,Linux,IT Team", `asset_tag: "PC-10"|team: Finance|!person|!warns`},
		{"ID,Hostname,OS\nG-1,ws1,Linux\nG-1,ws2,Linux\nG-1,ws3,Linux\nG-2,ws4,Linux", `asset ws2|asset ws3|ID: G-1|!asset_tag`},
		{"Serial,Name,Owner\nX1,ws1,Uma Sales\nX2,ws2,Bo Head\nX3,ws3,HR\nX4,ws4,Al Roy\nX5,ws5,Per Brandt", `owner: Uma Sales|owner: Bo Head|Owner: HR|!person HR`},
		{"Name,Department,Model,Serial\nUma Fenn,Sales,ThinkPad T14,X71", `asset ThinkPad T14 X71|user: Uma Fenn`},
		{"Name,Model,Serial\nEast Wing,ThinkPad T14,X71", `asset East Wing|!person`},
		{"Name,Email,Rating,Feedback\nUma Fenn,uma@example.org,4,Good", `asks kind ()`},
		{"Item ID,Item name,Category,Unit cost,Current stock\nI-1,Cable,Leads,4,30", `asks kind ()`},
		{"Nombre,Serie,Costo_COP\nPC1,X71,2500000", `price: 250000000|"COP"`},
		{"Nombre,Serie,Precio PEN\nPC1,X71,2500", `price: 250000|"PEN"`},
		{"Name,Department\nEva's Mac,Sales\nTom’s Air,Sales", `asks kind ()`},
		{"Name,Serial,Model\nAnna's Mac,X71,A2338", `asset Anna's Mac|!person`},
		{"Asset tag,Name,Serial\nA-1,,\n,,X72", `asset A-1|asset X72`},
		{"Serial,Location\nX71,Hall\nX72,Desk", `asset X71|asset X72`},
		{"Body,Priority\n\"Hi there,\n\nI hope you are well. VPN fails\",Low\n\"Hi it jams, again\",Low", `incident VPN fails|incident Hi it jams`},
		{"Bo,Holt,bo@example.org\nAl,Roy,al@example.org", `asks headings (absent)|asks kind ()`},
		{"Name,Serial,2024,2025,2026\nPC1,X71,1,2,3\nPC2,X72,4,5,6", `asset PC1|!asks headings`},
		{"nombre,apellido_paterno,apellido_materno,area,activo\nJuan,Paz,Gil,Ventas,0", `person Juan Paz Gil|"Ventas"|active: false|!warns`},
		{"Voornaam,Tussenvoegsel,Achternaam,Afdeling\nBo,van,Holt,Inkoop", `person Bo van Holt|!warns`},
		{"Imię,Nazwisko,Dział\nJan,Kowal,IT", `person Jan Kowal|department: "IT"`},
		{"Тема,Статус,Приоритет\nСбой,Закрыта,Высокий", `incident Сбой|"closed"|priority: "2"`},
		{"Name,Department,Status\nBo Holt,IT,Voluntarily Terminated\nAl Roy,IT,Probation", `Holt active: false|Roy active: true`},
		{"Serial,Name,User\nX1,ws1,Bo Holt\nX2,ws2,Vacant\nX3,ws3,Server Room", `user: Bo Holt|!person Vacant|!person Server`},
		{"Ticket No,Issue Reported,Author,Tech,Date Fixed\n1,Jam,Bo Holt,Al Roy,2026-01-02", `incident Jam|caller: Bo|assignee: Al|"resolved"`},
		{"Subject,Priority,Created\nJam,Low,yes\nHum,Low,no", `warns misfit Created`},
		{"Name,Serial\nPC1,X71\nPC2,X71\npc1.example.org,X71", `asset PC2|Serial: X71|shared_key Serial|line 4:|repeated_key Serial`},
		{"Name,Email\nBo Holt,a@example.org\nAl Roy,b@example.org\nB. Holt,a@example.org", `line 4:|warns repeated_key Email`},
		{"GivenName,Name,Surname,Login\nBo,Bo Holt,Holt,bo", `person Bo Holt|!warns`},
		{"Number,Short description,Type,Risk,u_stage,u_substate\nCHG1,Patch,Normal,Low,Closed,Change Cancelled", `"cancelled"|: Change Cancelled`},
		{"Resumen,Prioridad,Campo personalizado (Urgency)\nJam,Alta,Critical", `urgency: "1"`},
		{"Name,Serial\nPC1,X71\nPC2,X72\nName,Serial\nPC3,X73", `asset PC3|!asset Name`},
		{"Subject,Priority,botReply\nJam,Low,Please reset the printer first", `incident Jam|!description`},
		{"Subject,Priority\nJam,1", `priority: "1"|asks scale (1-highest)|warns guessed_scale Priority`},
		{"subject,priority,status,fr_escalated\nJam,1,5,false", `priority: "4"|"closed"|asks scale (4-highest)|!guessed_scale`},
		{"title,priority,urgency,status,entities_id\nJam,4,1,5,0", `priority: "2"|urgency: "3"|"resolved"|!guessed_scale`},
		{"Subject,Priority,Comment\nJam,Low,User error", `notes: "User error"|!warns public_comments|!asks scale`},
		{"Subject,Priority,Comments,Work notes\nJam,Low,Fixed,User error", `replies: "Fixed"|!warns`},
		{"Number,State,CI type,Affected User\nINC0071,Resolved,Laptop,Bo Holt", `incident INC0071|"resolved"|caller: Bo Holt`},
		{"Name,Serial,Status\nPC1,X71,Resolved\nPC2,X72,Closed", `asks kind ()`},
		{"N° de Ticket,Asunto,Prioridad\n4711,Sin red,Alta", `incident Sin red|"4711"|!warns`},
		{"Subject,Priority,Client\nJam,Low,Blue Ridge\nHum,Low,Netline Ltd\nFan,Low,Red Oak", `Client: Blue Ridge|!person`},
		{"marca,modelo,serie_fabrica\nFenwick,Book 14,X71", `asset Book 14 X71|serial: "X71"`},
		{"volledige naam,e-mail\nBo Holt,bo@example.org", `person Bo Holt`},
		{"tkt_id,cust_name,issue_desc,prio_lvl,crt_dt\nT-1,Bo Holt,It jams,High,2025-03-14", `caller: Bo Holt|"2" @2025-03-14|"T-1"|!warns`},
		{"Name of Asset,Type of Asset,Name of User,Serial\npc-1,Laptop,Bo Holt,X71", `asset pc-1|class: "laptop"|user: Bo Holt`},
		{"Asset tag,Monitor Serial,CPU Serial,Floor\nA1,M55,X71,2", `serial: "X71"|assumes No column is mapped to “Status”|note: Floor.`},
		{"Subject,Priority,Department\nJam,Low,HR\nHum,Low,Finance", `Department: HR|!team|dated today`},
		{"Subject,Priority,Department\nJam,Low,Support", `team: Support|is read as the assigned team`},
		{"Name,Serial,Estado\nPC1,X71,Baja", `status: "retired"`},
		{"Computer Name,OS,Last seen\npc-1,Debian,2026-01-14", `status: "in_use"`},
		{"Ticket ID,Name,Description,Priority\n7,Printer jams,Since Monday,Low", `incident Printer jams|!person`},
		{"Device,Model,Serial\nLaptop,Book,X71\nLaptop,Book,X72", `asset Book X71|class: "laptop"`},
		{"Name,Serial,Gateway IP,IPv4\npc-1,X71,10.0.0.254,10.0.0.7", `own_ip_address: "10.0.0.7"`},
		{dinars, `price: 123400|asks amounts (thousands)|warns guessed_comma`},
	} {
		s.want(t, c[0], exchange.TableMapping{Answers: exchange.Answers{Separator: ","}}, c[1]+"|!line 2:|!line 3:")
	}
}

func TestContractsAreOfferedAndNamedWithoutTitleOrSupplier(t *testing.T) {
	const table = "Study,Unit,Value,Start date,End date\nS-40,Optics,900,2026-01-01,2027-01-01"
	s := newTableFixture(t, nil)
	_, layout := s.read(t, table, exchange.TableMapping{})
	if len(layout.Questions) != 1 || layout.Questions[0].Choices[0].Key != "contract" {
		t.Errorf("it asks %+v", layout.Questions)
	}
	if got := s.describe(t, table, exchange.TableMapping{Kind: "contract"}); !strings.Contains(got, "contract S-40, Optics\n") {
		t.Errorf("it became\n%s", got)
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

func TestFileNameOfAnotherKindLeadsToAQuestion(t *testing.T) {
	s := newTableFixture(t, nil)
	for name, want := range map[string]string{
		"fournisseurs.csv": "asks kind ()", "vendor-contacts.csv": "person Noa", "a.csv": "person Noa",
	} {
		s.around.FileName = name
		if got := s.describe(t, "Name,Email\nNoa,noa@example.org", exchange.TableMapping{}); !strings.Contains(got, want) {
			t.Errorf("%s became\n%s\nwant %s", name, got, want)
		}
	}
}

func TestFileMayBeNamedAfterALaterColumn(t *testing.T) {
	s := newTableFixture(t, nil)
	s.around.FileName = "departments.csv"
	for table, want := range map[string]string{
		"Name,Department\nUma Fenn,Sales": "person Uma Fenn", "Name,Email\nNorth,north@example.org": "asks kind ()",
	} {
		if got := s.describe(t, table, exchange.TableMapping{}); !strings.Contains(got, want) {
			t.Errorf("%s became\n%s\nwant %s", table, got, want)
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
		{"Subject,Status\nJam,Not resolved\nHum,Open / Closed\nFan,To be closed\nVPN,New", `line 2:|line 3:|line 4:|incident VPN`},
		{"Assunto;Prioridade;Aberto(a) por;Atribuída a - Técnico\nJam;3 - Moderada;Noa Falk;Bo Holt", `"3"|caller: Noa Falk|assignee: Bo Holt`},
		{"Subject;Caller;Team\nJam;{'id': 4, 'name': 'Noa Falk'};{'link': 'x', 'value': 'a1'}", `caller: Noa Falk|!team|warns unreadable Team`},
		{"\xff\xfe\x00\x00" +
			strings.Join(strings.Split("Subject~Priority~Tags\r\nJam~High~\r\n", ""), "\x00\x00\x00") + "\x00\x00\x00", `"2"`},
		{"Subject¤Priority¤Status\nJam¤High¤New", `priority: "2"`},
		{"Subject,Priority,Team,Tags\n\"Jam\nagain\",High,\nHum,Low,", `priority: "2"|incident Hum`},
	} {
		s.want(t, c[0], exchange.TableMapping{}, c[1])
	}
}

func TestAnswersCompleteAnUnclearTable(t *testing.T) {
	s := newTableFixture(t, nil)
	const custom = "Subject,Status,Priority,Resolved\nJam,Parked,ASAP,\nHum,Zapped,Low,2026-01-05\nFan,Not fixed,Low,"
	for _, c := range []struct{ table, kind, values, want string }{
		{"#TYPE Selected.ADComputer\nDNSHostName\ndc1.example.org", "asset", "", `asset dc1.example.org`},
		{"Device Serial Number,Hardware Hash\n48-71,T0Ek", "asset", "", `asset 48-71`},
		{"5CG81XK2,hall-1,Anna,HP\n5CG92YL3,hall-2,Tom,HP", "asset", "", `asset hall-1|serial: "5CG81XK2"|user: Anna`},
		{"VendorName,OwnerEmail,VendorContactEmail\nNetline,a@example.org,b@example.org", "supplier", "", `email: "b@example.org"`},
		{"Name,Content\nTroca de toner,Sala 2\nNovo crachá,Sala 3\nREDE LENTA,Sala 4", "incident", "", `incident REDE LENTA|!person`},
		{"Name,Content\nPer van Brandt,Jam\nUma Fenn,Hum", "incident", "", `caller: Uma Fenn`},
		{custom, "incident", "", `line 2:|line 3:|line 4:|asks values (unmapped)`},
		{custom, "incident", "unmapped", `line 2:|!asks values`},
		{"Name,Location,Model\nS1,NA,Unknown\nS2,EMEA,T14", "asset", "", `location: "NA"|count as empty: Unknown (Model)`},
		{custom, "incident", "suggested", `"on_hold"|priority: "1"|status: "resolved"|"in_progress"|!line|!asks values`},
		{"Holt,Anna,a@example.org,\nRoy,Tom,t@example.org,Sales", "person", "", `person Anna Holt|person Tom Roy|department: "Sales"`},
		{"7,Printer jams,Open,High,Bo Holt\n8,VPN fails,Closed,Low,Al Roy", "incident", "", `incident Printer jams|caller: Al Roy|"closed"`},
		{"web1,10.0.0.1,Debian,pw1x\nweb2,10.0.0.2,Ubuntu,pw2y", "asset", "", `asset web1|own_ip_address: "10.0.0.1"|!pw1x`},
	} {
		s.want(t, c.table, exchange.TableMapping{Kind: c.kind, Answers: exchange.Answers{Values: c.values}}, c.want)
	}
}

func TestAWarningSaysThatItsCellIsKept(t *testing.T) {
	items, _ := newTableFixture(t, nil).read(t, "Name,Serial,Price\nB1,X71,gift\nB2,X72,900", exchange.TableMapping{})
	if warnings := items[0].Warnings; len(warnings) != 1 || !warnings[0].Kept {
		t.Errorf("the warnings are %+v", warnings)
	}
}

func TestTheAnswerDecidesTheScaleOfPriorities(t *testing.T) {
	s := newTableFixture(t, nil)
	for scale, want := range map[string]string{
		"1-highest": `priority: "4"`, "3-highest": "warns unreadable", "4-highest": `priority: "1"`, "5-highest": `priority: "2"`,
	} {
		got := s.describe(t, "Subject,Priority\nJam,4", exchange.TableMapping{Answers: exchange.Answers{Scale: scale}})
		if !strings.Contains(got, want) || strings.Contains(got, "asks") {
			t.Errorf("%s gives\n%s", scale, got)
		}
	}
}

func TestDatesThatASpreadsheetSwappedNeedAnAnswer(t *testing.T) {
	s := newTableFixture(t, nil)
	book := workbookOf(t, "Subject,Created", "Jam,25/03/2020", "Hum,2020-01-04", "Fan,2020-02-04")
	for answer, want := range map[string]string{"": "asks dates ()", "day-first": "@2020-04-02", "month-first": "@2020-02-04"} {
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

func TestTheCurrencyOfPlainAmountsIsAnAssumption(t *testing.T) {
	s := newTableFixture(t, nil)
	s.around.Currencies.Base = "EUR"
	if got := s.describe(t, "Name,Serial,Price\nPC1,X71,900", exchange.TableMapping{}); !strings.Contains(got, "read as EUR") {
		t.Errorf("the table gives\n%s", got)
	}
}
