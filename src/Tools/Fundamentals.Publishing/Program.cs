using Fundamentals.Cli.Commands;
using Fundamentals.Notebooks.Session;
using Fundamentals.Publishing;

Cultures.Prepare();
return await CommandLine.InvokeAsync(PublishCommand.Create(), args);
