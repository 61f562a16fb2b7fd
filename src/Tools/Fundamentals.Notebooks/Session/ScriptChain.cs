using System.Collections.Immutable;
using System.Reflection;
using System.Text;
using Fundamentals.Notebooks.Rewriting;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Emit;
using Microsoft.CodeAnalysis.Text;

namespace Fundamentals.Notebooks.Session;

/// <summary>
/// Compiles parts of cells one after the other, each as a Roslyn script submission on top of those before it.
/// </summary>
/// <remarks>
/// The framework's references are given to the first submission alone and inherited by the rest; given to each, a cell
/// costs ten times as much. What a cell assigned before it failed is kept: its submission stays in the chain.
/// </remarks>
internal sealed class ScriptChain(SessionReferences references, SourceReferenceResolver sources, SessionLoadContext loadContext)
{
    /// <summary>How the name of every class starts that a part of a cell becomes. Serializers want it to be a name of C#.</summary>
    public const string ClassPrefix = "Submission_";

    /// <summary>The ID of the warning for a valid cell that had to be compiled without its probes or checks.</summary>
    public const string RewritingWarning = "CELL001";

    private const string LostProbes = "This cell runs, but a log can't show its lines.";
    private const string LostChecks =
        "This cell runs, but a log can't show its lines, and stopping an endless loop or recursion may need a restart.";

    // The name under which every cell's assembly starts.
    private const string AssemblyPrefix = "Cells-";

    // Each link of a chain of extension properties takes a step.
    internal const int MaxSteps = 32;

    // Versions of references, which the learner did not choose; and what is normal in a cell that is being written: a
    // variable not used yet, an async function without await.
    internal static readonly HashSet<string> Unimportant = new(StringComparer.Ordinal) { "CS1701", "CS1702", "CS1705", "CS0168", "CS0219", "CS0169", "CS0649", "CS0414", "CS1998", "CS8321", "CS9113" };

    private static readonly Lock Binding = new();

    // Slot 0 is for a host object, which these scripts do not have; each submission then takes the next one.
    private object?[] _submissions = new object?[64];
    private Dialect _dialect = new();
    private CSharpCompilation? _last;
    private int _compiled;

    /// <summary>Gets the names of the members with <see cref="DiscardedResults"/>, if the libraries are fixed.</summary>
    public string[]? DisplayedMembers { get; init; }

    /// <summary>Tells whether an assembly is what a cell was compiled to.</summary>
    public static bool IsCell(Assembly? assembly) => assembly?.FullName?.StartsWith(AssemblyPrefix, StringComparison.Ordinal) == true;

    /// <summary>Gets the options that a submission is compiled with.</summary>
    /// <remarks>
    /// Unoptimized: in optimized code an index outside of an array is thrown from a place that belongs to no line. A
    /// tight loop in a cell runs some five times slower for it; what a cell calls in libraries does not.
    /// </remarks>
    public CSharpCompilationOptions Options(string? scriptClassName) => new(
        OutputKind.DynamicallyLinkedLibrary,
        scriptClassName: scriptClassName,
        optimizationLevel: OptimizationLevel.Debug,
        // What a cell holds is too little to be worth handing around between threads.
        concurrentBuild: false,
        allowUnsafe: true,
        nullableContextOptions: NullableContextOptions.Annotations,
        sourceReferenceResolver: sources,
        metadataReferenceResolver: references);

    /// <summary>Gives what the cells so far declared, as far as scripts do not know it. It is not changed any more.</summary>
    public Dialect Dialect => Volatile.Read(ref _dialect);

    /// <summary>Compiles a part, or the two or more it takes in a script, and gives each before the next one is compiled.</summary>
    /// <exception cref="CellCompilationException">It does not compile; the chain is as before.</exception>
    public IEnumerable<CompiledPart> Compile(CellPart part, CancellationToken cancellationToken = default)
    {
        var dialect = new Dialect(_dialect);
        foreach (var (code, edits) in dialect.Rewrite(part.Code, name => CheckIsFree(name, part, _last)))
        {
            var compiled = Replace(part with { Code = code }, new Origin(part, [edits]), dialect, cancellationToken);
            // What does not compile declares nothing.
            Volatile.Write(ref _dialect, new Dialect(dialect));
            yield return compiled;
        }
    }

