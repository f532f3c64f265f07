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
		technicien gerente analista tecnico директор менеджер инженер программист бухгалтер специалист начальник администратор`)
	MentionsCompany = mentions(`inc ltd llc llp plc corp corporation company gmbh ag kg sarl bv pvt pty limited solutions technologies
		systems supplies services industries enterprises traders electronics logistics`)
	MentionsDevice = mentions(`laptop laptops notebook desktop desktops pc workstation computer computers server servers monitor printer
		scanner switch router firewall ups tablet projector smartphone iphone ipad macbook imac thinkpad latitude optiplex elitebook
		dell hp hpe lenovo cisco asus acer juniper drucker rechner bildschirm ordinateur imprimante serveur`)
	MentionsMaker   = mentions(`dell hp hpe lenovo cisco asus acer juniper apple samsung microsoft lg canon epson brother fujitsu`)
	MentionsSystem  = mentions(`windows macos linux ubuntu debian centos rhel ios ipados android chromeos esxi`)
	MentionsTrouble = mentions(`not cannot can unable error errors fail fails failed failing failure broken down slow issue issues problem
		crash crashes crashing jam jams jammed reset password login access vpn wifi printer email outlook install request please help need
		needs locked outage ticket incident case drops flickers stuck missing nicht kein keine fehler defekt storung drucker passwort bitte
		pas panne erreur impossible`)
	MentionsSalutation = mentions(`mr mrs ms miss mx herr frau mme`)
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

// IsThing reports whether a name is that of a company or a device, or a code, and so not that of a person.
func IsThing(name string) bool {
	return MentionsCompany(name) || MentionsDevice(name) || IsPossession(name) || HasDigit(name) && !strings.ContainsAny(name, " @")
}
