package vocabulary

// contractWords maps the words of contract and licence tables to choice keys, by field. The kind decides which keys exist.
var contractWords = map[string]map[string]string{
	"status": indexSynonyms(map[string]string{
		"draft":        `draft, entwurf, brouillon`,
		"under_review": `under review, in review, wird geprüft, in prüfung`,
		"approved":     `approved, genehmigt, approuvé`,
		"active":       `active, ongoing, renewed, expiring, expiring soon, pending renewal, running, in force, current, läuft, laufend, aktiv, gültig, actif, en vigueur`,
		"expired":      `expired, completed, closed, ended, abgelaufen, ausgelaufen, expiré, échu`,
		"terminated":   `terminated, cancelled, canceled, beendet, gekündigt, résilié`,
	}),
	"notice_unit": indexSynonyms(map[string]string{
		"days": `day, days, tag, tage, tagen, jour, jours`, "weeks": `week, weeks, woche, wochen, semaine, semaines`,
		"months": `month, months, monat, monate, monaten, mois`,
	}),
	"renewal": indexSynonyms(map[string]string{
		"ends":      `never, none, no, n, false, 0, manual, er endet, keine, nein, nie, jamais`,
		"by_months": `tacit, automatic, auto, auto-renew, yes, y, true, 1, er verlängert sich, automatisch, stillschweigend, ja, tacite, oui`,
	}),
	"price_period": indexSynonyms(map[string]string{
		"month":     `monthly, per month, monatlich, einen monat, pro monat, mensuel`,
		"quarter":   `quarterly, per quarter, vierteljährlich, ein quartal, trimestriel`,
		"half_year": `half-yearly, semi-annual, halbjährlich, ein halbes jahr, semestriel`,
		"year":      `yearly, annual, annually, per year, jährlich, ein jahr, annuel`,
		"once":      `once, one-off, einmalig, die ganze laufzeit, unique`,
	}),
	"metric": indexSynonyms(map[string]string{
		"device": `per device, devices, gerät, geräte, je gerät`,
		"person": `per user, user, users, named user, je person, personen, benutzer`,
		"core":   `per core, cores, kern, kerne, je kern`,
	}),
}
