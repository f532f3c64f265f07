package command

import (
	"context"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"
	"github.com/spf13/cobra"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/finding"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/sla"
)

func (e *environment) newCommand() *cobra.Command {
	return &cobra.Command{
		Use: "new KIND FIELD=VALUE…", Short: "Make a record", Args: atLeastOneArg("a kind of records"),
		Example: `  holdfast new incident title="Printer jams" caller="Ana Lima" impact=3 urgency=2 channel=phone`,
		RunE: func(c *cobra.Command, args []string) error {
			return e.using(c.Context(), func(to *client) error {
				kind, err := kindCalled(c.Context(), to, args[0])
				if err != nil {
					return err
				}
				links, typed, err := linksIn(c.Context(), to, kind, "", args[1:])
				if err != nil {
					return err
				}
				fields, err := newFields(c.Context(), to, kind, typed)
				if err != nil {
					return err
				}
				var made api.RecordView
				if err := to.call(c.Context(), http.MethodPost, "/records/"+kind.Name, map[string]any{"fields": fields}, &made); err != nil {
					return withAsked(err, kind, fields)
				}
				if err := linkAll(c.Context(), to, made.ID, links); err != nil {
					return err
				}
				return e.printAgreed(c.Context(), to, made.ID)
			})
		},
	}
}

func (e *environment) changeCommand() *cobra.Command {
	return &cobra.Command{
		Use: "change NUMBER FIELD=VALUE…", Short: "Change a record: its fields, its state, or what its lists hold", Args: atLeastOneArg("a record's number"),
		Example: "  holdfast change INC-LYO-00042 status=in_progress assignee=me\n  holdfast change 42 tags+=printer tags-=network notes+=\"Called back\"\n" +
			"  holdfast change PRB-LYO-00007 links+=INC-LYO-00042 links+=explained_in:KB-00003",
		RunE: func(c *cobra.Command, args []string) error {
			return e.using(c.Context(), func(to *client) error {
				found, err := recordCalled(c.Context(), to, args[0], "")
				if err != nil {
					return err
				}
				kind, err := kindCalled(c.Context(), to, found.Kind)
				if err != nil {
					return err
				}
				if len(args) == 1 {
					return misuse{fmt.Errorf("say what to change, as field=value")}
				}
				links, typed, err := linksIn(c.Context(), to, kind, found.ID, args[1:])
				if err != nil {
					return err
				}
				if err := change(c.Context(), to, kind, found, typed); err != nil {
					return err
				}
				if err := linkAll(c.Context(), to, found.ID, links); err != nil {
					return err
				}
				return e.printAgreed(c.Context(), to, found.ID)
			})
		},
	}
}

// change makes one edit of what somebody typed.
func change(ctx context.Context, to *client, kind *api.KindDetail, found *api.RecordDetail, typed []string) error {
	if len(typed) == 0 {
		return nil
	}
	changes, err := wishesOf(ctx, to, kind, found, typed)
	if err != nil {
		return err
	}
	if err := takeable(ctx, to, found, changes[len(changes)-1]); err != nil {
		return err
	}
	err = to.call(ctx, http.MethodPost, "/records/"+found.ID+"/changes", map[string]any{"changes": changes}, nil)
	return withFields(err, found, changes)
}

// printAgreed shows a record once the group has decided on it: by then it has its number.
func (e *environment) printAgreed(ctx context.Context, to *client, id string) error {
	to.records = append(to.records, id)
	if err := e.settled(ctx, to); err != nil {
		return err
	}
	var now api.RecordDetail
	if err := to.call(ctx, http.MethodGet, "/records/"+id, nil, &now); err != nil {
		return err
	}
	links, err := linksOf(ctx, to, id)
	if err != nil {
		return err
	}
	spoken, err := wordingOf(ctx, to)
	if err != nil {
		return err
	}
	return e.print(now, func(w io.Writer) { writeRecord(w, &now, links, spoken) })
}

// assignment is "field=value", "field+=value" or "field-=value" as somebody typed it.
type assignment struct {
	field api.FieldMeta
	sign  byte // '+', '-' or 0
	word  string
}

