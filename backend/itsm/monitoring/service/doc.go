// Package service takes in alerts, correlates them into incidents and runs checks.
package service
