using System.Diagnostics;
using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Microsoft.CodeAnalysis.Text;

namespace Fundamentals.Notebooks.Session;

/// <summary>
/// Tells which line of a cell a stack frame stands at, from the symbols that the cell was compiled with: a browser's .NET
/// reads none by itself.
/// </summary>
/// <remarks>
/// Symbols cost a tenth of a small cell's time, but without them an exception that a cell prints has no line numbers.
/// </remarks>
internal static class CellSymbols
{
    private static readonly ConditionalWeakTable<Assembly, CompiledCell> Cells = [];

    /// <summary>Keeps the symbols of a cell.</summary>
    /// <param name="cell">What the cell was compiled to.</param>
    /// <param name="symbols">Its portable PDB.</param>
    /// <param name="quote">Quotes the code at a place in its compiled text.</param>
    public static void Add(Assembly cell, byte[] symbols, Func<LinePosition, CellLine> quote)
    {
        var image = ImmutableCollectionsMarshal.AsImmutableArray(symbols);
        Cells.Add(cell, new(MetadataReaderProvider.FromPortablePdbImage(image), quote));
    }

    /// <summary>Finds the place of a frame, or null where it is in no cell, or in code of a cell that belongs to no line.</summary>
    public static CellFrame? Find(StackFrame frame) =>
        frame.GetMethod() is { } method ? Find(method, frame.GetILOffset()) : null;

    /// <summary>Quotes a method's line at an IL offset, or else its first. Returns null if it's in no cell.</summary>
    public static CellLine? Quote(MethodBase method, int? offset)
    {
        if (!Cells.TryGetValue(method.Module.Assembly, out var cell))
            return null;
        var stateMachine = offset is null ? method.GetCustomAttribute<AsyncStateMachineAttribute>() : null;
        var body = stateMachine?.StateMachineType.GetMethod("MoveNext", BindingFlags.Instance | BindingFlags.NonPublic);
        return Find(body ?? method, offset) is { } frame ? cell.Quote(new(frame.Line - 1, frame.Column - 1)) : null;
    }

    private static CellFrame? Find(MethodBase method, int? offset)
    {
        if (!Cells.TryGetValue(method.Module.Assembly, out var cell))
            return null;
        var reader = cell.Symbols.GetMetadataReader();
        var code = reader.GetMethodDebugInformation(MetadataTokens.MethodDefinitionHandle(method.MetadataToken));
        SequencePoint? found = null;
        foreach (var point in code.GetSequencePoints())
        {
            var isPast = offset is null ? found is not null : point.Offset > offset;
            if (isPast)
                break;
            if (!point.IsHidden)
                found = point;
        }

        if (found is not { } place)
            return null;
        var path = reader.GetString(reader.GetDocument(place.Document).Name);
        return new CellFrame(method, path, place.StartLine, place.StartColumn);
    }

    private sealed record CompiledCell(MetadataReaderProvider Symbols, Func<LinePosition, CellLine> Quote);
}

/// <summary>A place in a cell that was running when something was thrown.</summary>
/// <param name="Method">The function.</param>
/// <param name="Path">The cell's name, or the full path of an imported file.</param>
/// <param name="Line">The one-based line.</param>
/// <param name="Column">The one-based column in the compiled text.</param>
internal sealed record CellFrame(MethodBase Method, string Path, int Line, int Column);
