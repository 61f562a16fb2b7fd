#!/usr/bin/env bash
# Usage: snapshot.sh COMMIT
# Writes COMMIT.zip next to this script: that release's notebooks (without images) and reference assemblies.
# If COMMIT.moves exists, the types in the assemblies are moved to the namespaces that it lists.
# The snapshot is committed so that the tests also work in shallow clones and source archives. Needs jq and zip.
set -euo pipefail
commit=${1:?Usage: snapshot.sh COMMIT}
here=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir "$work/release"
git -C "$here/../../.." archive "$commit" | tar -x -C "$work/release"
cd "$work/release"

mkdir api
for library in Fundamentals Fundamentals.{Charts,Integrations,Exercises,Labs,Notebooks}; do
    [ -d "src/$library" ] || continue # Release 953787d has no labs.
    dotnet build "src/$library" -c Release -p:RunAnalyzers=false -p:BuildRoot="$PWD/artifacts/"
    cp "artifacts/obj/$library/Release/ref/$library.dll" api/
done
if [ -f "$here/$commit.moves" ]; then
    cp "$here/move-types.cs.txt" "$work/move-types.cs"
    (cd "$work" && dotnet run move-types.cs "$here/$commit.moves" release/api)
fi
for notebook in notebooks/*.ipynb notebooks/*/*.ipynb; do
    jq -c 'del(.cells[].outputs[]?.data["image/png", "text/html"]?)' "$notebook" >stripped
    mv stripped "$notebook"
done
rm -f "$here/$commit.zip"
zip -q -r -9 -X "$here/$commit.zip" api notebooks
