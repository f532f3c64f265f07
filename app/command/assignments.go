package command

import (
	"context"
	"errors"
	"fmt"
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
	"holdfast/backend/core/formerlabel"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
)

// newCommand builds "holdfast new", which creates a record from field=value arguments, adds its links and prints it once it is committed
// or the --wait time is over.
func (e *environment) newCommand() *cobra.Command {
	return &cobra.Command{
		Use: "new KIND FIELD=VALUE…", Short: e.text(i18n.T("command.newShort", "Create a record")), Args: atLeastOneArg,
		Example: `  holdfast new incident title="Printer jams" caller="Ana Lima" impact=3 urgency=2 channel=phone`,
		RunE: e.connected(func(ctx context.Context, conn *client, args []string) error {
			kind, err := findKind(ctx, conn, args[0])
			if err != nil {
				return err
			}
			links, typed, err := extractLinkEdits(ctx, conn, kind, "", args[1:])
			if err != nil {
				return err
			}
			fields, err := parseInitialFields(ctx, conn, kind, typed)
			if err != nil {
				return err
			}
			var created site.RecordView
			if err := conn.call(
				ctx, http.MethodPost, "/records/"+kind.Name, map[string]any{"fields": fields}, &created,
			); err != nil {
				return withRequiredFieldsHint(err, kind, fields)
			}
			if err := applyLinkEdits(ctx, e, conn, created.ID, links); err != nil {
				return err
			}
			return e.printWhenCommitted(ctx, conn, created.ID, i18n.Text{})
		}),
	}
}

// changeCommand builds "holdfast change", which edits the fields, state and links of a record of any kind and prints it once that is
// committed or the --wait time is over.
func (e *environment) changeCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "change NUMBER FIELD=VALUE…",
		Short: e.text(i18n.T("command.changeShort", "Edit the fields, status, lists or links of a record")),
		Args:  atLeastOneArg,
		Example: "  holdfast change INC-LYO-00042 status=in_progress assignee=me\n  holdfast change 42 tags+=printer tags-=network notes+=\"Called back\"\n" +
			"  holdfast change PRB-LYO-00007 links+=INC-LYO-00042 links+=explained_in:KB-00003",
		RunE: e.connected(func(ctx context.Context, conn *client, args []string) error {
			found, err := findRecord(ctx, conn, args[0], "")
			if err != nil {
				return err
			}
			kind, err := findKind(ctx, conn, found.Kind)
			if err != nil {
				return err
			}
			if len(args) == 1 {
				return usageError{i18n.T("command.noAssignments", "Specify what to edit, as field=value.")}
			}
			links, typed, err := extractLinkEdits(ctx, conn, kind, found.ID, args[1:])
			if err != nil {
				return err
			}
			if err := editRecord(ctx, conn, kind, found, typed); err != nil {
				return err
			}
			if err := applyLinkEdits(ctx, e, conn, found.ID, links); err != nil {
				return err
			}
			return e.printWhenCommitted(ctx, conn, found.ID, i18n.Text{})
		}),
	}
}

// editRecord saves the field=value arguments in typed as one edit of the record found. It does nothing if there are none, and does not wait
// for the commit.
func editRecord(ctx context.Context, conn *client, kind *site.KindDetail, found *api.RecordDetail, typed []string) error {
	if len(typed) == 0 {
		return nil
	}
	changes, err := buildOperations(ctx, conn, kind, found, typed)
	if err != nil || len(changes) == 0 {
		return err
	}
	if err := checkReachable(ctx, conn, found, changes[len(changes)-1]); err != nil {
		return err
	}
	err = conn.call(ctx, http.MethodPost, "/records/"+found.ID+"/changes", map[string]any{"changes": changes}, nil)
	return withTransitionFieldsHint(err, found, changes)
}