    /// <summary>Captures what has been declared so far.</summary>
    public Savepoint Save() => new(_last, [.. _submissions], _dialect);

    /// <summary>Forgets everything that was declared after a savepoint. Variables keep their current values.</summary>
    public void Restore(Savepoint savepoint)
    {
        _last = savepoint.Last;
        _dialect = savepoint.Dialect;
        Array.Clear(_submissions);
        savepoint.Submissions.CopyTo(_submissions, 0);
    }

    /// <summary>Binds a first submission's references, one compilation at a time.</summary>
    /// <remarks>
    /// Two that bind at once get separate symbols for the same assemblies. After an <c>#r</c>, Roslyn may then switch a
    /// chain to the other one's, except in its <c>using static</c> directives, and calls through those don't compile.
    /// </remarks>
    public static CSharpCompilation Bound(CSharpCompilation first)
    {
        lock (Binding)
            _ = first.Assembly;
        return first;
    }

    // A namespace of a cell is a class, and hides what it does not hold.
    internal static void CheckIsFree(NameSyntax name, CellPart part, Compilation? last)
    {
        var root = name.GetFirstToken();
        if (last?.GlobalNamespace.GetNamespaceMembers().Any(space => space.Name == root.ValueText) != true)
            return;
        var place = root.GetLocation().GetLineSpan().StartLinePosition;
        throw new CellCompilationException([new CellDiagnostic(
            "CS0101", $"A namespace {root.Text} in this session would hide the library namespace. Use a different root, such as My.{name}.",
            part.Path, place.Line, place.Character, root.Text.Length, name.SyntaxTree.GetText().Lines[place.Line].ToString())]);
    }

    internal static void CheckReferences(SyntaxTree tree, CellPart part, SessionReferences references)
    {
        foreach (var directive in tree.GetCompilationUnitRoot().GetReferenceDirectives())
        {
            if (references.Objection(directive.File.ValueText, part.Path) is { } reason)
                throw new CellDirectiveException(part.Path, directive.GetLocation().GetLineSpan().StartLinePosition.Line + 1, reason);
        }
    }

    // Code that doesn't compile replaces nothing, so the old methods have to come back.
    private CompiledPart Replace(CellPart part, Origin origin, Dialect dialect, CancellationToken cancellationToken)
    {
        var before = _last;
        try
        {
            var root = Parse(part.Code, part.Path).GetCompilationUnitRoot(cancellationToken);
            if (ReplacedMethods.Hide(root, _last) is [_, ..] hiding && new CellPart(part.Path, hiding) is var hider)
                Compile(hider, new Origin(hider, []), dialect, cancellationToken);
            return Compile(part, origin, dialect, cancellationToken);
        }
        catch
        {
            _last = before;
            throw;
        }
    }

