package tickettest

// The vocabulary of generated tickets. Sentence templates refer to their arguments by index: 1 the faulty item, 2 its fault, 3 when it
// began, 4 a number of minutes or people, 5 a host, 6 an error code, 7 a site, 8 a service, 9 an article number.
var (
	services = []string{
		"mail", "remote access", "wireless network", "order entry", "customer records", "file shares", "printing", "sign-in", "telephony",
		"video calls",
		"stock scanners", "payroll", "intranet", "backup", "reporting", "virtual desktops", "door access", "phones on the road", "till",
		"archive",
	}
	sites = []string{
		"Lyon", "Berlin", "Porto", "Leeds", "Graz", "Bergen", "Turku", "Ghent", "Malmö", "Cork", "Padua", "Zürich", "Kraków", "Brno",
		"Split", "Riga",
	}
	categories = []string{"hardware", "software", "network", "access", "mail", "printing"}
	tags       = []string{
		"vip", "home-office", "recurring", "night-shift", "supplier", "audit", "new-starter", "leaver", "patch-day", "warranty", "training",
		"workaround",
	}
	faultyItems = []string{
		"notebook", "dock", "screen", "label printer", "floor printer", "switch", "access point", "firewall", "desk phone", "headset",
		"hand scanner", "mailbox",
		"team calendar", "distribution list", "network drive", "certificate", "password safe", "browser add-on", "price list macro",
		"invoice run", "order form",
		"night job", "replica", "backup agent", "virus scanner", "virtual machine", "volume", "badge reader", "meeting room panel",
		"card terminal",
	}
	faults = []string{
		"does not start", "freezes again and again", "loses its connection every few minutes", "shows an error that nobody knows",
		"refuses the right password",
		"has become very slow", "shows figures of yesterday", "forgets its settings", "does not find the server", "no longer synchronises",
		"prints blank pages",
		"drops every second call", "asks for a licence", "closes right after the start", "shows garbled letters", "locks the account",
		"is out of space", "refuses the update", "gives up after a minute", "makes every entry twice",
	}
	onsets = []string{
		"since the last update", "since the maintenance at the weekend", "after the move to another office", "after a power cut",
		"when working from home",
		"at the end of the month", "after a new password was set", "since the firewall was changed", "whenever several people sign in",
		"since the restore",
		"after the certificate was renewed", "on the way from floor to floor", "at the first sign-in of the day",
		"while connected as a guest",
	}
	descriptionTemplates = []string{
		"The caller says that the %[1]s %[2]s %[3]s, and nothing else was changed.",
		"Switching the %[1]s off and on helped for some %[4]d minutes, then it began anew.",
		"The host %[5]s wrote the code %[6]s to its log at that moment.",
		"Some %[4]d people in %[7]s cannot finish their work because of it.",
		"Cables, drivers and logs were looked at on site, and no cause was found.",
		"A colleague with the same model and the same settings has no trouble at all.",
		"Customers are waiting for their papers, so this cannot wait until tomorrow.",
		"Until %[8]s works again, people use the web page instead.",
		"Compared with a new installation, only the proxy settings are different.",
		"The supplier wants a trace, a picture of the screen and the serial number of the %[1]s.",
		"It looks like the ticket about %[8]s that was closed last month.",
		"Answers from the data centre take %[4]d milliseconds as seen from %[7]s.",
		"Please call before noon, the caller is on the road in the afternoon.",
		"The article KB%05[9]d is about something similar, but its steps did not help.",
		"Every device on the floor is affected %[3]s, whoever signs in.",
	}
	noteTemplates = []string{
		"Called back, nobody answered; left a message.",
		"Took the logs of %[5]s and looked for %[6]s: three entries in the last hour.",
		"Handed to second line, who look after %[8]s.",
		"Did what KB%05[9]d says; waiting for the caller to confirm.",
		"The caller says that it works again. Stays open for two days.",
		"Case opened with the supplier under %[6]s, answer expected tomorrow.",
		"Started %[5]s anew, all services are up.",
		"Replaced it by a spare one from the stock in %[7]s.",
	}
	states = []string{
		"new", "in_progress", "in_progress", "on_hold", "resolved", "resolved", "closed", "closed", "closed", "closed", "closed", "closed",
	}
)
