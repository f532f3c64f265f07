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
		Required("label", Text("what people call it")),
		Optional("description", Text("when to use it")),
		Required("services", List("those on whose page it is offered", Text("a service's name, or * for all"))),
		Optional("category", Text("a category's key, for the request")),
		Optional("subcategory", Text("a name")),
		Required("title", Text("of the request; {key} stands for the answer to a question")),
		Optional("currency", Text("such as EUR")),
		Optional("price_words", Object("what people call the prices",
			Optional("once", Text("left out: once")),
			Optional("monthly", Text("left out: monthly")),
		)),
		Required("questions", List("in the order in which they are asked", Object("",
			Required("key", Text("stable: conditions and the title name it")),
			Required("label", Text("the question")),
			Required("type", OneOf("what the answer is", form.Types()...)),
			Optional("hint", Text("one line that helps to answer")),
			Optional("required", Flag("whether nobody can go on without an answer")),
			Optional(
				"choices",
				List(
					"of a choice",
					Object("", Required("key", Text("stable")), Required("label", Text("what people call it")), once, monthly),
				),
			),
			once, monthly,
			Optional("min", Integer("the smallest number")),
			Optional("max", Integer("the largest number")),
			Optional("when", when),
		))),
		Optional("approval", approvalShape("who has to agree; left out: nobody", Optional("when", when))),
		Optional("tasks", List("what has to be done once everybody has agreed", Object("",
			Required("key", Text("stable: other tasks name it")),
			Required("label", Text("what has to be done; {key} stands for the answer to a question")),
			Optional("description", Text("how")),
			Optional("team", Text("the team's name; left out: the one that has the request")),
			Optional("after", List("the tasks that have to be done before", Text("a task's key"))),
			Optional("when", when),
		))),
		Optional("done", Text("what the caller is told when all tasks are done; left out: their names")),
	)
}

// formFile is the YAML form of a request form.
type formFile struct {
	Label       string   `yaml:"label"`
	Description string   `yaml:"description"`
	Services    []string `yaml:"services"`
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
		Subcategory: content.Subcategory, Title: content.Title, Currency: content.Currency,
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

// parsePrice parses a one-off and a monthly price.
func (d *Document) parsePrice(path, price, eachMonth string) form.Price {
	once, onceOK := form.ParseMoney(price)
	monthly, monthlyOK := form.ParseMoney(eachMonth)
	if !onceOK || !monthlyOK {
		d.AddProblem(path, i18n.T("config.invalidPrice", "Enter a price such as 900 or 12.50."), nil)
	}
	return form.Price{Once: once, Monthly: monthly}
}
