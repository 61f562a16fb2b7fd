using System.Reflection;
using System.Runtime.CompilerServices;
using Fundamentals.Integrations;
using Fundamentals.Notebooks.Rewriting;
using Fundamentals.Notebooks.Session;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace Chapters.Tests.Determinism;

/// <summary>Rewrites real packages, and has the JIT compile every method that got a probe.</summary>
public sealed class RewrittenLibraryTests
{
    private const BindingFlags Declared = BindingFlags.Instance | BindingFlags.Static
        | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    public static TheoryData<string> Folders =>
    [
        Path.Combine(Book.Root, "artifacts", "bin", "Fundamentals.Labs"),
        Path.Combine(Book.Root, "artifacts", "bin", "Fundamentals.Kernel"),
        Path.GetDirectoryName(typeof(Microsoft.AspNetCore.Http.HttpContext).Assembly.Location)!,
    ];

    [Theory]
    [Trait("Runs", "InFull")]
    [MemberData(nameof(Folders))]
    public void AddProbes_RealPackages_StillCompile(string folder)
    {
        var (probes, files) = (CourseProbes(), Directory.GetFiles(folder, "*.dll"));
        var context = SessionLoadContext.WithProbes();
        Array.ForEach(files, file => context.AddFile(file));
        context.Libraries!.Start(probes);

        var probed = files.Select(Path.GetFileNameWithoutExtension).Where(probes.IsLibrary!)
            .SelectMany(name => TypesOf(context.LoadFromAssemblyName(new(name!))))
            .SelectMany(type => type.GetMembers(Declared).OfType<MethodBase>())
            .Where(HasProbe).ToList();

        Assert.InRange(probed.Count, 500, int.MaxValue);
        Assert.Empty(probed.Select(CompileError).OfType<string>());
    }

    private static ProbeSet CourseProbes() => ProbeSet.DeclaredIn(CSharpCompilation.CreateScriptCompilation(
        "Setup",
        ScriptChain.Parse($"using CellProbes = {typeof(SimulationProbes).FullName};", "setup.csx"),
        [.. FrameworkReferences.All, MetadataReference.CreateFromFile(typeof(SimulationProbes).Assembly.Location)]), [])!;

    private static IEnumerable<Type> TypesOf(Assembly assembly)
    {
        try
        {
            return assembly.GetTypes();
        }
        catch (ReflectionTypeLoadException partial)
        {
            return partial.Types.OfType<Type>();
        }
    }

    // The rewriter puts its calls behind MethodSpec tokens, whose high byte is 0x2B.
    private static bool HasProbe(MethodBase method)
    {
        var il = OrNull(() => method.GetMethodBody()?.GetILAsByteArray()) ?? [];
        return Enumerable.Range(0, Math.Max(0, il.Length - 4)).Where(at => il[at] == 0x28 && il[at + 4] == 0x2B)
            .Select(at => OrNull(() => method.Module.ResolveMethod(
                BitConverter.ToInt32(il, at + 1),
                method.DeclaringType!.GetGenericArguments(),
                method.IsGenericMethod ? method.GetGenericArguments() : null)))
            .Any(callee => callee?.DeclaringType == typeof(LibraryProbes));
    }

    private static string? CompileError(MethodBase method)
    {
        try
        {
            var arguments = method.DeclaringType!.GetGenericArguments()
                .Concat(method.IsGenericMethod ? method.GetGenericArguments() : [])
                .Select(parameter => (parameter.BaseType == typeof(ValueType) ? typeof(int) : typeof(object)).TypeHandle);
            RuntimeHelpers.PrepareMethod(method.MethodHandle, [.. arguments]);
            return null;
        }
        catch (Exception error) when (error is FileNotFoundException or ArgumentException
            || (error is TypeLoadException or System.Security.VerificationException && HasConstraints(method)))
        {
            return null; // It needs an optional package, or other type arguments.
        }
        catch (SystemException error)
        {
            return $"{method.DeclaringType}.{method.Name}: {error.Message}";
        }
    }

    private static bool HasConstraints(MethodBase method) => method.DeclaringType!.GetGenericArguments()
        .Concat(method.IsGenericMethod ? method.GetGenericArguments() : [])
        .Any(parameter => parameter.GetGenericParameterConstraints().Length > 0);

    private static T? OrNull<T>(Func<T?> reflect)
        where T : class
    {
        try
        {
            return reflect();
        }
        catch (Exception error) when (error is ArgumentException or FileNotFoundException)
        {
            return null;
        }
    }
}
