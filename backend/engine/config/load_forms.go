package config

import (
	"cmp"
	"fmt"

	"holdfast/backend/core/i18n"
	"holdfast/backend/service/form"
)

// formShape describes the file of a request form: its questions, prices, approval policy and fulfilment tasks.
func formShape() Shape {
	when := MapOf("only when each question named has one of the answers", List("", Text("a choice's key, yes, or * for any answer")))
	once, monthly := Optional("price", Text("what it costs once, such as 900 or 12.50")),
		Optional("monthly", Text("what it costs each month"))
	return Object("",
		Required("label", Text("the display name")),
		Optional("description", Text("when to use it")),
		Required("services", List("the services that offer the form", Text("a service's name, or * for all"))),
		SitesField("only for requesters at these sites"),
		Optional("category", Text("a category's key, for the request")),
		Optional("subcategory", Text("a name")),
		Required("title", Text("the request's title; {key} is replaced by the answer to that question")),
		Optional("currency", Text("such as EUR")),
		Optional("price_words", Object("the labels of the prices",
			Optional("once", Text("default: once")),
			Optional("monthly", Text("default: monthly")),
		)),
		Required("questions", List("in the order in which they are asked", Object("",
			Required("key", Text("used in conditions and the title, so it must not change")),
			Required("label", Text("the question")),
			Required("type", OneOf("the answer type", form.Types()...)),
			Optional("hint", Text("a one-line hint")),
			Optional("required", Flag("whether an answer is required")),
			Optional(
				"choices",
				List(
					"for a single- or multiple-choice question: its choices",
					Object("", Required("key", Text("stable")), Required("label", Text("the display name")), once, monthly),
				),
			),
			once, monthly,
			Optional("min", Integer("the smallest number")),
			Optional("max", Integer("the largest number")),
			Optional("when", when),
		))),
		Optional("approval", approvalShape("the approvers; default: no approval", Optional("when", when))),
		Optional("tasks", List("the fulfilment tasks, created after approval", Object("",
			Required("key", Text("used by other tasks, so it must not change")),
			Required("label", Text("the task's title; {key} is replaced by the answer to that question")),
			Optional("description", Text("how")),
			Optional("team", Text("a team's name; default: the request's team")),
			Optional("after", List("the tasks that must be completed first", Text("a task's key"))),
			Optional("when", when),
		))),
		Optional("done", Text("the reply to the requester when all tasks are completed; default: the task titles")),
	)
}

// formFile is the YAML form of a request form.
type formFile struct {
	Label       string   `yaml:"label"`
	Description string   `yaml:"description"`
	Services    []string `yaml:"services"`
	Sites       []string `yaml:"sites"`
	Category    string   `yaml:"category"`
	Subcategory string   `yaml:"subcategory"`
	Title       string   `yaml:"title"`
	Currency    string   `yaml:"currency"`
	PriceWords  struct {
		Once    string `yaml:"once"`
		Monthly string `yaml:"monthly"`
	} `yaml:"price_words"`
	Questions []struct {
		Key      string `yaml:"key"`
		Label    string `yaml:"label"`
		Type     string `yaml:"type"`
		Hint     string `yaml:"hint"`
		Required bool   `yaml:"required"`
		Choices  []struct {
			Key     string `yaml:"key"`
			Label   string `yaml:"label"`
			Price   string `yaml:"price"`
			Monthly string `yaml:"monthly"`
		} `yaml:"choices"`
		Price   string              `yaml:"price"`
		Monthly string              `yaml:"monthly"`
		Min     int64               `yaml:"min"`
		Max     int64               `yaml:"max"`
		When    map[string][]string `yaml:"when"`
	} `yaml:"questions"`
	Approval *approvalFile `yaml:"approval"`
	Tasks    []struct {
		Key         string              `yaml:"key"`
		Label       string              `yaml:"label"`
		Description string              `yaml:"description"`
		Team        string              `yaml:"team"`
		After       []string            `yaml:"after"`
		When        map[string][]string `yaml:"when"`
	} `yaml:"tasks"`
	Done string `yaml:"done"`
}

// loadForm converts one request form with its questions, prices, approval policy and tasks, reports its defects, and adds it to the
// configuration.
func (l *Loader) loadForm(file string) {
	var content formFile
	d := l.Read(file, &content)
	if d == nil {
		return
	}
	defer l.Collect(d)
	loaded := form.Form{
		File: d.path,
		Key:  KeyOf(file), Label: content.Label, Description: content.Description, Services: content.Services, Category: content.Category,
		Subcategory: content.Subcategory, Title: content.Title, Currency: content.Currency, Sites: content.Sites,
		Once: cmp.Or(content.PriceWords.Once, "once"), Monthly: cmp.Or(content.PriceWords.Monthly, "monthly"),
	}
	for i, q := range content.Questions {
		path := fmt.Sprintf("questions[%d]", i)
		question := form.Question{
			Key: q.Key, Label: q.Label, Hint: q.Hint, Type: form.Type(q.Type), Required: q.Required,
			Price: d.parsePrice(path, q.Price, q.Monthly), When: q.When, Min: q.Min, Max: q.Max,
		}
		for j, c := range q.Choices {
			price := d.parsePrice(fmt.Sprintf("%s.choices[%d]", path, j), c.Price, c.Monthly)
			question.Options = append(question.Options, form.Option{Key: c.Key, Label: c.Label, Price: price})
		}
		loaded.Questions = append(loaded.Questions, question)
	}
	for _, t := range content.Tasks {
		loaded.Tasks = append(loaded.Tasks, form.Task{
			File: d.path, Key: t.Key, Label: t.Label, Description: t.Description, Team: t.Team, After: t.After, When: t.When,
		})
	}
	loaded.Done = content.Done
	loaded.Approval = l.parseApproval(d, "approval.", content.Approval)
	d.addFindings(loaded.Validate()...)
	if content.Category != "" && len(l.config.Categories) > 0 {
		keys := make([]string, len(l.config.Categories))
		for i, c := range l.config.Categories {
			keys[i] = c.Key
		}
		d.CheckAllowed("category", content.Category, keys, UnknownCategory)
	}
	l.config.Forms = append(l.config.Forms, loaded)
}

// parsePrice parses a one-off and a monthly price, such as "900" or "12.50". It reports a problem at path if either is invalid.
func (d *Document) parsePrice(path, price, eachMonth string) form.Price {
	once, onceOK := form.ParseMoney(price)
	monthly, monthlyOK := form.ParseMoney(eachMonth)
	if !onceOK || !monthlyOK {
		d.AddProblem(path, i18n.T("config.invalidPrice", "Enter a price such as 900 or 12.50."), nil)
	}
	return form.Price{Once: once, Monthly: monthly}
}
