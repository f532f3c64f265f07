//holdfast:serial

package portal_test

import (
	"bytes"
	"io"
	"mime/multipart"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/app/gateway/portal/portaltest"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/service/metrics"
)

const upgradeForm = `label: Upgrade
services: [Computers]
category: hardware
title: "Upgrade for {who}"
currency: EUR
questions:
  - {key: who, label: User, type: person, required: true}
  - {key: device, label: Device, type: asset}
  - {key: quote, label: Quote, type: file, required: true}
  - {key: parts, label: Parts, type: multiple, choices: [{key: ram, label: Memory, price: "80"}, {key: disk, label: Disk, price: "100"}]}
  - {key: cables, label: Cables, type: number, price: "5", when: {parts: [disk]}}
approval: {groups: [{label: Buyer, people: [Olga], when: {parts: [ram]}}]}
`

// submitQuote submits a form with nothing but a file, and returns the response.
func submitQuote(t *testing.T, v *portaltest.Visitor, page string) string {
	var body bytes.Buffer
	parts := multipart.NewWriter(&body)
	_ = parts.WriteField("send", "")
	file, _ := parts.CreateFormFile("answer-quote", "quote.txt")
	_, _ = io.WriteString(file, "195 in all")
	_ = parts.Close()
	answer, err := v.Post(v.Address+page, parts.FormDataContentType(), &body)
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	html, _ := io.ReadAll(answer.Body)
	return string(html)
}

func TestAnswerTypesInThePortal(t *testing.T) {
	o, signIn := portaltest.NewSite(t)
	o.Create(t, "person", apptest.Fields{"title": "Olga", "email": "olga@k.example", "roles": []string{"finance"}})
	user := o.Create(t, "person", apptest.Fields{"title": "Ida", "email": "ida@k.example"})
	stranger := o.Create(t, "person", apptest.Fields{"title": "Hidden Person", "email": "h@k.example"})
	own := o.Create(t, "asset", apptest.Fields{"name": "Own laptop", "class": "laptop", "user": user})
	foreign := o.Create(t, "asset", apptest.Fields{"name": "Hidden laptop", "class": "laptop", "user": stranger})
	page := "order/" + o.CreateLiveService(t, "Computers") + "/upgrade"
	o.PublishFile(t, "forms/upgrade.yaml", upgradeForm)
	o.Settle(t)
	ida, olga := signIn("ida@k.example"), signIn("olga@k.example")
	seen := ida.Open(page, "", "Own laptop")
	seen += ida.Open(page, "send=&answer-device="+foreign+"&answer-who="+stranger, "Select one of the options.")
	answers := "send=&once=1&other-who=h@k.example&answer-parts=disk&answer-parts=ram&answer-cables=3&answer-device=" + own +
		"&kept-quote=" + portaltest.HiddenValue(t, submitQuote(t, ida, page), "kept-quote")
	olga.Open(page, answers, "A file is no longer available")
	ida.Open(page, answers+"&price-list=outdated", "Please check the price", "quote.txt", `value="ram" checked`)
	seen += ida.Open(page, answers+"&price-list="+portaltest.HiddenValue(t, seen, "price-list"), "We have received your request", "195.00")
	apptest.AssertOmits(t, seen, "Hidden", stranger, foreign)
	o.Settle(t)
	request := o.Services().RecordByNumber("REQ-LYO-00001")
	page = "records/" + request.ID.String()
	olga.Open(page, "", "Upgrade for h@k.example", "Memory, Disk", "Own laptop")
	olga.Open(page+"/attachments/"+attachment.Of(request)[0].ID.String()+"/content", "", "195 in all")
	for question, groups := range map[string][]string{"who": {"Hidden Person"}, "device": {"Own laptop"}, "parts": {"Memory", "Disk"}} {
		apptest.AssertContains(t, o.ReportText(t, "created?by="+metrics.AnswerName("upgrade", question)), groups...)
	}
}

func TestAnswerTypesOnTheDesktop(t *testing.T) {
	p := apptest.New(t)
	olga := p.Create(t, "person", apptest.Fields{"title": "Olga", "roles": []string{"finance"}})
	device := p.Create(t, "asset", apptest.Fields{"name": "Laptop", "class": "laptop", "asset_tag": "A7"})
	service := p.CreateLiveService(t, "Computers")
	p.PublishFile(t, "forms/upgrade.yaml", upgradeForm)
	quote := attachment.File{ID: uuid.New(), Name: "quote.txt", Media: "text/plain"}
	order := func(question, answer string) apptest.Fields {
		answers := apptest.Fields{"who": olga + " Forged", "device": device, "quote": quote.ID.String() + " quote.txt", "cables": "2"}
		answers[question] = answer
		return apptest.Fields{"service": service, "answers": answers}
	}
	p.AssertRefused(t, "/forms/upgrade/request", order("who", device), "Choose another one")
	p.AssertRefused(t, "/forms/upgrade/request", order("parts", "ram\nfan"), "Select one of the options")
	p.AssertRefused(t, "/forms/upgrade/request", order("quote", "quote.txt"), "required")
	id := apptest.Post[ticketservice.TicketView](t, p, "/forms/upgrade/request", order("parts", "ram\nram")).ID
	p.AttachItem(t, id, "other.txt", "text/plain", []byte("195"))
	other := attachment.Of(p.Record(t, id))[0]
	quote.Blob, quote.Size = other.Blob, other.Size
	attach := record.Mutation{Op: record.OpAppend, Field: attachment.Field, Item: quote.ID, Value: quote.Value()}
	p.CommitMutations(t, uuid.MustParse(id), attach)
	request := p.Record(t, id)
	apptest.AssertContains(t, request.Text("description"), "**User:** Olga - **Device:** Laptop (A7)", "**once 80.00 EUR**")
	if links := record.LinksOf(request); len(links) != 1 || links[0].To.String() != device {
		t.Errorf("the links are %v", links)
	}
	if files := entryfile.Of(request).Files(request.ID); len(files) != 1 || files[0].ID != quote.ID {
		t.Errorf("the description has the files %v", files)
	}
}
