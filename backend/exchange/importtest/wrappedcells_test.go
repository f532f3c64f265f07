package importtest

import (
	"strings"
	"testing"

	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
)

const wrappedAsset = "Name,Serial,Supplier,Wing,Checked\npc-1,X71,\"Acme\nTrading\",\"North and\nEast\",2021-04-05 00:00:00"

func TestLineBreaksBecomeNoCommas(t *testing.T) {
	wantProposals(t, [][3]string{
		{"t.csv", wrappedAsset, `supplier Acme Trading|North and  \n  East|2021-04-05|!00:00:00|!Acme,`},
		{"t.csv", "Contract,Vendor,End date\nPrint,\"Acme\nTrading\",2030-01-31", "supplier Acme Trading"},
	})
}

func TestWhatAnEarlierReleaseStoredWithCommasStays(t *testing.T) {
	f := newTableFixture(t, nil)
	items, _ := f.read(t, wrappedAsset, exchange.TableMapping{})
	former := strings.NewReplacer("  \n  ", ", ", "2021-04-05", "2021-04-05 00:00:00", "Acme Trading", "Acme, Trading")
	for _, item := range items {
		for i, m := range item.Mutations {
			if text := m.Value.AsText(); text != "" {
				item.Mutations[i].Value = record.Text(former.Replace(text))
			} else if m.Field == "notes" {
				note := m.Value.AsNamed()
				note["text"] = record.Text(former.Replace(note["text"].AsText()))
				item.Mutations[i].Value, item.Mutations[i].Item = record.Named(note), record.ID{1}
			}
		}
	}
	f.startWith(t, items)
	again, _ := f.read(t, wrappedAsset, exchange.TableMapping{})
	for _, item := range again {
		if item.Skip.IsZero() {
			t.Errorf("the second import changes\n%s", formatItems([]exchange.Item{item}))
		}
	}
}

func TestATicketTypeThatNamesNoRecordTypeIsKept(t *testing.T) {
	const jira = "Summary,Issue key,Issue id,Issue Type\nJam,IT-1,10001,"
	wantProposals(t, [][3]string{
		{"t.csv", jira + "Bug", "- Issue Type: Bug"}, {"t.csv", jira + "Test", "- Issue Type: Test"},
		{"t.csv", jira + "Incident", "!- Issue Type"},
	})
}

func TestLoginsToolsAndPortsOfDevicesDoNotSilentlyBecomeFields(t *testing.T) {
	wantProposals(t, [][3]string{
		{"t.csv", "name,model,username,password,serial_port\nsw-1,S1,admin,x,COM1\nsw-2,S2,root,y,", "asks|!serial:"},
		{"t.csv", "name,type,managed_by\npc-1,laptop,Microsoft Defender\npc-2,laptop,Jamf Pro", "doubts managed_by"},
		{
			"t.csv", "Service tag (Asset),Model,Serial number (Asset)\n6001,T14,X71\n6002,T14,X72",
			"doubts Serial number (Asset) (competing)",
		},
		{"t.csv", "Subject,Full name,Email,Contact ID\nJam,Eva Kern,eva@example.org,eva@example.org", "!assignee"},
		{"t.csv", "Subject,Related issues\nJam,\"['IT-7', 'IT-8']\"", "IT-7|!['IT"},
	})
}