func assignmentOf(kind *api.KindDetail, typed string) (assignment, error) {
	name, word, separated := strings.Cut(typed, "=")
	a := assignment{word: word}
	if cut := len(name) - 1; separated && cut > 0 && (name[cut] == '+' || name[cut] == '-') {
		a.sign, name = name[cut], name[:cut]
	}
	at := fieldCalled(kind, name)
	if !separated || at < 0 {
		return a, noField(kind, typed, name, separated)
	}
	a.field = kind.Fields[at]
	return a, nil
}

// fieldCalled gives the place of the field that a word names, or -1: by its name, by what people call it, or as the title or name that every kind has.
func fieldCalled(kind *api.KindDetail, word string) int {
	called := func(f api.FieldMeta) bool {
		return f.Name == word || f.Name == record.OwnPrefix+word || strings.EqualFold(f.Label, word)
	}
	at := slices.IndexFunc(kind.Fields, called)
	if at < 0 && record.CallsTitle(strings.ToLower(word)) {
		at = slices.IndexFunc(kind.Fields, func(f api.FieldMeta) bool { return f.Name == kind.Title })
	}
	return at
}

// noField says what is wrong with an assignment that names no field.
func noField(kind *api.KindDetail, typed, name string, separated bool) error {
	const op = "command.field"
	names, labels := make([]string, 0, len(kind.Fields)), map[string]string{}
	for _, field := range kind.Fields {
		if !field.ReadOnly {
			names = append(names, field.Name)
			labels[field.Label] = field.Name
		}
	}
	all := strings.Join(names, ", ")
	if !separated {
		return fault.Newf(fault.Invalid, op, "%q sets nothing. Write it as field=value; the fields of %s are %s.", typed, kind.Label, all)
	}
	meant := finding.Nearest(name, names)
	if label := finding.Nearest(name, slices.Sorted(maps.Keys(labels))); meant == "" && label != "" {
		meant = labels[label]
	}
	if meant != "" {
		meant = " Did you mean " + meant + "?"
	}
	return fault.Newf(fault.Invalid, op, "%s has no field called %q.%s There are: %s.", kind.Label, name, meant, all)
}

// newFields gives the values that a new record is made with.
func newFields(ctx context.Context, to *client, kind *api.KindDetail, typed []string) (map[string]any, error) {
	fields := map[string]any{}
	for _, one := range typed {
		a, err := assignmentOf(kind, one)
		if err != nil {
			return nil, err
		}
		value, err := valueFor(ctx, to, &a.field, a.word)
		if err != nil {
			return nil, err
		}
		if a.field.Rule == string(record.RuleSet) {
			members, _ := fields[a.field.Name].([]any)
			value = append(members, value)
		}
		fields[a.field.Name] = value
	}
	return fields, nil
}

// wishesOf gives the steps of a change. What a step through the life cycle asks for goes with it.
func wishesOf(ctx context.Context, to *client, kind *api.KindDetail, found *api.RecordDetail, typed []string) ([]api.ChangeWish, error) {
	var wishes []api.ChangeWish
	var step *api.ChangeWish
	for _, one := range typed {
		a, err := assignmentOf(kind, one)
		if err != nil {
			return nil, err
		}
		value, err := valueFor(ctx, to, &a.field, a.word)
		if err != nil {
			return nil, err
		}
		wish := wishFor(&a, value, found)
		if wish.Op == string(record.OpTransition) {
			step = &wish
			continue
		}
		wishes = append(wishes, wish)
	}
	if step == nil {
		return wishes, nil
	}
	step.With = map[string]any{}
	wishes = slices.DeleteFunc(wishes, func(w api.ChangeWish) bool {
		ofSet := w.Op == string(record.OpAdd) || w.Op == string(record.OpRemove) // a step holds one value for a field
		along := !ofSet && asksFor(kind, found, step.To, w.Field)
		if along {
			step.With[w.Field] = w.Value
		}
		return along
	})
	return append(wishes, *step), nil
}

// asksFor reports whether a field belongs to the way to a state: where that is further than the record's page offers, whether any step asks for it.
func asksFor(kind *api.KindDetail, found *api.RecordDetail, state, field string) bool {
	if at := stepTo(found, state); at >= 0 {
		return slices.ContainsFunc(found.Next[at].Required, func(f api.FormField) bool { return f.Name == field })
	}
	return slices.ContainsFunc(kind.States, func(s api.StateDetail) bool {
		return slices.ContainsFunc(s.Steps, func(step api.StateStep) bool { return slices.Contains(step.Required, field) })
	})
}

