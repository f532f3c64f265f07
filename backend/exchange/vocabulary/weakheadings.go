package vocabulary

import (
	"strings"
	"sync"
)

// weakSynonyms are the headings that name a field only if no other column has it, and their values suit it. Each line has the kinds, the
// field and the headings.
var weakSynonyms = [][3]string{
	{"person", "email", `work email, business email, email id, primary email, user principal name, upn`},
	{"person", "login", `user principal name, upn, sam, uid, user, logon name, login id, account name, alias`},
	{"person", "title", `cn, preferred name`},
	{"person", "mobile_phone", `mobile, mobile number, cell, cell phone, handy, mobil`},
	{"person supplier", "phone", `phone number, telephone number, tel, office phone, work phone, business phone, business phones, durchwahl`},
	{"person", "employee_number", `employee id, employee no, emp id, emp no, staff id, staff no, staff number, personnel number, pers nr,
		personalnr`},
	{"person", "job_title", `job, job role, position, position title, designation, occupation, role, funktion, rolle`},
	{"person", "department", `dept, division, business unit, bereich`},
	{"person", "company", `organisation, organization, employer, firma`},
	{"person", "work_location", `office, location, office location, physical delivery office name, room, city, büro, raum`},
	{"person", "superior", `manager id`},
	{"person", "active", `enabled, is active, account enabled, disabled, suspended, status, account status, employment status, aktiv,
		user account control, block credential`},

	{"asset", "name", `display name, cn, dns host name, fqdn, node name, description, product name, bezeichnung`},
	{"asset", "notes", `description`},
	{"asset", "asset_tag", `barcode, asset code, equipment id, equipment no, inventory id, property number, tag number, tag no,
		inventar nr`},
	{"asset", "model", `model number, model no, model id`},
	{"asset", "class", `model category`},
	{"asset", "status", `install status, hardware status, lifecycle status, operational status`},
	{"asset", "supplier", `vendor`},
	{"asset", "user", `primary user, last user, last logged on user, assignee, employee, custodian, issued to, allocated to, username,
		registered owners, user names, user principal name, full name, first name, last name`},
	{"asset", "owner", `owned by, managed by`},
	{"asset", "warranty_until", `warranty expiry, warranty date, garantie bis, garantieende`},
	{"asset supply", "purchased_at", `purchase, acquired, acquisition`},
	{"asset", "own_disk", `storage, total storage, disk, disk size, total storage space, ssd, hdd, hard drive, festplatte`},
	{"asset", "own_memory", `physical memory, total physical memory, memory size`},
	{"asset", "own_ip_address", `ipv4, ipv4 address, ip adresse`},
	{"asset", "own_mac_address", `wi-fi mac, wi-fi mac address, ethernet mac, mac adresse`},
	{"asset", "own_disk_encrypted", `encrypted, is encrypted`},
	{"asset", "location", `office, branch, campus, data center`},
	{"asset", "team", `support group`},
	{"asset", "order_number", `invoice`},
	{"location", "address", `street, street address, house number, city, town, postal code, postcode, zip, country, straße, hausnummer,
		stadt, ort, plz, postleitzahl, land`},

	{"incident request problem change", CreatedAt, `create, creation, submitted, submission, reported, logged, raised, received, timestamp`},
	{"incident request problem change", "resolved_at", `resolution, solved, completed, completion`},
	{"incident request problem change", "closed_at", `close, closure`},
	{"incident request problem change", "team", `support group, resolver group, assigned group, assigned team`},
	{"incident request problem change", "assignee", `assigned, assigned agent, handled by, engineer, analyst, operator`},
	{"incident request problem change", "resolution_text", `action taken, actions taken, fix, answer`},
	{"incident request", "caller", `requestor, end user, affected user, employee, submitter, submitted by, raised by, opened by, created by,
		author, first name, last name`},
	{"incident request", CallerAddress, `email id`},
	{"change", "status", `stage`},
	{"incident request", "category", `topic`},
	{"change", "implementer", `assignee, assigned to`},
	{"change", "owner", `requested by, requester, requestor, raised by`},
	{"change", "backout_plan", `rollback, rollback plan, backout`},
	{"change", "plan", `implementation plan`},
	{"change", "reason", `justification`},
	{"change", "services", `service, affected service`},
	{"article", "title", `question, frage`},
	{"article", "body", `answer, antwort, article body, text, content, description, symptom, cause, solution, resolution,
		resolution notes, lösung`},
	{"article", "tags", `keywords, meta`},
	{"article", "status", `workflow, workflow state`},
	{"article", "owner", `author, autor`},

	{"contract licence supply", "supplier", `vendor, provider, contractor, counterparty, anbieter`},
	{"contract", "category", `type`},
	{"contract", "renewal", `auto renew, auto renewal, renewal type`},
	{"contract", "renewal_months", `renewal term, renewal period`},
	{"contract", "notice", `notice period`},
	{"contract", "price_period", `billing cycle, billing frequency, payment frequency`},
	{"contract", "start", `effective, commencement, valid from`},
	{"contract", "end", `expiry, expiration, valid until, valid to, renewal date`},
	{"contract", "yearly_cost", `annual spend, annual value, annual fee, acv`},
	{"contract licence", "price", `cost, value, amount, fee, kosten`},
	{"licence", "price", `unit price, unit cost, price per seat, cost per seat, cost per user`},
	{"licence", "title", `software, product, application`},
	{"licence", "valid_from", `start, effective`},
	{"licence", "valid_until", `end, expiry, expiration, expires, renewal date`},
	{"licence", "seats", `quantity, qty, total seats, licenses, licences, anzahl`},
	{"licence", "users", `assigned to, licensed to, user, email, email address`},
	{"supplier", "title", `legal name, business name`},
	{"supplier", "contacts", `contact, contact person, primary contact, ansprechpartner`},
	{"supplier", "email", `contact email`},
	{"supplier", "website", `url, web, homepage`},
}

// weakHeadings indexes weakSynonyms by kind and joined heading. The empty kind has all of them.
var weakHeadings = sync.OnceValue(func() map[[2]string][]string {
	index := map[[2]string][]string{}
	for _, line := range weakSynonyms {
		for heading := range strings.SplitSeq(line[2], ",") {
			for _, kind := range append(strings.Fields(line[0]), "") {
				key := [2]string{kind, compact(heading)}
				index[key] = append(index[key], line[1])
			}
		}
	}
	return index
})

// WeakHeadings returns the fields that a heading names in tables of a kind if they are still free, the likeliest first.
func WeakHeadings(kind, heading string) []string {
	return weakHeadings()[[2]string{kind, compact(heading)}]
}
