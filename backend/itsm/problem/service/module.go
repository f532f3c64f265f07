// Package service holds the operations of problem management: creating problems from incidents, sending workarounds and resolving
// the incidents of a fixed problem.
package service

import (
	"holdfast/backend/desk"
	"holdfast/backend/itsm/problem"
)

// Module returns what the problem area adds to the desk.
func Module() desk.Module {
	return desk.Module{
		Kinds:     problem.Kinds(),
		Workflows: problem.Lifecycles(),
		Rules: map[string]desk.KindRules{problem.Problem: {
			Required: problem.Lacking, Derived: problem.Implied, Defaults: problem.Usual, PreviewStep: previewResolution, Cascade: cascadeStatus,
		}},
	}
}
