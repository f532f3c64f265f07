package command

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/itsm/asset"
	discoveryservice "holdfast/backend/itsm/discovery/service"
)

var (
	findingStates = map[string]i18n.Text{
		discoveryservice.StateNew:       i18n.T("netscan.stateNew", "New"),
		discoveryservice.StateChanged:   i18n.T("netscan.stateChanged", "Changed"),
		discoveryservice.StateReadings:  i18n.T("netscan.stateReadings", "New readings"),
		discoveryservice.StateMissing:   i18n.T("netscan.stateMissing", "No longer seen"),
		discoveryservice.StateUnchanged: i18n.T("netscan.stateUnchanged", "Unchanged"),
		discoveryservice.StateIgnored:   i18n.T("netscan.stateIgnored", "Ignored"),
	}
	findingStateUsage = i18n.T("netscan.stateFlag", "the findings in these states: new, changed, readings, missing, unchanged, ignored")
)

// findingsCommand builds "holdfast discovery findings".
func findingsCommand(e *environment) *cobra.Command {
	var states []string
	c := &cobra.Command{
		Use: "findings", Args: noArgs, Short: e.text(i18n.T("netscan.findingsShort", "List the findings that await review")),
		RunE: e.connected(func(ctx context.Context, conn *client, _ []string) error {
			list, err := selectFindings(ctx, conn, states, nil)
			if err != nil {
				return err
			}
			return e.print(list, func(w printer) { writeDiscoveryFindings(w, list.Findings) })
		}),
	}
	open := []string{
		discoveryservice.StateNew, discoveryservice.StateChanged, discoveryservice.StateReadings, discoveryservice.StateMissing,
	}
	c.Flags().StringSliceVar(&states, "state", open, e.text(findingStateUsage))
	return c
}

// reviewFindingsCommand builds the subcommand for one decision about findings.
func reviewFindingsCommand(e *environment, decision string, short i18n.Text) *cobra.Command {
	var states []string
	c := &cobra.Command{
		Use: decision + " [ADDRESS|NAME]...", Short: e.text(short),
		RunE: func(c *cobra.Command, args []string) error {
			if len(args)+len(states) == 0 {
				return fault.New(fault.Invalid, opDiscovery, i18n.T(
					"netscan.selectionRequired", "Name the devices, or select findings with a flag such as --state new,changed.",
				))
			}
			return e.withWritingClient(c.Context(), func(conn *client) error {
				list, err := selectFindings(c.Context(), conn, states, args)
				review := discoveryservice.DiscoveryReview{Decision: decision}
				for _, finding := range list.Findings {
					review.Findings = append(review.Findings, finding.ID)
				}
				result := discoveryservice.DiscoveryReviewResult{Failures: []i18n.Text{}}
				if err == nil && len(review.Findings) > 0 {
					err = conn.call(c.Context(), http.MethodPost, "/discovery/findings/review", review, &result)
				}
				if err != nil {
					return err
				}
				err = e.print(result, func(w printer) {
					w.println(describeReview(decision, result.Done))
					for _, f := range list.Findings {
						if decision == discoveryservice.Accept && f.State == discoveryservice.StateMissing && len(result.Failures) == 0 {
							w.printIndented(i18n.T("netscan.retired", "{{.asset}} was retired.", "asset", f.Asset.TitleOrEmpty()))
						}
					}
				})
				if len(result.Failures) > 0 {
					return fault.New(fault.Invalid, opDiscovery, i18n.Join("\n", result.Failures...))
				}
				return err
			})
		},
	}
	e.listFlag(c, &states, "state", findingStateUsage)
	return c
}

func describeReview(decision string, count int) i18n.Text {
	switch decision {
	case discoveryservice.Ignore:
		return i18n.N("netscan.ignored", count, "{{.count}} finding is now ignored.", "{{.count}} findings are now ignored.")
	case discoveryservice.Restore:
		return i18n.N("netscan.restored", count, "{{.count}} finding is no longer ignored.", "{{.count}} findings are no longer ignored.")
	}
	return i18n.N("netscan.accepted", count, "{{.count}} finding was applied to the CMDB.", "{{.count}} findings were applied to the CMDB.")
}

// selectFindings returns the findings that have one of the states and one of the names. An empty list does not restrict them.
func selectFindings(ctx context.Context, conn *client, states, names []string) (list discoveryservice.DiscoveryFindings, err error) {
	for _, state := range states {
		if findingStates[state].IsZero() {
			return list, fault.New(fault.Invalid, opDiscovery, i18n.T(
				"netscan.unknownState", "There is no state “{{.state}}”. Use new, changed, readings, missing, unchanged or ignored.",
				"state", state,
			))
		}
	}
	if err := conn.call(ctx, http.MethodGet, "/discovery/findings", nil, &list); err != nil {
		return list, err
	}
	matches := map[string]int{}
	list.Findings = slices.DeleteFunc(list.Findings, func(f discoveryservice.DiscoveryFinding) bool {
		if len(states) > 0 && !slices.Contains(states, f.State) {
			return true
		}
		isNamed := len(names) == 0
		for _, word := range slices.Compact([]string{f.ID, f.Address, f.Name}) {
			matches[word]++
			isNamed = isNamed || slices.Contains(names, word)
		}
		return !isNamed
	})
	for _, name := range names {
		if matches[name] > 1 {
			return list, ambiguousDiscoveryName(name)
		}
		if matches[name] == 0 {
			return list, fault.New(fault.NotFound, opDiscovery, i18n.T(
				"netscan.unknownFinding", "There is no finding “{{.name}}”. List them with holdfast discovery findings.", "name", name,
			))
		}
	}
	return list, nil
}

// writeDiscoveryFindings prints one line for each finding, with its differences, levels and problem.
func writeDiscoveryFindings(w printer, findings []discoveryservice.DiscoveryFinding) {
	if len(findings) == 0 {
		w.println(i18n.T("netscan.noFindings", "There are no findings in this list."))
		return
	}
	table := w.table(
		i18n.Term("Status"), i18n.Term("IP address"), i18n.Term("Name"), i18n.T("netscan.typeHeading", "Type"),
		i18n.T("netscan.detailsHeading", "Details"),
	)
	for _, f := range findings {
		details := []string{f.Model, w.text(f.Problem)}
		if f.Asset != nil && f.Asset.Title != f.Name {
			details = append(details, w.locale.Term("Asset")+": "+f.Asset.Title)
		}
		for _, d := range f.Differences {
			if f.Asset != nil {
				details = append(details, w.locale.Term(d.Label)+": "+describeFoundValue(w, d))
			}
		}
		for _, level := range f.Levels {
			details = append(details, fmt.Sprintf("%s %d%%", w.text(level.Name), level.Percent))
		}
		text := strings.Join(slices.DeleteFunc(details, func(detail string) bool { return detail == "" }), "; ")
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\t%s\n", w.text(findingStates[f.State]), f.Address, f.Name, w.text(f.TypeLabel), text)
	}
	table.Flush()
}

func describeFoundValue(w printer, d imports.ImportDifference) string {
	before, after := cmp.Or(d.Here, "–"), cmp.Or(d.There, "–")
	if d.Field == asset.FieldClass {
		before, after = w.locale.Term(before), w.locale.Term(after)
	}
	if d.Kept {
		return w.text(i18n.T("netscan.kept", "{{.entered}} (manual entry kept; found: {{.found}})", "entered", before, "found", after))
	}
	return before + " → " + after
}
