package command

import (
	"fmt"

	"github.com/spf13/cobra"

	"holdfast/backend/core/i18n"
	governanceservice "holdfast/backend/itsm/governance/service"
)

// risksCommand builds "holdfast risks", which prints or exports the risk register.
func risksCommand(e *environment) *cobra.Command {
	var flags governanceFlags
	return flags.add(e, &cobra.Command{
		Use: "risks", Short: e.text(i18n.T("command.risksShort", "Show or export the risk register")),
		Args: noArgs, Example: "  holdfast risks --out risks.xlsx",
		RunE: func(c *cobra.Command, _ []string) error {
			var register governanceservice.RiskRegister
			return flags.run(e, c, "/risk-register", &register, func(w printer, _ *client) { writeRisks(w, &register) })
		},
	})
}

// writeRisks prints each risk with its inherent and residual rating.
func writeRisks(w printer, register *governanceservice.RiskRegister) {
	table := w.table(
		i18n.Term("Risk"), i18n.Term("Status"), i18n.T("riskregister.inherent", "Inherent risk"),
		i18n.T("riskregister.residual", "Residual risk"), i18n.Term("Owner"),
	)
	defer table.Flush()
	for _, risk := range register.Risks {
		fmt.Fprintf(
			table, "%s\t%s\t%s\t%s\t%s\n", numberAndTitle(risk.Record), w.text(i18n.Term(risk.Record.StatusLabel)),
			w.text(risk.Inherent.Describe()), w.text(risk.Residual.Describe()), risk.Owner,
		)
	}
}
