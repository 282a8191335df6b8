#!/usr/bin/env bash
# Prints the commit that identifies a build, with the suffix -dirty if there are uncommitted changes.
git describe --always --abbrev=40 --exclude='*' --dirty 2>/dev/null || echo unknown