    private CompiledPart Compile(CellPart part, Origin origin, Dialect dialect, CancellationToken cancellationToken)
    {
        var plain = Parse(part.Code, part.Path);
        CheckReferences(plain, part, references);
        var number = _compiled + 1;
        var model = new Lazy<SemanticModel>(() => Compilation(number, plain, References(part)).GetSemanticModel(plain));
        if (part.DisplaysDiscarded
            && DiscardedResults.Display(plain.GetCompilationUnitRoot(cancellationToken), model, DisplayedMembers) is { } shown)
            return Compile(part with { Code = shown.Apply(part.Code), DisplaysDiscarded = false }, origin.Then(shown), dialect, cancellationToken);
        using var image = new MemoryStream();
        using var symbols = new MemoryStream();
        var source = new CellSource(origin);
        var (compilation, emitted, checks, loss) =
            Emit(number, plain, model, source, References(part), image, symbols, cancellationToken);
        var errors = emitted.Diagnostics.Where(d => d.Severity == DiagnosticSeverity.Error).ToList();
        if (errors.Count > 0 && origin.Steps.Count < MaxSteps && (dialect.UseExtensions(errors) ?? RefLocals.Enclose(part.Code, errors, Meaning)) is { } better)
            return Compile(part with { Code = better.Apply(part.Code) }, origin.Then(better), dialect, cancellationToken);
        if (errors.Count > 0)
            throw new CellCompilationException(errors.Select(origin.Trace));

        references.Analyzers.Discover(compilation);
        var warnings = emitted.Diagnostics.Concat(references.Analyzers.Run(compilation, cancellationToken))
            .Where(d => d.Severity == DiagnosticSeverity.Warning && !Unimportant.Contains(d.Id))
            .Where(warning => !LineProbes.IsAboutProbe(warning))
            .Select(origin.Then(checks).Trace).ToList();
        if (loss is not null)
            warnings.Add(new CellDiagnostic(RewritingWarning, loss, part.Path, Line: 0, Column: 0, Width: 1, Text: ""));
        SemanticModel Meaning(string code)
        {
            var tree = Parse(code, part.Path);
            return Compilation(number, tree, References(part)).GetSemanticModel(tree);
        }

        _compiled = number;
        _last = compilation;
        if (_submissions.Length < number + 2)
            Array.Resize(ref _submissions, _submissions.Length * 2);
        // Comments or using directives alone: nothing to run, but the names hold from here on.
        if (!emitted.Success)
            return new CompiledPart(static () => Task.FromResult<object?>(null), static _ => false, part, warnings);
        image.Position = symbols.Position = 0;
        var assembly = loadContext.LoadCell(image, symbols);
        var text = compilation.SyntaxTrees[^1].GetText(CancellationToken.None);
        CellSymbols.Add(assembly, symbols.ToArray(), source.QuoterFor(text, checks));
        var entry = compilation.GetEntryPoint(CancellationToken.None)!;
        var run = assembly.GetType(entry.ContainingType.MetadataName, throwOnError: true)!
            .GetMethod(entry.MetadataName)!
            .CreateDelegate<Func<object?[], Task<object?>>>();

        return new CompiledPart(() => run(_submissions), value => IsShown(value, compilation), part, warnings);
    }

    /// <summary>Gives the variables of the cells so far, by name; of those declared again, the newest.</summary>
    public IReadOnlyList<Variable> Variables()
    {
        var found = new SortedDictionary<string, Variable>(StringComparer.Ordinal);
        var compilation = _last;
        for (; compilation?.ScriptClass is { } script; compilation = compilation.ScriptCompilationInfo?.PreviousScriptCompilation)
        {
            var state = _submissions.FirstOrDefault(submission => submission?.GetType().Assembly.GetName().Name == compilation.AssemblyName);
            foreach (var field in script.GetMembers().OfType<IFieldSymbol>().Where(field => !field.IsImplicitlyDeclared && !field.IsConst && state is not null))
            {
                var value = state!.GetType().GetField(field.Name, BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static)?.GetValue(state);
                found.TryAdd(field.Name, new Variable(field.Name, field.Type.ToDisplayString(SymbolDisplayFormat.MinimallyQualifiedFormat), Brief(value)));
            }
        }

        return [.. found.Values];
    }

    private static string Brief(object? value)
    {
        var text = value as string ?? Display.ValueFormatter.Format(value).Text ?? "";
        var line = text.ReplaceLineEndings(" ");
        return line.Length > 80 ? line[..80] + "…" : line;
    }

