package command

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"
	"github.com/spf13/cobra"

	"holdfast/app/api"
	"holdfast/app/program"
	"holdfast/backend/core/collation"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

// inviteCommand builds "holdfast invite", which creates an invite for a desktop or node and prints it with its expiry time.
func (e *environment) inviteCommand() *cobra.Command {
	request := operations.InviteRequest{}
	var recoveryKey string
	c := &cobra.Command{
		Use: "invite", Short: e.text(i18n.T("command.inviteShort", "Create an invitation for a desktop or node")), Args: noArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			if recoveryKey != "" {
				var err error
				if request.RecoveryKey, err = readRecoveryKey(recoveryKey); err != nil {
					return err
				}
			}
			return e.withWritingClient(c.Context(), func(conn *client) error {
				var invite operations.Invite
				var err error
				if request.Person, err = conn.personID(c.Context(), request.Person); err == nil {
					err = conn.call(c.Context(), http.MethodPost, "/sync/invites", request, &invite)
				}
				if err != nil {
					return err
				}
				return e.printInZone(c.Context(), conn, invite, func(w printer, zone *time.Location) {
					w.println(i18n.T(
						"command.invitation", "{{.invitation}}\n\nValid for one device with the role {{.role}}, until {{.expires}}.",
						"invitation", invite.Text, "role", roleLabel(invite.Role), "expires",
						formatWithZone(invite.Expires, w.locale, zone),
					))
					if notice := conn.inviteeRoleNotice(c.Context(), request); !notice.IsZero() {
						w.println(notice)
					}
					if request.Role == identity.RoleNode && conn.isEmbeddedNode(c.Context()) {
						w.println(i18n.T(
							"command.inviteNeedsNode",
							"This device runs its site on its own, so no node can become a member yet. Quit Holdfast, run “holdfast node” on this computer, and create the invitation again.",
						))
					}
				})
			})
		},
	}
	c.Flags().StringVar(
		&request.Role, "role", "desktop", e.text(i18n.T("command.inviteRoleFlag", "role of the new device: desktop or node")),
	)
	e.stringFlag(c, &request.Site, "site", i18n.T("command.inviteSiteFlag", "site code of the new device (default: this device's site)"))
	e.stringFlag(c, &request.Person, "person", i18n.T(
		"command.invitePersonFlag", "name or ID of the device's user (default: a new person, who enters their name when joining)",
	))
	c.Flags().IntVar(&request.Hours, "hours", 24, e.text(i18n.T("command.inviteHoursFlag", "hours until the invitation expires")))
	e.stringFlag(c, &recoveryKey, "recovery-key", i18n.T(
		"command.inviteKeyFlag", "the cluster's recovery key, or a file that contains it, to admit a spare laptop without a node",
	))
	return c
}

// isEmbeddedNode reports whether the device is a desktop that runs its site alone. It is false if that cannot be read, because the
// invitation exists by then and is shown only once.
func (c *client) isEmbeddedNode(ctx context.Context) bool {
	var status api.Status
	return c.call(ctx, http.MethodGet, "/status", nil, &status) == nil && status.Embedded
}

// inviteeRoleNotice says which role the invited person gets by joining. It is empty if they keep their roles, or if the device has no user.
func (c *client) inviteeRoleNotice(ctx context.Context, request operations.InviteRequest) i18n.Text {
	if request.Person == "" {
		if request.Role != identity.RoleDesktop {
			return i18n.Text{}
		}
		return i18n.T(
			"command.inviteeNew", "The new person gets the Technician role, or the Administrator role if the cluster has no people yet.",
		)
	}
	var person api.RecordDetail
	if err := c.call(ctx, http.MethodGet, "/records/"+request.Person, nil, &person); err != nil {
		// The invitation exists and is shown only once, so this must not fail the command.
		return i18n.T("command.inviteeUnknown", "If the person has no role yet, they get the Technician role by joining.")
	}
	if slices.ContainsFunc(person.Fields, func(f site.FieldView) bool { return f.Name == identity.FieldRoles && f.Display != "" }) {
		return i18n.Text{}
	}
	return i18n.T(
		"command.inviteeWithoutRole",
		"{{.name}} has no role yet and gets the Technician role by joining. To prevent that, assign another role before they join.",
		"name", person.Title,
	)
}

