package lineagetest

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/itsm/ticket"
)

// mark is something that can be recognised on any page: a unique word, a record, or a record with such a word as its title.
type mark struct {
	label      string // such as "note", "child" or "a"
	word, id   string
	on         *mark  // the subject to which it was added; nil for a subject
	field      string // that holds it there, if any
	round      int
	requester  *requester      // of a subject that is a ticket
	isReplaced bool            // somebody overwrote it knowingly
	places     map[string]bool // of a record, which have shown something
	by         string          // who added it in a step
	isReturned bool            // of a borrower
	isErased   bool
	wasInParis bool
}

// trial is one run of a sequence, on records of its own.
type trial struct {
	*office
	sequence
	spec
	marks        []*mark
	neighbours   []*mark          // also those whose step was refused after their creation
	subjects     map[string]*mark // a, b and c
	round, words int
	done         []step // those that were not refused
	refusals     []string
	lastMerge    step
	mergedID     string // of the duplicate in the latest merge
	before       view   // the current round
	beforeMerge  view   // the latest merge
	violations   []violation
	lastResponse string
	backlog      int // before the sequence
}

// run returns what the sequence violates. A violation counts only if it lasts for the given time, because search follows with a delay.
func (o *office) run(s sequence, patience time.Duration) *trial {
	o.trials++
	x := &trial{office: o, sequence: s, spec: specs[s.kind], subjects: map[string]*mark{}}
	isFinished := false
	defer func() {
		if !isFinished {
			o.t.Log("in the sequence", s)
		}
	}()
	o.ana.Clock.Advance(time.Minute) // for the portal's limit on messages
	x.backlog = x.readOn(x.ana).backlog()
	x.createSubjects()
	x.ana.WaitCommitted(x.t)
	for x.round = range s.rounds {
		x.act(s.rounds[x.round])
		x.judge(patience)
	}
	x.scanLabels()
	x.lookOnThePhone()
	x.answerAnOldEmail()
	x.dismissCards()
	isFinished = true
	return x
}

// act does the steps of a round. Ben is offline for all of it.
func (x *trial) act(steps []step) {
	if slices.ContainsFunc(steps, func(s step) bool { return s.by == "Ben" }) {
		x.ben.GoOffline(x.t)
		defer x.ben.GoOnline(x.t)
	}
	for _, s := range steps {
		x.ana.Clock.Advance(time.Second)
		r := x.readOn(map[string]*apptest.App{"Ana": x.ana, "Ben": x.ben}[s.by])
		now := r.current(x.subjects[s.on])
		if verbs[s.verb].do(&action{x, r, s, x.survivor(r, x.subjects[s.on]), now}) {
			x.done = append(x.done, s)
		} else {
			x.refusals = append(x.refusals, fmt.Sprintf("%v: %.300s", s, x.lastResponse))
		}
		if x.ana.WaitCommitted(x.t); s.by == "Ana" && verbs[s.verb].isOperation {
			x.runJobs()
		}
	}
	x.ana.Clock.Advance(time.Second)
}

func (x *trial) judge(patience time.Duration) {
	earlier := x.violations
	var after view
	var began time.Time
	waittest.For(x.t, "the views to settle", func() (time.Duration, bool) {
		x.sync()
		r := x.readOn(x.ana)
		after, x.violations = x.look(r), earlier
		x.check(r, after)
		began = cmp.Or(began, time.Now()) // after the first look, which alone can take long on a busy machine
		return time.Since(began), len(x.violations) == len(earlier) || time.Since(began) >= patience
	})
	if x.didInRound("merges") {
		x.beforeMerge = x.before
	}
	x.before = after
}

func (x *trial) createSubjects() {
	for _, name := range x.subjectNames() {
		m := x.keep(nil, &mark{label: name})
		x.subjects[name] = m
		kind, _ := registry.Kind(x.spec.kind)
		fields := object{kind.Title: x.keep(m, x.newWord("title", kind.Title)).word}
		if x.text != "" {
			fields[x.text] = "First.\n\n" + x.keep(m, x.newWord("text", x.text)).word + "\n\nLast."
		}
		if name == "a" { // so that a merge passes it on
			fields[x.value] = x.keep(m, x.newWord("value", x.value)).word
		}
		if ticket.IsTicket(kind.Name) {
			m.requester = x.requesters[map[string]string{"a": "Otto", "b": "Rita", "c": "Rita"}[name]]
			fields["caller"] = m.requester.id
		}
		if m.id = x.create(x.ana, kind.Name, fields); m.id == "" {
			x.t.Fatalf("the %s is refused: %s", x.sequence.kind, x.lastResponse)
		}
		if kind.Name == "article" {
			x.ana.Transition(x.t, m.id, "published")
		}
	}
}

