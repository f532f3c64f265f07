package command

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	"holdfast/app/node/daemon"
	"holdfast/app/program"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/wakeup"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/identity"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
	"holdfast/sync/enrol"
)

// invitationPollInterval is how often a new node looks for the file with its invitation.
const invitationPollInterval = 250 * time.Millisecond

// checkUnattendedStart checks the settings before the data folder is touched, so that it stays empty for a restore.
func checkUnattendedStart(e *environment, o *nodeOptions) error {
	folder := e.data
	if err := checkAddresses(append([]string{o.listen, o.console, o.gateway.address}, o.advertise...)); err != nil {
		return err
	}
	if hasSite(folder) && o.bootstrap {
		return cmp.Or(checkNoEarlierCluster(filepath.Join(folder, "wiped.json")), checkBootstrapFinished(folder))
	}
	if hasSite(folder) {
		return nil
	}
	joins := o.invite != "" || o.joinFile != ""
	if o.bootstrap == joins {
		return usageError{i18n.T(
			"daemon.bootstrapOrJoin",
			"There is no node in {{.folder}} yet. Set either “bootstrap” to create a cluster or “join” to join one, but not both.",
			"folder", folder,
		)}
	}
	if o.bootstrap {
		return cmp.Or(checkBootstrap(e, o, o.keyFile), checkNewSite(o.site))
	}
	if o.invite == "" {
		return nil
	}
	return checkNodeInvitation(o.invite)
}

// checkNewSite refuses the name, code or time zone with which creating the site would fail.
func checkNewSite(site site.SiteOptions) error {
	founding := membership.Founding{SiteName: strings.TrimSpace(site.Name), SiteCode: strings.ToUpper(strings.TrimSpace(site.Code))}
	_, zoneErr := sla.ZoneNamed(cmp.Or(strings.TrimSpace(site.Zone), "UTC"))
	if err := cmp.Or(founding.Check(), zoneErr); err != nil {
		return usageError{fault.MessageOf(err)}
	}
	return nil
}

// checkAddresses refuses an address that is neither empty nor host:port.
func checkAddresses(addresses []string) error {
	for _, address := range addresses {
		if _, _, err := net.SplitHostPort(address); address != "" && err != nil {
			return usageError{i18n.T(
				"daemon.invalidAddress", "“{{.value}}” is not an address. Write it as host:port, such as 10.0.0.1:7420.", "value", address,
			)}
		}
	}
	return nil
}

// checkNodeInvitation refuses a damaged invitation, and one that would make the server a desktop.
func checkNodeInvitation(text string) error {
	invite, err := enrol.ParseInvite(text)
	if err != nil {
		return usageError{withSubject("join", fault.MessageOf(err))}
	}
	if invite.Role != enrol.Node {
		return usageError{i18n.T(
			"daemon.desktopInvitation", "This invitation is for a desktop. Create one with “holdfast invite --role node”.",
		)}
	}
	return nil
}

// bootstrapMarker returns the path of the file that exists while an unattended node creates its cluster.
func bootstrapMarker(folder string) string {
	return filepath.Join(folder, "device", "bootstrap-unfinished")
}

// createClusterUnattended creates a cluster, and leaves a marker if that stops halfway. The service manager restarts the node, which
// would otherwise report that it is ready without its configuration, recovery key or invitations.
func createClusterUnattended(ctx context.Context, e *environment, p *program.Program, o *nodeOptions) error {
	marker := bootstrapMarker(p.DataFolder())
	if err := diskfile.Replace(marker, nil, 0o600); err != nil {
		return err
	}
	err := createCluster(ctx, e, p, o)
	if err != nil && hasSite(p.DataFolder()) {
		return err
	}
	return cmp.Or(err, os.Remove(marker), diskfile.SyncFolder(filepath.Dir(marker)))
}

// checkBootstrapFinished refuses a node whose cluster was only partly created.
func checkBootstrapFinished(folder string) error {
	if _, err := os.Lstat(bootstrapMarker(folder)); err != nil {
		return nil
	}
	return usageError{i18n.T(
		"daemon.unfinishedBootstrap",
		"The first start did not finish creating the cluster. To create it again, empty {{.folder}} and delete any invitation files. To keep the cluster as it is, remove the setting “bootstrap”.",
		"folder", folder,
	)}
}

// awaitInvitation waits until a file holds an invitation, because the node that writes it may start later.
func awaitInvitation(ctx context.Context, w printer, file string) (string, error) {
	for first := true; ; first = false {
		text, err := daemon.ReadText(file)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return "", err
		}
		// The output of "holdfast invite" continues after the invitation.
		if invite, _, _ := strings.Cut(strings.TrimSpace(text), "\n"); invite != "" {
			return invite, checkNodeInvitation(invite)
		}
		if first {
			w.println(i18n.T("daemon.awaitingInvitation", "Waiting for an invitation in {{.path}}.", "path", file))
		}
		if !wakeup.Sleep(ctx, invitationPollInterval) {
			return "", ctx.Err()
		}
	}
}

// writeInvitations writes an invitation for one node into each file.
func writeInvitations(ctx context.Context, conn *client, files []string) error {
	for _, file := range files {
		var invite operations.Invite
		if err := conn.call(ctx, http.MethodPost, "/sync/invites", operations.InviteRequest{Role: identity.RoleNode}, &invite); err != nil {
			return err
		}
		if err := diskfile.Create(file, []byte(invite.Text+"\n"), 0o600); err != nil {
			return err
		}
	}
	return nil
}

// announceUnattended reports the start to the log and to systemd. It leaves out the URLs, because they contain access tokens.
func announceUnattended(e *environment, p *program.Program) {
	w := e.stdout()
	w.println(readyAt(p.Address()))
	if secrets, err := p.UnconfirmedSecrets(); err == nil && !secrets.IsEmpty() {
		w.println(secretsReminder)
	}
	if err := daemon.NotifyReady(); err != nil {
		e.logger().Warn("systemd could not be told that the node is ready", "error", err)
	}
}

func readyAt(address string) i18n.Text {
	return i18n.T("daemon.ready", "Holdfast is ready. Other devices reach it at {{.address}}.", "address", address)
}

var secretsReminder = i18n.T(
	"daemon.secretsReminder", "The recovery key or code is still stored on this node. Run “holdfast service secrets” and write it down.",
)