// personID returns the id of the person with a name, ignoring case; an id or an empty string is returned unchecked. It fails with
// fault.NotFound, suggesting similar names, or with fault.Conflict if several people have the name.
func (c *client) personID(ctx context.Context, nameOrID string) (string, error) {
	const op = "command.person"
	if nameOrID == "" || uuid.Validate(nameOrID) == nil {
		return nameOrID, nil
	}
	var found, similar []string
	for cursor, first := "", true; first || cursor != ""; first = false {
		var page site.Page
		if err := c.call(ctx, http.MethodGet, "/people?limit=200&cursor="+url.QueryEscape(cursor), nil, &page); err != nil {
			return "", err
		}
		for i := range page.Rows {
			if strings.EqualFold(page.Rows[i].Title, nameOrID) {
				found = append(found, page.Rows[i].ID)
			} else if identity.SimilarNames(page.Rows[i].Title, nameOrID) {
				similar = append(similar, page.Rows[i].Title)
			}
		}
		cursor = ""
		if page.Next != nil {
			cursor = *page.Next
		}
	}
	switch {
	case len(found) == 0 && len(similar) > 0:
		return "", fault.New(
			fault.NotFound,
			op,
			i18n.T(
				"command.similarPerson",
				"There is no person called “{{.name}}”. Did you mean {{.similar}}? To invite a new person, omit --person.", "name",
				nameOrID, "similar", i18n.Or(i18n.Each(i18n.Verbatim, similar)...),
			),
		)
	case len(found) == 0:
		return "", fault.New(
			fault.NotFound, op,
			i18n.T(
				"command.unknownPerson", "There is no person called “{{.name}}”. To invite a new person, omit --person.", "name", nameOrID,
			),
		)
	case len(found) == 1:
		return found[0], nil
	}
	return "", fault.New(
		fault.Conflict, op,
		i18n.T(
			"command.ambiguousPerson", "Several people are called “{{.name}}”. Specify one by ID: {{.ids}}.", "name", nameOrID, "ids",
			strings.Join(found, ", "),
		),
	)
}

// membersCommand builds "holdfast members", which lists the nodes of the Raft cluster, after promoting, removing or readdressing one if
// a flag says so.
func (e *environment) membersCommand() *cobra.Command {
	var promote, remove, move, address string
	c := &cobra.Command{
		Use: "members", Short: e.text(i18n.T("command.membersShort", "List, promote, move or remove the cluster's sync nodes")),
		Args: noArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			if (move == "") != (address == "") {
				return usageError{i18n.T("command.nodeNeedsAddress", "--node and --address must be used together.")}
			}
			return e.withWritingClient(c.Context(), func(conn *client) error {
				if err := conn.resolveDevices(c.Context(), &move, &promote, &remove); err != nil {
					return err
				}
				method, path, in := http.MethodGet, "/sync/members", any(nil)
				switch {
				case move != "":
					method, path, in = http.MethodPut, "/sync/members/"+move+"/address", api.NodeAddressRequest{Address: address}
				case promote != "":
					method, path = http.MethodPost, "/sync/members/"+promote+"/promote"
				case remove != "":
					method, path = http.MethodPost, "/sync/members/"+remove+"/remove"
				}
				return printResponse(c.Context(), e, conn, method, path, in, printMembers)
			})
		},
	}
	e.stringFlag(c, &promote, "promote", i18n.T("command.promoteFlag", "name or ID of a node to promote to a voting member"))
	e.stringFlag(c, &move, "node", i18n.T("command.membersNodeFlag", "name or ID of the node whose address to change with --address"))
	e.stringFlag(c, &address, "address", i18n.T("command.addressFlag", "new address of the node, as host:port"))
	e.stringFlag(c, &remove, "remove", i18n.T("command.removeNodeFlag", "name or ID of a node to remove from the cluster"))
	return c
}

// printMembers prints the nodes as a table, followed by any notice, such as that there is no leader.
func printMembers(w printer, members site.Members) {
	table := w.table(
		i18n.T("command.columnID", "ID"),
		i18n.T("command.columnName", "Name"),
		i18n.T("command.columnAddress", "Address"),
		i18n.T("command.columnVoter", "Voter"),
		i18n.T("command.columnLeader", "Leader"),
		i18n.T("command.columnReachable", "Reachable"),
	)
	for _, m := range members.Members {
		fmt.Fprintf(
			table, "%s\t%s\t%s\t%s\t%s\t%s\n", m.ID, m.Name, m.Address, w.text(yesNo(m.Voter)),
			w.text(leaderCell(&m, members.ObservedOnly)),
			w.text(reachedCell(&m, members.ObservedOnly)),
		)
	}
	// Flushing only fails if the terminal does.
	_ = table.Flush()
	switch {
	case !members.Outside.IsZero():
		fmt.Fprintln(w, members.Outside)
	case members.ObservedOnly:
		w.println(i18n.T(
			"command.membersFromDesktop",
			"This device is a desktop, which connects to one node at a time. Run this command on a node for details.",
		))
	case !slices.ContainsFunc(members.Members, func(m site.Member) bool { return m.Leader }):
		w.println(i18n.T(
			"command.noLeader",
			"The cluster has no leader at the moment. If this lasts for a minute, a majority of the nodes is unreachable and no edits can be committed.",
		))
	}
	if !members.Warning.IsZero() {
		fmt.Fprintln(w, members.Warning)
	}
}

