package notification

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"holdfast/backend/engine/identity"
)

// Names of the mail templates that do not belong to an occasion.
const (
	Footer = "footer"
	Link   = "link"
	Digest = "digest"
)

// answerInNote cannot be reworded, because earlier releases reject a configuration with a key that they do not know.
const answerInNote = "answer_in_note"

// Templates holds an organisation's custom mail texts, by language and occasion.
type Templates map[string]map[string]string

var defaultTemplates = map[string]struct{ english, german string }{
	Receipt: {
		"Thank you. We have your message under the number {number}.",
		"Vielen Dank. Wir haben Ihr Anliegen unter der Nummer {number} aufgenommen.",
	},
	Answer:   {"{text}\n\n{by}", "{text}\n\n{by}"},
	Resolved: {"{number} is resolved:\n\n{text}", "{number} ist erledigt:\n\n{text}"},
	Rejected: {"{number} was not approved:\n\n{text}", "{number} wurde nicht genehmigt:\n\n{text}"},
	Survey: {
		"How satisfied are you with how we handled {number}? Reply with a number from 1 (not at all) to 5 (very), and below it whatever you want to say.",
		"Wie zufrieden sind Sie mit {number}? Antworten Sie mit einer Zahl von 1 (gar nicht) bis 5 (sehr), darunter gern mit ein paar Worten.",
	},
	Assigned:   {"{number} is assigned to you.", "{number} ist Ihnen zugewiesen."},
	Reply:      {"{by} writes:\n\n{text}", "{by} schreibt:\n\n{text}"},
	Mention:    {"{by} mentions you in an internal note:\n\n{text}", "{by} erwähnt Sie in einer internen Notiz:\n\n{text}"},
	Approval:   {"{number} waits for your approval.\n\n{text}", "{number} wartet auf Ihre Genehmigung.\n\n{text}"},
	SLAWarning: {"The time for {number} is running out.", "Die Frist für {number} läuft ab."},
	Shifts: {
		"Your on-call shifts in “{title}” change from {text}. See Monitoring → On call in Holdfast for the new schedule.",
		"Ihre Schichten in der Bereitschaft „{title}“ ändern sich ab {text}. Den neuen Plan finden Sie in Holdfast unter Bereitschaft.",
	},
	Page: {
		"You are called out: nobody has taken {number}. Take it, in Holdfast or by any reply to this mail, or the next person is called.\n\n{text}",
		"Sie werden gerufen: Niemand hat {number} übernommen. Übernehmen Sie in Holdfast oder mit einer Antwort, sonst wird weitergerufen.\n\n{text}",
	},
	answerInNote: {
		"{by} answered in an internal mail thread. The answer is saved as an internal note:\n\n{text}",
		"{by} hat in einem internen Mailverlauf geantwortet. Die Antwort ist als interne Notiz gespeichert:\n\n{text}",
	},
	Footer: {"Reply to this mail to add something.", "Antworten Sie auf diese Mail, um etwas zu ergänzen."},
	Link:   {"In the portal: {text}", "Im Portal: {text}"},
	Digest: {"News on {text} records", "Neues zu {text} Einträgen"},
}

// CustomizableTemplates returns the names of the templates that an organisation can replace.
func CustomizableTemplates() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(defaultTemplates)), func(name string) bool { return name == answerInNote })
}

// Placeholders are the values that a template can use, each written in lower case and in braces.
type Placeholders struct{ Name, Number, Title, By, Text string }

// Render returns the custom or default mail text for a type of notification, with its placeholders filled in. Any language other than
// German means English.
func (t Templates) Render(language, occasion string, f Placeholders) string {
	text := cmp.Or(t["en"][occasion], defaultTemplates[occasion].english)
	if language == identity.German {
		text = cmp.Or(t[language][occasion], defaultTemplates[occasion].german)
	}
	return strings.TrimSpace(
		strings.NewReplacer("{name}", f.Name, "{number}", f.Number, "{title}", f.Title, "{by}", f.By, "{text}", f.Text).Replace(text),
	)
}

// ValidateTemplate returns what is wrong with a custom template, or "" if it is valid.
func ValidateTemplate(occasion, text string) string {
	if strings.Contains(defaultTemplates[occasion].english, "{text}") && !strings.Contains(text, "{text}") {
		return "This needs {text}, which stands for what there is to tell."
	}
	if strings.Contains(Templates{"en": {occasion: text}}.Render("en", occasion, Placeholders{}), "{") {
		return "A text can name {name}, {number}, {title}, {by} and {text}."
	}
	return ""
}
