package command

import (
	"cmp"
	"context"
	"net/http"
	"strings"
	"time"

	"holdfast/app/api"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/ticket"
)

// wording is how records are shown: states, priorities and categories stand in the words of the site, so the labels beside them stand in its language.
type wording struct {
	german bool
	zone   *time.Location // in which times are shown
}

// germanStates are what a site that was begun in German calls the states of a ticket.
var germanStates = []string{"Neu", "Zugewiesen", "In Bearbeitung", "Zurückgestellt", "Gelöst", "Geschlossen", "Abgebrochen"}

// wordingOf tells the language of a site by what it calls most states of an incident.
func wordingOf(ctx context.Context, to *client) (wording, error) {
	var all api.KindList
	if err := to.call(ctx, http.MethodGet, "/kinds", nil, &all); err != nil {
		return wording{}, err
	}
	spoken := spokenIn(all.Kinds)
	var err error
	spoken.zone, err = to.zone(ctx)
	return spoken, err
}

func spokenIn(kinds []api.KindDetail) wording {
	german, states := 0, 0
	for i := range kinds {
		if kinds[i].Name != ticket.Incident {
			continue
		}
		for _, state := range kinds[i].States {
			states++
			for _, word := range germanStates {
				if state.Label == word {
					german++
				}
			}
		}
	}
	return wording{german: 2*german > states}
}

// field gives the label of a field. Fields of one's own are called as the organisation calls them.
func (w wording) field(name, label string) string {
	if !w.german {
		return label
	}
	return cmp.Or(vocabulary.GermanField(name), w.word(label))
}

// germanWords are the words of a shown record that are no field.
var germanWords = map[string]string{
	"Opened": "Angelegt", "Changed": "Geändert", "Created": "Angelegt", "Due": "Fällig", "Kind": "Art", "Site": "Standort", "Number": "Nummer",
	"May be a duplicate of": "Vielleicht ein Duplikat von",
	"Times shown in":        "Zeiten in", "by": "von", "next": "weiter", "yes": "ja", "no": "nein", "reply": "Antwort", "note": "Notiz",
	"Held until": "Wartet bis", "Times reopened": "Wieder geöffnet",
	"relates to": "hängt zusammen mit", "is caused by": "wird verursacht von", "causes": "verursacht", "is part of": "ist Teil von", "has as a part": "hat als Teil",
	"is a duplicate of": "ist ein Duplikat von", "is duplicated by": "hat als Duplikat", "follows up": "folgt auf", "is followed up by": "wird fortgeführt von",
	"is explained in": "wird erklärt in", "explains": "erklärt", "waits for": "wartet auf", "holds up": "hält auf", "covers": "gilt für",
	"is covered by": "steht unter dem Vertrag", "renews": "löst ab", "is renewed by": "wird abgelöst von", "affects": "betrifft", "is affected by": "ist betroffen von",
	"runs on": "läuft auf", "hosts": "trägt", "depends on": "hängt ab von", "is needed by": "wird gebraucht von", "is connected to": "ist verbunden mit",
	"is backed up by": "wird gesichert von", "backs up": "sichert",
}

// word gives one of the program's own words.
func (w wording) word(english string) string {
	if w.german {
		return cmp.Or(germanWords[strings.TrimSpace(english)], english)
	}
	return english
}
