package command

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/google/uuid"
	"github.com/spf13/cobra"

	"holdfast/app/api"
	"holdfast/app/program"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/identity"
)

// inviteCommand builds "holdfast invite", which creates an invite for a desktop or node and prints it with its expiry time.
func (e *environment) inviteCommand() *cobra.Command {
	request := api.InviteRequest{}
	c := &cobra.Command{
		Use: "invite", Short: "Invite a device or a node", Args: noArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			return e.withWritingClient(c.Context(), func(conn *client) error {
				var invite api.Invite
				var err error
				if request.Person, err = conn.personID(c.Context(), request.Person); err == nil {
					err = conn.call(c.Context(), http.MethodPost, "/sync/invites", request, &invite)
				}
				if err != nil {
					return err
				}
				zone, err := conn.zone(c.Context())
				if err != nil {
					return err
				}
				return e.print(invite, func(w io.Writer) {
					fmt.Fprintf(w, "%s\n\nFor one %s, until %s.\n", invite.Text, invite.Role, formatWithZone(invite.Expires, zone))
				})
			})
		},
	}
	c.Flags().StringVar(&request.Role, "role", "desktop", "desktop or node")
	c.Flags().StringVar(&request.Site, "site", "", "the code of the device's site; this device's own when left out")
	c.Flags().StringVar(
		&request.Person, "person", "",
		"the person who will work on it, by name or id; left out: somebody new, who says the name on joining",
	)
	c.Flags().IntVar(&request.Hours, "hours", 24, "how long it can be used")
	return c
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
		var page api.Page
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
		return "", fault.Newf(
			fault.NotFound,
			op,
			"Nobody here is called %q. Did you mean %s? Leave --person out for somebody new.",
			nameOrID,
			strings.Join(similar, " or "),
		)
	case len(found) == 0:
		return "", fault.Newf(fault.NotFound, op, "Nobody here is called %q. Leave --person out for somebody new.", nameOrID)
	case len(found) == 1:
		return found[0], nil
	}
	return "", fault.Newf(fault.Conflict, op, "Several people are called %q. Name one by id: %s.", nameOrID, strings.Join(found, ", "))
}

// membersCommand builds "holdfast members", which lists the nodes of the Raft cluster, after promoting, removing or readdressing one if
// a flag says so.
func (e *environment) membersCommand() *cobra.Command {
	var promote, remove, move, address string
	c := &cobra.Command{
		Use: "members", Short: "Show, promote, move or remove the nodes that agree on the order of changes", Args: noArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			if (move == "") != (address == "") {
				return usageError{errors.New("--node and --address go together")}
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
				var members api.Members
				if err := conn.call(c.Context(), method, path, in, &members); err != nil {
					return err
				}
				return e.print(members, func(w io.Writer) { printMembers(w, members) })
			})
		},
	}
	c.Flags().StringVar(&promote, "promote", "", "give the node of this name or id a vote")
	c.Flags().StringVar(&move, "node", "", "the name or id of a node to change with --address")
	c.Flags().StringVar(&address, "address", "", "host:port at which the node is reached from now on")
	c.Flags().StringVar(&remove, "remove", "", "take the node of this name or id out of the group")
	return c
}

// printMembers prints the nodes as a table, followed by any notice, such as that there is no leader.
func printMembers(w io.Writer, members api.Members) {
	table := tabwriter.NewWriter(w, 0, 4, 2, ' ', 0)
	fmt.Fprintln(table, "ID\tNAME\tADDRESS\tVOTE\tLEADER\tREACHED")
	for _, m := range members.Members {
		fmt.Fprintf(
			table, "%s\t%s\t%s\t%s\t%s\t%s\n", m.ID, m.Name, m.Address, yesNo(m.Voter), leaderCell(&m, members.ObservedOnly),
			reachedCell(&m, members.ObservedOnly),
		)
	}
	// Flushing only fails if the terminal does.
	_ = table.Flush()
	switch {
	case members.Outside != "":
		fmt.Fprintln(w, members.Outside)
	case members.ObservedOnly:
		fmt.Fprintln(w, "This is a desktop, which is in touch with one node at a time. A node tells more.")
	case !slices.ContainsFunc(members.Members, func(m api.Member) bool { return m.Leader }):
		fmt.Fprintln(w, "No node leads at the moment. If it stays so for a minute, most of the nodes do not answer, and nothing is agreed.")
	}
	if members.Warning != "" {
		fmt.Fprintln(w, members.Warning)
	}
}

// leaderCell returns the text of the LEADER column. A desktop does not know which node leads.
func leaderCell(m *api.Member, fromDesktop bool) string {
	if fromDesktop {
		return "ask a node"
	}
	return yesNo(m.Leader)
}