// stepTo gives the place of a step among those that lead on, or -1.
func stepTo(found *api.RecordDetail, state string) int {
	return slices.IndexFunc(found.Next, func(s api.Step) bool { return s.To == state })
}

// takeable refuses a step to a state that no way leads to from where the record is: the site's nodes would only put it aside for a person to look at.
func takeable(ctx context.Context, to *client, found *api.RecordDetail, step api.ChangeWish) error {
	if step.Op != string(record.OpTransition) || len(found.Next) == 0 || stepTo(found, step.To) >= 0 {
		return nil
	}
	var tried api.ManyChanged
	asked := map[string]any{"records": []string{found.ID}, "changes": []api.ChangeWish{step}, "dry": true}
	if err := to.call(ctx, http.MethodPost, "/records/changes", asked, &tried); err != nil {
		return err
	}
	if slices.ContainsFunc(tried.Reasons, func(r api.Refusal) bool { return r.Code == string(workflow.NotAllowed) }) {
		return noWay(found, step)
	}
	return nil
}

// noWay names the steps that there are in place of one that leads nowhere.
func noWay(found *api.RecordDetail, step api.ChangeWish) error {
	now := ""
	for _, field := range found.Fields {
		if field.Name == step.Field {
			now = field.Display
		}
	}
	ways := make([]string, 0, len(found.Next))
	for _, next := range found.Next {
		if next.Allowed {
			ways = append(ways, next.To+" ("+next.Label+")")
		}
	}
	return fault.Newf(fault.Invalid, "command.step", "From %s no way leads to %s. The steps that there are: %s.", now, step.To, strings.Join(ways, ", "))
}

// withFields adds to a refusal of a step how the fields are typed that it still asks for.
func withFields(err error, found *api.RecordDetail, changes []api.ChangeWish) error {
	if err == nil || fault.CodeOf(err) != workflow.FieldMissing {
		return err
	}
	var typed []string
	for _, change := range changes {
		at := stepTo(found, change.To)
		if change.Op != string(record.OpTransition) || at < 0 {
			continue
		}
		for _, asked := range found.Next[at].Required {
			filled := slices.ContainsFunc(found.Fields, func(f api.FieldView) bool { return f.Name == asked.Name && f.Value != nil && f.Value != "" })
			if change.With[asked.Name] == nil && !filled {
				typed = append(typed, asked.Name+"="+examplesOf(asked.Choices))
			}
		}
	}
	if len(typed) == 0 {
		return err
	}
	return fault.New(fault.CodeOf(err), "command.step", fault.SentenceOf(err)+" Type it behind the state: "+strings.Join(typed, " "))
}

// withAsked adds to a refusal of a new record how the fields are typed that it lacks.
func withAsked(err error, kind *api.KindDetail, given map[string]any) error {
	if !fault.Is(err, workflow.FieldMissing) {
		return err
	}
	holds := func(when api.ShownWhen) bool { return slices.Contains(when.Values, fmt.Sprint(given[when.Field])) }
	var typed []string
	for _, field := range kind.Fields {
		shown := len(field.ShownWhen) == 0 || slices.ContainsFunc(field.ShownWhen, holds)
		asked := field.Required && shown || slices.Contains(kind.Asked, field.Name)
		if asked && given[field.Name] == nil && given[trait.StandIn(field.Name)] == nil {
			typed = append(typed, field.Name+"="+examplesOf(field.Choices))
		}
	}
	if len(typed) == 0 {
		return err
	}
	return fault.New(workflow.FieldMissing, "command.new", fault.SentenceOf(err)+" Add to the command: "+strings.Join(typed, " "))
}

func examplesOf(choices []api.Choice) string {
	keys := make([]string, 0, len(choices))
	for _, choice := range choices {
		keys = append(keys, choice.Key)
	}
	const named = 12
	if len(keys) == 0 || len(keys) > named {
		keys = append(keys[:min(len(keys), named)], "…")
	}
	return strings.Join(keys, "|")
}

