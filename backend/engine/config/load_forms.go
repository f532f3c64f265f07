package config

import (
	"cmp"
	"fmt"

	"holdfast/backend/service/form"
)

func formShape() Shape {
	when := mapOf("only when each question named has one of the answers", list("", text("a choice's key, yes, or * for any answer")))
	once, monthly := may("price", text("what it costs once, such as 900 or 12.50")), may("monthly", text("what it costs each month"))
	return group("",
		must("label", text("what people call it")),
		may("description", text("when to use it")),
		must("services", list("those on whose page it is offered", text("a service's name, or * for all"))),
		may("category", text("a category's key, for the request")),
		may("subcategory", text("a name")),
		must("title", text("of the request; {key} stands for the answer to a question")),
		may("currency", text("such as EUR")),
		may("price_words", group("what people call the prices",
			may("once", text("left out: once")),
			may("monthly", text("left out: monthly")),
		)),
		must("questions", list("in the order in which they are asked", group("",
			must("key", text("stable: conditions and the title name it")),
			must("label", text("the question")),
			must("type", choice("what the answer is", form.Types()...)),
			may("hint", text("one line that helps to answer")),
			may("required", flag("whether nobody can go on without an answer")),
			may("choices", list("of a choice", group("", must("key", text("stable")), must("label", text("what people call it")), once, monthly))),
			once, monthly,
			may("min", integer("the smallest number")),
			may("max", integer("the largest number")),
			may("when", when),
		))),
		may("approval", approvalShape("who has to agree; left out: nobody", may("when", when))),
		may("tasks", list("what has to be done once everybody has agreed", group("",
			must("key", text("stable: other tasks name it")),
			must("label", text("what has to be done; {key} stands for the answer to a question")),
			may("description", text("how")),
			may("team", text("the team's name; left out: the one that has the request")),
			may("after", list("the tasks that have to be done before", text("a task's key"))),
			may("when", when),
		))),
		may("done", text("what the caller is told when all tasks are done; left out: their names")),
	)
}

// formFile is a form as people write it.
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

func (l *loader) form(file string) {
	var content formFile
	d := l.read(file, &content)
	if d == nil {
		return
	}
	defer l.keep(d)
	made := form.Form{
		File: d.path,
		Key:  keyOf(file), Label: content.Label, Description: content.Description, Services: content.Services, Category: content.Category,
		Subcategory: content.Subcategory, Title: content.Title, Currency: content.Currency,
		Once: cmp.Or(content.PriceWords.Once, "once"), Monthly: cmp.Or(content.PriceWords.Monthly, "monthly"),
	}
	for i, q := range content.Questions {
		path := fmt.Sprintf("questions[%d]", i)
		question := form.Question{
			Key: q.Key, Label: q.Label, Hint: q.Hint, Type: form.Type(q.Type), Required: q.Required, Price: d.price(path, q.Price, q.Monthly), When: q.When,
			Min: q.Min, Max: q.Max,
		}
		for j, c := range q.Choices {
			price := d.price(fmt.Sprintf("%s.choices[%d]", path, j), c.Price, c.Monthly)
			question.Options = append(question.Options, form.Option{Key: c.Key, Label: c.Label, Price: price})
		}
		made.Questions = append(made.Questions, question)
	}
	for _, t := range content.Tasks {
		made.Tasks = append(made.Tasks, form.Task{
			File: d.path, Key: t.Key, Label: t.Label, Description: t.Description, Team: t.Team, After: t.After, When: t.When,
		})
	}
	made.Done = content.Done
	made.Approval = l.approval(d, "approval.", content.Approval)
	d.note(made.Check()...)
	if content.Category != "" && len(l.made.Categories) > 0 {
		keys := make([]string, len(l.made.Categories))
		for i, c := range l.made.Categories {
			keys[i] = c.Key
		}
		d.one("category", content.Category, keys, "category")
	}
	l.made.Forms = append(l.made.Forms, made)
}

func (d *document) price(path, price, eachMonth string) form.Price {
	once, fits := form.ParseMoney(price)
	monthly, fit := form.ParseMoney(eachMonth)
	if !fits || !fit {
		d.wrong(path, "A price is written as 900 or 12.50.", nil)
	}
	return form.Price{Once: once, Monthly: monthly}
}
