package importtest

import (
	"strings"
	"testing"

	"holdfast/backend/exchange"
)

func TestExportsOfEntraAndIntuneNeedNoMapping(t *testing.T) {
	const template = "Name [displayName] Required,User name [userPrincipalName] Required,Job title [jobTitle]\nBo Holt,"
	wantProposals(t, [][3]string{
		{"export.csv", template + "bo@example.org,Clerk", `login: "bo@example.org"|email: "bo@example.org"`},
		{"export.csv", template + "bo@corp.local,Clerk", `login: "bo@corp.local"|!email:`},
		{"export.csv", template + "bo_example.org#EXT#@contoso.example,Clerk", `email: "bo@example.org"`},
		{"export.csv", "DisplayName,UserPrincipalName,Mail\nBo Holt,bo@example.org,\nAl Roy,al@example.org,roy@example.org", `!email: "bo@`},
		{
			"export.csv", "DisplayName,GivenName,Surname,OperatingSystem,PhysicalId,State,UserPrincipalName\nBo Holt,Bo,Holt,,,,bo@example.org",
			"person Bo Holt|!asset|!asks",
		},
		{"export.csv", "DisplayName,title,department,mail\nBo Holt,Clerk,Sales,bo@example.org", `job_title: "Clerk"|!asks`},
		{"export.csv", "Device Serial Number,Windows Product ID,Hardware Hash\n5CG1457YL8,,T0GHBAEA", `asset 5CG1457YL8`},
		{"export.csv", "Serial number,Manufacturer,Model,Profile status\n5CG1457YL8,HP,EliteBook,Assigned", `!"in_use"`},
		{
			"export.csv", "displayName,operatingSystem,registeredOwners,userNames,model\nLT-100,Windows,Bo Holt,bo@example.org,Latitude",
			`user: Bo Holt|email: "bo@example.org"|!person bo@`,
		},
	})
}

func TestAListOfPeopleKeepsOnlyPeopleAndRealAddresses(t *testing.T) {
	const table = "DisplayName,Department,EmailAddress,alias,objType\nBo Holt,IT,bo@example.org,bholt,user\n"
	wantProposals(t, [][3]string{
		{"users.csv", table + "Big Wigs,,wigs@example.org,wigs,group", `person Bo Holt|login: "bholt"|!person Big Wigs|not a person`},
		{"users.csv", table + "Al Roy,IT,NotSet,aroy,user", "person Al Roy|!NotSet|!warns unreadable"},
		{"users.csv", table + "Al Roy,IT,ask Bo,aroy,user", "person Al Roy|!ask Bo|warns unreadable EmailAddress"},
	})
}

func TestAnAssetKeepsTheNumberThatTheUserChoseAsItsKey(t *testing.T) {
	const table = "ID,Name,Serial\n182,pdu,X71\n190,pdu,X71\n211,ups,X73\n305,fan,X74"
	mapping := exchange.TableMapping{Kind: "asset", Key: "ID", Fields: map[string]string{"Name": "name", "Serial": "serial"}}
	wantParts(t, newTableFixture(t, nil).describe(t, table, mapping), `source_number: "182"`, `source_number: "190"`)
}

func TestServiceNowsOwnColumnsAboutTheExportAreIgnored(t *testing.T) {
	const table = "number,opened_at,short_description,state,__status,cmdb_ci\nINC0000002,2026-01-05,Jam,New,success,"
	wantProposals(t, [][3]string{{"incident.csv", table + "109562a3c611227500a7b7ff98cc0dc7", "incident Jam|!asks values|!109562"}})
}

func TestAccountsNamePeopleWithoutNames(t *testing.T) {
	wantProposals(t, [][3]string{
		{
			"users.csv", "Login,Last name,First name,Active\ntech,,,Yes\nbholt,Holt,Bo,Yes",
			"person tech|person Bo Holt|named after their other values (1, the first in line 2)",
		},
	})
}

func TestALoginInBracketsIsNoPartOfAName(t *testing.T) {
	const table = "Subject,Priority,Requester\nJam,Low,"
	wantProposals(t, [][3]string{
		{"tickets.csv", table + "Bo Holt (bholt)", `caller: Bo Holt|login: "bholt"|!(bholt)`},
		{"tickets.csv", table + "Bo Holt (bholt)\nHum,Low,Bo Holt (bholt2)", `login: "bholt"|login: "bholt2"`},
		{"tickets.csv", table + "Bo Holt (external)", `caller: Bo Holt (external)|!login`},
	})
}

func TestValuesOutweighAMisleadingHeader(t *testing.T) {
	wantProposals(t, [][3]string{
		{"printers.csv", "Modelo,Serial,MARÇO\nSL-M4020,ZD71,4607\nSL-M4020,ZD72,184", "!manufacturer:"},
		{"assets.csv", "Name,Serial,Price\na,X71,320.09999999999997\nb,X72,12.3456", "a price: 32010|b price: 1235|!unreadable"},
		{"assets.csv", "Name,Serial,Purchase date,Warranty\npc-1,X71,2026-01-05,0 months\npc-2,X72,2026-01-05,3 years", "!unreadable"},
		{"assets.csv", "Name,Serial,InService\npc-1,X71,Y\npc-2,X72,NA", `"in_use"|asset pc-2|!line 3:`},
		{"assets.csv", "Name,Serial,Software,Cards\npc-1,X71,vim<br>git,A<br>B", `software: "vim"|software: "git"|Cards: A  \n  B`},
		{"assets.csv", "Name,Serial,PurcDate,PurcFrom,Invoice\npc-1,X71,2026-01-05,Cosmo,120961", `supplier: "Cosmo"|order_number: "120961"`},
		{"assets.csv", "Name,Serial,Category,Type\npc-1,X71,Audio,Computer\nmic,X72,Audio,", `class: "computer"`},
		{"assets.csv", "Name,Category,Type\n" + strings.Repeat("mic,Audio,Amp\n", 50) + "pc-1,Audio,Computer", `class: "computer"`},
		{"users.csv", "user_id,Vorname,Nachname,Abteilung\n1122,Bo,Holt,IT", `employee_number: "1122"|!login`},
		{"assets.csv", "service_tag,model,serial\n600004771,EliteDesk,BRJ92941VR", `serial: "BRJ92941VR"`},
		{"tickets.csv", "Subject,Priority,Closed\nJam,5 - Minimal,2026-01-05\nHum,Low,NA", `priority: "5"|!asks unreadable`},
		{"tickets.csv", "Subject,Priority,Requester\nJam,Low,Bo Holt (BHolt)\nHum,Low,Christopher Roy (Chris)", `login: "BHolt"|Roy (Chris)`},
	})
}
