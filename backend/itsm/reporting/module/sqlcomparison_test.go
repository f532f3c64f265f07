package module_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/testinput"
	"holdfast/backend/exchange/imports"
)

// This file compares reports with SQLite's results over CSV exports. It uses no code or type of the report builder.

// sqlKind describes an exported table. Its columns have the names of the fields, and p is the row of the person whom it refers to.
type sqlKind struct {
	name, export, person  string
	texts, numbers, dates []string
	values                map[string][]string // for filters
}

var sqlKinds = []sqlKind{
	{
		name: "ticket", export: "kind=incident&kind=request", person: "caller",
		texts:   []string{"status", "priority", "team", "caller", "location", "own_floor", "own_vip", "tags", "caller.department"},
		numbers: []string{"own_users", "own_loss"}, dates: []string{"createdAt", "resolved_at", "own_reviewed"},
		values: map[string][]string{
			"priority": {"High", "Low"}, "team": {"Team 1", "Team 2", "None"}, "own_floor": {"Roof", "None"},
			"tags": {"vpn", "wifi", "None"}, "caller.department": {"Sales", "R&D", "None"}, "location": {"Köln", "a=b:c"},
		},
	},
	{
		name: "asset", export: "kind=asset", person: "user",
		texts:   []string{"status", "manufacturer", "user", "tags", "user.department"},
		numbers: []string{"price"}, dates: []string{"purchased_at", "warranty_until"},
		values: map[string][]string{"manufacturer": {"Dell", "HP", "None"}, "user.department": {"Sales", "None"}, "tags": {"vpn"}},
	},
}

// sqlIntervals has the SQL for the key of each interval that contains the date X. The fiscal year begins in April.
var sqlIntervals = map[string]string{
	"day": "date(X)", "month": "strftime('%Y-%m', X)", "year": "strftime('%Y', X)",
	"week":        "strftime('%Y-W', X, '-3 days', 'weekday 4') || printf('%02d', (strftime('%j', X, '-3 days', 'weekday 4') + 6) / 7)",
	"quarter":     "strftime('%Y-Q', X) || ((strftime('%m', X) + 2) / 3)",
	"fiscal_year": "strftime('FY%Y/', X, 'start of month', '-3 months') || substr(strftime('%Y', X, 'start of month', '+9 months'), 3)",
}

func pick[T any](random *rand.Rand, from ...T) T { return from[random.IntN(len(from))] }

// randomTime returns a local time in the 600 days before the test's present. Most are close to midnight.
func randomTime(random *rand.Rand) time.Time {
	return time.Date(2026, 10, 1-random.IntN(600), pick(random, 0, 0, 1, 12, 23), pick(random, 0, 30, 59), 0, 0, time.UTC)
}

