package program

import (
	"holdfast/app/node/health"
	"holdfast/app/node/healthmonitor"
	"holdfast/app/node/readiness"
)

// createHealthMonitor builds the monitor of the cluster's nodes, and that of outage readiness.
func (s *activeSite) createHealthMonitor() {
	p := s.program
	s.health = healthmonitor.New(healthmonitor.Config{
		Cluster: s.cluster, Env: s.jobEnv, Services: s.services, Folder: p.config.Data,
		GatewayStatus: p.gatewayStatus.Load, BackupSchedule: s.backups.Health, Scheduler: s.scheduler,
	})
	s.readiness = readiness.New(s.cluster, s.services, p.config.Role == Node)
}

// Health returns the monitor of the cluster's health, or nil while no site is open.
func (p *Program) Health() *healthmonitor.Monitor {
	if s := p.currentSite(); s != nil {
		return s.health
	}
	return nil
}

// WatchGatewayCertificate adds the status of the gateway's certificate to this node's health.
func (p *Program) WatchGatewayCertificate(status health.GatewayStatus) {
	p.gatewayStatus.Store(&status)
}
