// Package finishedtest checks over all kinds and fields that finished work stays as it is, that corrections follow through, that previews
// come true, and that impossible values are refused.
package finishedtest