// fillWithRandomRecords imports tickets and assets with custom fields, tags and missing values. It then edits some people, so that the
// reports also depend on an incremental update.
func fillWithRandomRecords(t *testing.T, p *apptest.App, random *rand.Rand) {
	p.PublishFile(t, "finance/books.yaml", "year_begins: 4\ncurrency: EUR\n")
	p.PublishFile(t, "fields/reports.yaml", `kinds: [incident, request]
fields:
  - {key: floor, label: Floor, type: choice, choices: [{key: r, label: Roof}, {key: b, label: Basement}]}
  - {key: vip, label: VIP, type: yes_no}
  - {key: users, label: Affected people, type: number}
  - {key: loss, label: Loss, type: money}
  - {key: reviewed, label: Reviewed, type: date}
`)
	var people []string
	for i := range 12 {
		people = append(people, p.Create(t, "person", apptest.Fields{"title": fmt.Sprint("User ", i)}))
	}
	often := func(format string, value any) string {
		return pick(random, "", fmt.Sprintf(format, value), fmt.Sprintf(format, value))
	}
	day := func(years int) string {
		return often("%s", randomTime(random).AddDate(years, 0, 0).Format(time.DateOnly))
	}
	tags := func() string { return pick(random, "", "vpn", "wifi", "vpn; wifi", "print; vpn; wifi") }
	tickets := "Number,Title,Status,Created,Resolved at,Team,Priority,Caller,Location,Tags,Floor,VIP,Affected people,Loss,Reviewed\n"
	assets := "Name,Status,Manufacturer,User,Tags,Price,Purchase date,Warranty until\n"
	for i := range 400 {
		opened, status, resolved := randomTime(random), pick(random, "New", "In progress", "Closed", "Closed"), ""
		if status == "Closed" {
			resolved = opened.AddDate(0, 0, 1+random.IntN(9)).Format(time.DateTime)
		}
		tickets += strings.Join([]string{
			fmt.Sprint("T", i), "Fault", status, opened.Format(time.DateTime), resolved, often("Team %d", random.IntN(4)),
			pick(random, "1", "2", "4"), often("User %d", random.IntN(12)), pick(random, "", "Köln", "a=b:c", "x|y"), tags(),
			pick(random, "", "Roof", "Basement"), pick(random, "", "yes", "no"), often("%d", random.IntN(40)),
			often("%.2f", 900*random.Float64()), day(1),
		}, ",") + "\n"
		assets += strings.Join([]string{
			fmt.Sprint("PC ", i), pick(random, "In use", "In stock"), pick(random, "", "Dell", "HP"), often("User %d", random.IntN(12)),
			tags(), often("%.2f", 900*random.Float64()), day(0), day(2),
		}, ",") + "\n"
	}
	p.ImportTable(t, "incident", tickets, imports.ImportCorrections{})
	p.ImportTable(t, "asset", assets, imports.ImportCorrections{})
	apptest.AssertContains(t, p.ReportText(t, "count")+p.ReportText(t, "count?kind=asset"), "|400||400|")
	for i, person := range people[:9] {
		p.Set(t, person, "department", []string{"Sales", "R&D", "Legal"}[i%3])
	}
	p.Settle(t)
}

// importScript exports the records to files, and returns the SQLite commands that load them.
func importScript(t *testing.T, p *apptest.App) (script string) {
	for _, kind := range append(sqlKinds, sqlKind{name: "person", export: "kind=person", texts: []string{"title", "department"}}) {
		query := kind.export
		for _, columns := range [][]string{kind.texts, kind.numbers, kind.dates} {
			for _, column := range columns {
				if !strings.Contains(column, ".") {
					query += "&columns=" + column + "&headings=" + column
				}
			}
		}
		file := filepath.Join(t.TempDir(), "export.csv")
		if err := os.WriteFile(file, []byte(p.Body(t, "/records/export?"+query)), 0o600); err != nil {
			t.Fatal(err)
		}
		script += fmt.Sprintf(".import --csv %q %s\n", file, kind.name)
	}
	return script + ".mode tabs\n"
}

// sqlText returns the SQL for a text field's label.
func sqlText(field string) string {
	column := "t." + field
	if _, related, isPath := strings.Cut(field, "."); isPath {
		column = "p." + related
	}
	if field == "own_vip" {
		column = "CASE " + column + " WHEN 'true' THEN 'Yes' WHEN 'false' THEN 'No' END"
	}
	return "coalesce(nullif(" + column + ", ''), 'None')"
}

// missingValues replaces the labels of the groups without a value with the one that the SQL uses.
var missingValues = strings.NewReplacer(
	"Not set", "None", "Unassigned", "None", "No team", "None", "No category", "None", "No service", "None",
)

const sqlTags = `json_each('["' || replace(coalesce(nullif(t.tags, ''), 'None'), '; ', '","') || '"]')`

