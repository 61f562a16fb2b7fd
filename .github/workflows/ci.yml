name: CI

on:
  push:
    branches: [main, master]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  DOTNET_NOLOGO: "1"
  DOTNET_CLI_TELEMETRY_OPTOUT: "1"
  # The compiler exits before profile-guided optimization pays off, so a build takes a sixth less without it.
  DOTNET_TieredPGO: "0"
  # Warnings are errors.
  FUNDAMENTALS_STRICT: "true"

jobs:
  # With Jupyter, a browser and the labs' servers. Nothing may skip here.
  linux:
    strategy:
      fail-fast: false
      matrix:
        parts: [quick, notebooks saved-work, libraries labs shop, book, browser, editor]
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: 11.0.x
        # In every workflow, the SDK gets its own folder. Otherwise global.json would pick the runner's oldest one.
        env:
          DOTNET_INSTALL_DIR: ${{ runner.temp }}/dotnet
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v3
        if: matrix.parts == 'quick' || matrix.parts == 'editor'
      - run: .ci/run ${{ matrix.parts }}

  # Fails if the tests of Core and Fundamentals cover less than 90% of their lines.
  coverage:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: 11.0.x
        env:
          DOTNET_INSTALL_DIR: ${{ runner.temp }}/dotnet
      - run: >-
          dotnet test -c Release --project tests/Fundamentals.Tests --results-directory coverage
          --coverlet --coverlet-single-hit --coverlet-include "[Fundamentals*]*" --coverlet-output-format cobertura
          --coverlet-threshold 90 --coverlet-threshold-type line --coverlet-threshold-stat total
      - run: grep -ohm1 'line-rate="[0-9.]*"' coverage/*.xml | tee -a "$GITHUB_STEP_SUMMARY"
        if: always()
