package command

import (
	"cmp"
	"context"
	"encoding/csv"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/formerlabel"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
	"holdfast/backend/format/markdown"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
)

// defaultRowLimit is how many records a list prints without --limit. CSV and JSON output has no default limit.
const defaultRowLimit = 50

type listFlags struct {
	filters, columns []string
	text, sort       string
	limit            int
}

// listCommand builds "holdfast list", which prints the records of a kind as a table, CSV or JSON. Without --limit, a table stops at
// defaultRowLimit records, while CSV and JSON include all of them.
func (e *environment) listCommand() *cobra.Command {
	var flags listFlags
	c := &cobra.Command{
		Use:   "list KIND",
		Short: e.text(i18n.T("command.listShort", "List records of one type, such as incident, request, service or person")), Args: oneArg,
		Example: "  holdfast list incident --filter status:open --filter assignee:me\n  holdfast list service --csv --columns title,stage,owner",
		RunE: func(c *cobra.Command, args []string) error {
			if !c.Flags().Changed("limit") && !e.asCSV && !e.asJSON {
				flags.limit = defaultRowLimit
			}
			return e.withClient(c.Context(), func(conn *client) error { return e.listRecords(c.Context(), conn, args[0], flags) })
		},
	}
	c.Flags().StringArrayVar(
		&flags.filters, "filter", nil,
		e.text(i18n.T("command.filterFlag", "filter as field:value, such as status:open, assignee:me or team:Network; can be repeated")),
	)
	e.listFlag(c, &flags.columns, "columns", i18n.T("command.columnsFlag", "fields to print, separated by commas"))
	e.stringFlag(c, &flags.text, "search", i18n.T("command.searchFlag", "only list records that match this search"))
	c.Flags().StringVar(
		&flags.sort, "sort", "-changedAt", e.text(i18n.T("command.sortFlag", "field to sort by; prefix it with - for descending order")),
	)
	c.Flags().IntVar(
		&flags.limit, "limit", 0,
		e.text(i18n.T("command.limitFlag", "maximum number of records, or 0 for all (default: 50; all with --csv or --json)")),
	)
	e.boolFlag(c, &e.asCSV, "csv", i18n.T("command.csvFlag", "print CSV"))
	return c
}

// listRecords fetches the matching records of a kind and prints them as a table, CSV or JSON. Notes on the time zone and on omitted
// records go to standard error.
func (e *environment) listRecords(ctx context.Context, conn *client, name string, flags listFlags) error {
	if e.asCSV {
		if err := checkListExport(ctx, conn); err != nil {
			return err
		}
	}
	kind, err := findKind(ctx, conn, name)
	if err != nil {
		return err
	}
	columns, err := selectColumns(kind, flags.columns)
	if err != nil {
		return err
	}
	kinds := []string{kind.Name}
	if isTicketsAlias(name) {
		kinds = []string{ticket.Incident, ticket.Request}
	}
	list, err := fetchList(ctx, conn, kinds, flags)
	if err != nil {
		return err
	}
	e.warnOfMissingSites(list.MissingSites)
	zone, err := conn.zone(ctx)
	if err != nil {
		return err
	}
	// Scripts take each line of standard output for a record, and cron mails whatever they leave on standard error.
	if !e.asJSON && (!e.asCSV || isTerminal(e.Stderr)) && len(list.Records) > 0 {
		defer e.stderr().println(i18n.T("command.timesInZone", "Times are in {{.zone}}.", "zone", zone))
	}
	if e.asCSV && len(flags.columns) == 0 && kind.Prefix == "" {
		// without numbers, an import could not tell the kind
		columns = append(columns, column{name: columnKind, label: i18n.T("command.columnKind", "Record type")})
	}
	if len(flags.columns) == 0 {
		columns = withRestrictionColumn(kind, columns, list.Records)
	}
	if e.asCSV {
		if columns, err = withCurrencyColumn(ctx, conn, columns, list.Records); err != nil {
			return err
		}
		return writeCSV(e.Stdout, columns, list.Records, zone)
	}
	var labels kindLabels
	if findColumn(columns, columnKind) != nil {
		labels = fetchKindLabels(ctx, e, conn)
	}
	if err := e.print(list, func(w printer) { writeTable(w, columns, list.Records, zone, labels) }); err != nil {
		return err
	}
	if left := list.Total - len(list.Records); left > 0 {
		e.stderr().println(i18n.T(
			"command.listTruncated", "Showing {{.shown}} of {{.total}}. Use --limit 0 to show all.", "shown", len(list.Records), "total",
			list.Total,
		))
	}
	return nil
}

