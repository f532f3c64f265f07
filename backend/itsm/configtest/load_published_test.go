package configtest_test

import (
	"testing"

	"holdfast/backend/itsm"
)

func TestAPublishedVersionLoadsDespiteInvalidValuesThatItsReleaseIgnored(t *testing.T) {
	const rule, dashboard = "label: A\nwhen: [created]\nthen: ", "label: A\nperiod: 30d\ntiles: "
	for _, c := range []struct {
		file, text string
		loads      bool
	}{
		{"automation/a.yaml", rule + "{tags: [a], chat: [{text: Hello}]}", true},
		{"automation/a.yaml", rule + "{tags: a, chat: [{text: Hello}]}", false},
		{"dashboards/a.yaml", dashboard + "[{figure: created, chart: pie, target: 99.5}]", true},
		{"dashboards/a.yaml", dashboard + "[{by: team, chart: pie}]", false},
	} {
		tree := starter(t)
		tree[c.file] = c.text
		if _, problems := itsm.ConfigSchema().Load(tree); len(problems) == 0 {
			t.Errorf("%q can be published", c.text)
		}
		loaded, problems := itsm.ConfigSchema().LoadPublished(tree)
		if (loaded != nil) != c.loads {
			t.Fatalf("%q has the problems %+v", c.text, problems)
		}
		if !c.loads {
			continue
		}
		if rules := loaded.Automation; len(rules)+len(loaded.Dashboards) != 1 || len(rules) == 1 && rules[0].Do.Chat != nil {
			t.Errorf("%q is loaded as %+v and %+v", c.text, loaded.Automation, loaded.Dashboards)
		}
	}
}

func TestAnUnknownMetricInADashboardIsANotice(t *testing.T) {
	tree := starter(t)
	tree["dashboards/a.yaml"] = "label: A\nperiod: quarter\ntiles:\n- {figure: mtta}\n- {figure: count}\n- {figure: craeted}\n"
	if notices := load(t, tree).Notices; len(notices) != 1 || notices[0].Line != 6 {
		t.Errorf("the notices are %+v", notices)
	}
}
