package command

import (
	"fmt"

	"github.com/spf13/cobra"

	"holdfast/backend/core/i18n"
	governanceservice "holdfast/backend/itsm/governance/service"
)

// soaCommand builds "holdfast soa", which prints or exports the Statement of Applicability.
func soaCommand(e *environment) *cobra.Command {
	var flags governanceFlags
	return flags.add(e, &cobra.Command{
		Use: "soa", Short: e.text(i18n.T("command.soaShort", "Show or export the Statement of Applicability of ISO/IEC 27001")),
		Args: noArgs, Example: "  holdfast soa --out soa.pdf",
		RunE: func(c *cobra.Command, _ []string) error {
			var statement governanceservice.SoA
			return flags.run(e, c, "/soa", &statement, func(w printer, _ *client) { writeSoA(w, &statement) })
		},
	})
}

// writeSoA prints the decision on each control of Annex A, then the status of the statement.
func writeSoA(w printer, statement *governanceservice.SoA) {
	table := w.table(i18n.Term("Number"), i18n.Term("Applicability"), i18n.Term("Implementation status"), i18n.Term("Title"))
	defer table.Flush()
	for _, entry := range statement.Entries {
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\n", entry.Number, entry.ApplicabilityLabel, entry.StatusLabel, entry.Title)
	}
	fmt.Fprintf(table, "\n%s\n", statement.StatusText)
}
