package health

import _ "embed" // for AlertRules

// AlertRules is a Prometheus rule file with example alerts for the metrics of the nodes.
//
//go:embed alertrules.yml
var AlertRules string