// printWhenCommitted prints a record after the Raft cluster has decided the edit, so that it has its number, or as it is once the --wait
// time is over. A confirmation, if not empty, comes first. If the leader refused the edit, it returns an error instead.
func (e *environment) printWhenCommitted(ctx context.Context, conn *client, id string, confirmation i18n.Text) error {
	conn.records = append(conn.records, id)
	if err := e.awaitCommit(ctx, conn); err != nil {
		return err
	}
	var now api.RecordDetail
	if err := conn.call(ctx, http.MethodGet, "/records/"+id, nil, &now); err != nil {
		if restricted, is := errors.AsType[*restrictedRecord](err); is {
			return printPlaceholder(e, &restricted.placeholder, confirmation)
		}
		return err
	}
	links, err := fetchLinks(ctx, conn, id)
	if err != nil {
		return err
	}
	return e.printInZone(ctx, conn, now, func(w printer, zone *time.Location) {
		if !confirmation.IsZero() {
			w.println(confirmation)
		}
		writeRecord(w, &now, links, zone)
	})
}

// assignment is a parsed argument of the form field=value, field+=value or field-=value.
type assignment struct {
	field site.FieldMeta
	sign  byte // '+', '-' or 0
	value string
}

// parseAssignment parses field=value, field+=value or field-=value. It fails if there is no "=", if the kind has no such field, or if
// "-=" is used on a field that is not a set.
func parseAssignment(kind *site.KindDetail, typed string) (assignment, error) {
	name, word, separated := strings.Cut(typed, "=")
	a := assignment{value: word}
	if cut := len(name) - 1; separated && cut > 0 && (name[cut] == '+' || name[cut] == '-') {
		a.sign, name = name[cut], name[:cut]
	}
	at := findField(kind, name)
	if !separated || at < 0 {
		return a, invalidAssignmentError(kind, typed, name, separated)
	}
	a.field = kind.Fields[at]
	if a.sign == '-' && a.field.Rule != string(record.RuleSet) {
		return a, fault.New(
			fault.Invalid, "command.field",
			i18n.T(
				"command.removalNeedsSet",
				"-= cannot be used with “{{.field}}”. It only removes a value from a set, such as tags or roles.", "field",
				i18n.Term(a.field.Label),
			),
		)
	}
	return a, nil
}

// findField returns the index of the field with a name or label, or -1. "title" and "name" both find the kind's title field.
func findField(kind *site.KindDetail, word string) int {
	isNamed := func(f site.FieldMeta) bool {
		return f.Name == word || f.Name == record.CustomFieldPrefix+word || strings.EqualFold(f.Label, word)
	}
	at := slices.IndexFunc(kind.Fields, isNamed)
	if at < 0 {
		at = slices.IndexFunc(kind.Fields, func(f site.FieldMeta) bool {
			return formerlabel.Contains(formerlabel.OfField(kind.Name, f.Name), word)
		})
	}
	if at < 0 && record.IsTitleAlias(strings.ToLower(word)) {
		at = slices.IndexFunc(kind.Fields, func(f site.FieldMeta) bool { return f.Name == kind.Title })
	}
	if at < 0 && word != "" {
		at = slices.IndexFunc(kind.Fields, func(f site.FieldMeta) bool {
			return strings.EqualFold(f.Name, word) || isTranslationOf(f.Label, word)
		})
	}
	return at
}

// invalidAssignmentError returns the error for a bad field=value argument, typed. If separated is false, the argument has no "=".
// Otherwise name is not a field of the kind, and the error suggests the most similar one.
func invalidAssignmentError(kind *site.KindDetail, typed, name string, separated bool) error {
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
		return fault.New(
			fault.Invalid, op,
			i18n.T(
				"command.notAnAssignment",
				"“{{.argument}}” is not an assignment. Write it as field=value. Fields of “{{.kind}}”: {{.fields}}.", "argument", typed,
				"kind", i18n.Term(kind.Label), "fields", all,
			),
		)
	}
	suggestion := finding.Nearest(name, names)
	if label := finding.Nearest(name, slices.Sorted(maps.Keys(labels))); suggestion == "" && label != "" {
		suggestion = labels[label]
	}
	if suggestion != "" {
		return fault.New(
			fault.Invalid, op,
			i18n.T(
				"command.similarField",
				"“{{.kind}}” has no field called “{{.name}}”. Did you mean {{.suggestion}}? Available fields: {{.fields}}.", "kind",
				i18n.Term(kind.Label), "name", name, "suggestion", suggestion, "fields", all,
			),
		)
	}
	return fault.New(fault.Invalid, op, unknownFieldMessage(kind, name, names))
}