// checkListExport fails with fault.Forbidden if the site enforces export permissions and the user may not export lists. The operator of a
// node that belongs to no person needs no permission.
func checkListExport(ctx context.Context, conn *client) error {
	var me site.Me
	if err := conn.call(ctx, http.MethodGet, "/me", nil, &me); err != nil {
		return err
	}
	if me.May[policy.ListExport] || me.Person == nil {
		return nil
	}
	return fault.New(fault.Forbidden, "command.list", i18n.T(
		"command.listExportForbidden", "Exporting a list as CSV needs the permission {{.permission}}. Ask an administrator for it.",
		"permission", policy.ListExport,
	))
}

// fetchList fetches pages until it has all records or has reached the limit.
func fetchList(ctx context.Context, conn *client, kinds []string, flags listFlags) (*site.RecordList, error) {
	if flags.text != "" {
		if err := conn.awaitSearchIndex(ctx, kinds); err != nil {
			return nil, err
		}
	}
	query := url.Values{"kind": kinds, "filter": flags.filters, "sort": {flags.sort}, "q": {flags.text}}
	list := &site.RecordList{Records: []site.RecordRow{}}
	for {
		size := limit.PageRowsMax
		if flags.limit > 0 {
			size = min(size, flags.limit-len(list.Records))
		}
		query.Set("limit", strconv.Itoa(size))
		var page site.RecordList
		if err := conn.call(ctx, http.MethodGet, "/records?"+query.Encode(), nil, &page); err != nil {
			return nil, err
		}
		page.Records = append(list.Records, page.Records...)
		list = &page
		if page.Next == nil || flags.limit > 0 && len(list.Records) >= flags.limit {
			return list, nil
		}
		query.Set("cursor", *page.Next)
	}
}

// isTicketsAlias reports whether a word names the combined list of incidents and requests.
func isTicketsAlias(word string) bool {
	return strings.EqualFold(word, "ticket") || strings.EqualFold(word, "tickets")
}

// findKind fetches the kinds from the API and finds one by its name in the singular or plural, or by its current, former or translated
// label. "ticket" and "tickets" find incidents. It fails with fault.Invalid if none matches.
func findKind(ctx context.Context, conn *client, word string) (*site.KindDetail, error) {
	var all site.KindList
	if err := conn.call(ctx, http.MethodGet, "/kinds", nil, &all); err != nil {
		return nil, err
	}
	if isTicketsAlias(word) {
		word = ticket.Incident
	}
	names := make([]string, 0, len(all.Kinds))
	for i := range all.Kinds {
		kind := &all.Kinds[i]
		if strings.EqualFold(word, kind.Name) || strings.EqualFold(word, kind.Label) ||
			strings.EqualFold(word, pluralKindName(kind.Name)) ||
			formerlabel.Contains(formerlabel.OfKind(kind.Name), word) {
			return kind, nil
		}
		names = append(names, kind.Name)
	}
	if at := slices.IndexFunc(all.Kinds, func(kind site.KindDetail) bool { return isTranslationOf(kind.Label, word) }); at >= 0 {
		return &all.Kinds[at], nil
	}
	return nil, fault.New(
		fault.Invalid, "command.kind",
		i18n.T(
			"command.unknownKind", "There is no record type called “{{.name}}”. Available types: {{.kinds}}.", "name", word, "kinds",
			strings.Join(names, ", "),
		),
	)
}

// pluralKindName returns the plural of a kind's name.
func pluralKindName(kind string) string {
	if kind == identity.Person {
		return "people"
	}
	if stem, found := strings.CutSuffix(kind, "y"); found {
		return stem + "ies"
	}
	return kind + "s"
}

// writeTable prints records in aligned columns under upper-case labels, with times in zone.
func writeTable(w printer, columns []column, records []site.RecordRow, zone *time.Location, kinds kindLabels) {
	out := w.table()
	defer out.Flush()
	line := func(text func(column) string) {
		cells := make([]string, 0, len(columns))
		for _, c := range columns {
			words := strings.Join(strings.Fields(text(c)), " ")
			if at, err := time.Parse(time.RFC3339, words); err == nil {
				words = formatMinute(&at, w.locale, zone)
			}
			cells = append(cells, words)
		}
		fmt.Fprintln(out, strings.Join(cells, "\t"))
	}
	line(func(c column) string { return strings.ToUpper(w.text(c.label)) })
	for i := range records {
		line(func(c column) string {
			cell := formatCell(&records[i], c, w.locale, zone)
			switch {
			case c.name == columnKind:
				return w.text(kinds.singular(cell))
			case c.choice:
				return w.locale.Term(cell)
			case c.money && cell != "":
				return site.JoinNonEmpty(" ", formatAmount(cell, w.locale), records[i].Currency)
			}
			return cell
		})
	}
}

