// Package service runs the scans of discovery ranges and stores their progress and findings.
// It also computes the area's views and documents.
package service

import (
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/discovery"
)

// Module returns what the discovery area adds to the desk.
func Module() desk.Module {
	rules := desk.KindRules{Permission: func(*record.Mutation) string { return discovery.Permission }}
	return desk.Module{Kinds: discovery.Kinds(), Rules: map[string]desk.KindRules{discovery.KindScan: rules, discovery.KindFinding: rules}}
}
