package counttest

import (
	"fmt"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
)

// planMaintenance creates the plan and the assets of all inspections. The plan goes by a meter that nobody reads, so it creates none.
func (o *office) planMaintenance() {
	for i := range o.pumps {
		o.pumps[i] = o.Create(o.t, "asset", object{"name": fmt.Sprint("Pump ", i), "class": "other"})
	}
	o.plan = o.Create(o.t, "maintenance_plan", object{"title": "Overhaul", "assets": o.pumps, "meter_interval": 1000}, "active")
}

// inspect fills in a form on Ana's phone. Its one item has a new title, by which the model knows the incident.
func (o *office) inspect(i item, value string) bool {
	if i.kind != "inspection" || !i.isOpen() || i.isArchived || i.isRestricted {
		return false
	}
	o.created++
	o.OnPhone(o.ana).Do(o.t, "inspect", i.id, object{
		"items":   []object{{"key": "check", "label": fmt.Sprintf("Work %03d", o.created), "type": "check"}},
		"answers": object{"check": object{"value": value}},
	})
	return true
}

// register scans one of two labels on Ana's phone.
func (o *office) register() bool {
	o.created++
	fields := object{"name": fmt.Sprintf("Work %03d", o.created), "class": "other"}
	o.OnPhone(o.ana).Do(o.t, "register-asset", uuid.NewString(), object{"code": pick(o, "L-1", "L-2"), "fields": fields})
	return true
}

// compareInspections adds the pages of the plan and the assets, and the phone, to the lists and reports of compareKind.
func (c *comparison) compareInspections(all items) {
	views := all.inViews(c.person)
	plan := apptest.Get[struct{ Open, Overdue int }](c.t, c.As(c.person), "/maintenance-plans/"+c.plan)
	c.expect("the plan", []int{plan.Open, plan.Overdue}, []int{len(views["open"]), len(views["overdue"])})
	for _, pump := range c.pumps {
		own := all.where(func(i item) bool { return i.asset == pump }).inViews(c.person)
		page := apptest.Get[struct {
			Plans []struct{ Overdue bool }
			Total int
		}](c.t, c.As(c.person), "/assets/"+pump+"/maintenance")
		c.expect("the asset's overdue mark", page.Plans[0].Overdue, len(own["overdue"]) > 0)
		c.expect("the asset's history", page.Total, len(own["all"])-len(own["open"]))
	}
	held := apptest.PhoneData[struct{ Inspections []struct{ Due string } }](c.t, c.OnPhone(c.person), "inspections").Inspections
	late := 0
	for _, inspection := range held {
		if inspection.Due < c.Clock.Now().Format(time.DateOnly) {
			late++
		}
	}
	want := all.where(func(i item) bool {
		return !i.isRestricted && (i.responsible == c.person || i.responsible == "" && !i.isElsewhere)
	}).inViews("")
	c.expect("the phone's inspections", []int{len(held), late}, []int{len(want["open"]), len(want["overdue"])})
}

func (c *comparison) compareAssetsOnPhone(all items) {
	held := apptest.PhoneData[struct{ Total int }](c.t, c.OnPhone(c.person), "assets").Total
	c.expect("the phone's assets", held, len(all.where(func(i item) bool { return !i.isRestricted && !i.isElsewhere })))
}
