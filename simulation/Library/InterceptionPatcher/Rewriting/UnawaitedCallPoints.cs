// A task does not record its caller. But the leak check must distinguish a download that the user forgot to await from the background
// work of .NET or of a package. So this class marks each call whose task is not awaited or returned at once:
//
//     _ = NoteCall(http.GetAsync(url), typeof(<SimGraph>), "Shop.Order (Shop.cs:12)");

using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.InterceptionPatcher.Editing;
using static Mono.Cecil.Cil.Instruction;

namespace SimGraph.InterceptionPatcher.Rewriting;

/// <summary>Lets the methods of one module report the tasks that they keep or drop.</summary>
internal sealed class UnawaitedCallPoints(HookBridge bridge)
{
    /// <summary>Returns the calls of a method whose tasks it keeps or drops.</summary>
    public static Instruction[] CallsIn(MethodDefinition method) => [.. method.Body.Instructions.Where(call => IsUnawaited(method, call))];

    /// <summary>Creates code that follows a call, and loads its result once more, as an object.</summary>
    public static Instruction[] CopyOfResult(Instruction call) => call.Operand is MethodReference { ReturnType.IsValueType: true } called
        ? [Create(OpCodes.Dup), Create(OpCodes.Box, CallSignatures.Close(called.ReturnType, called))] : [Create(OpCodes.Dup)];

    public void Insert(MethodDefinition method)
    {
        if (CallsIn(method) is not ([_, ..] and var calls))
        {
            return;
        }

        var places = new CodePlaces(method);
        method.Body.SimplifyMacros();
        ILProcessor code = method.Body.GetILProcessor();
        foreach (Instruction call in calls)
        {
            Instruction[] note =
            [
                .. CopyOfResult(call), Create(OpCodes.Ldstr, places.Of(call)),
                Create(OpCodes.Call, bridge.MethodOf("NoteCallHere", DefineCall)),
            ];
            Array.ForEach([.. Enumerable.Reverse(note)], next => code.InsertAfter(call, next));
        }

        method.Body.UseShortForms();
    }

    // A lambda often returns its task to .NET, as in urls.Select(url => http.GetAsync(url)).
    private static bool IsUnawaited(MethodDefinition method, Instruction call) => (ResultOf(call)?.Name.Split('`')[0], UseOf(call)) switch
    {
        (null, _) or (_, null or { Operand: MethodReference { Name: "GetAwaiter" } }) => false,
        ("Task", { OpCode.Code: Code.Ret }) => method.Name.StartsWith('<') && call.Previous?.OpCode.OpCodeType != OpCodeType.Prefix,
        ("Task", var use) => use == call.Next || use.OpCode == OpCodes.Pop,
        ("ValueTask", var use) => use.OpCode == OpCodes.Pop,
        _ => false,
    };

    // A property only shows a task that exists already.
    private static TypeReference? ResultOf(Instruction call) =>
        call is { OpCode.Code: Code.Call or Code.Callvirt, Operand: MethodReference called }
        && called.ReturnType is { Namespace: "System.Threading.Tasks", IsByReference: false }
        && !called.Name.StartsWith("get_", StringComparison.Ordinal) ? called.ReturnType : null;

    private static Instruction? UseOf(Instruction call) =>
        call.Next?.Next is { Operand: MethodReference { Name: "ConfigureAwait" } } configured ? configured.Next : call.Next;

    private MethodDefinition DefineCall(TypeDefinition owner)
    {
        TypeSystem types = bridge.Module.TypeSystem;
        MethodDefinition note = HookBridge.AddMethod(owner, "NoteCallHere", types.Void, types.Object, types.String);
        HookBridge.Append(
            note, Create(OpCodes.Ldarg_0), Create(OpCodes.Ldtoken, owner), Create(OpCodes.Ldarg_1), bridge.Call(Hook.NoteCall));
        return note;
    }
}