    // If the rewritten cell doesn't compile, this leaves out the probes, then the checks that need types, and then all
    // checks. The last attempt also shows where the code itself is wrong.
    private (CSharpCompilation Compilation, EmitResult Result, TextEdits Checks, string? Loss) Emit(
        int number, SyntaxTree plain, Lazy<SemanticModel> meaning, CellSource source,
        IReadOnlyList<MetadataReference> references, MemoryStream image, MemoryStream symbols,
        CancellationToken cancellationToken)
    {
        ImmutableArray<InstrumentationKind> probing = CellChecks.NeedsProbing(plain) ? [InstrumentationKind.StackOverflowProbing] : [];
        string? loss = null;
        if (!plain.GetDiagnostics(cancellationToken).Any(d => d.Severity == DiagnosticSeverity.Error))
        {
            var allProbes = new LineProbes(plain.GetRoot(cancellationToken), source);
            (Lazy<SemanticModel>?, LineProbes?)[] attempts = [(meaning, allProbes), (meaning, null), (null, null)];
            foreach (var (types, probes) in attempts)
            {
                var checks = CellChecks.Of(plain, types, probes);
                if (checks.IsEmpty)
                    continue;
                var compilation = Compilation(number, Parse(checks.Apply(plain.ToString()), plain.FilePath), references);
                var emitted = Emit(compilation);
                if (emitted.Success)
                    return (compilation, emitted, checks, loss);
                if (meaning.IsValueCreated ? HasErrors(meaning.Value.Compilation) : HasErrors(Compilation(number, plain, references)))
                    break;
                loss = probes is null ? LostChecks : LostProbes;
            }
        }

        var unchanged = Compilation(number, plain, references);
        return (unchanged, Emit(unchanged), new TextEdits(), loss);

        EmitResult Emit(CSharpCompilation compilation)
        {
            image.SetLength(0);
            symbols.SetLength(0);
            var options = new EmitOptions(debugInformationFormat: DebugInformationFormat.PortablePdb, instrumentationKinds: probing);
            return compilation.Emit(image, symbols, options: options, cancellationToken: cancellationToken);
        }

        bool HasErrors(Compilation compilation) =>
            compilation.GetDiagnostics(cancellationToken).Any(d => d.Severity == DiagnosticSeverity.Error);
    }

    /// <summary>Gives what a part refers to beyond the parts before it.</summary>
    public IReadOnlyList<MetadataReference> References(CellPart part) =>
        [.. _last is null ? references.Framework : [], .. part.References];

    // Created with the part before it, a compilation compiles that part once more, only to see that it has no errors.
    private CSharpCompilation Compilation(int number, SyntaxTree tree, IReadOnlyList<MetadataReference> references)
    {
        var alone = CSharpCompilation.CreateScriptCompilation(AssemblyPrefix + number, tree, references, Options(ClassPrefix + number));
        return _last is null ? Bound(alone) : alone.WithScriptCompilationInfo(alone.ScriptCompilationInfo!.WithPreviousScriptCompilation(_last));
    }

    internal static SyntaxTree Parse(string code, string path) =>
        CSharpSyntaxTree.ParseText(SourceText.From(code, Encoding.UTF8), CellSyntax.Script, path);

    // The value of a script is what it returns, or its last expression without a semicolon, unless that is void. A void one
    // gives null, so that only for null its type must be found, which costs a tenth of a small cell.
    private static bool IsShown(object? value, CSharpCompilation compilation)
    {
        if (value is not null)
            return true;
        var tree = compilation.SyntaxTrees.Last();
        var last = (tree.GetCompilationUnitRoot().Members.LastOrDefault() as GlobalStatementSyntax)?.Statement;
        return ((last as BlockSyntax)?.Statements.LastOrDefault() ?? last) switch
        {
            ReturnStatementSyntax { Expression: not null } => true,
            ExpressionStatementSyntax { SemicolonToken.IsMissing: true } statement =>
                compilation.GetSemanticModel(tree).GetTypeInfo(statement.Expression).Type is not { SpecialType: SpecialType.System_Void },
            _ => false,
        };
    }

    /// <summary>The state of a chain between two parts.</summary>
    internal sealed record Savepoint(CSharpCompilation? Last, object?[] Submissions, Dialect Dialect);
}

/// <summary>A variable of a session.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Type">Its type as C# writes it.</param>
/// <param name="Value">The beginning of its value.</param>
internal sealed record Variable(string Name, string Type, string Value);

/// <summary>A part that is ready to run.</summary>
/// <param name="RunAsync">Runs it; call it once.</param>
/// <param name="IsShown">Tells whether what it gave is a value to show, rather than nothing.</param>
/// <param name="Part">What was compiled: the part as a script has to put it.</param>
/// <param name="Warnings">What the compiler warns of.</param>
internal sealed record CompiledPart(Func<Task<object?>> RunAsync, Func<object?, bool> IsShown, CellPart Part, IReadOnlyList<CellDiagnostic> Warnings);

/// <summary>A part does not compile.</summary>
internal sealed class CellCompilationException(IEnumerable<CellDiagnostic> errors) : Exception("The cell does not compile.")
{
    /// <summary>Gets the errors, in the order of the text.</summary>
    public IReadOnlyList<CellDiagnostic> Errors { get; } = [.. errors.OrderBy(error => (error.Line, error.Column))];
}
