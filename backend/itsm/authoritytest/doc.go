// Package authoritytest generates attempts to change protected facts, and hands them straight to the leader.
package authoritytest
