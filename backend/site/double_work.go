package site

import (
	"context"

	"holdfast/backend/desk/doublework"
	"holdfast/backend/engine/record"
)

// DoubleWorkRules returns a Module.DoubleWork for rules that need no services.
func DoubleWorkRules(rules ...doublework.Rule) func(*Services) []doublework.Rule {
	return func(*Services) []doublework.Rule { return rules }
}

// doubleWorkSource returns the unfiltered records and the rules of all areas, because all readers share one index.
func doubleWorkSource(v *Services) doublework.Source {
	all := v.Unfiltered()
	source := doublework.Source{Desk: all.Desk, Tables: all.Tables, Now: all.Now()}
	for i := range all.Extensions.All {
		if rules := all.Extensions.All[i].DoubleWork; rules != nil {
			source.Rules = append(source.Rules, rules(all)...)
		}
	}
	return source
}

// acceptVisibleWork keeps newly saved edits from being flagged together with work that their author could see.
func acceptVisibleWork(ctx context.Context, v *Services, saved []record.Draft, ids []record.EditID) {
	// The edits are saved, so the request must not fail. After an error they are flagged, and a person can accept them.
	_ = SiteCache[doublework.Index](v).AcceptVisible(ctx, doubleWorkSource(v), v.Desk, saved, ids)
}

// EachDoubleWork calls yield for the findings of all areas' rules, including those about records that the reader may not see.
func (se *Services) EachDoubleWork(yield func(*doublework.Rule, doublework.Finding)) error {
	source := doubleWorkSource(se)
	for _, rule := range source.Rules {
		findings, err := SiteCache[doublework.Index](se).Find(source, &rule)
		if err != nil {
			return err
		}
		for _, finding := range findings {
			yield(&rule, finding)
		}
	}
	return nil
}
