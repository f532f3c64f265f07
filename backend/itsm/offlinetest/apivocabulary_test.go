package offlinetest

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
)

// verb is a kind of action. do returns nil if the person's screen would not offer it.
type verb struct {
	name    string
	people  []int
	do      func(*trial, step) *deed
	prepare func(*trial)
}

var (
	everybody     = []int{ana, ben, cem, dora}
	atDesks       = []int{ana, ben, cem}
	onLaptops     = []int{ben, cem}
	onPhones      = []int{ana, dora}
	administrator = []int{ana}
)

var vocabulary = []verb{
	{"starts", everybody, (*trial).start, nil},
	{"holds", everybody, (*trial).hold, nil},
	{"resolves", everybody, (*trial).resolve, nil},
	{"logs", everybody, (*trial).logTicket, (*trial).prepareSupply},
	{"reroutes", atDesks, (*trial).reroute, nil},
	{"renames", atDesks, (*trial).rename, nil},
	{"notes", atDesks, (*trial).note, nil},
	{"adds a line", onLaptops, (*trial).addLine, nil},
	{"plans a visit", atDesks, (*trial).planVisit, nil},
	{"erases", administrator, (*trial).erase, nil},
	{"configures", administrator, (*trial).configure, nil},
	{"handles an outage", atDesks, (*trial).handleOutage, (*trial).prepareOutage},
	{"imports", atDesks, (*trial).importRows, nil},
	{"checks out", atDesks, (*trial).checkOut, (*trial).prepareAsset},
	{"renews", atDesks, (*trial).renew, (*trial).prepareContract},
	{"adds a person", atDesks, (*trial).addPerson, nil},
	{"converts", atDesks, (*trial).convert, (*trial).prepareTeam},
	{"tags", atDesks, (*trial).tag, nil},
	{"splits", atDesks, (*trial).split, (*trial).prepareMessage},
	{"inspects", everybody, (*trial).inspect, (*trial).prepareInspection},
	{"reads a meter", atDesks, (*trial).readMeter, (*trial).prepareInspection},
	{"registers", onPhones, (*trial).register, nil},
	{"alerts staff", atDesks, (*trial).alertStaff, (*trial).prepareStaffAlert},
	{"records an answer", atDesks, (*trial).recordAnswer, (*trial).prepareStaffAlert},
	{"resends", atDesks, (*trial).resend, (*trial).prepareStaffAlert},
	{"ticks a step", atDesks, (*trial).tickStep, (*trial).startDrill},
	{endsADrill, atDesks, (*trial).endDrill, (*trial).startDrill},
}

// word returns a text that no other trial types.
func (x *trial) word(stem string, number int) string {
	return fmt.Sprintf("%s%s%dz", stem, x.name, number)
}

func (x *trial) target(s step) string {
	if s.onOwn && x.logged[s.by] != "" {
		return x.logged[s.by]
	}
	return x.ticket
}

func (x *trial) isRepetition(s step) bool {
	return slices.ContainsFunc(x.deeds, func(d *deed) bool { return d.by == s.by && d.verb == s.verb.name })
}

// completed adds the required field for the only person who knows of it.
func (x *trial) completed(s step, values object) object {
	values = maps.Clone(values)
	if s.by == ana && x.requiresField {
		values["own_cost_centre"] = "4711"
	}
	return values
}

func (x *trial) start(s step) *deed {
	return x.move(s, "in_progress", "", object{}, "new", "assigned", "on_hold", "resolved")
}

func (x *trial) hold(s step) *deed {
	text := x.word("Waiting", s.variant)
	return x.move(s, "on_hold", text, object{"hold_reason": text}, "new", "assigned", "in_progress")
}

func (x *trial) resolve(s step) *deed {
	text := x.word("Repaired", s.variant)
	with := object{"service": x.service, "resolution_code": []string{"solved", "workaround"}[s.variant], "resolution_text": text}
	return x.move(s, "resolved", text, with, "new", "assigned", "in_progress")
}

