version: 2
updates:
  - package-ecosystem: nuget
    directory: /
    schedule:
      interval: monthly
    groups:
      nuget:
        update-types: [minor, patch]

  # The bundles are committed, so these pull requests fail until you rebuild them, as each folder's README describes.
  - package-ecosystem: npm
    directories:
      - /src/Tools/FrontEnd
      - /src/Tools/FrontEnd/plotly
      - /src/Tools/Fundamentals.Browser/Sqlite
    schedule:
      interval: monthly
    groups:
      npm:
        update-types: [minor, patch]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
