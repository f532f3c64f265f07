// Package lineagetest has the generated test that a record stays itself when it is merged, moved, converted, split or drafted.
package lineagetest
