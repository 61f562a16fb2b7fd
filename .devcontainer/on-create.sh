#!/usr/bin/env bash
# Writes the course and its extension. The editor waits for this script, so it does only what the tour needs.
set -euo pipefail
cd "$(dirname "$0")/.."
bash .devcontainer/remove-foreign-builds.sh

write_course() {
    dotnet build src/Fundamentals.Cli -c Release &&
        dotnet run --project src/Fundamentals.Cli -c Release --no-build -- init
}

# Both steps download packages, and if this script fails, Codespaces opens a recovery container without .NET.
if ! write_course && ! write_course; then
    echo "Could not set up the course. Press F1 and run Rebuild Container to try again." >&2
    exit 1
fi
# devcontainer.json needs a path that doesn't depend on the repository's name.
cp my-course/.fundamentals/editor/course.vsix ~/course.vsix

# For update-content.sh. Git may refuse a folder that is mounted from the host, but only a prebuild needs the answer.
mkdir -p ~/.cache
git rev-parse HEAD >~/.cache/fundamentals-course.commit 2>/dev/null || true
