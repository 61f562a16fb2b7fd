using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace Fundamentals.Notebooks.Rewriting.Libraries;

/// <summary>Finds the instructions in one library method that need probes, and inserts them.</summary>
internal sealed class MethodRewriter(MethodDefinition method, CallPlanner planner, ProbeReferences references)
{
    private const string HashMethod = nameof(GetHashCode);

    private readonly Dictionary<Instruction, List<Instruction>> _before = [];
    private readonly Dictionary<Instruction, List<Instruction>> _after = [];

    /// <summary>Inserts the probes, and returns whether there were any.</summary>
    public bool AddProbes()
    {
        if (method is { IsConstructor: true, HasThis: true } && planner.IsWatched(method.DeclaringType))
            Add(_before, method.Body.Instructions[0], code => code.BeginConstruction());
        if (Generators.Advances(method) && planner.HasStaticSources)
            Add(_before, method.Body.Instructions[0], code => code.Report("generator.Seed"));
        foreach (var consumer in SeedExpressions.ConsumersIn(method.Body))
            WatchSeed(SeedExpressions.StartOf(consumer, method.Body), [consumer]);
        if (SeedExpressions.ReturnsOf(method) is { Count: > 0 } returns)
            WatchSeed(method.Body.Instructions[0], returns);
        foreach (var instruction in method.Body.Instructions)
            Visit(instruction);
        if (_before.Count + _after.Count == 0)
            return false;

        // The new code can put a target out of a short branch's reach.
        method.Body.SimplifyMacros();
        var instructions = method.Body.Instructions;
        for (var index = instructions.Count - 1; index >= 0; index--)
            Insert(instructions, index);
        return true;
    }

    // Branches, handlers and line numbers point at the instruction object, so it becomes the first of the new code.
    private void Insert(Mono.Collections.Generic.Collection<Instruction> instructions, int index)
    {
        var original = instructions[index];
        var added = _after.GetValueOrDefault(original, []);
        if (_before.TryGetValue(original, out var before))
        {
            var moved = Instruction.Create(OpCodes.Nop);
            (moved.OpCode, moved.Operand) = (original.OpCode, original.Operand);
            (original.OpCode, original.Operand) = (OpCodes.Nop, null);
            added = [.. before, moved, .. added];
        }

        foreach (var instruction in added)
            instructions.Insert(++index, instruction);
    }

    private void Visit(Instruction instruction)
    {
        switch (instruction.Operand)
        {
            case MethodReference callee when planner.For(callee, instruction.OpCode) is { } plan:
                if (instruction.OpCode.Code is Code.Ldftn or Code.Ldvirtftn)
                    ProbeDelegate(instruction);
                else if (instruction.OpCode == OpCodes.Ldtoken && !callee.HasThis && plan.Labels.Result is { } label)
                    Add(_before, instruction, code => code.Report(label)); // Builds an expression tree.
                else if (instruction.OpCode.FlowControl == FlowControl.Call && !ServesEquality(callee))
                    ProbeCall(instruction, callee, plan);
                break;
            case CallSite:
                Add(_before, StartOf(instruction), code => code.Report("extern.a function pointer"));
                break;
            case string name when planner.HasDynamicCalls && planner.IsInstanceMember(name) && BindsMembers():
                Add(_before, method.Body.Instructions[0], code => code.Report($"unbound.{name}"));
                break;
        }
    }

    private void ProbeDelegate(Instruction address)
    {
        if (address.Next is { OpCode.Code: Code.Newobj, Operand: MethodReference constructor } creation)
            Add(_after, creation, code => code.PassThrough("Delegate.CreateDelegate", constructor.DeclaringType));
    }

    private void ProbeCall(Instruction call, MethodReference callee, CallPlan plan)
    {
        var labels = plan.Labels;
        if (!plan.NeedsValues)
        {
            Add(_before, StartOf(call), code => code.Report(labels.Result!));
            return;
        }

        // The call of a base constructor or a struct's constructor leaves nothing on the stack to report.
        var keepsReceiver = labels.Result is not null && callee.Name == ".ctor" && call.OpCode == OpCodes.Call;
        if (labels.Receiver is not null || labels.Argument is not null || keepsReceiver)
            Add(_before, StartOf(call), code => ProbeInputs(code, call, plan, keepsReceiver));
        if (labels.Result is null)
            return;
        if (call.Previous?.OpCode == OpCodes.Tail)
            call.Previous.OpCode = OpCodes.Nop;
        Add(_after, call, code => ProbeResult(code, labels.Result, callee, keepsReceiver));
    }

