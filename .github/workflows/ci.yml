name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
  schedule:
    - cron: "17 2 * * *"

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.ref != 'refs/heads/main' }}

env:
  DOTNET_NOLOGO: "1"
  DOTNET_CLI_TELEMETRY_OPTOUT: "1"
  # The compiler ends before it pays that .NET watches how its code is used: a build takes a sixth less.
  DOTNET_TieredPGO: "0"
  # Warnings are errors.
  FUNDAMENTALS_STRICT: "true"

jobs:
  # With Jupyter, a browser and the labs' servers. Nothing may skip here.
  linux:
    strategy:
      fail-fast: false
      matrix:
        parts: [quick, notebooks compatibility, libraries labs shop, book, browser, editor]
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-dotnet@v5
        with:
          dotnet-version: 10.0.x
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - uses: mamba-org/setup-micromamba@v3
        if: matrix.parts == 'editor'
      - run: .ci/run ${{ matrix.parts }}

  # The README's first command in a fresh clone, under the kind of name that a home folder can have.
  smoke:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          path: Zoë O'Brien
      - uses: actions/setup-dotnet@v5
        with:
          dotnet-version: 10.0.x
      - if: runner.os == 'Linux'
        run: sudo snap install code --classic
      - if: runner.os == 'macOS'
        run: brew install --cask visual-studio-code
      - if: runner.os == 'Windows'
        run: |
          choco install vscode --yes --no-progress
          Add-Content $env:GITHUB_PATH "$env:ProgramFiles\Microsoft VS Code\bin"
      - run: .ci/smoke
        shell: bash
        working-directory: Zoë O'Brien
        env:
          FUNDAMENTALS_STRICT: "false"

  # Every test with complete searches, one job for each part.
  nightly:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      matrix:
        part: [libraries, notebooks, book, browser, editor, labs, compatibility, packages, shop, dotnet11]
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-dotnet@v5
        with:
          dotnet-version: 10.0.x
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - uses: mamba-org/setup-micromamba@v3
        if: matrix.part == 'packages' || matrix.part == 'editor'
      - run: .ci/full ${{ matrix.part }}

  # Fails if a package has a known vulnerability. No other build asks, so an advisory never blocks a pull request.
  advisories:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-dotnet@v5
        with:
          dotnet-version: 10.0.x
      - run: |
          status=0
          for project in Fundamentals.sln src/Fundamentals.Browser src/Shop/Incidents; do
            dotnet restore "$project" --force --no-http-cache -p:NuGetAudit=true || status=1
          done
          exit $status

  # Fails if the tests of Core, Checkers and Protocols cover less than 90% of their lines.
  coverage:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-dotnet@v5
        with:
          dotnet-version: 10.0.x
      - run: >-
          dotnet test -c Release --project tests/Fundamentals.Tests --results-directory coverage
          --coverlet --coverlet-single-hit --coverlet-include "[Fundamentals*]*" --coverlet-output-format cobertura
          --coverlet-threshold 90 --coverlet-threshold-type line --coverlet-threshold-stat total
      - run: grep -ohm1 'line-rate="[0-9.]*"' coverage/*.xml | tee -a "$GITHUB_STEP_SUMMARY"
        if: always()

  # The same tests where Jupyter and the browser may be absent: those skip, and say so.
  others:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-dotnet@v5
        with:
          dotnet-version: 10.0.x
      - run: dotnet build -c Release
      - run: dotnet test -c Release --no-build
      - run: dotnet test -c Release --no-build --tier ci

  # No committed output is stale, and the pages are those of this commit.
  book:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-dotnet@v5
        with:
          dotnet-version: 10.0.x
      - run: dotnet run --project src/Fundamentals.Cli -c Release -- verify
      - run: dotnet publish src/Fundamentals.Browser -c Release
      # Finds the site's address, for the picture in link previews. It fails in a fork without Pages.
      - id: pages
        uses: actions/configure-pages@v5
        continue-on-error: true
      - run: >-
          dotnet run --project src/Fundamentals.Cli -c Release -- run --no-execute --output book --live artifacts/live
          ${SITE_URL:+--site-url "$SITE_URL"}
        env:
          SITE_URL: ${{ steps.pages.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: book

  publish:
    needs: [linux, book]
    if: github.ref == 'refs/heads/main' && github.event_name != 'pull_request'
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