func (x *trial) move(s step, to, typed string, with object, offeredIn ...string) *deed {
	id, shown := x.target(s), x.onPhone
	if s.by != dora {
		shown = show(x.t, x.devices[s.by], id)
	}
	from := shown.text("status")
	if !slices.Contains(offeredIn, from) {
		return nil
	}
	input := object{"from": shown.statusKey(from), "to": shown.statusKey(to), "with": x.completed(s, with)}
	if shown.text("kind") == "request" {
		if input["with"] = with; shown.text("team") == "" {
			return nil
		}
	}
	if s.by == dora {
		input["seen"] = shown["status"].Seen
		x.outbox = append(x.outbox, x.phone.NewAction("transition", id, input))
		shown["status"] = shownField{Value: to, Seen: shown["status"].Seen}
	} else {
		input["op"] = "transition"
		x.devices[s.by].Edit(x.t, shown.text("id"), input)
	}
	with["status"] = to
	d := &deed{record: id, typed: typed, values: with, yields: from == "on_hold"}
	if to != "in_progress" || from == "on_hold" || from == "resolved" {
		d.question = "status"
	}
	return d
}

func (x *trial) createTicket(s step, values object) string {
	values["caller_name"], values["channel"] = "Eva", "chat"
	if s.by == ana {
		values["channel"] = "phone"
	}
	return x.devices[s.by].Create(x.t, "incident", x.completed(s, values))
}

func (x *trial) logTicket(s step) *deed {
	title := x.word([]string{"Dead plotter ", "Dead scanner "}[s.variant], len(x.deeds))
	if s.by == dora { // a phone cannot work on a ticket before it has downloaded it
		id, fields := uuid.NewString(), object{"title": title, "caller_name": "Eva", "channel": "chat"}
		x.outbox = append(x.outbox, x.phone.NewAction("log-ticket", id, object{"kind": "incident", "fields": fields}))
		return &deed{record: id, typed: title, triggersRule: true}
	}
	x.logged[s.by] = x.createTicket(s, object{"title": title})
	d := &deed{record: x.logged[s.by], typed: title, triggersRule: true}
	if s.by == ana {
		x.awaitRule(d)
	}
	if s.onOwn {
		x.workJob(s, d)
	}
	return d
}

// set saves fields together, as a form does.
func (x *trial) set(s step, id, question string, values object) *deed {
	shown := show(x.t, x.devices[s.by], id)
	if shown.has(values) {
		return nil
	}
	var changes []object
	for _, field := range slices.Sorted(maps.Keys(values)) {
		changes = append(changes, object{"op": "set", "field": field, "value": values[field], "seen": shown[field].Seen})
	}
	x.devices[s.by].Edit(x.t, shown.text("id"), changes...)
	return &deed{record: id, question: question, values: values}
}

func (x *trial) reroute(s step) *deed {
	return x.set(s, x.target(s), "category", object{"category": []string{"software", "network"}[s.variant]})
}

func (x *trial) rename(s step) *deed {
	return x.set(s, x.ticket, "title", object{"title": x.word("Title", s.variant)})
}

func (x *trial) planVisit(s step) *deed {
	start := apptest.OfficeStart.AddDate(0, 1, s.variant)
	return x.set(s, x.target(s), "visit", object{
		"visit_start": start.Format(time.RFC3339), "visit_end": start.Add(time.Hour).Format(time.RFC3339),
	})
}

func (x *trial) note(s step) *deed {
	d := &deed{record: x.target(s), typed: x.word("Note", len(x.deeds))}
	x.devices[s.by].Comment(x.t, show(x.t, x.devices[s.by], d.record).text("id"), []string{"notes", "replies"}[s.variant], d.typed)
	return d
}

func (x *trial) tag(s step) *deed {
	d := &deed{record: x.target(s), tag: x.word("tag", s.variant)}
	x.devices[s.by].Edit(x.t, show(x.t, x.devices[s.by], d.record).text("id"), object{"op": "add", "field": "tags", "value": d.tag})
	return d
}