func unknownFieldMessage(kind *site.KindDetail, name string, available []string) i18n.Text {
	return i18n.T(
		"command.unknownField", "“{{.kind}}” has no field called “{{.name}}”. Available fields: {{.fields}}.", "kind",
		i18n.Term(kind.Label), "name", name, "fields", strings.Join(available, ", "),
	)
}

// parseInitialFields converts assignments into the field values of a new record.
func parseInitialFields(ctx context.Context, conn *client, kind *site.KindDetail, typed []string) (map[string]any, error) {
	fields := map[string]any{}
	for _, argument := range typed {
		a, err := parseAssignment(kind, argument)
		if err != nil {
			return nil, err
		}
		if a.sign == '-' {
			return nil, fault.New(
				fault.Invalid, "command.field",
				i18n.T(
					"command.removalFromNewRecord", "A new record has no values to remove. Leave out “{{.argument}}”.", "argument",
					argument,
				),
			)
		}
		if a.field.Rule == string(record.RuleList) && a.field.Type == string(record.TypeEntry) {
			return nil, fault.New(fault.Invalid, "command.field", i18n.T(
				"command.entryOnNewRecord",
				"Entries can be added to “{{.field}}” only once the record exists. "+
					"Leave out “{{.argument}}”, and add the entry with holdfast change afterwards.",
				"field", i18n.Term(a.field.Label), "argument", argument,
			))
		}
		value, err := parseValue(ctx, conn, &a.field, a.value)
		if err != nil {
			return nil, err
		}
		if a.field.Rule == string(record.RuleSet) {
			if value == nil {
				continue
			}
			members, _ := fields[a.field.Name].([]any)
			value = append(members, value)
		}
		fields[a.field.Name] = value
	}
	return fields, nil
}

// buildOperations converts assignments into the operations of an edit. A workflow transition comes last and carries the fields that it
// requires.
func buildOperations(
	ctx context.Context, conn *client, kind *site.KindDetail, found *api.RecordDetail, typed []string,
) ([]site.MutationRequest, error) {
	var operations []site.MutationRequest
	var step *site.MutationRequest
	for _, argument := range typed {
		a, err := parseAssignment(kind, argument)
		if err != nil {
			return nil, err
		}
		value, err := parseValue(ctx, conn, &a.field, a.value)
		if err != nil {
			return nil, err
		}
		operation := operationFor(&a, value, found)
		if operation.Op == string(record.OpAdd) && value == nil {
			if a.sign == 0 {
				operations = append(operations, clearSet(found, a.field.Name)...)
			}
			continue
		}
		if operation.Op == string(record.OpTransition) {
			step = &operation
			continue
		}
		operations = append(operations, operation)
	}
	if step == nil {
		return operations, nil
	}
	step.With = map[string]any{}
	operations = slices.DeleteFunc(operations, func(w site.MutationRequest) bool {
		ofSet := w.Op == string(record.OpAdd) || w.Op == string(record.OpRemove) // a transition carries only one value per field
		required := !ofSet && isRequiredByTransition(kind, found, step.To, w.Field)
		if required {
			step.With[w.Field] = w.Value
		}
		return required
	})
	return append(operations, *step), nil
}

// clearSet returns the operations that remove every member of a record's set field.
func clearSet(found *api.RecordDetail, name string) (removals []site.MutationRequest) {
	if at := slices.IndexFunc(found.Fields, func(f site.FieldView) bool { return f.Name == name }); at >= 0 {
		members, _ := found.Fields[at].Value.([]any)
		for _, member := range members {
			removals = append(removals, site.MutationRequest{Op: string(record.OpRemove), Field: name, Value: member})
		}
	}
	return removals
}

// isRequiredByTransition reports whether the transition to a state requires a field. If the state is not directly reachable, it reports
// whether any transition does.
func isRequiredByTransition(kind *site.KindDetail, found *api.RecordDetail, state, field string) bool {
	if at := findTransition(found, state); at >= 0 {
		return slices.ContainsFunc(found.Next[at].Required, func(f site.FormField) bool { return f.Name == field })
	}
	return slices.ContainsFunc(kind.States, func(s site.StateDetail) bool {
		return slices.ContainsFunc(s.Steps, func(step site.StateTransition) bool { return slices.Contains(step.Required, field) })
	})
}

