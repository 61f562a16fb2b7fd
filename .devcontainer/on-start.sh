#!/usr/bin/env bash
# Runs on every start, because the reader may have built on Windows in between. A failed step doesn't stop the next.
set -uo pipefail
cd "$(dirname "$0")/.." || exit
bash .devcontainer/remove-foreign-builds.sh
# The extension's button for the book and install-kernel.sh both run this build.
[ -d artifacts/bin/Fundamentals.Cli ] || dotnet build src/Fundamentals.Cli -c Release
bash .devcontainer/install-optional.sh