func (x *trial) addLine(s step) *deed {
	shown, line := show(x.t, x.devices[s.by], x.ticket), x.word("Line", len(x.deeds))
	base := shown.text("description")
	text := []string{line + "\n" + base, base + "\n" + line}[s.variant]
	change := object{"op": "text", "field": "description", "base": base, "value": text, "seen": shown["description"].Seen}
	x.devices[s.by].Edit(x.t, shown.text("id"), change)
	return &deed{record: x.ticket, question: "description", typed: line, yields: true}
}

func (x *trial) erase(s step) *deed {
	if x.isRepetition(s) {
		return nil
	}
	id := show(x.t, x.leader, x.ticket).text("id")
	apptest.Post[any](x.t, x.leader, "/records/"+id+"/remove", object{"field": "description", "why": "A password"})
	x.isErased = true
	return &deed{record: x.ticket, question: "description", yields: true}
}

func (x *trial) configure(s step) *deed {
	if x.isRepetition(s) {
		return nil
	}
	if x.requiresField, x.lacksChoice = s.variant == 0, s.variant == 1; x.requiresField {
		x.draft(x.t, "fields/cost.yaml", fmt.Sprintf(costCentreFile, true))
	} else {
		x.draft(x.t, "choices.yaml", strings.Replace(x.choicesFile, "key: chat", "key: messenger", 1))
	}
	x.publish(x.t)
	return &deed{values: object{"required field": x.requiresField, "removed choice": x.lacksChoice}}
}

func (x *trial) importRows(s step) *deed {
	if x.isRepetition(s) {
		return nil
	}
	device, table, d := x.devices[s.by], "Name,Asset Tag,Serial\n", &deed{kind: "asset"}
	for row := range 2 {
		name := x.word("nb", row+s.variant)
		table += fmt.Sprintf("%[1]s,A-%[1]s,S-%[1]s\n", name)
		d.creates = append(d.creates, name)
	}
	path := "/imports/" + apptest.Post[reference](x.t, device, "/imports", object{"as": "auto", "name": "a.csv", "size": len(table)}).ID
	apptest.Call[any](x.t, device, http.MethodPut, path+"/chunks/0", object{"data": []byte(table)})
	apptest.Post[any](x.t, device, path+"/dry-run", object{})
	device.WaitForText(x.t, path, `"state":"planned"`)
	apptest.Post[any](x.t, device, path+"/run", nil)
	device.WaitForText(x.t, path, `"state":"done"`)
	return d
}

func (x *trial) prepareAsset() {
	x.asset = x.leader.Create(x.t, "asset", object{"name": "Laptop " + x.name, "class": "laptop"})
}

func (x *trial) checkOut(s step) *deed {
	if x.isRepetition(s) {
		return nil
	}
	user := x.people[s.variant]
	apptest.Post[any](x.t, x.devices[s.by], "/assets/hand-over", object{"direction": "out", "person": user, "devices": []string{x.asset}})
	return &deed{record: x.asset, question: "user", values: object{"user": user}, kind: "receipt", creates: []string{"receipt"}}
}

func (x *trial) prepareContract() {
	x.contract = x.leader.Create(x.t, "contract", object{
		"title": "Support " + x.name, "price": 1000, "owner": x.people[ana], "supplier": x.supplier,
		"start": apptest.OfficeStart, "end": apptest.OfficeStart.AddDate(1, 0, -1),
	})
}

func (x *trial) renew(s step) *deed {
	if x.isRepetition(s) {
		return nil
	}
	id := apptest.Post[reference](x.t, x.devices[s.by], "/contracts/"+x.contract+"/renew", nil).ID
	return &deed{record: id, kind: "contract", creates: []string{"renewal"}}
}

func (x *trial) addPerson(s step) *deed {
	if x.isRepetition(s) {
		return nil
	}
	name, address := x.word("Eva", s.by), x.word("eva", s.variant)+"@example.org"
	return &deed{record: x.devices[s.by].Create(x.t, "person", object{"title": name, "email": address}), typed: name, claim: address}
}
