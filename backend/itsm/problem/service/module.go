// Package service holds the operations of problem management: creating problems from incidents, sending workarounds and resolving
// the incidents of a fixed problem.
// It also computes the area's views and documents.
package service

import (
	"holdfast/backend/desk"
	"holdfast/backend/itsm/problem"
)

// Module returns what the problem area adds to the desk.
func Module() desk.Module {
	return desk.Module{
		Kinds:     problem.Kinds(),
		Workflows: problem.Workflows(),
		Rules: map[string]desk.KindRules{problem.Problem: {
			Required: problem.MissingFields, Derived: problem.DerivedFields, Defaults: problem.TransitionDefaults,
			PreviewTransition: previewResolution, Cascade: cascadeStatus,
			Starts: map[string]string{problem.New: problem.Assess, problem.Assess: problem.Analysis},
		}},
	}
}
