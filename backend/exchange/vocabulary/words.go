package vocabulary

import (
	"regexp"
	"slices"
	"strings"
)

// states maps words to the ticket states of the built-in workflows.
var states = indexSynonyms(map[string]string{
	"new": `new, draft, requested, not started, neu, nouveau, nouvelle, open, offen, ouvert, ouverte, to do, todo,
		backlog, selected for development, waiting for support, reopened, wieder offen, submitted, registered, eröffnet, gemeldet,
		reported, opened, re-opened, reopen, created, logged, received, unassigned, unresolved, triage, needs triage, untriaged,
		queued, proposed, wishlist, icebox, idea, ready for development`,
	"assigned": `assigned, zugewiesen, processing (assigned), processing (planned), en cours (attribué),
		en cours (planifié), in bearbeitung (zugewiesen), in bearbeitung (geplant), attribué, zugeteilt, acknowledged, triaged`,
	"in_progress": `in progress, work in progress, active, processing, in bearbeitung, en cours, wip, started,
		under investigation, escalated, in arbeit, being processed, bearbeitung, in progress (assigned), under review, in review,
		investigating, doing, ongoing, working, in process, in development, development, code review, review, testing, in test, qa,
		uat, staging, ready for qa, ready for test, ready for testing, ready for review, patch available, investigation,
		researching, analyzing, analysing, in analysis, diagnosing, troubleshooting, working on it, answered, responded, replied`,
	"on_hold": `on hold, pending, waiting, wartet, wartend, en attente, pending reminder, pending close,
		waiting for customer, waiting on customer, waiting on third party, waiting for approval, awaiting user info, awaiting problem,
		awaiting vendor, awaiting evidence, awaiting caller, zurückgestellt, blocked, warten, wartet auf kunde, warten auf kunde,
		warten auf erinnerung, warten auf schließen, pausiert, suspended, suspendu, awaiting customer, hold, paused, deferred,
		postponed, stalled, need info, needs info, customer pending, user pending, vendor pending, approval pending`,
	"resolved": `resolved, solved, done, erledigt, gelöst, behoben, résolu, résolue, fixed, completed, complete, fertig,
		terminé, implemented, successful, finished, verified, released, fulfilled`,
	"scheduled": `approved, planned`,
	"closed":    `closed, clos, close, geschlossen, abgeschlossen, fermé, fermée, merged, zusammengefasst, archived, closed complete`,
	"cancelled": `cancelled, canceled, abgebrochen, storniert, annulé, annulée, withdrawn, zurückgezogen, won't do,
		closed incomplete, closed skipped, closed cancelled, closed rejected, declined, rejected, abgelehnt, refusé,
		won't fix, wontfix, abandoned, denied`,
})

// similarStates lists the equivalents of a state in other workflows, in order of preference.
var similarStates = map[string][]string{
	"assigned":    {"in_progress", "in_fulfilment", "assess"},
	"in_progress": {"in_fulfilment", "assigned", "analysis", "implement"},
	"on_hold":     {"analysis", "assess"},
	"resolved":    {"fulfilled", "closed"}, // a change that is done needs nobody any more
	"cancelled":   {"rejected", "closed"},
}

var priorities = indexSynonyms(map[string]string{
	"1": `critical, highest, very high, urgent, emergency, blocker, major, kritisch, sehr hoch, dringend, notfall,
		critique, très haute, très élevée, urgente, majeure, p1, prio 1, sev1, sev 1, immediate, showstopper`,
	"2": `high, hoch, haute, élevée, important, wichtig, p2, prio 2, sev2, sev 2`,
	"3": `medium, moderate, normal, mittel, moyenne, normale, modérée, p3, prio 3, standard, med, sev3, sev 3`,
	"4": `low, niedrig, gering, basse, faible, minor, p4, prio 4, sev4, sev 4`,
	"5": `lowest, very low, minimal, planning, sehr niedrig, très basse, très faible, trivial, planung, p5, prio 5`,
})

// risks maps priorities to the risks of a change that have the same words.
var risks = map[string]string{"1": "very high", "2": "high", "3": "moderate", "4": "low", "5": "low"}

// levels are the words for impact and urgency.
var levels = indexSynonyms(map[string]string{
	"1": `critical, highest, very high, urgent, high, hoch, sehr hoch, kritisch, haute, très haute, yes, ja, oui,
		extensive / widespread, x, true, wahr, vrai,
		major, severe, emergency, immediate, extensive, widespread, organisation, organization, enterprise, company, all users`,
	"2": `medium, moderate, normal, mittel, moyenne, normale, significant / large, significant, med, department, team, group,
		abteilung, multiple users`,
	"3": `low, lowest, very low, niedrig, sehr niedrig, gering, basse, très basse, no, nein, non,
		moderate / limited, minor / localized, false, falsch, faux,
		minor, limited, localized, minimal, individual, individu, person, single user, one user`,
})

var channels = indexSynonyms(map[string]string{
	"phone": `phone, telephone, telefon, téléphone, call, ivr, anruf, telefonisch, phone call, voice, hotline`,
	"email": `email, e-mail, mail, courriel, outbound email`,
	"self_service": `web, portal, self-service, self service, web form, webformular, portail, formulaire, api, web portal, helpdesk,
		website, online, form, mobile app, feedback widget, libre-service`,
	"chat": `chat, virtual agent, teams, slack, whatsapp, messenger, live chat, chatbot, telegram, sms`,
	"walk_in": `walk-in, walk in, walk-up, walkup, in person, direct opening, direct, persönlich, en personne,
		verbal`,
	"monitoring": `monitoring, event, alert, überwachung, supervision, event management`,
})

