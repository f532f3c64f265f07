// Package refusal recognises the known refusals of mail providers, proxies and TLS by their text, and says how to fix each.
package refusal

import (
	"regexp"
	"slices"

	"holdfast/backend/core/i18n"
)

type refusal struct {
	pattern *regexp.Regexp
	// explanation has no arguments, because it is stored in English and translated when it is read.
	explanation i18n.Text
}

func entry(pattern string, explanation i18n.Text) refusal {
	return refusal{regexp.MustCompile("(?is)" + pattern), explanation}
}

// OfProvider explains a response of a mail server, of Microsoft Graph or of a mail provider's OAuth server.
func OfProvider(response string) (explanation i18n.Text, known bool) {
	return find(providerRefusals, response)
}

// OfNetwork explains the text of an error in connecting to any server.
func OfNetwork(failure string) (explanation i18n.Text, known bool) {
	return find(networkFailures, failure)
}

func find(table []refusal, text string) (i18n.Text, bool) {
	for _, row := range table {
		if row.pattern.MatchString(text) {
			return row.explanation, true
		}
	}
	return i18n.Text{}, false
}

// Explanations returns every explanation.
func Explanations() (all []i18n.Text) {
	for _, row := range slices.Concat(providerRefusals, networkFailures) {
		all = append(all, row.explanation)
	}
	return all
}
