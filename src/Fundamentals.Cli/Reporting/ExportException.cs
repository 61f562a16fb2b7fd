namespace Fundamentals.Cli.Reporting;

/// <summary>A file can't be used as an export. The message is to be read after the file's name.</summary>
internal sealed class ExportException(string message) : Exception(message)
{
    public static ExportException NotAnExport() =>
        new("isn't an export. Ask for the file from “Export all work” or “Course: Export My Work”.");

    public static ExportException Damaged(string reason) => new($"is damaged: {reason}. Ask for a new export.");
}