func wishFor(a *assignment, value any, found *api.RecordDetail) api.ChangeWish {
	wish := api.ChangeWish{Op: string(record.OpSet), Field: a.field.Name, Value: value}
	at := slices.IndexFunc(found.Fields, func(f api.FieldView) bool { return f.Name == a.field.Name })
	if at >= 0 {
		wish.Seen = found.Fields[at].Seen
	}
	switch record.Rule(a.field.Rule) {
	case record.RuleState:
		return api.ChangeWish{Op: string(record.OpTransition), Field: a.field.Name, To: fmt.Sprint(value)}
	case record.RuleText:
		wish.Op = string(record.OpText)
		if at >= 0 {
			wish.Base, _ = found.Fields[at].Value.(string)
		}
	case record.RuleSet:
		wish.Op = string(record.OpAdd)
		if a.sign == '-' {
			wish.Op = string(record.OpRemove)
		}
	case record.RuleList:
		wish.Op, wish.Value = string(record.OpAppend), map[string]any{"text": value}
	}
	return wish
}

// valueFor reads what somebody typed as a field takes it.
func valueFor(ctx context.Context, to *client, field *api.FieldMeta, word string) (any, error) {
	const op = "command.value"
	if field.ReadOnly {
		return nil, fault.Newf(fault.Invalid, op, "%s follows from other fields. Change those.", field.Label)
	}
	if word == "" {
		return nil, nil
	}
	switch record.Type(field.Type) {
	case record.TypeRef:
		if word == "me" {
			return myself(ctx, to)
		}
		id, err := idOf(ctx, to, word, field.Target)
		if fault.Is(err, fault.NotFound) {
			return nil, notHere(field, word)
		}
		return id, err
	case record.TypeInteger:
		number, err := strconv.ParseInt(word, 10, 64)
		if err != nil {
			return nil, fault.Newf(fault.Invalid, op, "%s takes a whole number, not %q.", field.Label, word)
		}
		return number, nil
	case record.TypeMoney:
		cents, ok := parseAmount(word, languageOf(computerLanguage()))
		if !ok {
			return nil, fault.Newf(fault.Invalid, op, "%s takes an amount without thousands separators, such as 1249.50, not %q.", field.Label, word)
		}
		return cents, nil
	case record.TypeFlag:
		switch strings.ToLower(word) {
		case "yes", "true", "1":
			return true, nil
		case "no", "false", "0":
			return false, nil
		}
		return nil, fault.Newf(fault.Invalid, op, "%s takes yes or no, not %q.", field.Label, word)
	case record.TypeInstant:
		zone, err := to.zone(ctx)
		if err != nil {
			return nil, err
		}
		return instantFor(field, word, zone)
	}
	return choiceFor(field, word)
}

// notHere says how to go on where a field names somebody or something that is not here.
func notHere(field *api.FieldMeta, word string) error {
	who, more := "nothing", ""
	if field.Target == identity.Person {
		who = "nobody"
	}
	if field.Name == trait.FieldCaller {
		more = fmt.Sprintf(", or note the name alone with %s=%q", trait.FieldCallerName, word)
	}
	sentence := fmt.Sprintf("%s: %s here is called %q. First type holdfast new %s title=%q%s.", field.Label, who, word, field.Target, word, more)
	return fault.New(fault.NotFound, "command.value", sentence)
}

// myself gives the person who works here.
func myself(ctx context.Context, to *client) (any, error) {
	var me api.Me
	if err := to.call(ctx, http.MethodGet, "/me", nil, &me); err != nil {
		return nil, err
	}
	if me.Person == nil {
		return nil, fault.New(fault.NotFound, "command.value", "Nobody works on this device, so “me” is nobody. Give a name.")
	}
	return me.Person.ID, nil
}

// instantFor reads a date, with its time or without, in the site's zone unless it says another.
func instantFor(field *api.FieldMeta, word string, zone *time.Location) (any, error) {
	if day, err := sla.ParseDate(word); err == nil && field.Day { // midnight does not exist on every day
		return day.Stored(zone).UTC().Format(time.RFC3339), nil
	}
	for _, layout := range []string{time.RFC3339, "2006-01-02T15:04", "2006-01-02 15:04", "2006-01-02"} {
		if at, err := time.ParseInLocation(layout, word, zone); err == nil {
			if field.Day && layout != time.RFC3339 {
				at = sla.DateOf(at).Stored(zone).UTC()
			}
			return at.Format(time.RFC3339), nil
		}
	}
	return nil, fault.Newf(fault.Invalid, "command.value", "%s takes a date such as 2026-03-10 or 2026-03-10 14:00, not %q.", field.Label, word)
}