// writeCSV writes records as CSV under their field names, escaping text that a spreadsheet would evaluate as a formula.
func writeCSV(w io.Writer, columns []column, records []site.RecordRow, zone *time.Location) error {
	out := csv.NewWriter(w)
	row := make([]string, len(columns))
	for at, c := range columns {
		row[at] = c.name
	}
	if err := out.Write(row); err != nil {
		return err
	}
	for i := range records {
		for at, c := range columns {
			if midnight, isDate := parseStoredDate(records[i].Display[c.name], zone); c.dateOnly && isDate {
				row[at] = midnight.Format(time.RFC3339) // scripts parse these cells as RFC 3339
			} else {
				row[at] = tabular.EscapeFormula(formatCell(&records[i], c, i18n.Locale{}, zone))
			}
		}
		if err := out.Write(row); err != nil {
			return err
		}
	}
	out.Flush()
	return out.Error()
}

// showCommand builds "holdfast show", which prints one record with its fields, links and conversation.
func (e *environment) showCommand() *cobra.Command {
	return &cobra.Command{
		Use: "show NUMBER", Short: e.text(i18n.T("command.showShort", "Show a record with all its fields")), Args: oneArg,
		Example: "  holdfast show INC-LYO-00042\n  holdfast show 42",
		RunE: e.connected(func(ctx context.Context, conn *client, args []string) error {
			found, err := findRecord(ctx, conn, args[0], "")
			if err != nil {
				return err
			}
			links, err := fetchLinks(ctx, conn, found.ID)
			if err != nil {
				return err
			}
			return e.printInZone(ctx, conn, found, func(w printer, zone *time.Location) { writeRecord(w, found, links, zone) })
		}),
	}
}

// findRecord fetches a record by id, number, former number or title, or else as the only hit of a text search. kind restricts the search
// unless it is "".
func findRecord(ctx context.Context, conn *client, word, kind string) (*api.RecordDetail, error) {
	id, err := resolveRecordID(ctx, conn, word, kind)
	if err != nil {
		return nil, err
	}
	var found api.RecordDetail
	return &found, conn.call(ctx, http.MethodGet, "/records/"+id, nil, &found)
}

// formatValue formats a JSON value as text, including nested ones such as the details imported from another tool.
func formatValue(value any, locale i18n.Locale, zone *time.Location) string {
	switch value := value.(type) {
	case bool:
		return locale.Text(yesNo(value))
	case map[string]any:
		parts := make([]string, 0, len(value))
		for _, name := range slices.Sorted(maps.Keys(value)) {
			if strings.HasPrefix(name, exchange.ChecksumFactPrefix) {
				continue
			}
			parts = append(parts, strings.ReplaceAll(name, "_", " ")+" "+formatValue(value[name], locale, zone))
		}
		return strings.Join(parts, ", ")
	case []any:
		parts := make([]string, 0, len(value))
		for _, part := range value {
			parts = append(parts, formatValue(part, locale, zone))
		}
		return strings.Join(parts, ", ")
	case float64:
		return strconv.FormatFloat(value, 'f', -1, 64)
	case string:
		return formatDateOrMinute(value, locale, zone)
	}
	return fmt.Sprint(value)
}

// fetchLinks returns a record's links in both directions.
func fetchLinks(ctx context.Context, conn *client, id string) ([]site.LinkView, error) {
	var found site.LinkList
	err := conn.call(ctx, http.MethodGet, "/records/"+id+"/links", nil, &found)
	return found.Links, err
}

// fieldText returns the value of a field for the reader, or "" if it is empty.
func fieldText(w printer, field site.FieldView, zone *time.Location) string {
	words := field.Display
	_, isSet := field.Value.([]any)
	if _, flag := field.Value.(bool); flag || words == "" && field.Value != nil && !isSet {
		words = formatValue(field.Value, w.locale, zone)
	} else if hasLabelValues(field.Type, field.Rule) {
		words = w.locale.Term(words)
	} else if field.Type == string(record.TypeMoney) && words != "" {
		words = site.JoinNonEmpty(" ", formatAmount(words, w.locale), field.Currency)
	}
	if field.Day {
		words = formatDate(words, w.locale, zone)
	} else if field.Type == string(record.TypeInstant) {
		words = formatDateOrMinute(words, w.locale, zone)
	}
	if field.Type == string(record.TypeMarkdown) {
		words = markdown.Unescape(words)
	}
	return words
}

