package lineagetest

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
)

// spec says where a kind of subject takes words, and which records can refer to it.
type spec struct {
	kind        string
	text, value string   // a field with paragraphs, if it has one, and a field with one line
	referrers   []string // as kind.field
}

var specs = map[string]spec{
	"incident": {"incident", "description", "subcategory", nil},
	"request":  {"request", "description", "subcategory", nil},
	"order":    {"request", "description", "subcategory", nil}, // a and b need approval, and c is a plain request
	"article":  {"article", "body", "category", nil},
	"asset":    {"asset", "", "model", []string{"asset.parent"}},
	"person":   {"person", "", "phone", []string{"incident.caller", "asset.user", "team.team_lead"}},
	"supplier": {"supplier", "", "website", []string{"asset.supplier"}},
	"location": {"location", "", "address", []string{"asset.location", "location.parent_location"}},
	"team":     {"team", "", "description", []string{"asset.team", "person.team"}},
}

// verb is a kind of step. do reports whether the step was possible.
type verb struct {
	applies     func(*record.Kind) bool
	do          func(*action) bool
	isOperation bool
}

func has(field string) func(*record.Kind) bool {
	return func(kind *record.Kind) bool { _, found := kind.Field(field); return found }
}

func anyKind(*record.Kind) bool        { return true }
func isTicket(kind *record.Kind) bool  { return ticket.IsTicket(kind.Name) }
func isAsset(kind *record.Kind) bool   { return kind.Name == "asset" }
func isMovable(kind *record.Kind) bool { return kind.Has(trait.Movable) && kind.Name != "task" } // a task moves with its parent
func isMergeable(kind *record.Kind) bool {
	return kind.Has("mergeable") || isTicket(kind)
}

func hasText(kind *record.Kind) bool { return specs[kind.Name].text != "" }

var verbs = map[string]verb{
	"merges":   {isMergeable, (*action).merge, true},
	"unmerges": {isMergeable, (*action).unmerge, true},
	"moves":    {isMovable, (*action).move, true},
	"converts": {isTicket, (*action).convert, true},
	"splits":   {isTicket, (*action).split, true},
	"drafts":   {has("draft_body"), (*action).addParagraph, true},

	"edits":    {applies: hasText, do: (*action).addParagraph},
	"retitles": {applies: func(k *record.Kind) bool { return k.Name != "article" }, do: (*action).retitle},
	"sets":     {applies: anyKind, do: func(a *action) bool { return a.replace(a.newWord("value", a.value)) }},
	"tags":     {applies: has("tags"), do: (*action).tag},
	"notes":    {applies: has("notes"), do: func(a *action) bool { return a.comment("note", "notes") }},
	"replies":  {applies: isTicket, do: func(a *action) bool { return a.comment("reply", "replies") }},
	"hears":    {applies: isTicket, do: (*action).hearFromRequester},
	"attaches": {applies: has("attachments"), do: (*action).attach},
	"holds":    {applies: isTicket, do: (*action).hold},
	"approves": {applies: func(k *record.Kind) bool { return k.Name == "request" }, do: (*action).approve},

	"changes-requester": {applies: isTicket, do: func(a *action) bool { return a.addPerson("requester", "caller") }},
	"adds-watcher":      {applies: has("watchers"), do: func(a *action) bool { return a.addPerson("watcher", "watchers") }},
	"adds-task":         {applies: isMovable, do: func(a *action) bool { return a.addReferrer("task.task_for") }},
	"refers-to":         {applies: func(k *record.Kind) bool { return specs[k.Name].referrers != nil }, do: (*action).addReferrers},
	"links-child":       {applies: isTicket, do: linking("child", "incident", "part_of", false)},
	"links-parent":      {applies: isTicket, do: linking("parent", "incident", "part_of", true)},
	"links-problem":     {applies: isTicket, do: linking("problem", "problem", "caused_by", true)},
	"links-to":          {applies: has("links"), do: linking("incoming link", "incident", "relates_to", false)},
	"links-from":        {applies: has("links"), do: linking("outgoing link", "incident", "relates_to", true)},
	"checks-out":        {applies: isAsset, do: func(a *action) bool { return a.checkOut("user", nil) }},
	"lends":             {applies: isAsset, do: func(a *action) bool { return a.checkOut("borrower", a.ana.Clock.Day(30)) }},

	"checks-in": {applies: isAsset, do: (*action).checkIn},
	"applies":   {applies: anyKind, do: (*action).applyCards},

	"erases-text":  {applies: hasText, do: func(a *action) bool { return a.erase(a.text) }},
	"erases-value": {applies: anyKind, do: func(a *action) bool { return a.erase(a.value) }},
	"erases-entry": {applies: has("attachments"), do: (*action).eraseEntry},
}