var changeTypes = indexSynonyms(map[string]string{
	"standard": `pre-approved, preapproved, routine`, "normal": `comprehensive, normale`,
	"emergency": `expedited, urgent`,
})

var serviceStages = indexSynonyms(map[string]string{
	"demand": `requested, proposed, idea, requirements, beantragt`,
	"pipeline": `planned, planning, draft, new, design, development, in development, in progress, build, testing, pilot, geplant, entwurf,
		in entwicklung, not started`,
	"live": `active, operational, production, in production, in use, in service, available, published, running, enabled, catalog,
		catalogue, aktiv, produktiv, in betrieb, actif`,
	"retired": `inactive, decommissioned, discontinued, obsolete, end of life, archived, disabled, inaktiv, eingestellt, außer betrieb`,
})

var resolutions = indexSynonyms(map[string]string{
	"solved":           `done, fixed, solved, resolved, solved (permanently), erledigt, gelöst`,
	"workaround":       `workaround, solved (work around), umgehung`,
	"duplicate":        `duplicate, duplikat, doublon`,
	"not_reproducible": `cannot reproduce, not reproducible, nicht reproduzierbar, non reproductible`,
	"explained":        `known error, user error, not a bug, works as designed`,
})

// kindsOfTicket maps the words for a ticket type to incident, request, problem or change.
var kindsOfTicket = indexSynonyms(map[string]string{
	"incident": `incident, störung, vorfall, panne, system incident`,
	"request": `request, service request, service request with approvals, system service request, system service request with approvals, anfrage, serviceanfrage, service-anfrage, anforderung,
		demande, demande de service`,
	"problem": `problem, system problem, problem record, known error, problemticket, bekannter fehler, problème, erreur connue`,
	"change": `change, change request, request for change, rfc, normal change, system change, standard change, emergency change, minor change, major change, änderung, änderungsantrag,
		standardänderung, notfalländerung, changement, demande de changement`,
})

// KindOfTicket returns the kind that a ticket type stands for in a tool's tables, or "". Freshdesk calls a customer's incident a
// problem.
func KindOfTicket(tool, word string) string {
	kind := kindsOfTicket[Normalise(word)]
	if tool == freshdesk && kind == "problem" {
		return "incident"
	}
	return kind
}

// KindNamedBy is KindOfTicket for the kinds' own names. It returns "" for a word such as "Bug", which may as well be a tag.
func KindNamedBy(word string) string {
	plain := Normalise(word)
	if kind := kindsOfTicket[plain]; strings.Contains(plain, kind) {
		return kind
	}
	return ""
}

// SimilarStates returns the equivalents of a state in other workflows, the likeliest first.
func SimilarStates(state string) []string { return similarStates[state] }

// CandidateKeys returns the choice keys that a word in a field may stand for, the likeliest first. The caller checks which of them the
// configuration has.
func CandidateKeys(field, word string) []string {
	plain := Normalise(word)
	var key string
	switch field {
	case "status":
		key = states[knownState(plain)]
	case "priority":
		key = priorities[plain]
	case "impact", "urgency":
		key = levels[plain]
	case "risk":
		key = risks[priorities[plain]]
	case "channel":
		key = channels[plain]
	case "resolution_code":
		key = resolutions[plain]
	case "class":
		key = classes[plain]
	case "type":
		key = changeTypes[plain]
	case "stage":
		key = serviceStages[plain]
	}
	keys := listOrNil(key)
	if field == "status" {
		keys = slices.Concat(keys, similarStates[key], listOrNil(assetStates[knownState(plain)]), snipeITStates(plain))
	}
	return slices.Concat(keys, listOrNil(contractWords[field][plain]), listOrNil(governanceWords[field][plain]))
}

var rank = regexp.MustCompile(`^\d{1,2}\s*[-–.:)]?\s+`)

// WithoutRank removes a leading rank number from a word, so that "2 - High" becomes "High", and returns any other word unchanged. Only the
// word is reliable, because tools number from either end.
func WithoutRank(word string) string {
	if at := rank.FindStringIndex(word); at != nil && at[1] < len(word) {
		return word[at[1]:]
	}
	return word
}

var changeStates = indexSynonyms(map[string]string{
	"assess": `assessing, in assessment, under assessment, analysis, evaluation, planning, impact assessment`,
	"authorize": `in review, under review, pending review, awaiting review, pending approval, awaiting approval, waiting for approval,
		approval pending, in approval, authorise, authorization, cab, cab review, pending cab, awaiting cab, cab approval,
		awaiting cab approval, pending cab approval`,
	"scheduled": `authorized, authorised, accepted, cab approved, genehmigt, approuvé,
		awaiting implementation, pending implementation, waiting for implementation, ready for implementation, awaiting deployment`,
	"implement": `implementing, in implementation`,
	"closed":    `deployed, applied`,
})

// StateOfChange returns the state that a word means in other tools' lists of changes, or "". Their review precedes the approval.
func StateOfChange(word string) string { return changeStates[Normalise(word)] }

// IsStatusCategory reports whether a column sorts a tool's custom statuses into its fixed ones.
func IsStatusCategory(heading string) bool {
	return statusCategoryHeadings[compact(heading)]
}

var statusCategoryHeadings = compactSet(`status category, state category, status type, state type, Statuskategorie, catégorie d'état,
	fields.status.statusCategory.name`)
