using Fundamentals.Notebooks.Session;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Text;

namespace Fundamentals.Notebooks.Language.Editing;

/// <summary>Language features for a cell, given the code of the cells above it. It never runs any of them.</summary>
/// <remarks>
/// <see cref="LanguageService"/> knows only the cells that have run, and needs Roslyn's Workspaces and Features, which
/// are too large for a browser. This class uses the compiler alone. It isn't thread-safe.
/// </remarks>
internal sealed class CellEditor(SessionReferences references, CSharpCompilationOptions options)
{
    private const string CellName = "Cell";
    private const int MaxDiagnostics = 100;

    private readonly CellsAbove _above = new(references, options);

    /// <summary>Creates an editor that finds libraries on disk. It shares nothing with a session, so both can work at once.</summary>
    /// <param name="folder">The notebook's folder.</param>
    public static CellEditor In(string folder)
    {
        var context = new SessionLoadContext();
        var references = new DirectiveResolver(folder, context);
        return new(references, new ScriptChain(references, new CellSourceResolver(folder), context).Options(scriptClassName: null));
    }

    /// <summary>Compiles one more of the cells above, so that a single thread can do other work in between.</summary>
    /// <param name="above">Their code.</param>
    /// <param name="forDiagnostics">Whether to compile method bodies too, which only diagnostics need.</param>
    /// <returns>Whether all of them are compiled.</returns>
    public bool Prepare(IReadOnlyList<string> above, bool forDiagnostics = false) =>
        _above.CompileNext(above) && (!forDiagnostics || _above.CompileNextBodies(above.Count));

    /// <summary>Finds the cell's errors and warnings, in order of position.</summary>
    public IReadOnlyList<EditorDiagnostic> Diagnose(IReadOnlyList<string> above, string code)
    {
        var found = new List<(CellDiagnostic Diagnostic, bool IsError)>();
        try
        {
            var last = _above.Compile(above);
            foreach (var part in Split(code, references))
            {
                var added = last.Add(part);
                if (part.Path == CellName)
                    found.AddRange(added.SelectMany(submission => submission.Diagnose()));
                last = added[^1];
            }
        }
        catch (CellCompilationException failure)
        {
            found.AddRange(failure.Errors.Select(error => (error, true)));
        }
        catch (CellDirectiveException failure)
        {
            var wholeLine = new CellDiagnostic("", failure.Message, failure.Path, failure.Line - 1, 0, code.Length, "");
            found.Add((wholeLine, true));
        }

        var lines = SourceText.From(code).Lines;
        return [.. found.Where(each => each.Diagnostic.Path == CellName)
            .Select(each => Locate(each.Diagnostic, each.IsError, lines))
            .Distinct().OrderBy(diagnostic => diagnostic.From).Take(MaxDiagnostics)];
    }

    /// <summary>Lists what can be typed at a position, or returns null in a comment, a literal or a new name.</summary>
    public Suggestions? Complete(IReadOnlyList<string> above, string code, int position, bool withHelp = false) =>
        CaretAt(above, code, position) is { } caret ? Completer.Complete(caret, withHelp) : null;

    /// <summary>Lists the using directives that would each make the unknown name at a position known.</summary>
    public IReadOnlyList<UsingFix> FindUsings(IReadOnlyList<string> above, string code, int position) =>
        CaretAt(above, code, position) is { } caret ? MissingUsings.Find(caret) : [];

    /// <summary>Describes the name that starts at or contains a position, or else the one that ends there.</summary>
    public HoverHelp? Hover(IReadOnlyList<string> above, string code, int position) =>
        CaretAt(above, code, position) is { } caret ? SymbolFinder.Hover(caret) : null;

    /// <summary>Finds where the name at a position is declared: in a cell, or else in a folder of library sources.</summary>
    public Definition? Define(IReadOnlyList<string> above, string code, int position, string? sources)
    {
        if (CaretAt(above, code, position) is not { } caret || SymbolFinder.NameAt(caret) is not var (_, symbol))
            return null;
        if (symbol.Locations is not [{ SourceTree: { } tree, SourceSpan.Start: var start }, ..])
            return Directory.Exists(sources) ? LibrarySources.Find(symbol, sources) : null;
        if (caret.Submission.Find(tree) is not { Origin.Part: { Path: CellName } part } owner)
            return null;
        var place = SourceText.From(part.Code).Lines.GetLinePosition(owner.ToWritten(start));
        return new Definition(_above.CountBefore(tree, above.Count), File: null, place.Line, place.Character);
    }

    /// <summary>Describes the innermost call around a position.</summary>
    public SignatureHelp? Signatures(IReadOnlyList<string> above, string code, int position)
    {
        if (CaretAt(above, code, position) is not { } caret
            || EnclosingCall.At(caret.Model, caret.Root, caret.Position) is not { } call
            || call.RankOverloads() is not [_, ..] overloads)
            return null;
        var described = overloads.Select(overload => SymbolText.Describe(overload, call.Next(overload)));
        return new SignatureHelp(caret.ToCell(call.Start), [.. described]);
    }

    /// <summary>Splits a cell into the parts that have code, including those of the files that it imports.</summary>
    internal static IEnumerable<CellPart> Split(string code, SessionReferences references) =>
        CellPart.Split(code, CellName, references.FullPath).Where(part => part is { Directive: null, Remark: null });

    private static EditorDiagnostic Locate(CellDiagnostic diagnostic, bool isError, TextLineCollection lines)
    {
        var line = lines[Math.Min(diagnostic.Line, lines.Count - 1)];
        var from = Math.Min(line.Start + diagnostic.Column, line.End);
        var to = Math.Min(from + diagnostic.Width, line.End);
        return new EditorDiagnostic(
            from, to, isError ? "error" : "warning", diagnostic.Id, CellErrors.MessageOf(diagnostic));
    }

    private Caret? CaretAt(IReadOnlyList<string> above, string code, int position)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(position);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(position, code.Length);
        var text = SourceText.From(code);
        var place = text.Lines.GetLinePosition(position);
        if (text.Lines[place.Line].ToString().TrimStart().StartsWith('#'))
            return null;
        try
        {
            var last = _above.Compile(above);
            foreach (var part in Split(code, references))
            {
                var added = last.Add(part);
                if (part.Path == CellName && part.Code.AsSpan().Count('\n') >= place.Line)
                    return Caret.In(added, text, place);
                last = added[^1];
            }

            // Splitting drops blank parts.
            var blank = new string('\n', place.Line) + new string(' ', place.Character);
            return Caret.In(last.Add(new CellPart(CellName, blank)), text, place);
        }
        catch (Exception failure) when (failure is CellDirectiveException or CellCompilationException)
        {
            return null;
        }
    }
}
