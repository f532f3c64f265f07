package snipeit

import (
	"cmp"
	"strings"

	"holdfast/backend/exchange/vocabulary"
)

// spellings maps the other English spellings of a heading, and its formal and informal German translations, to its canonical form.
// "Ort" and "Lizenzen" are missing because their meaning depends on the file.
var spellings = invert(map[string]string{
	"2fa active":              "2FA aktiv",
	"2fa device enrolled":     "2FA-Gerät registriert",
	"accessories":             "Zubehör",
	"action":                  "Aktion",
	"action source":           "Aktionsquelle",
	"actions":                 "Aktionen, In/Out, Eingang/Ausgang, Checkin/Checkout, Zurücknehmen/Herausgeben",
	"activated":               "Login Enabled, Login aktiviert, Aktiviert",
	"active":                  "Aktiv",
	"address":                 "Adresse",
	"address2":                "Address Line 2, Address 2, Adresszeile 2",
	"age":                     "Alter",
	"asset tag":               "Checked Out to: Asset Tag, Herausgegeben an: Asset Tag",
	"assets":                  "Gegenstände",
	"assigned accessories":    "Zugewiesenes Zubehör",
	"assigned assets":         "Zugeordnete Assets",
	"auto assign licenses":    "Lizenzen automatisch zuweisen",
	"category":                "Kategorie, Accessory Category, Zubehör Kategorie",
	"checked out":             "Herausgegeben",
	"checked out to":          "Herausgegeben an",
	"checked out to location": "Checkout to Location, Checkout Location, Herausgeben an Ort",
	"checkins":                "Rücknahmen",
	"checkout date":           "Herausgabedatum",
	"checkout type":           "Herausgabetyp",
	"checkouts":               "Herausgaben",
	"city":                    "Stadt",
	"company":                 "Firma",
	"company name":            "Firmenname",
	"consumables":             "Verbrauchsmaterialien",
	"cost":                    "Kosten",
	"country":                 "Land",
	"created at":              "Erstellt am",
	"created by":              "Erstellt von",
	"currency":                "Währung",
	"current location":        "Aktueller Standort",
	"current value":           "Aktueller Wert",
	"date":                    "Datum",
	"default location":        "Standard-Standort",
	"deleted":                 "Deleted at, Gelöscht, Gelöscht am",
	"department":              "Abteilung",
	"depreciation":            "Abschreibung",
	"diff":                    "Differenz",
	"email":                   "E-Mail, Checked Out to: Email, Herausgegeben an: E-Mail",
	"employee number":         "Employee No., Mitarbeiternummer",
	"end date":                "Enddatum",
	"eol date":                "Asset EOL Date, Ende der Nutzungsdauer",
	"expected checkin date":   "Erwartetes Rückgabedatum",
	"expiration date":         "Ablaufdatum",
	"fieldset":                "Feldsatz",
	"first name":              "Vorname, Checked Out to: First Name, Herausgegeben an: Vorname",
	"full name":               "Checked Out to: Full Name, Herausgegeben an: Voller Name",
	"fully depreciated":       "Komplett Abgeschrieben",
	"gravatar":                "Gravatar Email, Gravatar E-Mail",
	"groups":                  "Gruppen",
	"image":                   "Device Image, Avatar, Image Filename, Bild, Geräte-Bild, Profilbild, Bild Dateiname",
	"item":                    "Gegenstand",
	"item name":               "Accessory Name, Consumable Name, Component Name, License Name, Zubehör Name",
	"item number":             "Item No., Artikel Nr.",
	"language":                "Sprache",
	"last audit":              "Letzte Prüfung",
	"last checkin date":       "Letztes Rücknahmedatum",
	"last login":              "Letzte Anmeldung",
	"last name":               "Nachname, Checked Out to: Last Name, Herausgegeben an: Nachname",
	"ldap enabled":            "LDAP aktiviert",
	"ldap search ou":          "LDAP OU, LDAP OU Suche",
	"license":                 "Lizenz",
	"licensed to email":       "E-Mail des Lizenzerwerbers",
	"licensed to name":        "Name des Lizenzerwerbers",
	"location":                "Standort",
	"location name":           "Standortname",
	"maintained":              "Verwaltet",
	"managed locations":       "Verwaltete Standorte",
	"managed users":           "Verwaltete Benutzer",
	"manager":                 "Manager Full Name, Vorgesetzter Voller Name",
	"manager first name":      "Vorgesetzter Vorname",
	"manager last name":       "Vorgesetzter Nachname",
	"manager username":        "Vorgesetzter Benutzername",
	"manufacturer":            "Hersteller",
	"min qty":                 "Min Amount, Min Amt, Mindestmenge",
	"model":                   "Modell",
	"model name":              "Modellname",
	"model number":            "Model No., Modellnummer, Modellnr.",
	"next audit date":         "Nächstes Prüfungsdatum, Nächstes Prüfdatum",
	"notes":                   "Notizen, Anmerkungen",
	"order number":            "Bestellnummer, Auftragsnummer",
	"parent":                  "Parent Location, Übergeordneter Standort",
	"permissions":             "Berechtigungen",
	"phone":                   "Phone Number, Telefonnummer",
	"product key":             "Serial/Product Key, Produktschlüssel, Seriennummer/Produktschlüssel",
	"purchase cost":           "Einkaufspreis",
	"purchase date":           "Purchased, Kaufdatum, Gekauft am",
	"purchase order":          "Purchase Order Number",
	"qty":                     "Quantity, Menge",
	"reassignable":            "Mehrmals verwendbar",
	"remaining":               "Avail, Verfügbar, Verbleibend, Übrig",
	"remaining seats":         "Licenses available, Verfügbare Lizenzen, Verbleibende Aktivierungen, Verbleibende Lizenzen",
	"remote":                  "Extern",
	"requestable":             "Anforderbar",
	"requests":                "Anfragen",
	"seats":                   "Anzahl Aktivierungen",
	"serial":                  "Serial Number, Seriennummer",
	"start date":              "Startdatum",
	"state":                   "Bundesland",
	"supplier":                "Lieferant",
	"termination date":        "Kündigungsdatum",
	"title":                   "Titel",
	"total":                   "Gesamt",
	"type":                    "Typ",
	"updated at":              "Aktualisiert am",
	"use default eula":        "Standard-EULA verwenden",
	"user":                    "Benutzer, Nutzer",
	"user address":            "Adressinformation, Benutzeradresse",
	"user city":               "Stadt des Benuzers, Benutzerstadt",
	"user country":            "Land des Benutzers, Benutzerland",
	"user state":              "Stadt des Benutzers, Benutzerstaat",
	"user zip":                "Postleitzahl des Benutzers, Benutzer PLZ",
	"username":                "Benutzername, Checked Out to: Username, Herausgegeben an: Benutzername",
	"vip":                     "VIP user, VIP Benutzer",
	"warranty":                "Warranty Months, Garantie",
	"warranty expires":        "Garantie Ablaufdatum",
	"website":                 "Webseite",
	"zip":                     "Postal Code, Postleitzahl",
})

// invert turns a map from keys to comma-separated headings into one from each normalised heading to its key.
func invert(lists map[string]string) map[string]string {
	index := map[string]string{}
	for key, list := range lists {
		for heading := range strings.SplitSeq(list, ",") {
			index[vocabulary.Normalise(heading)] = key
		}
	}
	return index
}

// Canonical returns the normalised English form of a heading.
func Canonical(heading string) string {
	plain := vocabulary.Normalise(heading)
	return cmp.Or(spellings[plain], plain)
}