// action is a step with what its author sees.
type action struct {
	*trial
	r       *reader
	step    step
	subject *mark // the one that opens, which is the survivor after a merge
	now     identity
}

func (a *action) post(path string, body any) bool {
	_, ok := a.send(a.r.device, http.MethodPost, strings.Replace(path, "{id}", a.now.ID, 1), body)
	return ok
}

func (a *action) edit(change object) bool {
	return a.post("/records/{id}/changes", object{"changes": []object{change}})
}

// added keeps a mark if its step succeeded.
func (a *action) added(m *mark, ok bool) bool {
	if ok {
		a.keep(a.subject, m).by = a.step.by
	}
	return ok
}

// eachIn calls do for each mark that the author sees in a field.
func (a *action) eachIn(field string, do func(*mark)) {
	for _, m := range a.marks {
		if a.r.shows(fmt.Sprint(a.now.field(field)), m) {
			do(m)
		}
	}
}

func replaced(m *mark) { m.isReplaced = true }

// write returns the change that a form saves.
func write(shown identity, name string, value any) object {
	change := object{"op": "set", "field": name, "value": value, "seen": shown.field(name).Seen}
	kind, _ := registry.Kind(shown.Kind)
	switch field, _ := kind.Field(name); field.Rule {
	case record.RuleText:
		change["op"], change["base"] = "text", shown.text(name)
	case record.RuleSet:
		change = object{"op": "add", "field": name, "value": value}
	}
	return change
}

func (a *action) replace(m *mark) bool {
	ok := a.edit(write(a.now, m.field, cmp.Or(m.id, m.word)))
	if ok && m.field != "watchers" {
		a.eachIn(m.field, replaced)
	}
	return a.added(m, ok)
}

func (a *action) retitle() bool {
	kind, _ := registry.Kind(a.now.Kind)
	return a.replace(a.newWord("title", kind.Title))
}

// addParagraph writes at Ana's or Ben's end of the text. An article's first draft starts from the published text.
func (a *action) addParagraph() bool {
	m := a.newWord("paragraph", a.text)
	if a.now.Kind == "article" {
		m.field = "draft_body"
	}
	base := cmp.Or(a.now.text(m.field), a.now.text(a.text))
	change := write(a.now, m.field, map[string]string{"Ana": m.word + "\n\n" + base, "Ben": base + "\n\n" + m.word}[a.step.by])
	change["base"] = base
	return a.added(m, a.edit(change))
}

func (a *action) tag() bool {
	m := a.newWord("tag", "tags")
	return a.added(m, a.edit(write(a.now, m.field, m.word)))
}

func (a *action) comment(label, field string) bool {
	m := a.newWord(label, field)
	if ticket.IsTicket(a.now.Kind) {
		return a.added(m, a.post("/tickets/{id}/"+label, object{"text": m.word}))
	}
	return a.added(m, a.edit(object{"op": "append", "field": field, "value": object{"text": m.word}}))
}

// hearFromRequester lets the requester write in the portal, whoever does the step. That ends a hold.
func (a *action) hearFromRequester() bool {
	m, own := a.newWord("requester's message", "replies"), a.subjects[a.step.on]
	a.lastResponse = own.requester.Open("records/"+own.id, "text="+m.word)
	a.subject = own
	for _, hold := range a.marks {
		hold.isReplaced = hold.isReplaced || hold.field == "hold_reason"
	}
	isRefused := strings.Contains(a.lastResponse, m.word+"</textarea>") // the form keeps the text
	return a.added(m, strings.Contains(a.lastResponse, m.word) && !isRefused)
}

