using Fundamentals.Cli.Commands;
using Fundamentals.Cli.Running;
using Fundamentals.Notebooks.Session;

Cultures.Prepare();
ConsoleEncoding.UseUtf8OnWindows();
var exitCode = await CommandLine.InvokeAsync(CommandLine.Create(), args);

// A cell may have left threads behind that would keep the process alive.
Environment.Exit(exitCode);
