// Package budgettests gives every renderer and reader small inputs that would cost too much, each under a hard limit on memory.
package budgettests