// create adds the fields that a kind requires. It returns no id if the record is refused.
func (x *trial) create(device *apptest.App, kind string, fields object) string {
	switch kind {
	case "asset":
		fields["class"] = "laptop"
	case "incident", "request":
		fields["channel"], fields["team"] = "phone", x.team
		if fields["caller"] == nil {
			fields["caller_name"] = "Eva"
		}
	}
	if kind == "request" && x.sequence.kind == "order" && fields["caller"] != nil && len(x.subjects) < len(subjectNames) {
		order := object{"service": x.service, "caller": fields["caller"], "answers": object{"why": "Back pain"}}
		made, _ := x.send(device.As(x.ben.Actor().Person.String()), http.MethodPost, "/forms/chair/request", order)
		var changes []object
		for _, name := range []string{"title", x.text, x.value} {
			if fields[name] != nil {
				changes = append(changes, write(x.readOn(device).chain(made)[0], name, fields[name]))
			}
		}
		device.Edit(x.t, made, changes...)
		return made
	}
	made, _ := x.send(device, http.MethodPost, "/records/"+kind, object{"fields": fields})
	return made
}

// send returns the id in the response, and whether the request was accepted. Only a failure of the server fails the test.
func (x *trial) send(device *apptest.App, method, path string, body any) (id string, ok bool) {
	response := device.Request(x.t, method, path, body)
	x.lastResponse = response.Body.String()
	if response.Code != http.StatusOK && response.Code < http.StatusInternalServerError {
		return "", false
	}
	var result struct {
		ID      string
		Changed *int // of a bulk edit
	}
	if err := json.Unmarshal(response.Body.Bytes(), &result); err != nil || response.Code != http.StatusOK {
		x.t.Fatalf("%s %s: %d %s", method, path, response.Code, x.lastResponse)
	}
	return result.ID, result.Changed == nil || *result.Changed > 0
}

// newWord returns a mark whose word nobody else types.
func (x *trial) newWord(label, field string) *mark {
	x.words++
	return &mark{label: label, field: field, word: fmt.Sprintf("%s%dz", x.stem(), x.words)}
}

// stem begins every word of the sequence.
func (x *trial) stem() string { return fmt.Sprintf("zq%dx", x.trials) }

func (x *trial) keep(on, m *mark) *mark {
	m.on, m.round, m.places = on, x.round, map[string]bool{}
	x.marks = append(x.marks, m)
	return m
}

func (x *trial) records() []*mark {
	return slices.DeleteFunc(slices.Clone(x.marks), func(m *mark) bool { return m.id == "" })
}

// survivor returns the subject into which one has been merged, or else that one. Merges go from a to b to c.
func (x *trial) survivor(r *reader, subject *mark) *mark {
	for _, name := range x.subjectNames() {
		if r.current(x.subjects[name]).ID == r.current(subject).ID {
			subject = x.subjects[name]
		}
	}
	return subject
}

func (x *trial) did(verb string) bool {
	return slices.ContainsFunc(x.done, func(s step) bool { return s.verb == verb })
}

func (x *trial) didInRound(verb string) bool {
	return slices.ContainsFunc(x.done, func(s step) bool { return s.verb == verb && s.round == x.round })
}

// scanLabels comes last, because a scan changes the asset.
func (x *trial) scanLabels() {
	if x.spec.kind != "asset" {
		return
	}
	r, stocktake := x.readOn(x.ana), x.ana.Create(x.t, "stocktake", object{"location": x.stem()})
	for _, label := range r.chain(x.subjects["a"].id) {
		x.send(x.ana, http.MethodPost, "/records/"+stocktake+"/scans", object{"code": x.ana.Record(x.t, label.ID).Text("number")})
		if !strings.Contains(x.lastResponse, r.current(x.subjects["a"]).ID) {
			x.violate("a label does not find its asset", "%s", x.lastResponse)
		}
	}
}

// dismissCards keeps the list of conflicts short for the next sequence.
func (x *trial) dismissCards() {
	for _, c := range x.readOn(x.ana).cards() {
		item := object{"choice": "keep", "edit": c.Edit, "record": c.Record.ID, "field": c.Field, "seen": c.Seen}
		x.send(x.ana, http.MethodPost, "/conflicts/settle", object{"items": []object{item}})
	}
}
