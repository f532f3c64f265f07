//holdfast:serial

package module_test

import (
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

func readTestdata(t *testing.T, name string) string {
	t.Helper()
	raw, err := os.ReadFile(filepath.Join("testdata", name))
	if err != nil {
		t.Fatal(err)
	}
	return string(raw)
}

// listAssets returns the display values of the assets that match a filter, by asset name.
func listAssets(t *testing.T, p *apptest.App, filter string) map[string]map[string]string {
	t.Helper()
	var list site.RecordList
	_, body := p.Fetch(t, "/records?kind=asset&view=all&limit=200"+filter)
	if err := json.Unmarshal(body, &list); err != nil {
		t.Fatal(err, string(body))
	}
	all := map[string]map[string]string{}
	for _, row := range list.Records {
		if all[row.Title] != nil {
			t.Errorf("%s is there twice", row.Title)
		}
		all[row.Title] = row.Display
	}
	return all
}

// Exports from Snipe-IT and GLPI are imported without a mapping, and the second updates the assets of the first.
func TestAssetsAreImportedFromSnipeITAndGLPI(t *testing.T) {
	p := apptest.New(t)
	snipe, glpi := readTestdata(t, "snipe-it.csv"), readTestdata(t, "glpi-computers.csv")

	imported := p.ImportDetected(t, snipe)
	if imported.Result == nil || imported.Result.Create["asset"] != 13 || imported.Result.Create["person"] != 5 ||
		imported.Result.Failed != 2 {
		t.Fatalf("it did %+v %+v", imported.Plan, imported.Result)
	}
	for i, want := range []string{`“HF7K2M2” .* also appears in line 3,`, `“13/2/26” .* is not a date`} {
		if reason := imported.Result.Errors[i].Reason; !regexp.MustCompile(want).MatchString(reason.String()) {
			t.Errorf("line %d: %s", imported.Result.Errors[i].Line, reason)
		}
	}
	for _, word := range imported.Table.Words {
		if !word.Known {
			t.Errorf("nobody knows what %s %q is", word.Field, word.Word)
		}
	}
	var here map[string]map[string]string
	waittest.Equal(t, "the number of assets", 13, func() int {
		here = listAssets(t, p, "")
		return len(here)
	})
	for name, want := range map[string]map[string]string{
		"lyo-nb-014": {
			"asset_tag": "000217", "serial": "HF7K2M1", "class": "Laptop", "status": "In use", "user": "Maren Okafor", "price": "1249.00",
			"model":        `Fenwick Book 14"`,
			"purchased_at": "2025-03-12T00:00:00Z", "warranty_until": "2028-03-12T00:00:00Z", "order_number": "PO-8841",
			"manufacturer": "Fenwick", "location": "Lyon",
		},
		"lyo-nb-015":       {"price": "1249.00", "user": "Sami Haddad"},
		"ber-nb-004":       {"status": "In repair", "user": ""},
		"lyo-srv-01":       {"status": "In use", "location": "Lyon server room", "class": "Server", "user": ""},
		"Tablet pump room": {"status": "In stock", "class": "Tablet"},
		"Old projector":    {"status": "Retired", "class": "Other device", "asset_tag": "000009", "price": "", "warranty_until": ""},
	} {
		for field, value := range want {
			if got := here[name][field]; got != value {
				t.Errorf("the %s of %s is %q, want %q", field, name, got, value)
			}
		}
	}
	if lent, placed := len(listAssets(t, p, "&filter=status:in_use")),
		len(listAssets(t, p, "&filter=status:in_use&filter=user:-")); lent != 10 || placed != 5 {
		t.Errorf("%d are in use, %d of them by nobody", lent, placed)
	}
	notes := strings.Join(assetNotes(t, p, "ber-nb-004", "Phone Lena", "Tablet pump room"), "|")
	if notes != "Screen cracked.\nSent to Kestrel on 1 December|+49 30 5550 0188|=rugged case, drop tested" {
		t.Errorf("the notes are %q", notes)
	}
	if again := p.ImportDetected(t, snipe); again.Result != nil || again.Plan.Skip != 13 || again.Plan.Failed != 2 ||
		len(again.Plan.Kept) > 0 {
		t.Errorf("the same list would do %+v, kept %v", again.Plan, again.Plan.Kept)
	}

	imported = p.ImportDetected(t, glpi)
	if imported.Result == nil || imported.Result.Change != 7 || imported.Result.Create["asset"] != 8 || imported.Result.Failed > 0 {
		t.Fatalf("it did %+v %+v", imported.Plan, imported.Result)
	}
	waittest.Equal(t, "the number of assets", 21, func() int {
		here = listAssets(t, p, "")
		return len(here)
	})
	for name, want := range map[string]map[string]string{
		"lyo-nb-014":        {"asset_tag": "000217", "user": "Maren Okafor", "own_operating_system": "Windows 11", "price": "1249.00"},
		"LYO-NB-014":        {"asset_tag": "000099", "serial": "HF5A0007", "status": "Retired"},
		"lyo-srv-01":        {"own_processor": "2 × Osprey E5 2.1 GHz", "location": "Lyon > Basement > Server room"},
		`kiosk "Mill Lane"`: {"serial": "", "manufacturer": "", "asset_tag": "000700", "location": "Mill Lane; town hall"},
		"ber-lab-01":        {"serial": "", "manufacturer": "Fenwick", "user": "Ben Adeyemi"},
		"vm-billing":        {"class": "Virtual machine", "serial": "", "asset_tag": ""},
		"lyo-pc-101":        {"class": "Desktop", "user": "front desk"},
	} {
		for field, value := range want {
			if got := here[name][field]; got != value {
				t.Errorf("the %s of %s is %q, want %q", field, name, got, value)
			}
		}
	}
	if again := p.ImportDetected(t, glpi); again.Result != nil || again.Plan.Skip != 15 || len(again.Plan.Kept) > 0 {
		t.Errorf("the same list would do %+v, kept %v", again.Plan, again.Plan.Kept)
	}
}

// assetNotes returns the concatenated notes of each named asset, without the one that lists its additional details.
func assetNotes(t *testing.T, p *apptest.App, names ...string) []string {
	t.Helper()
	texts := make([]string, len(names))
	err := p.Store().EachView(t.Context(), func(state *record.State) error {
		if at := slices.Index(names, state.Shown("name").AsText()); at >= 0 {
			for _, item := range state.Fields["notes"].Items {
				if text := item.Value.AsNamed()["text"].AsText(); !strings.Contains(text, "- Company: Northlake Water") {
					texts[at] += text
				}
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return texts
}

func TestSnipeITListWithoutSerialNumbersIsImported(t *testing.T) {
	p := apptest.New(t)
	imported := p.ImportDetected(t, readTestdata(t, "snipe-it-list.csv"))
	if imported.Result == nil || imported.Result.Create["asset"] != 10 || imported.Result.Create["person"] != 1 ||
		imported.Result.Failed > 0 {
		t.Fatalf("it did %+v %+v", imported.Plan, imported.Result)
	}
	var here map[string]map[string]string
	waittest.Equal(t, "the number of assets", 10, func() int {
		here = listAssets(t, p, "")
		return len(here)
	})
	if last := here["LT-009"]; last["user"] != "Tom Baker" || last["purchased_at"] != "2025-10-23T00:00:00Z" ||
		last["price"] != "1299.00" || last["status"] != "In use" {
		t.Errorf("the last one is %v", last)
	}
}

// An asset's workflow asks for a reason where required, and its class limits which links it can have.
func TestAssetWorkflowAndLinkRules(t *testing.T) {
	p := apptest.New(t)
	post := func(path string, in any) site.RecordView {
		return apptest.Post[site.RecordView](t, p, path, in)
	}
	laptop := post("/records/asset", apptest.CreateBody("name", "lyo-nb-020", "class", "laptop"))
	host := post("/records/asset", apptest.CreateBody("name", "lyo-srv-03", "class", "server"))
	guest := post("/records/asset", apptest.CreateBody("name", "vm-mail", "class", "virtual_machine"))
	if status := p.Request(
		t, http.MethodPost, "/records/asset", apptest.CreateBody("name", "mail.example.org", "class", "certificate"),
	).Code; status/100 == 2 {
		t.Error("a certificate is made that never expires")
	}
	p.WaitCommitted(t)

	step := func(from, to string, with map[string]any) int {
		changes := map[string]any{"changes": []any{map[string]any{"op": "transition", "from": from, "to": to, "with": with}}}
		code := p.Request(t, http.MethodPost, "/records/"+laptop.ID+"/changes", changes).Code
		p.WaitCommitted(t)
		return code
	}
	if step("in_stock", "in_repair", nil)/100 == 2 {
		t.Error("it is repaired, and nobody knows why")
	}
	if code := step("in_stock", "in_repair", map[string]any{"status_reason": "Hinge broken"}); code/100 != 2 {
		t.Fatalf("it cannot be repaired: %d", code)
	}
	if reason := listAssets(t, p, "")["lyo-nb-020"]["status_reason"]; reason != "Hinge broken" {
		t.Errorf("it is being repaired because of %q", reason)
	}
	step("in_repair", "in_use", nil)
	if now := listAssets(t, p, "")["lyo-nb-020"]; now["status"] != "In use" || now["status_reason"] != "" {
		t.Errorf("after the repair it is %v", now)
	}

	link := func(of, as, to string) int {
		return p.Request(t, http.MethodPost, "/records/"+of+"/links", map[string]any{"as": as, "to": to}).Code
	}
	if code := link(guest.ID, "runs_on", host.ID); code/100 != 2 {
		t.Errorf("a virtual machine does not run on a server: %d", code)
	}
	if link(laptop.ID, "runs_on", host.ID)/100 == 2 {
		t.Error("a laptop runs on a server")
	}
	var links site.LinkList
	waittest.For(t, "a link of the server", func() (any, bool) {
		links = apptest.Get[site.LinkList](t, p, "/records/"+host.ID+"/links")
		return links.Links, len(links.Links) > 0
	})
	if len(links.Links) != 1 || links.Links[0].As != "hosts" ||
		slices.ContainsFunc(links.Meanings, func(m site.LinkType) bool { return m.As == "runs_on" }) {
		t.Errorf("the server is linked as %+v", links)
	}
}