// reachedCell returns the text of the REACHED column: yes or no, or whom to ask if this device does not know.
func reachedCell(m *api.Member, fromDesktop bool) string {
	switch {
	case m.Unknown && fromDesktop:
		return "ask a node"
	case m.Unknown:
		return "ask the leader"
	}
	return yesNo(m.Healthy)
}

func yesNo(is bool) string {
	if is {
		return "yes"
	}
	return "no"
}

// statusCommand builds "holdfast status", which prints this device's sync state, spaces, peers and record counts.
func (e *environment) statusCommand() *cobra.Command {
	return &cobra.Command{
		Use: "status", Short: "Show how this device is doing", Args: noArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			return e.withClient(c.Context(), func(conn *client) error {
				var status api.Status
				if err := conn.call(c.Context(), http.MethodGet, "/status", nil, &status); err != nil {
					return err
				}
				zone, err := conn.zone(c.Context())
				if err != nil {
					return err
				}
				return e.print(status, func(w io.Writer) { printStatus(w, &status, zone) })
			})
		},
	}
}

// printStatus prints the sync summary, the last backup and the failing health checks, then tables of spaces, peers and record counts.
func printStatus(w io.Writer, status *api.Status, zone *time.Location) {
	fmt.Fprintf(w, "This is %s, of %s, at site %s.\n", status.Device.Name, status.Cluster.Name, status.Device.Site)
	fmt.Fprintf(
		w,
		"%s\n%s to be agreed, %s a decision.\n",
		status.Sentence,
		pluralise(status.Waiting, "change waits", "changes wait"),
		pluralise(status.Decisions, "thing needs", "things need"),
	)
	if status.Backup != nil { // on a node, a health check reports a missing backup
		fmt.Fprintf(
			w,
			"The last backup of this device was made and proven on %s: %s\n",
			formatWithZone(status.Backup.At, zone),
			status.Backup.File,
		)
	}
	for _, check := range status.Checks {
		if !check.OK {
			fmt.Fprintln(w, check.Sentence)
		}
	}
	fmt.Fprintln(w)
	table := tabwriter.NewWriter(w, 0, 4, 2, ' ', 0)
	fmt.Fprintln(table, "SPACE\tGENERATION\tCOMMIT\tWAITING\tDIGEST")
	for _, s := range status.Spaces {
		fmt.Fprintf(table, "%s\t%s\t%s\t%d\t%.16s\n", s.Space, s.Generation, s.Commit, s.Pending, s.Digest)
	}
	fmt.Fprintln(table, "\nPEER\tROLE\tADDRESS\tCONNECTED\tLAST EXCHANGE")
	for _, p := range status.Peers {
		last := "never"
		if p.LastExchange != nil {
			last = p.LastExchange.In(zone).Format("2006-01-02 15:04:05 MST")
		}
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\t%s\n", p.Name, p.Role, p.Address, yesNo(p.Connected), last)
	}
	fmt.Fprintln(table, "\nRECORDS\tCOUNT")
	kinds := make([]string, 0, len(status.Records))
	for kind := range status.Records {
		kinds = append(kinds, kind)
	}
	slices.Sort(kinds)
	for _, kind := range kinds {
		fmt.Fprintf(table, "%s\t%d\n", kind, status.Records[kind])
	}
	// Flushing only fails if the terminal does.
	_ = table.Flush()
}

// doctorCommand builds "holdfast doctor", which runs all checks of this device's data and exits with ExitFindings if any fails.
func (e *environment) doctorCommand() *cobra.Command {
	return &cobra.Command{
		Use: "doctor", Short: "Read and check everything on this device", Args: noArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			return e.withClient(c.Context(), func(conn *client) error {
				var report api.DoctorReport
				if err := conn.call(c.Context(), http.MethodPost, "/doctor", nil, &report); err != nil {
					return err
				}
				unhealthy := slices.ContainsFunc(report.Checks, func(check api.Check) bool { return !check.OK })
				err := e.print(report, func(w io.Writer) {
					for _, check := range report.Checks {
						fmt.Fprintf(w, "%-8s %-4s %s\n", check.Name, map[bool]string{true: "ok", false: "BAD"}[check.OK], check.Sentence)
					}
				})
				if err == nil && unhealthy {
					err = errFindings
				}
				return err
			})
		},
	}
}

func (e *environment) versionCommand() *cobra.Command {
	return &cobra.Command{
		Use: "version", Short: "Show the version", Args: noArgs,
		RunE: func(*cobra.Command, []string) error {
			return e.print(map[string]string{"version": e.Version}, func(w io.Writer) { fmt.Fprintln(w, "holdfast", e.Version) })
		},
	}
}

// openapiCommand builds "holdfast openapi", which prints the OpenAPI document without opening a data folder.
func (e *environment) openapiCommand() *cobra.Command {
	return &cobra.Command{
		Use: "openapi", Short: "Print the description of the API", Args: noArgs,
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