// randomFilters adds up to three filters to a report, and returns them as SQL conditions.
func randomFilters(random *rand.Rand, kind sqlKind, report url.Values) (conditions []string) {
	if field, operator := pick(random, kind.texts...), pick(random, "=", "=", "!="); kind.values[field] != nil {
		values := []string{pick(random, kind.values[field]...), pick(random, kind.values[field]...)}
		for _, value := range values {
			report.Add("where", field+operator+strings.Replace(value, "None", "-", 1))
		}
		among := " IN ('" + strings.Join(values, "', '") + "')"
		condition := sqlText(field) + among
		if field == "tags" {
			condition = "EXISTS (SELECT 1 FROM " + sqlTags + " WHERE value" + among + ")"
		}
		conditions = append(conditions, "("+condition+") "+operator+" 1")
	}
	if field, low := pick(random, kind.numbers...), random.IntN(30); random.IntN(4) == 0 {
		report.Add("where", fmt.Sprintf("%s=%d..%d", field, low, 20*low))
		conditions = append(conditions, fmt.Sprintf("nullif(t.%s, '') + 0 BETWEEN %d AND %d", field, low, 20*low))
	}
	if field, last := pick(random, kind.dates...), randomTime(random).AddDate(0, 9, 0).Format(time.DateOnly); random.IntN(4) == 0 {
		report.Add("where", field+"=.."+last)
		conditions = append(conditions, fmt.Sprintf("date(t.%s) <= '%s'", field, last))
	}
	return conditions
}

// randomGroupings groups a report once or twice, and returns the SQL for both labels.
func randomGroupings(random *rand.Rand, kind sqlKind, date string, report url.Values) [2]string {
	labels, fields := [2]string{"''", "''"}, append(append([]string{}, kind.texts...), kind.dates...)
	for i, at := range random.Perm(len(fields))[:pick(random, 1, 2, 2, 2)] {
		by, interval := fields[at], pick(random, "day", "week", "month", "quarter", "year", "fiscal_year")
		switch labels[i] = sqlText(by); {
		case by == "tags":
			labels[i] = "tag.value"
		case at >= len(kind.texts):
			labels[i] = "coalesce(" + strings.ReplaceAll(sqlIntervals[interval], "X", "t."+by) + ", 'None')"
			by = strings.TrimPrefix(by+":"+interval, date+":")
		}
		report.Add("by", by)
	}
	return labels
}

// randomReport returns the address of a report, and SQL that prints the same cells, subtotals and total.
func randomReport(random *rand.Rand) (path, sql string) {
	kind, name := pick(random, sqlKinds[0], sqlKinds[0], sqlKinds[1]), pick(random, "count", "sum", "average", "median", "percentile")
	date, value, percent := pick(random, kind.dates...), "1", 1+random.IntN(100)
	report := url.Values{"kind": {kind.name}, "date": {date}}
	aggregate := map[string]string{
		"count": "count(*)", "sum": "sum(v)", "average": "avg(v)", "median": "avg(v) FILTER (WHERE i IN ((n + 1) / 2, n / 2 + 1))",
		"percentile": fmt.Sprintf("min(v) FILTER (WHERE 100 * i >= %d * n)", percent),
	}[name]
	if name == "percentile" {
		report.Set("percentile", strconv.Itoa(percent))
	}
	switch metric := map[string]string{"createdAt": "created", "resolved_at": "resolved"}[date]; {
	case name == "count" && metric != "" && random.IntN(2) == 0:
		name, report = metric, url.Values{}
	case name != "count" && metric == "resolved" && random.IntN(2) == 0:
		report.Del("kind")
		report.Del("date")
		if name != "percentile" {
			report.Set("statistic", strings.Replace(name, "average", "mean", 1))
		}
		name, value = "resolution", "(strftime('%s', t.resolved_at, 'utc') - strftime('%s', t.createdAt, 'utc')) / 60.0"
	case name != "count":
		report.Set("field", pick(random, kind.numbers...))
		value = "nullif(t." + report.Get("field") + ", '') + 0.0"
	}
	conditions := append(randomFilters(random, kind, report), "t."+date+" != ''", value+" IS NOT NULL")
	if from := randomTime(random); random.IntN(2) == 0 {
		report.Set("from", from.Format(time.DateOnly))
		report.Set("to", from.AddDate(0, 0, 30+random.IntN(500)).Format(time.DateOnly))
		conditions = append(conditions, fmt.Sprintf("t.%s >= '%s' AND t.%[1]s < '%[3]s'", date, report.Get("from"), report.Get("to")))
	}
	labels := randomGroupings(random, kind, date, report)
	return "/reports/" + name + "?" + report.Encode(), fmt.Sprintf(`
		WITH data AS (SELECT t.rowid id, %s a, %s b, %s v FROM %s t LEFT JOIN person p ON p.title = t.%s, %s tag WHERE %s),
		cells AS (SELECT * FROM data UNION SELECT id, a, '', v FROM data UNION SELECT id, '', b, v FROM data
			UNION SELECT id, '', '', v FROM data),
		ranked AS (SELECT *, row_number() OVER (PARTITION BY a, b ORDER BY v) i, count(*) OVER (PARTITION BY a, b) n FROM cells)
		SELECT a || ' · ' || b, %s, count(*) FROM ranked GROUP BY a, b;`,
		labels[0], labels[1], value, kind.name, kind.person, sqlTags, strings.Join(conditions, " AND "), aggregate)
}

