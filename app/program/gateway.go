package program

import (
	"context"
	"crypto/rand"
	"errors"
	"io/fs"
	"os"
	"slices"
	"time"

	"holdfast/app/gateway"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/exchange/inventory"
	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/itsm/monitoring/alert"
	monitoringservice "holdfast/backend/itsm/monitoring/service"
	"holdfast/backend/scheduler"
)

// ImportInventories imports the inventories that agents have sent. It returns an error or nil for each; all fail with fault.Unavailable
// if no site is open.
func (p *Program) ImportInventories(ctx context.Context, all ...*inventory.Inventory) []error {
	s := p.currentSite()
	if s == nil {
		notYet := fault.New(
			fault.Unavailable, "program.TakeInventories",
			i18n.T("program.inventoryNoSite", "This device has no site open yet. Send the inventory again later."),
		)
		return slices.Repeat([]error{notYet}, len(all))
	}
	return s.imports.ImportInventories(ctx, all...)
}

// GatewaySecret returns the secret from which the gateway's addresses are derived. It is created on first use, and again if its file is
// lost.
func (p *Program) GatewaySecret() ([]byte, error) {
	const op = "program.GatewaySecret"
	path := p.folder.Path("device", "gateway-secret")
	fresh := []byte(rand.Text())
	secret, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) || err == nil && len(secret) < len(fresh) {
		return fresh, diskfile.Replace(path, fresh, 0o600)
	}
	return secret, fault.Wrap(
		err, fault.Unavailable, op,
		i18n.T("program.deviceFolderUnreadable", "The folder “device” in the data folder cannot be read. Check its permissions."),
	)
}

// AuthenticateAlertSource checks an alert source's token and returns the function that records its alerts. It fails with fault.Forbidden
// for an unknown source or wrong token, and with fault.Unavailable if this is no running node.
func (p *Program) AuthenticateAlertSource(source, token string) (gateway.RecordAlerts, error) {
	s := p.currentSite()
	if s == nil || s.cluster.Node() == nil {
		return nil, fault.New(
			fault.Unavailable, "program.AlertsOf",
			i18n.T("program.alertsNeedNode", "This device is not a sync node, or is still starting. Send alerts to a node."),
		)
	}
	state, err := monitoringservice.AuthorizeAlertSource(s.jobEnv, source, token)
	if err == nil {
		err = accessservice.UseToken(s.jobEnv.Desk, state)
	}
	if err != nil {
		return nil, err
	}
	return func(ctx context.Context, signals []alert.Signal) error {
		return monitoringservice.RecordSignals(ctx, s.jobEnv, state, state.Space.Site(), signals)
	}, nil
}

// WatchInventories sets the folder from which inventory files are imported. With nil, none are.
func (p *Program) WatchInventories(folder *gateway.Folder) { p.inventories.Store(folder) }

func (s *activeSite) inventoryFolderJob() scheduler.Job {
	p := s.program
	return scheduler.Job{
		Name: "inventory-folder", Label: i18n.T("jobs.inventoryFolder", "Importing from the inventory folder"),
		On: scheduler.OnEveryDevice, Pause: 3 * time.Second, Applies: func() bool { return p.inventories.Load() != nil },
		Run: func(ctx context.Context, _ *scheduler.Env) error {
			if folder := p.inventories.Load(); folder != nil {
				return folder.Scan(ctx, s.imports.ImportInventories)
			}
			return nil
		},
	}
}
