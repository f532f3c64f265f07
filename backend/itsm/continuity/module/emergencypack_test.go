//holdfast:serial

package module_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/format/pdf/pdftest"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/site/emergencypack"
)

func TestAnEmergencyPackKeepsItselfCurrent(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	role, drive := p.Create(t, "plan_role", apptest.Fields{"title": "Servers", "hotline": "555 900"}), t.TempDir()
	p.Create(t, "plan_role", apptest.Fields{"title": "Network", "held_by": p.Actor().Person})
	plan := p.Create(t, "plan", apptest.Fields{"title": "Power", "lead_role": role})
	createPlanStep(t, p, plan, "Pull the lever", 5, apptest.Fields{"step_runbook": "holdfast/lost-node.md"})
	berlin := p.Create(t, "site", apptest.Fields{"title": "Berlin", "code": "BER"})
	createPlanStep(
		t, p, p.Create(t, "plan", apptest.Fields{"title": "Flood", "lead_role": role, "applies_at": berlin}), "Of another site", 5, nil,
	)
	createPlanStep(t, p, p.Create(t, "plan", apptest.Fields{"title": "Press"}), "Of another role", 5, nil)
	p.Create(t, "asset", apptest.Fields{"name": "sw-01", "class": "network_device", "own_ip_address": "192.0.2.7"})
	order := apptest.Fields{"site": p.Actor().Site, "role": role, "folder": drive}
	apptest.Call[continuityservice.PackSettings](t, p, "PUT", "/continuity/pack", order)
	fileAfter := func(days time.Duration, name string) string {
		p.Clock.Advance(days * 24 * time.Hour)
		p.Parts().EmergencyPack.Refresh(t.Context())
		content, _ := os.ReadFile(filepath.Join(drive, name)) // a missing file reads as empty
		return string(content)
	}
	apptest.AssertContains(
		t, pdftest.Text([]byte(fileAfter(0, emergencypack.PDFName))), "2 Call tree", "555 900", "1. Pull the lever YOUR STEP",
		"One node is lost", "No phone number", "192.0.2.7",
	)
	createPlanStep(t, p, plan, "Open the window", 5, nil)
	if page := fileAfter(6, emergencypack.HTMLName); strings.Contains(page, "Of another") || strings.Contains(page, "Open the window") {
		t.Error("the pack has too much, or was written before its time")
	}
	apptest.AssertContains(t, fileAfter(1, emergencypack.HTMLName), "Open the window")

	order["encrypted"], order["passphrase"] = true, "four words open it"
	apptest.Call[continuityservice.PackSettings](t, p, "PUT", "/continuity/pack", order)
	first, next := fileAfter(0, emergencypack.HTMLName), fileAfter(7, emergencypack.HTMLName)
	if next == first || strings.Contains(first+next, "Pull the lever") || fileAfter(0, emergencypack.PDFName) != "" {
		t.Error("an encrypted pack is not renewed, or lies open")
	}
	if err := os.RemoveAll(drive); err != nil {
		t.Fatal(err)
	}
	fileAfter(7, emergencypack.HTMLName)
	apptest.AssertContains(t, apptest.Get[continuityservice.Emergencies](t, p, "/continuity/now").Pack.String(), "Plug in the USB drive")
}

func TestAGermanPackHasTheRebuildRunbookInGerman(t *testing.T) {
	page := apptest.New(t).Body(t, "/continuity/pack/page?language=de")
	apptest.AssertContains(t, page, "Alle Knoten sind verloren", "Den Cluster wiederherstellen")
	apptest.AssertOmits(t, page, "All nodes are lost")
}