// leaderCell returns the text of the LEADER column. A desktop does not know which node leads.
func leaderCell(m *site.Member, fromDesktop bool) i18n.Text {
	if fromDesktop {
		return i18n.T("command.askNode", "ask a node")
	}
	return yesNo(m.Leader)
}

// reachedCell returns the text of the REACHABLE column: yes or no, or whom to ask if this device does not know.
func reachedCell(m *site.Member, fromDesktop bool) i18n.Text {
	switch {
	case m.Unknown && fromDesktop:
		return i18n.T("command.askNode", "ask a node")
	case m.Unknown:
		return i18n.T("command.askLeader", "ask the leader")
	}
	return yesNo(m.Healthy)
}

// statusCommand builds "holdfast status", which prints this device's sync state, spaces, peers and record counts. With --check, it
// exits with ExitFindings if a health check fails.
func (e *environment) statusCommand() *cobra.Command {
	var check bool
	command := &cobra.Command{
		Use: "status", Short: e.text(i18n.T("command.statusShort", "Show the sync status and health of this device")), Args: noArgs,
		RunE: e.connected(func(ctx context.Context, conn *client, _ []string) error {
			var status api.Status
			if err := conn.call(ctx, http.MethodGet, "/status", nil, &status); err != nil {
				return err
			}
			zone, err := conn.zone(ctx)
			if err != nil {
				return err
			}
			return e.printFindings(status, check && len(failedChecks(&status)) > 0, func(w printer) {
				printStatus(w, &status, zone, fetchKindLabels(ctx, e, conn))
				printIfUnencrypted(ctx, w, conn)
				if status.Outage == nil {
					return
				}
				var delays operations.Delays
				if err := conn.call(ctx, http.MethodGet, "/sync/delays", nil, &delays); err != nil {
					w.println(fault.MessageOf(err)) // the status is printed already, so the command does not fail
					return
				}
				printDelays(w, &delays)
			})
		}),
	}
	e.boolFlag(command, &check, "check", i18n.T("command.statusCheckFlag", "exit with status 3 if a health check fails, for monitoring"))
	return command
}

// failedChecks returns the names of the health checks that fail, each once.
func failedChecks(status *api.Status) (names []string) {
	for _, check := range status.Checks {
		if !check.OK && !slices.Contains(names, check.Name) {
			names = append(names, check.Name)
		}
	}
	return names
}

// printStatus prints the sync summary, the last backup and the failing health checks, then tables of spaces, peers and record counts.
func printStatus(w printer, status *api.Status, zone *time.Location, labels kindLabels) {
	w.println(i18n.T(
		"command.statusDevice", "Device {{.device}}, cluster {{.cluster}}, site {{.site}}.", "device", status.Device.Name, "cluster",
		status.Cluster.Name, "site", status.Device.Site,
	))
	w.println(i18n.T(
		"command.statusSummary", "{{.status}}\nEdits not synced yet: {{.pending}}. Sync conflicts: {{.conflicts}}.", "status",
		status.Sentence, "pending", status.Waiting, "conflicts", status.Decisions,
	))
	if status.Backup != nil { // on a node, a health check reports a missing backup
		w.println(i18n.T(
			"command.lastBackup", "Last verified backup of this device: {{.at}}, {{.file}}", "at",
			formatWithZone(status.Backup.At, w.locale, zone), "file", status.Backup.File,
		))
	}
	if names := failedChecks(status); len(names) > 0 {
		w.println(i18n.T("command.statusFailedChecks", "Failed health checks: {{.names}}", "names", strings.Join(names, ", ")))
	}
	for _, check := range status.Checks {
		if !check.OK { // during an outage, a check begins with the sentence that is printed above
			fmt.Fprintln(w, strings.TrimPrefix(w.text(check.Sentence), w.text(status.Sentence)+" "))
		}
	}
	fmt.Fprintln(w)
	table := w.table(
		i18n.T("command.columnSpace", "Space"),
		i18n.T("command.columnGeneration", "Generation"),
		i18n.T("command.columnCommit", "Commit"),
		i18n.T("command.columnPending", "Pending"),
		i18n.T("command.columnDigest", "Digest"),
	)
	unlisted := status.Waiting // a space is only listed after its first commit
	for _, s := range status.Spaces {
		fmt.Fprintf(table, "%s\t%s\t%s\t%d\t%.16s\n", w.text(s.Label), s.Generation, s.Commit, s.Pending, s.Digest)
		unlisted -= s.Pending
	}
	if unlisted > 0 {
		fmt.Fprintf(table, "%s\t-\t-\t%d\t-\n", w.text(i18n.T("command.newSpaces", "(new spaces)")), unlisted)
	}
	fmt.Fprintln(table, "\n"+w.headings(
		i18n.T("command.columnPeer", "Peer"),
		i18n.T("command.columnRole", "Role"),
		i18n.T("command.columnAddress", "Address"),
		i18n.T("command.columnConnected", "Connected"),
		i18n.T("command.columnLastSync", "Last sync"),
	))
	for _, p := range status.Peers {
		last := w.text(i18n.T("command.never", "never"))
		if p.LastExchange != nil {
			last = p.LastExchange.In(zone).Format("2006-01-02 15:04:05 MST")
		}
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\t%s\n", p.Name, w.text(roleLabel(p.Role)), p.Address, w.text(yesNo(p.Connected)), last)
	}
	if status.Outage == nil && slices.ContainsFunc(status.Peers, func(p site.Peer) bool { return p.Connected && p.Role == "node" }) &&
		slices.ContainsFunc(status.Peers, func(p site.Peer) bool { return !p.Connected && p.Role == "desktop" }) {
		fmt.Fprintln(table, w.text(i18n.T(
			"command.peersThroughNode", "While a node is reachable, desktops sync through it and need no direct connection to this device.",
		)))
	}
	fmt.Fprintln(table, "\n"+w.headings(
		i18n.T("command.columnRecords", "Records"),
		i18n.T("command.columnCount", "Count"),
	))
	kinds := slices.Collect(maps.Keys(status.Records))
	slices.SortFunc(kinds, func(a, b string) int {
		return collation.For(w.locale.Tag()).Compare(w.text(labels.plural(a)), w.text(labels.plural(b)))
	})
	for _, kind := range kinds {
		fmt.Fprintf(table, "%s\t%d\n", w.text(labels.plural(kind)), status.Records[kind])
	}
	// Flushing only fails if the terminal does.
	_ = table.Flush()
}

