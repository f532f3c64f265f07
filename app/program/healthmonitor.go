package program

import (
	"context"
	"sync"
	"time"

	"holdfast/app/node/health"
	"holdfast/app/node/healthmonitor"
)

// startHealthMonitor starts watching the health of the cluster's nodes, until the site is closed.
func (s *activeSite) startHealthMonitor() {
	p := s.program
	s.health = healthmonitor.New(healthmonitor.Config{
		Cluster: s.cluster, Env: s.jobEnv, Services: s.services, Folder: p.config.Data,
		GatewayExpiry: p.gatewayExpiry.Load, BackupSchedule: s.backups.Health,
	})
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { s.health.Run(ctx, p.config.tick(health.Interval)) })
	s.onClose(func() error {
		cancel()
		running.Wait()
		return nil
	})
}

// Health returns the monitor of the cluster's health, or nil while no site is open.
func (p *Program) Health() *healthmonitor.Monitor {
	if s := p.currentSite(); s != nil {
		return s.health
	}
	return nil
}

// WatchGatewayCertificate adds the expiry of the gateway's certificate to this node's health.
func (p *Program) WatchGatewayCertificate(expiry time.Time) { p.gatewayExpiry.Store(&expiry) }
