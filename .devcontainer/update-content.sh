#!/usr/bin/env bash
# Runs as part of on-create.sh, and again whenever a prebuild picks up new commits.
set -euo pipefail
cd "$(dirname "$0")/.."
bash .devcontainer/install-kernel.sh
dotnet run --project src/Fundamentals.Cli -c Release --no-build -- init
# devcontainer.json needs a path that doesn't depend on the repository's name.
cp my-course/.fundamentals/editor/course.vsix ~/course.vsix
