# Builds and tests the packages, and keeps them as an artifact of the run. It doesn't publish them anywhere.
name: Release

on:
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

env:
  DOTNET_NOLOGO: "1"
  DOTNET_CLI_TELEMETRY_OPTOUT: "1"
  # Warnings are errors.
  FUNDAMENTALS_STRICT: "true"

jobs:
  packages:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: 11.0.x
        env:
          DOTNET_INSTALL_DIR: ${{ runner.temp }}/dotnet
      - name: Check that the tag matches the version
        if: github.ref_type == 'tag'
        run: test "$GITHUB_REF_NAME" = "v$(dotnet msbuild src/Fundamentals -getProperty:Version)"
      - run: dotnet pack -c Release
      - name: Try the tool outside the checkout
        working-directory: ${{ runner.temp }}
        run: |
          dotnet tool install Fundamentals.Cli --source "$GITHUB_WORKSPACE/artifacts/packages" --tool-path tools
          tools/fundamentals init my-course
          tools/fundamentals run my-course/00-start-here.ipynb
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: artifacts/packages/*.nupkg
          if-no-files-found: error
