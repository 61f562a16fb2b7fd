using System.IO.Hashing;
using System.Text;

namespace Fundamentals.Playground.Sessions;

/// <summary>
/// The playground's URL fragments: <c>mission=ID</c>, <c>preset=ID</c>, and a recording as
/// <c>run=VERSION_SETUP_MISSION_END_TIME.ACTION_…_CHECKSUM</c>.
/// </summary>
internal static class ShareLink
{
    public const int MaxLength = 10_000;

    // Raise this if a change to a preset or a protocol would make existing links replay differently.
    private const int Version = 1;
    private const string FreePlay = "free";

    public static string Write(Recording run)
    {
        var actions = string.Concat(run.Actions.Select(timed => $"_{timed.AtMs}.{timed.Action}"));
        var body = $"{Version}_{run.Setup}_{run.Mission?.Id ?? FreePlay}_{run.EndMs}{actions}";
        return $"run={body}_{ChecksumOf(body)}";
    }

    /// <summary>Parses a fragment. Whether its actions are possible shows only when they are replayed.</summary>
    /// <exception cref="PlaygroundException">The link is too long, damaged or from a newer edition.</exception>
    public static Recording Read(string fragment)
    {
        if (fragment.Length > MaxLength)
            throw TooLarge();
        return fragment.Split('=', 2) switch
        {
            [""] => Recording.Of(Mission.All[0]),
            ["mission", var id] => Recording.Of(Mission.Named(id)),
            ["preset", var id] => Recording.Of(Setup.Of(Preset.Named(id))),
            ["run", var data] => ReadRun(data),
            _ => throw Damaged(),
        };
    }

    public static PlaygroundException Damaged() =>
        new("This link is damaged or incomplete. Copy the whole link, or ask the sender for a new one.");

    public static string ChecksumOf(string body) => $"{Crc32.HashToUInt32(Encoding.UTF8.GetBytes(body)):x8}";

    private static PlaygroundException TooLarge() =>
        new($"This link is too large to open. A run can have at most {Recording.MaxActions} actions.");

    private static Recording ReadRun(string data)
    {
        var parts = data.Split('_');
        if (int.TryParse(parts[0], provider: null, out var version) && version > Version)
            throw new PlaygroundException("This link comes from a newer edition. Update the book and open it again.");
        if (parts is not [_, var setup, var mission, var end, .. var actions, var checksum]
            || version != Version
            || checksum != ChecksumOf(string.Join('_', parts[..^1])))
        {
            throw Damaged();
        }

        if (actions.Length > Recording.MaxActions)
            throw TooLarge();
        try
        {
            return Validated(new Recording(
                Setup.Parse(setup),
                mission == FreePlay ? null : Mission.Named(mission),
                [.. actions.Select(ReadAction)],
                ReadTime(end)));
        }
        catch (PlaygroundException)
        {
            throw Damaged();
        }
    }

    private static Recording Validated(Recording run)
    {
        int[] times = [.. run.Actions.Select(timed => timed.AtMs), run.EndMs];
        var fitsMission = run.Mission is null || run.Setup == Setup.Of(run.Mission.Preset);
        return fitsMission && times.SequenceEqual(times.Order()) ? run : throw Damaged();
    }

    private static TimedAction ReadAction(string text) => text.Split('.', 2) is [var time, var action]
        ? new TimedAction(ReadTime(time), PlayerAction.Parse(action))
        : throw Damaged();

    private static int ReadTime(string text) =>
        Setup.ParseNumber(text, "A time", 0, Recording.MaxMs) is var time && time % Session.TickMs == 0
            ? time
            : throw Damaged();
}
