//holdfast:serial

package successiontest

import (
	"maps"
	"path"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm"
	"holdfast/backend/site"
)

const (
	allFields = "fields: {team: Old team, assignee: Old person, service: Old service}"
	approvers = "groups: [{label: A, team: Old team}, {label: B, people: [Old person]}]"
	form      = "label: Badge\ntitle: Badge\nquestions: [{key: why, label: Why, type: text}]\n"
	agreement = "levels/standard.yaml"
)

// files names a record "Old <kind>" in every place of the configuration that can name one.
var files = map[string]string{
	"automation/route.yaml":     "label: Route\nwhen: [created]\nif: {title: [route]}\nthen: {tags: [done], " + allFields + "}",
	"automation/condition.yaml": "label: If\nwhen: [created]\nif: {service: [Old service]}\nunless: {team: [Old team]}\nthen: {tags: [x]}",
	"automation/announce.yaml":  "label: Say\nwhen: [created]\nif: {title: [say]}\nthen: {chat: [{channel: Old channel, text: Hello}]}",
	"macros/pass.yaml":          "label: Pass\nthen: {tags: [done], " + allFields + "}",
	"replies/pass.yaml":         "label: Pass\ntext: Passed on.\ntags: [done]\n" + allFields,
	"recurring/tapes.yaml": "label: Tapes\nevery: day\ncalendar: always\nat: \"08:00\"\ntags: [done]\n" +
		strings.Replace(allFields, "{", "{title: T, ", 1),
	"templates/pass.yaml":        "label: Pass\nkind: incident\n" + allFields,
	"templates/kinds/tasks.yaml": "label: Tasks\nkind: incident\nfields: {title: M}\ntasks: [{title: Mount, team: Old team}]",
	"forms/tasks.yaml":           form + "services: [Old service]\ntasks: [{key: print, label: Print, team: Old team}]",
	"forms/approved.yaml":        form + "services: [Old service]\napproval: {" + approvers + "}",
	"approvals/change.yaml":      approvers,
	"restrictions/defaults.yaml": "forms: [{form: laptop, team: Old team}]",
	agreement:                    "agreements: [{team: Old team, within: 3 hours}]",

	"changes/periods/freeze.yaml": "label: F\nassets: [Old asset]\nservices: [Old service]\ntimes: [{from: 2040-01-02, to: 2040-01-03}]",
}

// namingKeys returns the keys in a shape that are called like a kind of record and hold text.
func namingKeys(shape *config.Shape) (keys []string) {
	if shape.Item != nil {
		return namingKeys(shape.Item)
	}
	for _, field := range shape.Fields {
		isText := field.Shape.Type == config.ShapeText || field.Shape.Item != nil && field.Shape.Item.Type == config.ShapeText
		if isText && slices.Contains(strings.Fields("team person people service asset supplier"), strings.TrimSuffix(field.Name, "s")) {
			keys = append(keys, field.Name)
		}
		keys = append(keys, namingKeys(&field.Shape)...)
	}
	return keys
}

func TestEveryKeyThatNamesARecordHasAnExample(t *testing.T) {
	for _, shape := range itsm.ConfigSchema().Files() {
		for _, key := range namingKeys(&shape.Shape) {
			if !slices.ContainsFunc(slices.Collect(maps.Keys(files)), func(file string) bool {
				return strings.HasPrefix(file, path.Dir(shape.Pattern)) && strings.Contains(files[file], key+":")
			}) {
				t.Errorf("%s of %s is missing from files, and perhaps from Configuration.NamedRecords", key, shape.Pattern)
			}
		}
	}
}

func TestEveryNameInTheConfigurationInTheUsualWaysOfRetiring(t *testing.T) { checkNames(t, false) }

func TestEveryNameInTheConfigurationInTheOtherWaysOfRetiring(t *testing.T) {
	testtier.Slow(t)
	checkNames(t, true)
}

func checkNames(t *testing.T, isSpecial bool) {
	for _, w := range ways {
		if isSpecial != (w.onlyPeople || w.merges) {
			continue
		}
		t.Run(w.name, func(t *testing.T) {
			o := office{apptest.New(t, apptest.Frozen()), t}
			pairs := o.newPairs([]string{"person", "team", "service", "asset", "channel"})
			for file, text := range files {
				edited, err := o.Parts().Config.Edit(t.Context(), file, text+"\n", o.DraftCommit(t, file))
				if len(edited.Problems) > 0 || err != nil {
					t.Error(file, err, edited.Problems)
				}
			}
			o.Publish(t)
			want := map[string]record.ID{}
			for kind, p := range pairs {
				if w.onlyPeople && kind != "person" {
					want[kind] = p.old
					continue
				}
				o.checkFiles(p.old, kind, func(string) bool { return true })
				w.retire(o, p.old.String(), p.successor.String())
				o.Settle(t)
				o.checkFiles(p.successor, kind, func(file string) bool { return w.merges || w.hasSuccessor && file != agreement })
				if o.isReported(p.old.String()) == w.hasSuccessor {
					t.Errorf("administrators are told about the %s: %t", kind, w.hasSuccessor)
				}
				if w.hasSuccessor {
					want[kind] = p.successor
				}
			}
			for source, value := range o.configuredWork() {
				for field, kind := range map[string]string{"assignee": "person", "team": "team", "service": "service"} {
					if got := value(field).AsRef(); got != want[kind] {
						t.Errorf("the %s sets the %s %q, want %q", source, field, o.Desk().NameOf(got), o.Desk().NameOf(want[kind]))
					}
				}
			}
		})
	}
}

// checkFiles checks which of the files that name "Old <kind>" are shown as uses of a record.
func (o office) checkFiles(id record.ID, kind string, isWanted func(file string) bool) {
	shown := o.uses(id.String()).Files
	for file, text := range files {
		want := strings.Contains(text, "Old "+kind) && isWanted(file)
		if slices.ContainsFunc(shown, func(f site.UseFile) bool { return f.Path == file }) != want {
			o.t.Errorf("%s is a use of %q: %t", file, o.Desk().NameOf(id), !want)
		}
	}
}

// configuredWork lets everything that sets fields do its work, and returns the values that each has set.
func (o office) configuredWork() map[string]func(field string) record.Value {
	t := o.t
	o.Clock.AdvanceDays(1)
	o.RunJobs(t, "recurring-records")
	recurring := o.Tables().For("incident").FindByTitle("T")
	template, err := o.Services().CreationFromTemplate("incident", "pass")
	if err != nil || len(recurring) != 1 {
		t.Fatalf("%d recurring tickets; the template: %v", len(recurring), err)
	}
	tickets := map[string]string{"recurrence": recurring[0].String(), "rule": o.CreateIncident(t, fields{"title": "route"})}
	for _, source := range []string{"macro", "reply"} {
		tickets[source] = o.CreateIncident(t, fields{})
		apptest.Post[any](t, o.App, "/records/changes", fields{source: "pass", "records": []string{tickets[source]}})
	}
	values := map[string]func(string) record.Value{"template": func(field string) record.Value { return template.Fields[field] }}
	for source, id := range tickets {
		waittest.Equal(t, "the tag of the "+source, true, func() bool { return slices.Contains(o.Record(t, id).Texts("tags"), "done") })
		values[source] = o.Record(t, id).Shown
	}
	return values
}