func (a *action) attach() bool {
	m := a.newWord("file", "attachments")
	path, file := "/records/"+a.now.ID+"/attachments/"+uuid.NewString(), object{"name": m.word, "size": len(m.word), "media": "text/plain"}
	a.send(a.r.device, http.MethodPut, path+"/upload", file)
	a.send(a.r.device, http.MethodPut, path+"/bytes", object{"offset": 0, "data": []byte(m.word)})
	return a.added(m, a.post(path+"/attach", file))
}

func (a *action) hold() bool {
	m := a.newWord("hold", "hold_reason")
	ok := a.edit(object{"op": "transition", "to": "on_hold", "with": object{m.field: m.word}})
	if ok {
		a.eachIn(m.field, replaced)
	}
	return a.added(m, ok)
}

func (a *action) approve() bool {
	a.runJobs()
	m, round := a.newWord("vote", ""), decode[struct{ Approval struct{ Round string } }](a.readOn(a.r.device), "/records/{id}", a.now.ID)
	return a.added(m, a.post("/records/{id}/vote", object{"approve": true, "round": round.Approval.Round, "reason": m.word}))
}

// neighbour creates a record whose title is a word. Its mark has no id if that is refused.
func (a *action) neighbour(label, kindName string, fields object) *mark {
	m := a.newWord(label, "")
	kind, _ := registry.Kind(kindName)
	fields[kind.Title] = m.word
	m.id = a.create(a.r.device, kindName, fields)
	a.neighbours = append(a.neighbours, m)
	return m
}

func (a *action) addPerson(label, field string) bool {
	m := a.neighbour(label, "person", object{})
	m.field = field
	return a.replace(m)
}

func (a *action) addReferrer(referrer string) bool {
	kindName, name, _ := strings.Cut(referrer, ".")
	kind, _ := registry.Kind(kindName)
	value := a.now.ID
	if field, _ := kind.Field(name); field.Type == record.TypeText {
		value = a.now.Title
	}
	m := a.neighbour(referrer, kindName, object{name: value})
	return a.added(m, m.id != "")
}

func (a *action) addReferrers() bool {
	return !slices.ContainsFunc(a.referrers, func(referrer string) bool { return !a.addReferrer(referrer) })
}

func linking(label, kind, as string, isOutgoing bool) func(*action) bool {
	return func(a *action) bool {
		m := a.neighbour(label, kind, object{})
		from, to := m.id, a.now.ID
		if isOutgoing {
			from, to = to, from
		}
		return a.added(m, a.post("/records/"+from+"/links", object{"as": as, "to": to}))
	}
}

func (a *action) checkOut(label string, until any) bool {
	person := a.neighbour(label, "person", object{})
	request := object{"direction": "out", "person": person.id, "devices": []string{a.now.ID}}
	if person.field = "user"; until != nil {
		request["until"] = until
	}
	receipt, ok := a.send(a.r.device, http.MethodPost, "/assets/hand-over", request)
	if ok {
		a.eachIn("user", replaced)
	}
	return a.added(person, ok) && a.added(&mark{label: "receipt", id: receipt}, ok)
}

// erase also gives up the draft of the field, and the values that merged duplicates have in it.
func (a *action) erase(field string) bool {
	ok := a.post("/records/{id}/remove", object{"field": field, "why": "A password"})
	if ok {
		a.eachIn("draft_"+field, replaced)
		a.eachIn(field, func(m *mark) { m.isErased = m.isErased || !m.isReplaced || m.on == a.subject }) // a conflict also shows its base
		for _, m := range a.marks {
			isDuplicates := m.label == "value" && m.field == field && m.round < a.round && a.survivor(a.r, m.on) == a.subject
			m.isReplaced = m.isReplaced || isDuplicates
		}
	}
	return ok
}