// findTransition returns the index of the record's available transition to a state, or -1.
func findTransition(found *api.RecordDetail, state string) int {
	return slices.IndexFunc(found.Next, func(s site.Transition) bool { return s.To == state })
}

// checkReachable refuses a transition to a state that, according to a dry run, cannot be reached from the current one. The leader would
// only park such an edit for review. It checks nothing if step is not a transition, or if the record offers no transitions at all.
func checkReachable(ctx context.Context, conn *client, found *api.RecordDetail, step site.MutationRequest) error {
	if step.Op != string(record.OpTransition) || len(found.Next) == 0 || findTransition(found, step.To) >= 0 {
		return nil
	}
	var dryRun site.BulkEditResult
	asked := map[string]any{"records": []string{found.ID}, "changes": []site.MutationRequest{step}, "dry": true}
	if err := conn.call(ctx, http.MethodPost, "/records/changes", asked, &dryRun); err != nil {
		return err
	}
	if slices.ContainsFunc(dryRun.Reasons, func(r site.BulkRejection) bool { return r.Code == string(workflow.NotAllowed) }) {
		return unreachableStateError(found, step)
	}
	return nil
}

// unreachableStateError lists the transitions that are available instead of the requested one.
func unreachableStateError(found *api.RecordDetail, step site.MutationRequest) error {
	now := ""
	for _, field := range found.Fields {
		if field.Name == step.Field {
			now = field.Display
		}
	}
	allowed := make([]i18n.Text, 0, len(found.Next))
	for _, next := range found.Next {
		if next.Allowed {
			allowed = append(allowed, keyWithLabel(next.To, next.Label))
		}
	}
	return fault.New(
		fault.Invalid, "command.step",
		i18n.T(
			"command.unreachableStatus", "There is no transition from “{{.from}}” to {{.to}}. Available transitions: {{.available}}.",
			"from", i18n.Term(now), "to", step.To, "available", i18n.Join(", ", allowed...),
		),
	)
}

// withTransitionFieldsHint adds example arguments for the missing fields to the error of a refused transition.
func withTransitionFieldsHint(err error, found *api.RecordDetail, changes []site.MutationRequest) error {
	if err == nil || fault.CodeOf(err) != workflow.FieldMissing {
		return err
	}
	var typed []string
	for _, change := range changes {
		at := findTransition(found, change.To)
		if change.Op != string(record.OpTransition) || at < 0 {
			continue
		}
		for _, asked := range found.Next[at].Required {
			filled := slices.ContainsFunc(found.Fields, func(f site.FieldView) bool {
				return f.Name == asked.Name && f.Value != nil && f.Value != ""
			})
			if change.With[asked.Name] == nil && !filled {
				typed = append(typed, asked.Name+"="+exampleValues(asked.Choices))
			}
		}
	}
	if len(typed) == 0 {
		return err
	}
	return fault.New(
		fault.CodeOf(err), "command.step",
		i18n.T(
			"command.addAfterStatus", "{{.problem}} Add after the status: {{.arguments}}", "problem", fault.MessageOf(err), "arguments",
			strings.Join(typed, " "),
		),
	)
}

// withRequiredFieldsHint adds example arguments for the missing fields to the error of a refused new record.
func withRequiredFieldsHint(err error, kind *site.KindDetail, fields map[string]any) error {
	if !fault.Is(err, workflow.FieldMissing) {
		return err
	}
	matches := func(when site.ShownWhen) bool { return slices.Contains(when.Values, fmt.Sprint(fields[when.Field])) }
	var typed []string
	for _, field := range kind.Fields {
		shown := len(field.ShownWhen) == 0 || slices.ContainsFunc(field.ShownWhen, matches)
		asked := field.Required && shown || slices.Contains(kind.Asked, field.Name)
		if asked && fields[field.Name] == nil && fields[trait.SubstituteField(field.Name)] == nil {
			typed = append(typed, field.Name+"="+exampleValues(field.Choices))
		}
	}
	if len(typed) == 0 {
		return err
	}
	return fault.New(
		workflow.FieldMissing, "command.new",
		i18n.T(
			"command.addToCommand", "{{.problem}} Add to the command: {{.arguments}}", "problem", fault.MessageOf(err), "arguments",
			strings.Join(typed, " "),
		),
	)
}

