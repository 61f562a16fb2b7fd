using System.CommandLine;
using Fundamentals.Cli.Kernelspecs;
using Fundamentals.Cli.Running;
using Fundamentals.Notebooks.Kernelspecs;

namespace Fundamentals.Cli.Commands;

/// <summary>The options that say which kernel is meant.</summary>
internal sealed class KernelOptions
{
    private readonly Option<string> _name = new("--name")
    {
        Description = "The kernel's name. The course notebooks use the default.",
        HelpName = "NAME",
        DefaultValueFactory = _ => KernelSpec.DefaultName,
    };

    private readonly Option<string?> _prefix = new("--prefix")
    {
        Description = "Use DIR/share/jupyter/kernels, where DIR is an environment such as a Python venv.",
        HelpName = "DIR",
    };

    private readonly Option<bool> _user = new("--user")
    {
        Description = "Use the current user's kernel folder, which VS Code and Jupyter search automatically. This is the default.",
    };

    public void AddTo(Command command)
    {
        command.Add(_name);
        command.Add(_prefix);
        command.Add(_user);
        command.Validators.Add(result =>
        {
            if (result.GetValue(_user) && result.GetValue(_prefix) is not null)
                result.AddError("--user and --prefix cannot be used together.");
        });
    }

    public (string Folder, string Name) Read(ParseResult arguments)
    {
        var prefix = arguments.GetValue(_prefix) is { } typed ? OutputPath.Check("--prefix", typed, Environment.CurrentDirectory) : null;
        return (JupyterFolders.Kernels(prefix), KernelName.Check(arguments.GetValue(_name)!));
    }

    /// <summary>Says how to call another verb on the same kernel.</summary>
    public string CommandFor(string verb, ParseResult arguments)
    {
        var options = string.Empty;
        if (arguments.GetValue(_prefix) is { } folder)
            options += $" --prefix {CommandLine.Quote(folder)}";
        if (arguments.GetValue(_name) is { } other && other != KernelSpec.DefaultName)
            options += $" --name {other}";
        return $"{CommandLine.Prefix} {verb}{options}";
    }
}