// writeRecord prints a record's number and title, its non-empty fields, conflicts, links, possible duplicates, conversation and allowed
// transitions.
func writeRecord(w printer, found *api.RecordDetail, links []site.LinkView, zone *time.Location) {
	number := displayNumber(found.Number, found.Provisional)
	fmt.Fprintln(w, strings.TrimSpace(number+"  "+found.Title))
	out := w.table()
	opened := formatMinute(&found.CreatedAt, w.locale, zone)
	if found.CreatedBy != nil && opened != "" {
		opened = w.text(i18n.T("command.openedBy", "{{.at}} by {{.person}}", "at", opened, "person", found.CreatedBy.Title))
	}
	for _, at := range []struct {
		label  i18n.Text
		moment string
	}{
		{i18n.T("command.recordOpened", "Opened"), opened},
		{i18n.T("command.columnChanged", "Updated"), formatMinute(&found.ChangedAt, w.locale, zone)},
	} {
		if at.moment != "" {
			fmt.Fprintf(out, "  %s\t%s\n", w.text(at.label), at.moment)
		}
	}
	ownZone := "" // of a site or an on-call schedule
	for i, field := range slices.Concat(found.Fields, found.RemovedFields) {
		if field.Type == string(record.TypeLink) {
			continue // the field only holds the links that were made from this record
		}
		words := fieldText(w, field, zone)
		if words == "" && len(field.Conflicts) == 0 {
			continue
		}
		if field.Name == identity.FieldZone {
			ownZone = words
		}
		label := i18n.Term(field.Label)
		if i >= len(found.Fields) {
			label = i18n.T("command.recordRemovedField", "{{.label}} (removed field)", "label", label)
		}
		fmt.Fprintf(out, "  %s\t%s\n", w.text(label), strings.ReplaceAll(words, "\n", "\n  \t"))
		label = i18n.T("command.recordConflict", "{{.label}} (sync conflict)", "label", i18n.Term(field.Label))
		for _, other := range field.Conflicts {
			field.Value, field.Display = other.Value, other.Display
			words = site.JoinNonEmpty(" · ", cmp.Or(fieldText(w, field, zone), "–"), other.By.TitleOrEmpty())
			fmt.Fprintf(out, "  %s\t%s\n", w.text(label), strings.ReplaceAll(words, "\n", "\n  \t"))
		}
	}
	for _, link := range links {
		label := w.text(i18n.T("command.recordLinks", "Links"))
		fmt.Fprintf(out, "  %s\t%s %s\n", label, w.locale.Term(link.Label), numberAndTitle(link.Record))
	}
	for _, other := range found.DuplicateOf {
		fmt.Fprintf(
			out, "  %s\t%s\n", w.text(i18n.T("command.recordDuplicateOf", "Possible duplicate of")),
			strings.TrimSpace(other.Number+" "+other.Title),
		)
	}
	switch ownZone {
	case "":
		fmt.Fprintf(out, "  %s\t%s\n", w.text(i18n.T("command.recordZone", "Time zone")), zone)
	case zone.String():
	default:
		fmt.Fprintf(out, "  %s\t%s\n", w.text(i18n.T("command.recordTimesIn", "Times shown in")), zone)
	}
	out.Flush()
	for _, entry := range found.Conversation {
		by := "Holdfast"
		if entry.By != nil {
			by = entry.By.Title
		}
		kind := entryKindLabel(entry.Kind)
		if entry.TakenBack {
			kind = i18n.T("command.retractedEntry", "{{.kind}} (withdrawn)", "kind", kind)
		}
		fmt.Fprintf(
			w,
			"  %s, %s, %s: %s\n",
			formatMinute(&entry.At, w.locale, zone),
			by,
			w.text(kind),
			strings.ReplaceAll(markdown.Unescape(entry.Text), "\n", "\n    "),
		)
	}
	for _, step := range found.Next {
		if step.Allowed {
			w.printIndented(i18n.T(
				"command.nextTransition", "next: {{.label}} ({{.status}})", "label", i18n.Term(step.Label), "status", step.To,
			))
		}
	}
}

// entryKindLabel names the kind of an entry in a record's conversation.
func entryKindLabel(kind string) i18n.Text {
	switch kind {
	case "reply":
		return i18n.T("command.entryReply", "reply")
	case "note":
		return i18n.T("command.entryNote", "internal note")
	}
	return i18n.Verbatim(kind)
}
