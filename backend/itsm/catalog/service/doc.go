// Package service holds the rules and operations of the service catalogue that need the desk or the lists.
package service
