using System.Runtime.InteropServices.JavaScript;
using System.Runtime.Versioning;
using System.Text.Json;

namespace Fundamentals.Playground.Page;

/// <summary>Answers the page's commands, which are listed in the front end's contract.ts.</summary>
internal sealed partial class PlaygroundHost
{
    private static readonly PlaygroundHost Shared = new();

    private (World? World, int Lines) _sentLog;

    public Session Session { get => field ??= new Session(Recording.Of(Mission.All[0])); private set; }

    /// <summary>Describes the presets, missions and first frame, so a page can draw before .NET loads.</summary>
    /// <param name="pages">The chapters that the book has, by file name without an extension.</param>
    public static string CatalogJson(IReadOnlyList<string> pages)
    {
        var presets = Preset.All.Select(preset =>
            new PresetView(preset.Id, preset.Family, preset.Title, preset.Resembles, preset.Differs));
        var missions = Mission.All.Select(mission => new MissionView(
            mission.Id,
            mission.Title,
            mission.Brief,
            mission.Hint,
            mission.Lesson,
            mission.Chapter,
            [.. mission.Goals.Select(goal => goal.Text)],
            [.. mission.Steps.Select(step => step.Text)]));
        var catalog = new Catalog([.. presets], [.. missions], pages, new PlaygroundHost().NextFrame(null));
        return JsonSerializer.Serialize(catalog, ContractJson.Default.Catalog);
    }

    /// <summary>The worker's entry point.</summary>
    [JSExport]
    [SupportedOSPlatform("browser")]
    public static string HandleAsJson(string command, string argument) =>
        JsonSerializer.Serialize(Shared.Handle(command, argument), ContractJson.Default.Reply);

    /// <summary>Executes a command. If it's refused, the reply says why and the session stays as it was.</summary>
    public Reply Handle(string command, string argument)
    {
        try
        {
            return command switch
            {
                "export" => Export(),
                "inspect" => Inspect(argument),
                _ => new Reply(NextFrame(pauseReason: Execute(command, argument))),
            };
        }
        catch (PlaygroundException refusal)
        {
            return new Reply(NextFrame(pauseReason: null), refusal.Message);
        }
    }

    private static Session Open(Recording recording)
    {
        try
        {
            return new Session(recording);
        }
        catch (PlaygroundException)
        {
            throw ShareLink.Damaged();
        }
    }

    private static int ParseTime(string text) => Setup.ParseNumber(text, "The time", 0, int.MaxValue);

    private Reply Export() =>
        new(Link: ShareLink.Write(Session.Recording), Code: Session.World.Code.ToCell(Session.World.NowMs));

    private Reply Inspect(string id) =>
        new() { Fields = MessageFields.Of(Session.World.Traffic.Shown(id).Message.Body) };

    private string? Execute(string command, string argument)
    {
        switch (command)
        {
            case "advance":
                return Session.Advance(ParseTime(argument));
            case "open":
                Session = Open(ShareLink.Read(argument));
                return Session.IsOwn ? null : "this is the moment at which the run was shared. Rewind to watch it.";
            case "configure":
                Session = new Session(Recording.Of(Setup.Parse(argument)));
                break;
            case "restart":
                Session = new Session(Session.Recording with { Actions = [], EndMs = 0 });
                break;
            case "act":
                Session.Act(PlayerAction.Parse(argument));
                break;
            case "step":
                return Session.Step();
            case "seek":
                Session.Seek(ParseTime(argument));
                break;
            case "undo":
                Session.Undo();
                break;
            default:
                throw new PlaygroundException("The book has been updated since this page was opened. Reload the page.");
        }

        return null;
    }

    private Frame NextFrame(string? pauseReason)
    {
        var frame = Frames.Of(Session, _sentLog.World == Session.World ? _sentLog.Lines : 0, pauseReason);
        _sentLog = (Session.World, Session.World.Log.Lines.Count);
        return frame;
    }
}
