# Builds the book, and publishes it from the default branch if GitHub Pages is enabled.
# It checks the notebooks' outputs itself, so it doesn't wait for the other tests.
name: Book

on:
  push:
    branches: [main, master]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: book-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  DOTNET_NOLOGO: "1"
  DOTNET_CLI_TELEMETRY_OPTOUT: "1"
  # The compiler exits before profile-guided optimization pays off, so a build takes a sixth less without it.
  DOTNET_TieredPGO: "0"
  # Warnings are errors.
  FUNDAMENTALS_STRICT: "true"

jobs:
  # No committed output is stale, and the pages are those of this commit.
  book:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read
      pages: read
    outputs:
      site-url: ${{ steps.pages.outputs.url }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: 11.0.x
        env:
          DOTNET_INSTALL_DIR: ${{ runner.temp }}/dotnet
      - run: dotnet run --project src/Fundamentals.Cli -c Release -- verify
      - run: dotnet publish src/Tools/Fundamentals.Browser -c Release
      - name: Check whether GitHub Pages is enabled
        id: pages
        if: github.event_name != 'pull_request' && github.ref_name == github.event.repository.default_branch
        run: .ci/pages
        env:
          GH_TOKEN: ${{ github.token }}
      # Link previews need the site's address for their picture.
      - run: >-
          dotnet run --project src/Fundamentals.Cli -c Release -- run --no-execute --output book --live artifacts/live
          ${SITE_URL:+--site-url "$SITE_URL"}
        env:
          SITE_URL: ${{ steps.pages.outputs.url }}
      - uses: actions/upload-pages-artifact@v5
        if: steps.pages.outputs.url != ''
        with:
          path: book

  publish:
    needs: book
    if: needs.book.outputs.site-url != ''
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
