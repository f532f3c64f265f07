package shape

import (
	"slices"
	"strings"
	"sync"

	"holdfast/backend/exchange/vocabulary"
)

// These tests recognise what a value is about by its common words. They miss many values, so they are applied to whole columns.
var (
	MentionsJob = mentions(`ceo cfo cto coo cio ciso dba vp president director manager officer engineer developer analyst
		accountant assistant
		specialist administrator coordinator consultant designer technician supervisor representative executive clerk architect intern
		associate secretary professor lecturer teacher nurse scientist recruiter receptionist chief head lead senior junior
		leiter leiterin geschaftsfuhrer sachbearbeiter sachbearbeiterin buchhalter entwickler directeur directrice comptable ingenieur
		technicien`)
	MentionsCompany = mentions(`inc ltd llc llp plc corp corporation company gmbh ag kg sarl bv pvt pty limited solutions technologies
		systems supplies services industries enterprises traders electronics logistics`)
	MentionsDevice = mentions(`laptop laptops notebook desktop desktops pc workstation computer computers server servers monitor printer
		scanner switch router firewall ups tablet projector smartphone iphone ipad macbook imac thinkpad latitude optiplex elitebook
		dell hp hpe lenovo cisco asus acer juniper drucker rechner bildschirm ordinateur imprimante serveur`)
)

// mentions returns a test for whether a value contains one of the words of a list.
func mentions(list string) func(string) bool {
	sorted := sync.OnceValue(func() []string { return slices.Sorted(strings.FieldsSeq(list)) })
	return func(value string) bool {
		return slices.ContainsFunc(strings.Fields(vocabulary.Normalise(value)), func(word string) bool {
			_, found := slices.BinarySearch(sorted(), word)
			return found
		})
	}
}
