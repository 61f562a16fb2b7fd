#!/usr/bin/env bash
# Runs after on-create.sh, and again whenever a prebuild picks up new commits.
set -euo pipefail
cd "$(dirname "$0")/.."
bash .devcontainer/install-kernel.sh
dotnet run --project src/Fundamentals.Cli -c Release --no-build -- init
