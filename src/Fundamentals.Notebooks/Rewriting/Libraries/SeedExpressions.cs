using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Fundamentals.Notebooks.Rewriting.Libraries;

/// <summary>Finds the expressions in a method that compute a seed, as in <c>new Random(Environment.TickCount)</c>.</summary>
internal static class SeedExpressions
{
    /// <summary>Lists the instructions that take a seed from the top of the stack.</summary>
    public static IEnumerable<Instruction> ConsumersIn(MethodBody body)
    {
        var constructors = body.Instructions.Where(TakesSeed).ToList();
        var variables = constructors.Select(call => VariableOf(call.Previous, body)).OfType<object>().ToList();
        return variables.Count == 0 ? constructors : constructors.Concat(body.Instructions.Where(store =>
            store.OpCode.StackBehaviourPush == StackBehaviour.Push0 && variables.Contains(VariableOf(store, body)!)));
    }

    /// <summary>Finds an instruction that runs exactly once before the expression that a consumer ends.</summary>
    public static Instruction StartOf(Instruction consumer, MethodBody body)
    {
        var start = consumer;
        while (start.Previous is { } previous && !EndsStatement(previous))
            start = previous;

        // The arms of ?: and ?? end with a branch too. The branch that chooses between them is part of the expression.
        while (body.Instructions.FirstOrDefault(branch => branch.Offset < start.Offset && Targets(branch)
            .Any(target => target.Offset > start.Offset && target.Offset <= consumer.Offset)) is { } earlier)
            start = earlier;
        return start;
    }

    // A reference to another assembly's constructor has no parameter names.
    private static bool TakesSeed(Instruction call) => call is
    {
        OpCode.Code: Code.Call or Code.Newobj,
        Operand: MethodReference { Name: ".ctor", Parameters: [.., { ParameterType.MetadataType: MetadataType.Int32 } last] } callee,
    } && (callee.DeclaringType.FullName == "System.Random" || last.Name == "seed");

    private static object? VariableOf(Instruction access, MethodBody body) => access.OpCode.Code switch
    {
        >= Code.Ldloc_0 and <= Code.Ldloc_3 => body.Variables[access.OpCode.Code - Code.Ldloc_0],
        >= Code.Stloc_0 and <= Code.Stloc_3 => body.Variables[access.OpCode.Code - Code.Stloc_0],
        Code.Ldloc or Code.Ldloc_S or Code.Stloc or Code.Stloc_S => access.Operand,
        Code.Ldfld or Code.Ldsfld or Code.Stfld or Code.Stsfld => ((FieldReference)access.Operand).FullName,
        _ => null,
    };

    private static bool EndsStatement(Instruction instruction) => instruction.OpCode.OpCodeType != OpCodeType.Prefix
        && (instruction.OpCode.StackBehaviourPush == StackBehaviour.Push0
            || instruction is { OpCode.Code: Code.Call or Code.Callvirt, Operand: MethodReference callee }
                && callee.ReturnType.MetadataType == MetadataType.Void);

    private static Instruction[] Targets(Instruction branch) =>
        branch.Operand as Instruction[] ?? (branch.Operand is Instruction target ? [target] : []);
}
