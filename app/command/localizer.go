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

// localizer translates the labels in printed records. States, priorities and categories are in the site's language, so the labels
// beside them must be too.
type localizer struct {
	german bool
	zone   *time.Location // in which times are shown
}

// germanStates are the default ticket states of a site that was created in German.
var germanStates = []string{"Neu", "Zugewiesen", "In Bearbeitung", "Zurückgestellt", "Gelöst", "Geschlossen", "Abgebrochen"}

// fetchLocalizer returns a localizer for the site's language and time zone.
func fetchLocalizer(ctx context.Context, conn *client) (localizer, error) {
	var all api.KindList
	if err := conn.call(ctx, http.MethodGet, "/kinds", nil, &all); err != nil {
		return localizer{}, err
	}
	labels := detectLanguage(all.Kinds)
	var err error
	labels.zone, err = conn.zone(ctx)
	return labels, err
}

// detectLanguage returns a German localizer if most incident states have their default German labels, and otherwise an English one.
func detectLanguage(kinds []api.KindDetail) localizer {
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
	return localizer{german: 2*german > states}
}

// fieldLabel translates the label of a field. Custom fields keep the organisation's label.
func (l localizer) fieldLabel(name, label string) string {
	if !l.german {
		return label
	}
	return cmp.Or(vocabulary.GermanField(name), l.translate(label))
}

// germanWords translates the labels that are not field labels.
var germanWords = map[string]string{
	"Opened": "Angelegt", "Changed": "Geändert", "Created": "Angelegt", "Due": "Fällig", "Kind": "Art", "Site": "Standort",
	"Number":                "Nummer",
	"May be a duplicate of": "Vielleicht ein Duplikat von",
	"Times shown in":        "Zeiten in", "by": "von", "next": "weiter", "yes": "ja", "no": "nein", "reply": "Antwort", "note": "Notiz",
	"Held until": "Wartet bis", "Times reopened": "Wieder geöffnet",
	"relates to": "hängt zusammen mit", "is caused by": "wird verursacht von", "causes": "verursacht", "is part of": "ist Teil von",
	"has as a part":     "hat als Teil",
	"is a duplicate of": "ist ein Duplikat von", "is duplicated by": "hat als Duplikat", "follows up": "folgt auf",
	"is followed up by": "wird fortgeführt von", "is explained in": "wird erklärt in", "explains": "erklärt", "waits for": "wartet auf",
	"holds up": "hält auf", "covers": "gilt für", "is covered by": "steht unter dem Vertrag", "renews": "löst ab",
	"is renewed by": "wird abgelöst von", "affects": "betrifft",
	"is affected by": "ist betroffen von",
	"runs on":        "läuft auf", "hosts": "trägt", "depends on": "hängt ab von", "is needed by": "wird gebraucht von",
	"is connected to": "ist verbunden mit", "is backed up by": "wird gesichert von", "backs up": "sichert",
}

// translate translates one of the program's own labels.
func (l localizer) translate(english string) string {
	if l.german {
		return cmp.Or(germanWords[strings.TrimSpace(english)], english)
	}
	return english
}
