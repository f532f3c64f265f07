package config

import (
	"slices"

	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/workflow"
)

// ApproverPeers makes the roles that name Permission count as Role in a kind's workflow and default approval policy. A permission decides,
// and not a fixed key, because a site may already use any key for a role of its own.
type ApproverPeers struct{ Role, Permission string }

// peersOf returns the roles that count as one of the given roles when a record of a kind is approved.
func (l *Loader) peersOf(kind string, roles ...string) (found []string) {
	peers, has := l.schema.ApproverPeers[kind]
	if !has || l.config.Policy == nil || !slices.Contains(roles, peers.Role) {
		return nil
	}
	for role, entry := range l.config.Policy.Holders(peers.Permission) {
		if entry != policy.Everything && !slices.Contains(roles, role) {
			found = append(found, role)
		}
	}
	slices.Sort(found)
	return found
}

// withPeers returns a workflow whose transitions are also open to the peers of their roles.
func (l *Loader) withPeers(definition workflow.Definition) workflow.Definition {
	definition.Transitions = slices.Clone(definition.Transitions)
	for i, t := range definition.Transitions {
		definition.Transitions[i].Roles = append(slices.Clip(t.Roles), l.peersOf(definition.Kind, t.Roles...)...)
	}
	return definition
}

// addPeersToDefaultWorkflows applies withPeers to the built-in workflows that no file replaces.
func (l *Loader) addPeersToDefaultWorkflows() {
	for _, built := range l.schema.Workflows {
		if l.config.Workflows[built.Kind] != nil || len(l.peersOf(built.Kind, l.schema.ApproverPeers[built.Kind].Role)) == 0 {
			continue
		}
		if machine, err := workflow.New(l.withPeers(built)); err == nil { // further roles cannot make a valid workflow invalid
			l.config.Workflows[built.Kind] = machine
		}
	}
}
