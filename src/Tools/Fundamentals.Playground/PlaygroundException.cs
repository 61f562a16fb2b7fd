namespace Fundamentals.Playground;

/// <summary>An action, setting or link was refused, and nothing has changed. The message is for the player.</summary>
internal sealed class PlaygroundException(string message) : Exception(message);