// exampleValues joins up to twelve choice keys with "|". It ends in an ellipsis if there are more, or none.
func exampleValues(choices []site.Choice) string {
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

// operationFor converts an assignment into the operation that suits its field's merge rule: a transition for a state, a text edit for
// merged text, an add or (with a minus sign) a removal for a set, an append for a list, and otherwise a plain set. The seen edits and the
// base text come from found, the record as it was fetched.
func operationFor(a *assignment, value any, found *api.RecordDetail) site.MutationRequest {
	operation := site.MutationRequest{Op: string(record.OpSet), Field: a.field.Name, Value: value}
	at := slices.IndexFunc(found.Fields, func(f site.FieldView) bool { return f.Name == a.field.Name })
	if at >= 0 {
		operation.Seen = found.Fields[at].Seen
	}
	switch record.Rule(a.field.Rule) {
	case record.RuleState:
		return site.MutationRequest{Op: string(record.OpTransition), Field: a.field.Name, To: fmt.Sprint(value)}
	case record.RuleText:
		operation.Op = string(record.OpText)
		if at >= 0 {
			operation.Base, _ = found.Fields[at].Value.(string)
		}
	case record.RuleSet:
		operation.Op = string(record.OpAdd)
		if a.sign == '-' {
			operation.Op = string(record.OpRemove)
		}
	case record.RuleList:
		operation.Op, operation.Value = string(record.OpAppend), map[string]any{"text": value}
	}
	return operation
}

// parseValue converts an argument into a value of the field's type, looking up a referenced record or "me" through the API. An empty
// argument clears the field, and a read-only field is refused.
func parseValue(ctx context.Context, conn *client, field *site.FieldMeta, word string) (any, error) {
	const op = "command.value"
	if field.ReadOnly {
		return nil, fault.New(
			fault.Invalid, op,
			i18n.T(
				"command.computedField", "“{{.field}}” is calculated from other fields. Edit those fields instead.", "field",
				i18n.Term(field.Label),
			),
		)
	}
	if word == "" {
		return nil, nil
	}
	switch record.Type(field.Type) {
	case record.TypeRef:
		if word == "me" {
			return currentPersonID(ctx, conn)
		}
		id, err := resolveRecordID(ctx, conn, word, field.Target)
		if fault.Is(err, fault.NotFound) {
			return nil, unknownReferenceError(field, word)
		}
		return id, err
	case record.TypeInteger:
		number, err := strconv.ParseInt(word, 10, 64)
		if err != nil {
			return nil, fault.New(
				fault.Invalid, op,
				i18n.T(
					"command.notAnInteger", "“{{.field}}” must be a whole number, not “{{.value}}”.", "field", i18n.Term(field.Label),
					"value", word,
				),
			)
		}
		return number, nil
	case record.TypeMoney:
		cents, ok := parseAmount(word, conn.language)
		if !ok {
			return nil, fault.New(
				fault.Invalid, op,
				i18n.T(
					"command.notAnAmount",
					"“{{.field}}” must be an amount without thousands separators, such as 1249.50, not “{{.value}}”.", "field",
					i18n.Term(field.Label), "value", word,
				),
			)
		}
		conn.warnIfRounded(word, cents)
		return cents, nil
	case record.TypeFlag:
		switch strings.ToLower(word) {
		case "yes", "true", "1":
			return true, nil
		case "no", "false", "0":
			return false, nil
		}
		return nil, fault.New(
			fault.Invalid, op,
			i18n.T(
				"command.notYesOrNo", "“{{.field}}” must be yes or no, not “{{.value}}”.", "field", i18n.Term(field.Label), "value", word,
			),
		)
	case record.TypeInstant:
		zone, err := conn.zone(ctx)
		if err != nil {
			return nil, err
		}
		return parseInstant(field, word, zone)
	}
	return parseChoice(field, word)
}

// unknownReferenceError explains what to do when a field refers to a person or record that does not exist.
func unknownReferenceError(field *site.FieldMeta, word string) error {
	if field.Target == "" { // the field accepts every record type, so there is no command to suggest
		return fault.New(fault.NotFound, "command.value", i18n.T(
			"command.unknownReferenceOfAnyKind",
			"{{.field}}: there is no record called “{{.name}}”. Enter the number or the title of an existing record.",
			"field", i18n.Term(field.Label), "name", word,
		))
	}
	create := fmt.Sprintf("holdfast new %s title=%q", field.Target, word)
	message := i18n.T(
		"command.unknownReference", "{{.field}}: there is no record called “{{.name}}”. Create it first: {{.command}}", "field",
		i18n.Term(field.Label), "name", word, "command", create,
	)
	if field.Target == identity.Person {
		message = i18n.T(
			"command.unknownPersonReference", "{{.field}}: there is no person called “{{.name}}”. Create the person first: {{.command}}",
			"field", i18n.Term(field.Label), "name", word, "command", create,
		)
	}
	if field.Name == trait.FieldCaller {
		message = i18n.Join(
			"\n", message,
			i18n.T(
				"command.requesterNameOnly", "Or record only the name: {{.argument}}", "argument",
				fmt.Sprintf("%s=%q", trait.FieldCallerName, word),
			),
		)
	}
	return fault.New(fault.NotFound, "command.value", message)
}

// currentPersonID returns the id of the person who uses this device.
func currentPersonID(ctx context.Context, conn *client) (any, error) {
	var me site.Me
	if err := conn.call(ctx, http.MethodGet, "/me", nil, &me); err != nil {
		return nil, err
	}
	if me.Person == nil {
		return nil, fault.New(
			fault.NotFound, "command.value",
			i18n.T("command.noCurrentUser", "This device has no user, so “me” cannot be used. Enter a name."),
		)
	}
	return me.Person.ID, nil
}

// parseInstant parses a date with an optional time, in the site's time zone unless it has an offset, and returns it as RFC 3339 text.
func parseInstant(field *site.FieldMeta, word string, zone *time.Location) (any, error) {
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
	return nil, fault.New(
		fault.Invalid, "command.value",
		i18n.T(
			"command.notADate", "“{{.field}}” must be a date such as 2026-03-10 or 2026-03-10 14:00, not “{{.value}}”.", "field",
			i18n.Term(field.Label), "value", word,
		),
	)
}

// parseChoice returns the key of the choice with a key or label. Fields without fixed choices accept any text.
func parseChoice(field *site.FieldMeta, word string) (any, error) {
	choices := make([]i18n.Text, 0, len(field.Choices))
	for _, choice := range field.Choices {
		if strings.EqualFold(choice.Key, word) || strings.EqualFold(choice.Label, word) {
			return choice.Key, nil
		}
		choices = append(choices, keyWithLabel(choice.Key, choice.Label))
	}
	if len(choices) == 0 || field.Type != string(record.TypeChoice) {
		return word, nil
	}
	if at := slices.IndexFunc(field.Choices, func(c site.Choice) bool { return isTranslationOf(c.Label, word) }); at >= 0 {
		return field.Choices[at].Key, nil
	}
	if keys := site.KeysByFormerLabel(field.Choices, field.Name, word); len(keys) > 0 {
		return keys[0], nil
	}
	return nil, fault.New(
		fault.Invalid, "command.value",
		i18n.T(
			"command.invalidChoice", "“{{.value}}” is not a valid value for “{{.field}}”. Valid values: {{.choices}}.", "field",
			i18n.Term(field.Label), "value", word, "choices", i18n.Join(", ", choices...),
		),
	)
}

// keyWithLabel names a choice or status by the key that the user types and by its label.
func keyWithLabel(key, label string) i18n.Text {
	return i18n.T("command.keyWithLabel", "{{.key}} ({{.label}})", "key", key, "label", i18n.Term(label))
}

// resolveRecordID returns the id of the record that word names, within kind if that is given: by current or former number, with or without
// leading zeros, by its full title, or else as the only hit of a text search. An id is returned without checking that the record exists.
// It fails with fault.NotFound, or with fault.Conflict if several records match.
func resolveRecordID(ctx context.Context, conn *client, word, kind string) (string, error) {
	return resolveRecordIDWith(ctx, conn, word, kind, bestMatches)
}

// resolveRecordIDWith is like resolveRecordID, but match selects the search hits that word names.
func resolveRecordIDWith(
	ctx context.Context, conn *client, word, kind string, match func(hits []site.SearchHit, word string) []site.SearchHit,
) (string, error) {
	if id, err := uuid.Parse(word); err == nil {
		return id.String(), nil
	}
	query := url.Values{"q": {word}, "complete": {"true"}}
	if kind != "" {
		query.Set("kind", kind)
	}
	var result site.SearchResult
	if err := conn.call(ctx, http.MethodGet, "/search?"+query.Encode(), nil, &result); err != nil {
		return "", err
	}
	hits := match(result.Hits, word)
	switch {
	case len(hits) == 1:
		return hits[0].ID, nil
	case len(hits) == 0:
		return "", fault.New(
			fault.NotFound, "command.find", i18n.T("command.recordNotFound", "No record matches “{{.name}}”.", "name", word),
		)
	}
	names := make([]string, 0, len(hits))
	for _, hit := range hits[:min(len(hits), 5)] {
		name := strings.TrimSpace(displayNumber(hit.Number, hit.Provisional) + " " + hit.Title)
		if displayNumber(hit.Number, hit.Provisional) == "" {
			name += " (" + hit.Kind + " " + hit.ID + ")"
		}
		names = append(names, name)
	}
	return "", fault.New(
		fault.Conflict, "command.find",
		i18n.T(
			"command.ambiguousRecord", "“{{.name}}” matches several records: {{.matches}}. Enter the full number, title or ID.", "name",
			word, "matches", strings.Join(names, "; "),
		),
	)
}

// bestMatches returns the hits that match a word most exactly. A full number or title beats a number without its zeros, and a ticket's
// own number beats a former one. If no number or title matches, it returns all hits, or none for a word that consists of digits.
func bestMatches(hits []site.SearchHit, word string) []site.SearchHit {
	own := func(same func(number, word string) bool) func(site.SearchHit) bool {
		return func(hit site.SearchHit) bool { return same(displayNumber(hit.Number, hit.Provisional), word) }
	}
	former := func(same func(number, word string) bool) func(site.SearchHit) bool {
		return func(hit site.SearchHit) bool {
			return slices.ContainsFunc(hit.Formerly, func(number string) bool { return same(number, word) })
		}
	}
	for _, matches := range []func(site.SearchHit) bool{
		func(hit site.SearchHit) bool {
			return own(strings.EqualFold)(hit) || strings.EqualFold(hit.Title, word)
		},
		former(strings.EqualFold),
		func(hit site.SearchHit) bool {
			return hit.Provisional != "" && strings.EqualFold(hit.Provisional, word)
		},
		// a bare number usually means a ticket
		func(hit site.SearchHit) bool { return ticket.IsTicket(hit.Kind) && own(matchesShortNumber)(hit) },
		own(matchesShortNumber),
		former(matchesShortNumber),
	} {
		if slices.ContainsFunc(hits, matches) {
			return slices.DeleteFunc(slices.Clone(hits), func(hit site.SearchHit) bool { return !matches(hit) })
		}
	}
	if _, digits := splitNumber(word); digits == word {
		return nil // digits that only occur in a text identify no record
	}
	return hits
}

// matchesShortNumber reports whether a word abbreviates a number: 42 and INC42 match both INC-LYO-00042 and INC0000042.
func matchesShortNumber(number, word string) bool {
	begin, own := splitNumber(number)
	prefix, wordDigits := splitNumber(word)
	return own != "" && strings.TrimLeft(own, "0") == strings.TrimLeft(wordDigits, "0") &&
		strings.Contains(strings.ToUpper(begin), strings.ToUpper(strings.TrimRight(prefix, "- #")))
}

// splitNumber splits a record number into its prefix and its trailing digits.
func splitNumber(number string) (prefix, digits string) {
	prefix = strings.TrimRight(number, "0123456789")
	return prefix, number[len(prefix):]
}
