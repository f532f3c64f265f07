// Package offlinetest has the generated test that offline work keeps its meaning, for every kind of record that has a workflow.
package offlinetest
