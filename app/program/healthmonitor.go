package program

import (
	"time"

	"holdfast/app/node/healthmonitor"
)

// createHealthMonitor builds the monitor of the cluster's nodes.
func (s *activeSite) createHealthMonitor() {
	p := s.program
	s.health = healthmonitor.New(healthmonitor.Config{
		Cluster: s.cluster, Env: s.jobEnv, Services: s.services, Folder: p.config.Data,
		GatewayExpiry: p.gatewayExpiry.Load, BackupSchedule: s.backups.Health, Scheduler: s.scheduler,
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
