package lineagetest

import (
	"net/http"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/itsm/mail/mailtest"
	"holdfast/backend/itsm/ticket"
)

func (r *reader) backlog() int {
	return decode[struct{ Total int }](r, "/reports/backlog", "").Total
}

// reportsCountEachOnce requires that the backlog has grown by one for each ticket, however many records it has been.
func (x *trial) reportsCountEachOnce(r *reader) {
	open := map[string]bool{}
	for _, m := range slices.Concat(x.records(), x.neighbours) {
		if now := r.current(m); ticket.IsTicket(now.Kind) {
			open[now.ID] = true
		}
	}
	if grown := r.backlog() - x.backlog; grown != len(open) {
		x.violate("the backlog is wrong", "it has grown by %d for %d tickets", grown, len(open))
	}
}

// lookOnThePhone gives Ana a job, and requires on her phone the messages that the desktop shows, and no erased word.
func (x *trial) lookOnThePhone() {
	if !ticket.IsTicket(x.spec.kind) {
		return
	}
	now, ana := x.readOn(x.ana).current(x.subjects["a"]), x.ana.Actor().Person.String()
	assign := func(to any) {
		x.ana.CommitEdit(x.t, now.ID, write(x.readOn(x.ana).chain(now.ID)[0], "assignee", to))
		x.runJobs()
	}
	assign(ana)
	defer assign(nil)
	jobs, r := x.ana.OnPhone(ana).Body(x.t, "/phone/data/jobs"), x.readOn(x.ana)
	for _, m := range x.marks {
		isMessage := m.field == "notes" || m.field == "replies"
		if isMessage && r.shows(r.content(now), m) && !r.shows(jobs, m) {
			x.violate("the phone lacks: "+m.label, "of %s", m.on.label)
		} else if m.isErased && r.shows(jobs, m) {
			x.violate("erased but on the phone: "+m.field, "%s", around(jobs, m.word))
		}
	}
}

// answerAnOldEmail requires that a requester's answer to the first number of their ticket reaches it as it is now.
func (x *trial) answerAnOldEmail() {
	subject := x.subjects["a"]
	if subject.requester == nil || x.did("changes-requester") {
		return
	}
	answer, item := x.newWord("email", "replies"), uuid.NewString()
	number := x.ana.Record(x.t, subject.id).Text("number")
	raw := mailtest.Message(strings.ToLower(subject.requester.name)+"@k.example", "Subject: Re: ["+number+"] Thanks", answer.word)
	x.send(x.ana, http.MethodPut, "/mail-files/"+item, object{"size": len(raw), "offset": 0, "data": []byte(raw)})
	x.send(x.ana, http.MethodPost, "/mail-files", object{"files": []object{{"item": item, "name": "answer.eml", "size": len(raw)}}})
	x.runJobs()
	if r := x.readOn(x.ana); !r.shows(r.content(r.current(subject)), answer) {
		x.violate("an email misses its ticket", "%s", x.lastResponse)
	}
}
