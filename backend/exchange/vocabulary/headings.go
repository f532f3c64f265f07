package vocabulary

import (
	"slices"
	"strings"
)

// Column targets that are not ticket fields.
const (
	Number        = "number"         // in the tool that the table comes from
	CreatedAt     = "created_at"     // when the ticket was made
	ChangedAt     = "changed_at"     // when it was changed last
	CallerAddress = "caller_address" // the e-mail address of the caller
	TicketKind    = "ticket_kind"    // whether it is an incident, a request, a problem or a change
)

// ticketHeadings maps the headings of ticket tables to fields.
var ticketHeadings = indexHeadings(map[string]string{
	Number: `number, issue key, ticket number, ticket id, ticketnumber, #, id, nr, no, key, nummer, ticketnummer, ticket nr, ticket no, ticket #, numéro, numéro de ticket, n°, vorgangsnummer, incident number,
		störungsnummer, request id, case number, reference, ref`,
	CreatedAt: `created, created at, created on, created time, created date, opened, opened at, date created, opening date, open date, date d'ouverture, date de création, créé le, ouvert le, erstellt,
		erstellt am, createdat, erstelldatum, angelegt, angelegt am, eröffnet, eröffnet am, gemeldet am, datum, date, sys_created_on, reported at, reported on, creation date, eingang, eingegangen am`,
	ChangedAt: `updated, updated at, updated on, last updated, last update, last update time, sys_updated_on, modified, last modified, dernière modification, mis à jour le, geändert, geändert am,
		letzte änderung, aktualisiert, aktualisiert am, changed, changed at, changedat`,
	CallerAddress: `from email, email, e-mail, requester email, customer email, caller email, reporter email, e-mail-adresse, mail, courriel, adresse e-mail, email address`,
	TicketKind:    `issue type, type, ticket type, task type, kind, record type, datensatztyp, typ, tickettyp, vorgangsart, art, type de ticket`,
	"title":       `title, short description, summary, subject, titel, betreff, kurzbeschreibung, zusammenfassung, titre, objet, sujet, résumé, störung, problem, thema, what, was, issue`,
	"description": `description, beschreibung, details, detail, problembeschreibung, descriptif, long description, fehlerbeschreibung`,
	"status":      `status, state, current status, incident state, ticket status, zustand, statut, état, stand, bearbeitungsstatus`,
	"priority":    `priority, prio, priorität, priorité, ticket priority, severity, schweregrad, wichtigkeit`,
	"impact":      `impact, auswirkung, custom field (impact), ausmaß`,
	"urgency":     `urgency, dringlichkeit, dringend, dringend?, urgence, urgent, urgent?, eilig, custom field (urgency)`,
	"category":    `category, kategorie, catégorie, help topic, rubrik, ticket category`,
	"subcategory": `subcategory, sub-category, sub-category l1, subcategory 1, unterkategorie, sous-catégorie`,
	"channel":     `source, channel, contact type, create channel, kanal, quelle, eingangskanal, canal, source de la demande, request source`,
	"caller": `caller, caller id, reporter, requester, requester - requester, demandeur, demandeur - demandeur, from, full name, customer, kunde, melder, anrufer, gemeldet von, wer, who, requested by,
		opened for, requested for, on behalf of, client, appelant, contact, contact name, requester name, reported by, user, benutzer, anwender, name, utilisateur`,
	"assignee": `assigned to, assignee, agent, owner, agent assigned, assigned to - technician, attribué à - technicien, bearbeiter, zuständig, zugewiesen an, techniker, technicien, attribué à, agent name,
		bearbeitet von, verantwortlich, besitzer, technician`,
	"team": `assignment group, group, team, team assigned, department, gruppe, groupe, abteilung, équipe,
		assigned to - technician group, attribué à - groupe de techniciens, zuständige gruppe, queue`,
	"service": `service, business service, dienst, service offering`,
	"location": `location, ort, lieu, raum, room, place, gebäude, building, floor, etage, stockwerk, site, standort, office, branch, branch office,
		niederlassung, filiale, campus, agence`,
	"tags":     `tags, labels, tag, label, schlagworte, schlagwörter, stichwörter, stichworte, étiquettes, mots-clés`,
	"watchers": `watchers, watch list, beobachter, observateurs, observateur, cc, watcher, custom field (request participants)`,
	"resolved_at": `resolved, resolved at, resolved time, resolved on, resolved date, solved at, solution date, resolution date,
		date de résolution, résolu le, gelöst am, erledigt am, behoben am`,
	"closed_at": `closed, closed at, closed time, closed on, closed date, closing date, close date, date de clôture, clos le,
		geschlossen am, abgeschlossen am`,
	"replies": `comment, comments, kommentar, kommentare, commentaire, commentaires, additional comments, antworten, replies`,
	"notes": `work notes, comments and work notes, bemerkung, bemerkungen, notiz, notizen, notes, note, remarque, remarques,
		remarks, remark, anmerkung, internal notes`,
	"resolution_text": `close notes, resolution notes, lösung, solution, resolution text, lösungstext, lösungsbeschreibung,
		resolution information, resolution details, resolution description, resolution summary`,
	"resolution_code": `resolution, close code, resolution code, closure code, lösungscode`,
	"hold_reason":     `hold reason, on hold reason, wartegrund`,
})