// printDelays prints the work that is known to wait for the end of an outage, and whether emergency senders are within reach.
func printDelays(w printer, delays *operations.Delays) {
	table := w.table()
	fmt.Fprintln(table, "\n"+w.headings(i18n.T("command.columnDelayed", "Delayed"), i18n.T("command.columnCount", "Count")))
	for _, delay := range delays.Delays {
		if delay.Count != nil && *delay.Count > 0 {
			fmt.Fprintf(table, "%s\t%d\n", w.text(delay.Label), *delay.Count)
		}
	}
	// Flushing only fails if the terminal does.
	_ = table.Flush()
	fmt.Fprintln(w)
	for _, capability := range delays.Capabilities {
		if capability.Key == "emergency_sender" {
			w.println(capability.Sentence)
		}
	}
}

// doctorCommand builds "holdfast doctor", which runs all checks of this device's data and exits with ExitFindings if any fails.
func (e *environment) doctorCommand() *cobra.Command {
	return withSelfTest(e, &cobra.Command{
		Use: "doctor", Short: e.text(i18n.T("command.doctorShort", "Check all data on this device")), Args: noArgs,
		RunE: e.connected(func(ctx context.Context, conn *client, _ []string) error {
			var report operations.DoctorReport
			if err := conn.call(ctx, http.MethodPost, "/doctor", nil, &report); err != nil {
				return err
			}
			unhealthy := slices.ContainsFunc(report.Checks, func(check site.Check) bool { return !check.OK })
			return e.printFindings(report, unhealthy, func(w printer) {
				table := w.table()
				defer table.Flush()
				for _, check := range report.Checks {
					fmt.Fprintf(
						table, "%s\t%s\t%s\n", w.text(checkLabel(check.Name)), w.text(checkResultLabel(check.OK)), check.Sentence,
					)
				}
			})
		}),
	})
}

func (e *environment) versionCommand() *cobra.Command {
	return &cobra.Command{
		Use: "version", Short: e.text(i18n.T("command.versionShort", "Show the version")), Args: noArgs,
		RunE: func(*cobra.Command, []string) error { return e.printVersion() },
	}
}

func (e *environment) printVersion() error {
	return e.print(map[string]string{"version": e.Version}, func(w printer) { fmt.Fprintln(w, "holdfast", e.Version) })
}

// openapiCommand builds "holdfast openapi", which prints the OpenAPI document without opening a data folder.
func (e *environment) openapiCommand() *cobra.Command {
	return &cobra.Command{
		Use: "openapi", Short: e.text(i18n.T("command.openapiShort", "Print the OpenAPI description of the API")), Args: noArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			conn := &client{
				http: &http.Client{
					Transport: inProcessTransport{api.New(api.Config{Modules: program.APIModules(), Version: e.Version, Log: e.logger()})},
				},
			}
			var description json.RawMessage
			if err := conn.call(c.Context(), http.MethodGet, "/openapi.json", nil, &description); err != nil {
				return err
			}
			_, err := e.Stdout.Write(append(description, '\n'))
			return err
		},
	}
}