// lastEntry returns the latest message or file that the author sees in one of the fields.
func (a *action) lastEntry(fields ...string) (*mark, entry) {
	entries := a.r.entries(a.now)
	for _, m := range slices.Backward(a.marks) {
		at := slices.IndexFunc(entries, func(e entry) bool { return e.Text == m.word || e.Name == m.word })
		if at >= 0 && slices.Contains(fields, m.field) {
			return m, entries[at]
		}
	}
	return nil, entry{}
}

func (a *action) eraseEntry() bool {
	m, e := a.lastEntry("notes", "replies", "attachments")
	if a.lastResponse = "there is no entry"; m == nil {
		return false
	}
	ok := a.post("/records/"+cmp.Or(e.On.ID, a.now.ID)+"/remove", object{"field": m.field, "item": e.Item, "why": "A password"})
	m.isErased = m.isErased || ok
	return ok
}

func (a *action) setMergedInto(id string, into any) bool {
	changes := []object{{"op": "set", "field": "merged_into", "value": into}}
	return a.post("/records/changes", object{"records": []string{id}, "action": "merge", "changes": changes})
}

// merge keeps the other record's values, except that Ben chooses the duplicate's value where the dialog asks.
func (a *action) merge() (ok bool) {
	duplicate := a.now
	a.now = a.r.current(a.subjects[nextSubject(a.step.on)])
	request := object{"into": a.now.ID}
	if ticket.IsTicket(duplicate.Kind) {
		ok = a.setMergedInto(duplicate.ID, a.now.ID)
	} else {
		if a.step.by == "Ben" && strings.HasPrefix(duplicate.text(a.value), a.stem()) && a.now.text(a.value) != "" {
			request["take"] = []string{a.value}
			a.eachIn(a.value, replaced)
		}
		ok = a.post("/records/"+duplicate.ID+"/merge", request)
	}
	if ok {
		a.lastMerge, a.mergedID = a.step, duplicate.ID
	}
	return ok
}

func (a *action) unmerge() bool {
	if a.lastResponse = "there is no merge"; a.mergedID == "" || a.mergedID == a.now.ID {
		return false
	} else if ticket.IsTicket(a.now.Kind) {
		return a.setMergedInto(a.mergedID, nil)
	}
	return a.post("/records/"+a.mergedID+"/unmerge", nil)
}

func (a *action) move() bool {
	return a.post("/moves", object{"records": []string{a.now.ID}, "site": map[string]string{berlin: paris, paris: berlin}[a.now.Site]})
}

func (a *action) convert() bool {
	return a.post("/tickets/{id}/convert", object{"kind": map[string]string{"incident": "request", "request": "incident"}[a.now.Kind]})
}

// split makes a ticket of the latest message, or else of the description.
func (a *action) split() bool {
	_, e := a.lastEntry("notes", "replies")
	m, ok := a.newWord("split ticket", ""), false
	request := object{"item": cmp.Or(e.Item, a.now.ID), "kind": "incident", "title": m.word}
	m.id, ok = a.send(a.r.device, http.MethodPost, "/tickets/"+a.now.ID+"/split", request)
	return a.added(m, ok)
}

func (a *action) checkIn() bool {
	a.lastResponse = "nobody has the asset"
	request := object{"direction": "back", "person": a.now.text("user"), "devices": []string{a.now.ID}}
	if a.now.text("user") == "" || !a.post("/assets/hand-over", request) {
		return false
	}
	a.eachIn("user", func(m *mark) { m.isReplaced, m.isReturned = true, true })
	return true
}

// applyCards applies every action that waits.
func (a *action) applyCards() (ok bool) {
	a.lastResponse = "there is no card"
	for _, c := range a.r.cards() {
		if c.Field == "" {
			a.eachIn("user", func(m *mark) { m.isReplaced = m.isReplaced || a.r.shows(c.page, &mark{word: m.word}) }) // if the card says so
			ok = a.post("/conflicts/settle", object{"items": []object{{"choice": "apply", "edit": c.Edit, "record": c.Record.ID}}})
		}
	}
	return ok
}