// personHeadings maps the headings of tables of people to fields.
var personHeadings = indexHeadings(map[string]string{
	"title": `name, full name, display name, anzeigename, nom, nom complet, vollständiger name, employee, mitarbeiter`,
	"login": `login, username, user name, user id, benutzername, anmeldename, identifiant, account, konto, samaccountname`,
	"email": `email, e-mail, mail, e-mail address, email address, e-mail-adresse, courriel, adresse e-mail`,
	"site":  `site, standort`,
	"phone": `phone, telephone, telefon, téléphone`,

	"superior": `manager, manager email, reports to, line manager, reporting manager, reporting to, direct manager,
		manager user principal name, manager upn, manager name, manager display name,
		supervisor, vorgesetzter, vorgesetzte, führungskraft`,
})

// Headings returns the fields that a heading may name in tables of the kind, the likeliest first. The caller checks which of them the
// kind has.
func Headings(kind, heading string) []string {
	plain := compact(heading)
	german := germanFields()[plain]
	switch kind {
	case "incident", "request":
		return append(listOrNil(ticketHeadings[plain]), german...)
	case "person":
		return append(listOrNil(personHeadings[plain]), german...)
	case "asset":
		return append(listOrNil(assetHeadings[plain]), german...)
	case "supply":
		return slices.Concat(listOrNil(supplyHeadings[plain]), german, otherFields()[plain], listOrNil(ticketHeadings[plain]))
	case "location":
		if plain == "locationname" {
			return listOrNil("title")
		}
	}
	return slices.Concat(listOrNil(governanceHeadings[kind][plain]), german, otherFields()[plain], listOrNil(ticketHeadings[plain]))
}

// listOrNil returns a slice that holds only field, or nil if field is empty.
func listOrNil(field string) []string {
	if field == "" {
		return nil
	}
	return []string{field}
}

// RankOfTime returns how well a heading says when something happened, as opposed to when it was recorded. The highest rank wins.
func RankOfTime(heading string) int {
	switch plain := Normalise(heading); {
	case plain == "date" || plain == "datum":
		return -2
	case strings.HasPrefix(plain, "sys "):
		return -1
	case strings.HasPrefix(plain, "open") || strings.HasPrefix(plain, "reported"):
		return 1
	}
	return 0
}

// dueHeadings are the headings of columns with the SLA due date from the source tool.
var dueHeadings = indexHeadings(
	map[string]string{
		"due": `due, due at, due by, due by time, due date, sla due date, sla due at, deadline, escalation at, escalated at, time to resolve, time to own, internal time to resolve, internal time to own,
	fällig, fällig am, frist, fälligkeit, échéance, date d'échéance, temps de résolution, temps de prise en charge`,
	})

// IsDue reports whether a column holds the due date of tickets.
func IsDue(heading string) bool { return dueHeadings[compact(heading)] != "" }