type reportedCell struct {
	Key, Label string
	Value      float64
	Count      int
}

// reportedCells returns the cells, subtotals and total of a report that have data, by their labels in lower case. It also checks that one
// cell lists as many records as it counts.
func reportedCells(t *testing.T, p *apptest.App, path string) map[string]reportedCell {
	type response struct {
		Total      float64
		Count      int
		Rows       []reportedCell
		Dimensions []struct{ Groups []reportedCell }
		Records    []any
	}
	report, cells := apptest.Get[response](t, p, path), map[string]reportedCell{}
	add := func(format string, rows ...reportedCell) {
		for _, row := range rows {
			if row.Count > 0 {
				cells[strings.ToLower(fmt.Sprintf(format, missingValues.Replace(row.Label)))] = row
			}
		}
	}
	add("%s · ", append(report.Dimensions[0].Groups, reportedCell{Value: report.Total, Count: report.Count})...)
	if len(report.Dimensions) == 2 {
		add(" · %s", report.Dimensions[1].Groups...)
		add("%s", report.Rows...)
	}
	if len(report.Rows) > 0 {
		row := report.Rows[len(report.Rows)/2]
		if listed := apptest.Get[response](t, p, path+"&explain=true&row="+url.QueryEscape(row.Key)).Records; len(listed) != row.Count {
			t.Errorf("%s lists %d records for %+v", path, len(listed), row)
		}
	}
	return cells
}

func TestRandomReportsEqualSQLOverAnExport(t *testing.T) {
	testinput.RequirePrograms(t, "sqlite3")
	const reports, separator = 300, "--"
	berlin := apptest.Office
	berlin.Zone = "Europe/Berlin"
	p, random := apptest.New(t, apptest.WithSite(berlin), apptest.FrozenAt(apptest.OfficeStart)), rand.New(rand.NewPCG(37, 1))
	fillWithRandomRecords(t, p, random)
	script, paths := importScript(t, p), []string{}
	for range reports {
		path, sql := randomReport(random)
		script, paths = script+sql+"\n.print "+separator+"\n", append(paths, path)
	}
	sqlite := exec.CommandContext(t.Context(), "sqlite3", "-batch", "-bail")
	// The site's time zone, written so that it needs no time zone database.
	sqlite.Stdin, sqlite.Env = strings.NewReader(script), append(os.Environ(), "TZ=CET-1CEST,M3.5.0,M10.5.0/3")
	output, err := sqlite.CombinedOutput()
	if err != nil {
		t.Fatalf("sqlite3: %v: %s", err, output[max(len(output)-500, 0):])
	}
	results, compared := strings.Split(string(output), separator+"\n"), 0
	for i, path := range paths {
		cells := reportedCells(t, p, path)
		for line := range strings.Lines(results[i]) {
			want := strings.Split(strings.ToLower(strings.TrimSuffix(line, "\n")), "\t")
			value, _ := strconv.ParseFloat(want[1], 64)
			if got := cells[want[0]]; math.Abs(got.Value-value) > 0.00501 || strconv.Itoa(got.Count) != want[2] { // reports round to cents
				t.Fatalf("%s gives %+v, and SQL gives %q", path, got, want)
			}
			delete(cells, want[0])
			compared++
		}
		if len(cells) > 0 {
			t.Fatalf("%s has cells that SQL lacks: %v", path, cells)
		}
	}
	if t.Logf("compared %d cells", compared); compared < 20*reports {
		t.Error("most reports are empty")
	}
}
