@dotnet run --project "%FUNDAMENTALS_PROJECT%" -c Release -- %*