// commonListHeadings are the columns other than fields that Holdfast's export of any list can have.
var commonListHeadings = indexSynonyms(map[string]string{
	"any": `created, createdat, changed, changedat, due, kind, site, erstellt, angelegt, geändert, fällig, art, standort,
		updated, record type, aktualisiert, datensatztyp`,
})

// IsCommonListHeading reports whether a column can appear in Holdfast's export of any list.
func IsCommonListHeading(heading string) bool { return commonListHeadings[Normalise(heading)] != "" }

// bodyHeadings name the description in tables that have no column called so.
var bodyHeadings = compactSet(`body, text, content, message, ticket body, message body, mail body, email body, issue description,
	problem description, request description, ticket description, inhalt, nachricht, contenu, corps, texte`)

// IsBody reports whether a column may hold the description.
func IsBody(heading string) bool { return bodyHeadings[compact(heading)] }

// IsRegion reports whether a column called "State" is part of a postal address, and so is not a status.
func IsRegion(headings []string, column int) bool {
	if column == 0 || Normalise(headings[column]) != "state" || Normalise(headings[column-1]) != "city" {
		return false
	}
	return hasAny(normaliseAll(headings), "country", "zip", "postal code", "status")
}

func normaliseAll(headings []string) []string {
	normalised := make([]string, len(headings))
	for i, heading := range headings {
		normalised[i] = Normalise(heading)
	}
	return normalised
}

// hasAny reports whether any of the normalised headings is among wanted.
func hasAny(normalised []string, wanted ...string) bool {
	return slices.ContainsFunc(normalised, func(heading string) bool { return slices.Contains(wanted, heading) })
}

// ambiguousHeadings lists, by kind, the synonyms that lists use for different things. The empty kind stands for all.
var ambiguousHeadings = map[string]map[string]bool{
	"":         compactSet(`value`),
	"incident": compactSet(`department, abteilung, client`),
	"problem":  compactSet(`department, abteilung`),
	"request":  compactSet(`department, abteilung, client`),
	"asset":    compactSet(`vendor, date, managed by, username`),
	"supplier": compactSet(`group, department, abteilung`),
	"person":   compactSet(`user id, role, rolle, group`),
	"contract": compactSet(`date, client, customer, company`),
	"licence":  compactSet(`email`),
}

// IsAmbiguous reports whether a heading names a field of the kind that its author may well not have meant.
func IsAmbiguous(kind, heading string) bool {
	return ambiguousHeadings[""][compact(heading)] || ambiguousHeadings[kind][compact(heading)]
}

// otherMeanings gives, by field and heading, the field that is meant if the values do not suit the first.
var otherMeanings = map[string]map[string]string{
	"login":           {"userid": "employee_number"},
	"roles":           {"role": "job_title", "rolle": "job_title"},
	"site":            {"site": "work_location", "standort": "work_location"},
	"risk_effect":     {"consequence": "risk_impact"},
	"name":            {"name": "user"},
	"title":           {"problem": "links"},
	"resolution_code": {"resolution": "resolution_text"},
	TicketKind:        {"type": "category", "typ": "category", "art": "category", "tickettype": "category", "issuetype": "category"},
}

// OtherMeaning returns the second field that a heading may name besides field, or "".
func OtherMeaning(field, heading string) string { return otherMeanings[field][compact(heading)] }

// IsKnownHeading reports whether a text is a usual heading in the lists of any kind.
func IsKnownHeading(text string) bool {
	plain := compact(text)
	for kind := range kindNouns {
		rest, hasNoun := AfterNoun(kind, text)
		if hasNoun && slices.Contains([]string{"name", "id", "number", "description"}, rest) || governanceHeadings[kind][plain] != "" {
			return true
		}
	}
	return ticketHeadings[plain]+personHeadings[plain]+assetHeadings[plain]+supplyHeadings[plain]+dueHeadings[plain] != "" ||
		len(otherFields()[plain])+len(germanFields()[plain]) > 0 || IsNamePart(text) || weakHeadings()[[2]string{"", plain}] != nil
}
