package configtest_test

import (
	"testing"

	"holdfast/backend/itsm"
)

func TestAnOutlineShowsEveryNameAndWhatItTakes(t *testing.T) {
	for file, want := range map[string]string{
		"categories.yaml": `categories:
  - key: …
    label: …
    subcategories: […, …] (optional)`,
		"sla/standard.yaml": `label: …
kind: incident | request
default: true | false (optional)
sites: […, …] (optional)
calendar: … (optional)
on_change: retroactive | retroactive, ignoring pauses | restart (optional)
new_tickets_only: true | false (optional)
promises:
  - priority: …
    calendar: … (optional)
    first_response: … (optional)
    next_update: … (optional)
    resolution: … (optional)`,
		"choices.yaml": `choices:
  …:
    - key: …
      label: …
      means: … (optional)`,
		"README.md": "",
	} {
		if schema, _ := itsm.ConfigSchema().Describe(file); schema.Outline() != want {
			t.Errorf("%s may hold\n%s\nwant\n%s", file, schema.Outline(), want)
		}
	}
}