// choiceFor gives the key that a word stands for; fields without choices take any text.
func choiceFor(field *api.FieldMeta, word string) (any, error) {
	words := make([]string, 0, len(field.Choices))
	for _, choice := range field.Choices {
		if strings.EqualFold(choice.Key, word) || strings.EqualFold(choice.Label, word) {
			return choice.Key, nil
		}
		words = append(words, choice.Key+" ("+choice.Label+")")
	}
	if len(words) == 0 || field.Type != string(record.TypeChoice) {
		return word, nil
	}
	return nil, fault.Newf(fault.Invalid, "command.value", "%s does not take %q. It takes: %s.", field.Label, word, strings.Join(words, ", "))
}

// idOf finds the one record that a word names: by id, by number, also a former one and without its zeros, or by its whole title.
func idOf(ctx context.Context, to *client, word, kind string) (string, error) {
	if id, err := uuid.Parse(word); err == nil {
		return id.String(), nil
	}
	query := url.Values{"q": {word}}
	if kind != "" {
		query.Set("kind", kind)
	}
	var result api.SearchResult
	if err := to.call(ctx, http.MethodGet, "/search?"+query.Encode(), nil, &result); err != nil {
		return "", err
	}
	hits := surest(result.Hits, word)
	switch {
	case len(hits) == 1:
		return hits[0].ID, nil
	case len(hits) == 0:
		return "", fault.Newf(fault.NotFound, "command.find", "Nothing here is called %q.", word)
	}
	names := make([]string, 0, len(hits))
	for _, hit := range hits[:min(len(hits), 5)] {
		name := strings.TrimSpace(numberOf(hit) + " " + hit.Title)
		if numberOf(hit) == "" {
			name += " (" + hit.Kind + " " + hit.ID + ")"
		}
		names = append(names, name)
	}
	return "", fault.Newf(fault.Conflict, "command.find", "%q may mean several: %s. Give the whole number, title or id.", word, strings.Join(names, "; "))
}

func numberOf(hit api.SearchHit) string {
	if hit.Number != nil {
		return *hit.Number
	}
	return hit.Provisional
}

// surest gives the hits that a word names most surely: a whole number or title comes before a number without its zeros, and a ticket's own number before one
// that it had elsewhere.
func surest(hits []api.SearchHit, word string) []api.SearchHit {
	own := func(same func(number, word string) bool) func(api.SearchHit) bool {
		return func(hit api.SearchHit) bool { return same(numberOf(hit), word) }
	}
	former := func(same func(number, word string) bool) func(api.SearchHit) bool {
		return func(hit api.SearchHit) bool {
			return slices.ContainsFunc(hit.Formerly, func(number string) bool { return same(number, word) })
		}
	}
	for _, means := range []func(api.SearchHit) bool{
		func(hit api.SearchHit) bool { return own(strings.EqualFold)(hit) || strings.EqualFold(hit.Title, word) },
		former(strings.EqualFold),
		func(hit api.SearchHit) bool { return ticket.Is(hit.Kind) && own(sameNumber)(hit) }, // who says a bare number speaks of a ticket
		own(sameNumber),
		former(sameNumber),
	} {
		if slices.ContainsFunc(hits, means) {
			return slices.DeleteFunc(slices.Clone(hits), func(hit api.SearchHit) bool { return !means(hit) })
		}
	}
	if _, digits := numberParts(word); digits == word {
		return nil // a number that only a text has names nothing
	}
	return hits
}

// sameNumber reports whether a word is a number as people say it: 42 and INC42 are INC-LYO-00042, and INC0000042 too.
func sameNumber(number, word string) bool {
	begin, own := numberParts(number)
	prefix, given := numberParts(word)
	return own != "" && strings.TrimLeft(own, "0") == strings.TrimLeft(given, "0") &&
		strings.Contains(strings.ToUpper(begin), strings.ToUpper(strings.TrimRight(prefix, "- #")))
}

// numberParts takes a number apart into its digits at the end and what stands before them.
func numberParts(number string) (begin, digits string) {
	begin = strings.TrimRight(number, "0123456789")
	return begin, number[len(begin):]
}
