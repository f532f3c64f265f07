package selftest

import (
	"context"
	"errors"
	"log/slog"
	"path/filepath"
	"time"

	"holdfast/app/api"
	"holdfast/app/program"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/store"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

// siteProbes run the real program on a site of their own.
func (c Config) siteProbes() []probe {
	return []probe{
		{"storage", i18n.T("selfTest.storage", "Creating, locking and reopening a site"), c.tryStorage},
		{"backup", i18n.T("selfTest.backup", "Backup and test restore"), c.tryBackup},
		{"join", i18n.T("selfTest.join", "Joining a site on this computer"), c.tryJoining},
		{"zone", i18n.T("selfTest.zone", "Time zone"), c.tryZone},
	}
}

func (c Config) withProgram(ctx context.Context, folder string, act func(*program.Program) error) error {
	p, err := program.Open(ctx, program.Config{
		Data: folder, Version: c.Version, Listen: "127.0.0.1:0", NoMDNS: true, Log: slog.New(slog.DiscardHandler),
	})
	if err != nil {
		return err
	}
	return errors.Join(act(p), p.Close())
}

func (c Config) withNewSite(ctx context.Context, folder string, act func(*program.Program) error) error {
	return c.withProgram(ctx, folder, func(p *program.Program) error {
		if _, err := p.CreateSite(ctx, site.SiteOptions{Name: "Self-test", Code: "TST", Person: "Ana"}); err != nil {
			return err
		}
		return act(p)
	})
}

func (c Config) tryStorage(ctx context.Context, folder string) error {
	err := c.withNewSite(ctx, folder, func(*program.Program) error {
		lock, err := store.Lock(filepath.Join(folder, "store"))
		if err == nil {
			defer lock.Close()
		}
		return expect(fault.Is(err, fault.InUse), "lock")
	})
	if err != nil {
		return err
	}
	return c.withProgram(ctx, folder, func(p *program.Program) error {
		devices, err := p.Parts().Cluster.Devices(ctx)
		return errors.Join(err, expect(len(devices) == 1, "reopen"))
	})
}

func (c Config) tryBackup(ctx context.Context, folder string) error {
	return c.withNewSite(ctx, filepath.Join(folder, "data"), func(p *program.Program) error {
		if _, err := p.Parts().Cluster.RecoveryKey(ctx, false); err != nil {
			return err
		}
		_, err := p.Parts().Cluster.Backup(ctx, filepath.Join(folder, "backup.age"))
		return err
	})
}

func (c Config) tryJoining(ctx context.Context, folder string) error {
	return c.withNewSite(ctx, filepath.Join(folder, "first"), func(first *program.Program) error {
		invite, err := first.Parts().Cluster.Invite(ctx, operations.InviteRequest{Role: identity.RoleDesktop, Hours: 1})
		if err != nil {
			return err
		}
		return c.withProgram(ctx, filepath.Join(folder, "second"), func(second *program.Program) error {
			_, err := second.Join(ctx, api.JoinOptions{Invite: invite.Text, Person: "Ben"})
			return err
		})
	})
}

// tryZone checks that the zone which a new site would get agrees with this computer's clock in summer and winter.
func (c Config) tryZone(ctx context.Context, folder string) error {
	return c.withProgram(ctx, folder, func(p *program.Program) error {
		agrees := func(at time.Time) bool {
			return at.Format(time.DateTime) == at.In(p.ComputerZone()).Format(time.DateTime)
		}
		return expect(agrees(time.Now()) && agrees(time.Now().AddDate(0, -6, 0)), "zone")
	})
}
