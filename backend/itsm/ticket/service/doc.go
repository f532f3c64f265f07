// Package service holds the rules, jobs and operations of incidents and service requests that need the desk or the store.
package service
