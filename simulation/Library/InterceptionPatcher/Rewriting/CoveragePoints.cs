// The bridge gets a constant with one line for each method and each catch block. Its columns are the line of the method, the size of the
// code, the class, the place, and for a catch block the type that it catches. The code reports the number of each line that it reaches.

using System.Text;
using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.InterceptionPatcher.Accesses;
using SimGraph.InterceptionPatcher.Editing;
using SimGraph.Simulation.Kernel.Interception;
using static Mono.Cecil.Cil.Instruction;

namespace SimGraph.InterceptionPatcher.Rewriting;

/// <summary>Lets the code under test report which of its methods and catch blocks a run reaches.</summary>
internal sealed class CoveragePoints(HookBridge bridge)
{
    private readonly StringBuilder _table = new();
    private int _lines;

    public void Insert(MethodDefinition[] methods)
    {
        Array.ForEach(Array.FindAll(methods, IsWritten), Insert);
        bridge.Class.Fields.Add(new(
            PatchedFiles.CodeTable, FieldAttributes.Static | FieldAttributes.Literal | FieldAttributes.HasDefault,
            bridge.Module.TypeSystem.String)
        {
            Constant = _table.ToString(),
        });
    }

    // The code of an async method or an iterator is in its state machine. Properties and constructors that only store say nothing.
    private static bool IsWritten(MethodDefinition method) => !IsGenerated(method.DeclaringType)
        && (IsStateMachine(method.DeclaringType) ? method.Name == "MoveNext"
            : !Has(method, "StateMachineAttribute") && !Has(method, "GeneratedCodeAttribute") && method.Name != ".cctor"
                && (method.Name.Contains("__", StringComparison.Ordinal) || !IsOfCompiler(method))
                && (!method.IsSpecialName || Decides(method)));

    private static bool IsOfCompiler(MethodDefinition method) =>
        Has(method, "CompilerGeneratedAttribute") || PatchedFiles.IsOfCompiler(method.DeclaringType.Name);

    private static bool Decides(MethodDefinition method) =>
        method.Body.Instructions.Any(static one => one.OpCode.FlowControl == FlowControl.Cond_Branch);

    private static bool IsStateMachine(TypeDefinition type) =>
        type.Name.StartsWith('<') && type.Name.Contains(">d", StringComparison.Ordinal);

    private static bool IsGenerated(TypeDefinition type) => Has(type, "GeneratedCodeAttribute")
        || (type.DeclaringType is { } outer ? IsGenerated(outer)
            : PatchedFiles.IsOfCompiler(type.Name) || type.Name == "<Module>" || CodeFacts.IsGenerated(type));

    private static bool Has(ICustomAttributeProvider member, string attribute) => member.HasCustomAttributes
        && member.CustomAttributes.Any(one => one.AttributeType.Name.EndsWith(attribute, StringComparison.Ordinal));

    // In an async method, the compiler's last block fails the task, and one for `object` belongs to a finally block that awaits.
    private static IEnumerable<ExceptionHandler> CatchBlocksOf(MethodDefinition method) => method.Body.ExceptionHandlers
        .Where(static block => block.HandlerType is ExceptionHandlerType.Catch or ExceptionHandlerType.Filter)
        .SkipLast(IsStateMachine(method.DeclaringType) ? 1 : 0)
        .Where(static block => block.CatchType?.Name != nameof(Object) || block.HandlerStart.OpCode == OpCodes.Pop);

    private void Insert(MethodDefinition method)
    {
        var places = new CodePlaces(method);
        int own = _lines;
        string type = AccessPoints.NameOf(method)[..AccessPoints.NameOf(method).LastIndexOf('.')].TrimEnd('.');
        Insertion Point(Instruction start, int size, string? caught)
        {
            _table.Append(FormattableString.Invariant($"{own}\t{size}\t{type}\t{places.From(start)}\t{caught}\n"));
            return new(start, [Create(OpCodes.Ldc_I4, _lines++), Create(OpCodes.Call, bridge.MethodOf("ReachHere", DefineCall))]);
        }

        Insertion[] points =
        [
            Point(method.Body.Instructions[0], method.Body.CodeSize, caught: null),
            .. CatchBlocksOf(method).Select(block => Point(
                block.HandlerStart, (block.HandlerEnd?.Offset ?? method.Body.CodeSize) - block.HandlerStart.Offset,
                block.CatchType is { Name: not nameof(Object) and var caught } ? caught : "…")),
        ];
        method.Body.SimplifyMacros();
        Insertion.Apply(method.Body, points);
        method.Body.UseShortForms();
    }

    private MethodDefinition DefineCall(TypeDefinition owner)
    {
        MethodDefinition call = HookBridge.AddMethod(owner, "ReachHere", bridge.Module.TypeSystem.Void, bridge.Module.TypeSystem.Int32);
        Instruction end = Create(OpCodes.Nop);
        HookBridge.Append(
            call, [.. bridge.UnlessAnyRun(end), Create(OpCodes.Ldtoken, owner), Create(OpCodes.Ldarg_0), bridge.Call(Hook.Reach), end]);
        call.AggressiveInlining = true;
        return call;
    }
}
