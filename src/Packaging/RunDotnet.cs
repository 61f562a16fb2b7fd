using System;
using Microsoft.Build.Framework;
using Microsoft.Build.Utilities;

/// <summary>
/// Runs a <c>dotnet</c> command without a shell. MSBuild's Exec writes a script to the temporary folder, and on Unix it
/// fails if that folder's path has an apostrophe.
/// </summary>
public sealed class RunDotnet : ToolTask
{
    [Required]
    public string Arguments { get; set; }

    [Required]
    public string WorkingDirectory { get; set; }

    protected override string ToolName => System.IO.Path.GetFileName(GenerateFullPathToTool());

    protected override string GenerateFullPathToTool() => Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet";

    protected override string GenerateCommandLineCommands() => Arguments;

    protected override string GetWorkingDirectory() => WorkingDirectory;
}
