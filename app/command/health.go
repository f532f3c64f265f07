package command

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"holdfast/app/node/health"
	"holdfast/app/node/healthmonitor"
	"holdfast/backend/core/i18n"
)

// healthCommand builds "holdfast health", which prints the health of all nodes. With --check, it exits with ExitFindings if a check fails
// or the report is stale.
func healthCommand(e *environment) *cobra.Command {
	var check bool
	command := &cobra.Command{
		Use: "health", Short: e.text(i18n.T("health.commandShort", "Show the health of all sync nodes")), Args: noArgs,
		RunE: e.connected(func(ctx context.Context, conn *client, _ []string) error {
			var report healthmonitor.HealthReport
			if err := conn.call(ctx, http.MethodGet, "/health", nil, &report); err != nil {
				return err
			}
			failed := check && (report.Stale || len(healthProblems(&report)) > 0)
			return e.printFindings(report, failed, func(w printer) { printHealth(w, &report) })
		}),
	}
	e.boolFlag(command, &check, "check", i18n.T("health.checkFlag", "exit with status 3 if a check fails or no node is reporting"))
	command.AddCommand(metricsTokenCommand(e), &cobra.Command{
		Use: "rules", Short: e.text(i18n.T("health.rulesShort", "Print example alert rules for Prometheus")), Args: noArgs,
		RunE: func(*cobra.Command, []string) error {
			return e.print(map[string]string{"rules": health.AlertRules}, func(w printer) { fmt.Fprint(w, health.AlertRules) })
		},
	})
	return command
}

// metricsTokenCommand builds "holdfast health token". It prints nothing but the token, so that its output can be a credentials file.
func metricsTokenCommand(e *environment) *cobra.Command {
	var revoke bool
	command := &cobra.Command{
		Use: "token", Short: e.text(i18n.T("health.tokenShort", "Create or replace the token for Prometheus")), Args: noArgs,
		RunE: e.writing(func(ctx context.Context, conn *client, _ []string) error {
			path := "/health/token"
			if revoke {
				path += "/revoke"
			}
			return printResponse(ctx, e, conn, http.MethodPost, path, nil, func(w printer, created healthmonitor.MetricsToken) {
				if revoke {
					w.println(i18n.T("health.revoked", "The metrics token was revoked."))
				} else {
					fmt.Fprintln(w, created.Token)
				}
			})
		}),
	}
	e.boolFlag(command, &revoke, "revoke", i18n.T("health.revokeFlag", "revoke the token without creating a new one"))
	return command
}

// healthProblems returns the failing checks of the cluster and of all nodes.
func healthProblems(report *healthmonitor.HealthReport) []healthmonitor.HealthCheck {
	checks := slices.Clone(report.Checks)
	for _, node := range report.Nodes {
		checks = append(checks, node.Checks...)
	}
	return slices.DeleteFunc(checks, func(check healthmonitor.HealthCheck) bool { return check.State != health.Failing })
}

// printHealth prints the age of a stale report, the checks of the cluster and of each node, and what to do about those that fail.
func printHealth(w printer, report *healthmonitor.HealthReport) {
	if report.AsOf.IsZero() {
		w.println(i18n.T("health.noReport", "No node has reported to this device yet. Keep Holdfast running while a node is reachable."))
		return
	}
	if report.Stale {
		age := time.Duration(report.AgeSeconds) * time.Second
		w.println(i18n.T("health.stale", "No node is reporting to this device. The last known health is {{.age}} old.", "age", age))
		fmt.Fprintln(w)
	}
	printHealthChecks(w, i18n.T("health.cluster", "Cluster"), report.Checks)
	for _, node := range report.Nodes {
		heading := i18n.Verbatim(node.Name)
		if node.Leader {
			heading = i18n.T("health.leaderHeading", "{{.node}} (leader)", "node", node.Name)
		}
		fmt.Fprintln(w)
		printHealthChecks(w, heading, node.Checks)
	}
	for _, check := range healthProblems(report) {
		fmt.Fprintln(w)
		w.println(check.Problem)
		w.printIndented(check.Advice)
		if check.Incident != nil {
			w.printIndented(i18n.T("health.incident", "Incident: {{.number}}", "number", check.Incident.Number))
		}
	}
}

// printHealthChecks prints a heading and a table of checks.
func printHealthChecks(w printer, heading i18n.Text, checks []healthmonitor.HealthCheck) {
	w.println(heading)
	table := w.table()
	defer table.Flush()
	for _, check := range checks {
		result := "-"
		if check.State != health.Unknown && !check.Unused {
			result = w.text(checkResultLabel(check.State == health.OK))
		}
		fmt.Fprintf(table, "  %s\t%s\t%s\n", w.text(check.Label), result, w.text(check.Value))
	}
}
