package command

import (
	"bufio"
	"context"
	"io"
	"os"

	"github.com/spf13/cobra"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/audit"
)

// auditCommand builds "holdfast audit", whose subcommands export the committed history and verify an exported history or audit pack.
func (e *environment) auditCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "audit", Short: e.text(i18n.T("command.auditShort", "Export or verify the audit history")), Args: noArgs,
		RunE: showHelp,
	}
	c.AddCommand(
		&cobra.Command{
			Use: "export FILE",
			Short: e.text(i18n.T(
				"command.auditExportShort", "Export the committed history with all hashes and signatures (- for standard output)",
			)),
			Args: oneArg,
			RunE: e.connected(func(ctx context.Context, conn *client, args []string) error {
				return e.saveResponse(ctx, conn, "/audits", args[0], copyAll)
			}),
		},
		&cobra.Command{
			Use: "verify FILE",
			Short: e.text(i18n.T(
				"command.auditVerifyShort", "Verify all hashes and signatures of an exported history or audit pack (needs no data folder)",
			)),
			Args: oneArg,
			RunE: func(_ *cobra.Command, args []string) error { return e.verifyAuditFile(args[0]) },
		})
	return c
}

// verifyAuditFile verifies an exported history or an audit pack, and prints what was verified in each space. The command exits with
// ExitFindings if the file was altered.
func (e *environment) verifyAuditFile(path string) error {
	file, err := os.Open(path)
	if err != nil {
		return unreadableFileError(err, "command.verify", path)
	}
	defer file.Close()
	report, err := verifyHistoryOrPack(bufio.NewReader(file))
	if fault.Is(err, audit.Altered) {
		e.stderr().println(fault.MessageOf(err))
		return errFindings
	}
	if err != nil {
		return err
	}
	return e.print(report, func(w printer) {
		w.println(i18n.T(
			"command.auditVerified", "Verified: this is the committed history of cluster {{.cluster}}, exported on {{.at}}.\n", "cluster",
			report.Head.Cluster, "at", formatLocalTime(report.Head.Made),
		))
		if report.Head.IsExcerpt() {
			w.println(i18n.T(
				"command.auditExcerpt",
				"The file is an excerpt. It proves who signed the entries that it contains, but not that none is missing.",
			))
		}
		if report.SealedBy != "" {
			w.println(i18n.T(
				"command.auditPackIntact", "The audit pack has not been modified since device {{.device}} signed it.", "device",
				report.SealedBy,
			))
		}
		for _, s := range report.Spaces {
			w.println(i18n.N(
				"command.auditSpace", s.Commits, "{{.space}}: {{.count}} entry verified, up to hash {{.hash}}",
				"{{.space}}: {{.count}} entries verified, up to hash {{.hash}}", "space", s.Space, "hash", s.Chain,
			))
			if s.Redacted > 0 {
				w.printIndented(i18n.N(
					"command.auditErased", s.Redacted,
					"The content of {{.count}} entry was erased permanently. The history shows who erased it.",
					"The content of {{.count}} entries was erased permanently. The history shows who erased what.",
				))
			}
			if s.Unsigned > 0 {
				w.printIndented(i18n.N(
					"command.auditUnsigned", s.Unsigned, "{{.count}} entry at the end belongs to a signed batch that is not complete yet.",
					"The last {{.count}} entries belong to a signed batch that is not complete yet.",
				))
			}
		}
	})
}

// verifyHistoryOrPack detects whether a file is an audit pack or an exported history, and verifies its hashes and signatures.
func verifyHistoryOrPack(file *bufio.Reader) (*audit.Report, error) {
	if beginning, _ := file.Peek(64); !audit.IsPack(beginning) { // a shorter file is rejected as a history
		return audit.Verify(file)
	}
	pack, err := io.ReadAll(file)
	if err != nil {
		return nil, err
	}
	return audit.VerifyPack(pack)
}
