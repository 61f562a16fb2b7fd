using Fundamentals.Notebooks.Rewriting;
using Fundamentals.Notebooks.Session;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Text;

namespace Fundamentals.Notebooks.Language.Editing;

/// <summary>One link in a chain of script compilations that are never emitted or run.</summary>
/// <remarks>Unlike in a <see cref="ScriptChain"/>, code with errors still declares what it can.</remarks>
internal sealed class Submission
{
    private readonly SessionReferences _references;
    private readonly Submission? _previous;
    private readonly int _number;
    private SemanticModel? _model;

    // The latest submission on top of this one.
    private Submission? _next;
    private OuterScope? _scopeOfNext;

    private Submission(
        SessionReferences references, Submission? previous, CSharpCompilation compilation,
        Origin origin, Dialect dialect)
    {
        (_references, _previous, Compilation, Origin, Dialect) = (references, previous, compilation, origin, dialect);
        _number = previous is null ? 0 : previous._number + 1;
    }

    public CSharpCompilation Compilation { get; }

    /// <summary>Gets the code as it was written, and how it was rewritten for the compiler.</summary>
    public Origin Origin { get; }

    public SyntaxTree Tree => Compilation.SyntaxTrees[^1];

    public SemanticModel Model => _model ??= Compilation.GetSemanticModel(Tree);

    /// <summary>Gets a value indicating whether <see cref="CompileEarlierBodies"/> has been called.</summary>
    public bool HasCompiledEarlierBodies { get; private set; }

    private Dialect Dialect { get; }

    /// <summary>Starts a chain with the imports that every cell has.</summary>
    public static Submission Start(SessionReferences references, CSharpCompilationOptions options)
    {
        var part = new CellPart("preamble", CellSteps.Preamble);
        var compilation = ScriptChain.Bound(Create(0, ScriptChain.Parse(part.Code, part.Path), references.Framework, options));
        return new Submission(references, previous: null, compilation, new Origin(part, []), new Dialect());
    }

    /// <summary>Adds a part of a cell. That takes two submissions if it declares a namespace.</summary>
    /// <exception cref="CellDirectiveException">It references a library that isn't available.</exception>
    /// <exception cref="CellCompilationException">It declares a namespace that would hide a library's.</exception>
    public IReadOnlyList<Submission> Add(CellPart part)
    {
        var dialect = new Dialect(Dialect);
        var added = new List<Submission>();
        var pieces = dialect.Rewrite(part.Code, name => ScriptChain.CheckIsFree(name, part, Compilation));
        foreach (var (code, edits) in pieces)
        {
            var next = (added.LastOrDefault() ?? this).Append(code, new Origin(part, [edits]), new Dialect(dialect));
            added.Add(next);
        }

        return added;
    }

    /// <summary>Finds the errors and warnings that a run would report.</summary>
    public IEnumerable<(CellDiagnostic Diagnostic, bool IsError)> Diagnose()
    {
        var diagnostics = Compilation.GetDiagnostics();
        var errors = diagnostics.Where(IsError).ToList();
        if (errors.Count > 0 && Origin.Steps.Count < ScriptChain.MaxSteps && Repair(errors) is { } edits)
            return Rewrite(edits).Diagnose();
        return diagnostics.Concat(_references.Analyzers.Run(Compilation))
            .Where(found => IsError(found) || IsWarning(found))
            .Select(found => (Origin.Trace(found), IsError(found)));
    }

    /// <summary>Resolves the imports now. Otherwise the first query would do that for the whole chain.</summary>
    public void ResolveImports() => Model.GetSpeculativeTypeInfo(
        Tree.Length, SyntaxFactory.IdentifierName(nameof(Task)), SpeculativeBindingOption.BindAsTypeOrNamespace);

    /// <summary>Compiles the method bodies of the earlier submissions, as Roslyn does before any diagnostics.</summary>
    /// <remarks>It needs their anonymous types. Calling this link by link avoids one long pause for them all.</remarks>
    public void CompileEarlierBodies()
    {
        _ = Model.GetMethodBodyDiagnostics(new TextSpan(0, 0));
        HasCompiledEarlierBodies = true;
    }

    /// <summary>Finds the names that come from outside this submission.</summary>
    public OuterScope FindOuterScope()
    {
        var previous = _previous!;
        var part = Origin.Part with { Code = Tree.GetCompilationUnitRoot().Usings.ToFullString() + "\n" };
        if (previous._scopeOfNext?.Usings != part.Code)
            previous._scopeOfNext = new OuterScope(previous.Append(part.Code, new Origin(part, []), Dialect));
        return previous._scopeOfNext;
    }

    /// <summary>Finds the submission that has a tree, among this one and those before it.</summary>
    public Submission? Find(SyntaxTree tree) => Tree == tree ? this : _previous?.Find(tree);

    /// <summary>Maps a position in the written code to the compiled code, or to null if it was replaced.</summary>
    public int? ToCompiled(int position) =>
        Origin.Steps.Aggregate((int?)position, (place, edits) => place is null ? null : edits.Forward(place.Value));

    /// <summary>Maps a position in the compiled code to the written code.</summary>
    public int ToWritten(int position) =>
        Origin.Steps.Reverse().Aggregate(position, (place, edits) => edits.Back(place));

    private static bool IsError(Diagnostic diagnostic) => diagnostic.Severity == DiagnosticSeverity.Error;

    private static bool IsWarning(Diagnostic diagnostic) =>
        diagnostic.Severity == DiagnosticSeverity.Warning && !ScriptChain.Unimportant.Contains(diagnostic.Id);

    private static CSharpCompilation Create(
        int number, SyntaxTree tree, IEnumerable<MetadataReference> references, CSharpCompilationOptions options) =>
        CSharpCompilation.CreateScriptCompilation(
            $"Draft-{number}", tree, references, options.WithScriptClassName(ScriptChain.ClassPrefix + number));

    // Extension properties and ref locals are errors in a script, which the session fixes by rewriting the code.
    private TextEdits? Repair(List<Diagnostic> errors) => Dialect.UseExtensions(errors)
        ?? RefLocals.Enclose(Tree.ToString(), errors, code => _previous!.Append(code, Origin, Dialect).Model);

    private Submission Rewrite(TextEdits edits) =>
        _previous!.Append(edits.Apply(Tree.ToString()), Origin.Then(edits), Dialect);

    private Submission Append(string code, Origin origin, Dialect dialect)
    {
        if (_next?.Origin.Part == origin.Part && _next.Origin.Steps.Count == origin.Steps.Count
            && _next.Tree.ToString() == code)
            return _next;
        var tree = ScriptChain.Parse(code, origin.Part.Path);
        ScriptChain.CheckReferences(tree, origin.Part, _references);
        // Replacing the tree keeps the resolved references, which are most of the cost of a new compilation.
        var compilation = _next?.Compilation.ReplaceSyntaxTree(_next.Tree, tree) ?? CreateNext(tree);
        _references.Analyzers.Discover(compilation);
        return _next = new Submission(_references, this, compilation, origin, dialect);
    }

    // In two steps, because CreateScriptCompilation would compile the previous submission and reject its errors.
    private CSharpCompilation CreateNext(SyntaxTree tree)
    {
        var alone = Create(_number + 1, tree, [], Compilation.Options);
        return alone.WithScriptCompilationInfo(alone.ScriptCompilationInfo!.WithPreviousScriptCompilation(Compilation));
    }
}
