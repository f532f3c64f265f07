package offlinetest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
)

// The plan calls for an inspection every 1,000 hours, so a reading of 950 makes the first one due.
const (
	meterInterval = 1000
	firstReading  = 950
	// A low reading makes no inspection due, and a high one does so even after an inspection.
	lowReading, highReading = 400, 2950
)

type inspectionItem struct {
	Key   string `json:"key"`
	Label string `json:"label"`
	Type  string `json:"type"`
	Max   string `json:"max,omitempty"`
}

type inspectionPage struct {
	Form    []inspectionItem
	Reports []struct {
		Results []struct {
			Failed   bool
			Incident reference
		}
	}
}

func (x *trial) prepareInspection() {
	if x.pump != "" {
		return
	}
	x.pump = x.leader.Create(x.t, "asset", object{"name": "Pump " + x.name, "class": "other", "meter_reading": firstReading})
	x.maintenancePlan = x.leader.Create(x.t, "maintenance_plan", object{
		"title": "Overhaul " + x.name, "assets": []string{x.pump}, "meter_interval": meterInterval,
	}, "active")
	for position, item := range []object{{"title": "Pressure", "item_type": "reading", "upper_limit": "3"}, {"title": "Seal"}} {
		item["maintenance_plan"], item["item_position"] = x.maintenancePlan, position+1
		x.leader.Create(x.t, "inspection_item", item)
	}
	x.inspection = x.schedule().Inspection.ID
	x.form = apptest.Get[inspectionPage](x.t, x.leader, "/inspections/"+x.inspection).Form
}

type upkeep struct {
	Inspection reference
	Meter      int
}

// schedule runs the job that would otherwise wait for the next minute, and returns what the pump's page says of its plan.
func (x *trial) schedule() upkeep {
	x.leader.Settle(x.t)
	apptest.Post[any](x.t, x.leader, "/background-jobs/maintenance-plans/run", nil)
	x.leader.Settle(x.t)
	return apptest.Get[struct{ Plans []upkeep }](x.t, x.leader, "/assets/"+x.pump+"/maintenance").Plans[0]
}

// inspect fills in the form with no failed item, with one or with two.
func (x *trial) inspect(s step) *deed {
	if x.isRepetition(s) || s.by != dora && show(x.t, x.devices[s.by], x.inspection).text("status") != "open" {
		return nil
	}
	d := &deed{
		record: x.inspection, page: "/inspections/" + x.inspection, typed: x.word("Remark", len(x.deeds)), kind: "incident",
		reading: meterInterval + len(x.deeds),
	}
	pressure, seal := "2.5", "pass"
	if s.variant == 1 {
		pressure, d.creates = "3.5", []string{"pressure"}
		if !s.onOwn {
			seal, d.creates = "fail", append(d.creates, "seal")
		}
	}
	answers := object{
		x.form[0].Key: object{"value": fmt.Sprint(d.reading)}, x.form[1].Key: object{"value": pressure, "note": d.typed},
		x.form[2].Key: object{"value": seal},
	}
	if s.by == dora {
		x.outbox = append(x.outbox, x.phone.NewAction("inspect", x.inspection, object{"items": x.form, "answers": answers}))
	} else {
		apptest.Post[any](x.t, x.devices[s.by], d.page+"/results", object{"id": uuid.NewString(), "answers": answers})
	}
	return d
}

// readMeter enters a reading. A low one withdraws the inspection that others may be carrying out.
func (x *trial) readMeter(s step) *deed {
	reading := []int{lowReading, highReading}[s.variant]
	d := x.set(s, x.pump, "meter_reading", object{"meter_reading": reading})
	if d != nil {
		d.reading = reading
		x.schedule()
	}
	return d
}

// inspectionsAddUp requires everybody's report, and one incident for each failed item, whoever found it.
func (x *trial) inspectionsAddUp() {
	reports := x.deedsWhere(func(d *deed) bool { return d.record == x.inspection && d.reading > 0 })
	if len(reports) == 0 {
		return
	}
	want, failed := "passed", map[string]bool{}
	for _, d := range reports {
		for _, item := range d.creates {
			want, failed[item] = "failed", true
		}
	}
	const path = "/records?view=all&kind=incident&sort=-created&limit=99"
	newest := apptest.Get[struct{ Records []struct{ Title string } }](x.t, x.leader, path)
	if got := strings.Count(fmt.Sprint(newest), "(Pump "+x.name+")"); got != len(failed) {
		x.violate("there are %d incidents for %d failed items", got, len(failed))
	}
	for person, device := range x.devices {
		page := apptest.Get[inspectionPage](x.t, device, "/inspections/"+x.inspection)
		if got := show(x.t, device, x.inspection).text("status"); got != want || len(page.Reports) != len(reports) {
			x.violate("%s sees it %s with %d reports, want %s with %d", names[person], got, len(page.Reports), want, len(reports))
		}
		for _, report := range page.Reports {
			for _, result := range report.Results {
				if result.Failed != (result.Incident.ID != "") {
					x.violate("%s sees the result %+v", names[person], result)
				}
			}
		}
	}
}

// newestReadingCounts requires the reading that was taken last, unless people have disagreed, and the inspection that it calls for.
func (x *trial) newestReadingCounts() {
	readings := x.deedsWhere(func(d *deed) bool { return d.reading > 0 })
	if len(readings) == 0 {
		return
	}
	shown, newest := x.schedule(), readings[len(readings)-1]
	if shown.Meter != newest.reading && !slices.ContainsFunc(readings, x.isContested) {
		x.violate("the meter shows %d, but the newest reading is %d", shown.Meter, newest.reading)
	}
	want := 0
	if shown.Meter == highReading {
		want = 1
	}
	if got := apptest.Get[struct{ Open int }](x.t, x.leader, "/maintenance-plans/"+x.maintenancePlan).Open; got != want {
		x.violate("%d inspections are open at a reading of %d, want %d", got, shown.Meter, want)
	}
}

// The default sequences rarely have these cases without a disagreement about the meter, which hides them.
func TestTheNewestReadingCountsWhicheverArrivesFirst(t *testing.T) {
	s := newSite(t)
	inspects := verb{name: "inspects", do: (*trial).inspect, prepare: (*trial).prepareInspection}
	reads := verb{name: "reads a meter", do: (*trial).readMeter}
	for i, later := range []step{{verb: inspects, by: cem}, {verb: reads, by: cem, variant: 1}} {
		for _, order := range [][]int{{ben, cem}, {cem, ben}} {
			name, steps := fmt.Sprint(i, names[order[0]]), []step{{verb: inspects, by: ben}, later}
			t.Run(name, func(t *testing.T) {
				(&trial{site: s, sequence: sequence{steps: steps, order: order}, t: t, name: name}).run()
			})
		}
	}
}
