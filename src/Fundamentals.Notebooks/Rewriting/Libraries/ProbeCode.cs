using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Fundamentals.Notebooks.Rewriting.Libraries;

/// <summary>Builds the IL of probe calls for one method. Each piece leaves the evaluation stack as it found it.</summary>
internal sealed class ProbeCode(MethodDefinition method, ProbeReferences references)
{
    private readonly string _caller = IlTypes.Describe(method);

    public List<Instruction> Instructions { get; } = [];

    /// <summary>Reports a use without a value.</summary>
    public void Report(string label)
    {
        Add(OpCodes.Ldc_I4_0);
        PassThrough(label, method.Module.TypeSystem.Int32);
        Add(OpCodes.Pop);
    }

    /// <summary>Passes the value on top of the stack through <c>Used</c>.</summary>
    public void PassThrough(string label, TypeReference type) => Call(references.Used(type), label);

    /// <summary>Reports the value that the address on top of the stack points to.</summary>
    public void ReportAt(string label, TypeReference type)
    {
        Instructions.AddRange([Instruction.Create(OpCodes.Dup), Instruction.Create(OpCodes.Ldobj, type)]);
        PassThrough(label, type);
        Add(OpCodes.Pop);
    }

    /// <summary>Reports an argument that was saved in a local.</summary>
    public void ReportArgument(string label, VariableDefinition argument)
    {
        Add(OpCodes.Ldloc, argument);
        Call(references.Argument(argument.VariableType), label);
        Add(OpCodes.Pop);
    }

    public void BeginConstruction() => Instructions.Add(Instruction.Create(OpCodes.Call, references.Constructing()));

    /// <summary>Saves a mark, and returns its local.</summary>
    public VariableDefinition Mark()
    {
        var mark = NewLocal(method.Module.TypeSystem.Int32);
        Instructions.Add(Instruction.Create(OpCodes.Call, references.Mark()));
        Add(OpCodes.Stloc, mark);
        return mark;
    }

    /// <summary>Passes the integer on top of the stack through <c>Derived</c>, which ends a mark.</summary>
    public void EndMark(VariableDefinition mark)
    {
        Add(OpCodes.Ldloc, mark);
        Instructions.Add(Instruction.Create(OpCodes.Call, references.Derived()));
    }

    /// <summary>Moves a call's arguments from the stack to locals, which the caller must load again.</summary>
    public List<VariableDefinition> SaveArguments(MethodReference call)
    {
        var locals = call.Parameters.Select(parameter => NewLocal(IlTypes.Substitute(parameter.ParameterType, call)))
            .ToList();
        foreach (var local in Enumerable.Reverse(locals))
            Add(OpCodes.Stloc, local);
        return locals;
    }

    public void Add(OpCode code) => Instructions.Add(Instruction.Create(code));

    public void Add(OpCode code, VariableDefinition local) => Instructions.Add(Instruction.Create(code, local));

    private VariableDefinition NewLocal(TypeReference type)
    {
        var local = new VariableDefinition(type);
        method.Body.Variables.Add(local);
        return local;
    }

    private void Call(MethodReference probe, string label)
    {
        var constructs = method is { IsConstructor: true, HasThis: true, DeclaringType.IsValueType: false };
        Instructions.AddRange(
        [
            Instruction.Create(OpCodes.Ldstr, label),
            Instruction.Create(OpCodes.Ldstr, _caller),
            Instruction.Create(constructs ? OpCodes.Ldarg_0 : OpCodes.Ldnull),
            Instruction.Create(references.IsTracked(label) ? OpCodes.Ldc_I4_1 : OpCodes.Ldc_I4_0),
            Instruction.Create(OpCodes.Call, probe),
        ]);
    }
}