    private static void ProbeInputs(ProbeCode code, Instruction call, CallPlan plan, bool keepsReceiver)
    {
        var callee = (MethodReference)call.Operand;
        var arguments = code.SaveArguments(callee);
        if (plan.Labels.Receiver is { } receiver)
            ProbeReceiver(code, receiver, call, arguments);
        if (keepsReceiver)
            code.Add(OpCodes.Dup);
        foreach (var argument in plan.Arguments.Select(position => arguments[position]))
        {
            if (IlTypes.IsText(argument.VariableType) || IlTypes.AsTypeArgument(argument.VariableType) is not null)
                code.ReportArgument(plan.Labels.Argument!, argument);
        }

        foreach (var argument in arguments)
            code.Add(OpCodes.Ldloc, argument);
    }

    private static void ProbeReceiver(ProbeCode code, string label, Instruction call, List<VariableDefinition> arguments)
    {
        var callee = (MethodReference)call.Operand;
        if (!callee.HasThis)
        {
            code.Add(OpCodes.Ldloc, arguments[0]);
            code.PassThrough(label, arguments[0].VariableType);
            code.Add(OpCodes.Pop);
        }
        else if (call.Previous is { OpCode.Code: Code.Constrained, Operand: TypeReference constraint })
        {
            if (IlTypes.AsTypeArgument(constraint) is { } target)
                code.ReportAt(label, target);
        }
        else if (IlTypes.AsTypeArgument(callee.DeclaringType) is { } type)
        {
            if (type.IsValueType)
                code.ReportAt(label, type);
            else
                code.PassThrough(label, type);
        }
    }

    private static void ProbeResult(ProbeCode code, string label, MethodReference callee, bool keepsReceiver)
    {
        var result = callee.Name == ".ctor" ? callee.DeclaringType : IlTypes.Substitute(callee.ReturnType, callee);
        if (result.MetadataType == MetadataType.Void || IlTypes.AsTypeArgument(result) is not { } type)
            code.Report(label);
        else if (keepsReceiver && type.IsValueType)
            code.ReportAt(label, type);
        else
            code.PassThrough(label, type);
        if (keepsReceiver)
            code.Add(OpCodes.Pop);
    }

    private void WatchSeed(Instruction start, List<Instruction> consumers)
    {
        VariableDefinition? mark = null;
        Add(_before, StartOf(start), code => mark = code.Mark());
        foreach (var consumer in consumers)
            Add(_before, StartOf(consumer), code => code.EndMark(mark!));
    }

    // A prefix such as `constrained.` must stay next to its instruction.
    private static Instruction StartOf(Instruction instruction) =>
        instruction.Previous is { OpCode.OpCodeType: OpCodeType.Prefix } prefix ? StartOf(prefix) : instruction;

    // A hash code that implements GetHashCode is judged where that is called, unless a hash table calls it.
    private bool ServesEquality(MethodReference callee) =>
        (callee.Name == HashMethod || callee.DeclaringType.Name == nameof(HashCode))
        && (ImplementsHash(method) || (method.IsPrivate && method.DeclaringType.Methods.Any(other =>
            ImplementsHash(other) && Calls(other, helper => helper.Name == method.Name))));

    private static bool ImplementsHash(MethodDefinition candidate) =>
        candidate.IsVirtual && candidate.Name.EndsWith(HashMethod, StringComparison.Ordinal);

    private bool BindsMembers() =>
        Calls(method, callee => callee is { DeclaringType.Name: "Binder", Name: "InvokeMember" or "GetMember" });

    private static bool Calls(MethodDefinition caller, Func<MethodReference, bool> matches) =>
        caller.HasBody && caller.Body.Instructions.Select(call => call.Operand).OfType<MethodReference>().Any(matches);

    private void Add(Dictionary<Instruction, List<Instruction>> side, Instruction at, Action<ProbeCode> write)
    {
        var code = new ProbeCode(method, references);
        write(code);
        side[at] = [.. side.GetValueOrDefault(at, []), .. code.Instructions];
    }
}
