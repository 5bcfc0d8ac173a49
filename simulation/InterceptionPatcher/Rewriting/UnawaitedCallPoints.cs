// The task of a method does not say who has called it. But a stop must tell a download that the user has forgotten from the work that
// .NET or a package keeps for itself. So this class marks each call whose task is not awaited or returned at once:
//
//     _ = NoteCall(http.GetAsync(url), typeof(<SimGraph>), "Shop.Order (Shop.cs:12)");

using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.Hosting.Patching;
using static Mono.Cecil.Cil.Instruction;

namespace SimGraph.InterceptionPatcher.Rewriting;

/// <summary>Lets the methods of one module report the tasks that they keep or drop.</summary>
internal sealed class UnawaitedCallPoints(HookBridge bridge)
{
    public void Insert(MethodDefinition method)
    {
        // A lambda often returns its task to .NET, as in urls.Select(url => http.GetAsync(url)).
        bool IsUnawaited(Instruction call) => ReturnsNewTask(call) && !IsAwaited(call)
            && (call.Next.OpCode != OpCodes.Ret || (method.Name.StartsWith('<') && CodeInsertion.StartOf(call).OpCode != OpCodes.Tail));

        if (!method.Body.Instructions.Any(IsUnawaited))
        {
            return;
        }

        var places = new CodePlaces(method);
        method.Body.SimplifyMacros();
        ILProcessor code = method.Body.GetILProcessor();
        foreach (Instruction call in method.Body.Instructions.Where(IsUnawaited).ToArray())
        {
            code.InsertAfter(call, Create(OpCodes.Call, bridge.MethodOf("NoteCallHere", DefineCall)));
            code.InsertAfter(call, Create(OpCodes.Ldstr, places.Of(call)));
            code.InsertAfter(call, Create(OpCodes.Dup));
        }

        method.Body.UseShortForms();
    }

    // A property only shows a task that exists already.
    private static bool ReturnsNewTask(Instruction call) =>
        call is { OpCode.Code: Code.Call or Code.Callvirt, Operand: MethodReference { ReturnType.Name: "Task" or "Task`1" } called }
        && called.ReturnType.Namespace == "System.Threading.Tasks" && !called.Name.StartsWith("get_", StringComparison.Ordinal);

    private static bool IsAwaited(Instruction call) => call.Next is null or { Operand: MethodReference { Name: "GetAwaiter" } }
        or { Next.Operand: MethodReference { Name: "ConfigureAwait" } };

    private MethodDefinition DefineCall(TypeDefinition owner)
    {
        TypeSystem types = bridge.Module.TypeSystem;
        MethodDefinition note = HookBridge.AddMethod(owner, "NoteCallHere", types.Void, types.Object, types.String);
        HookBridge.Append(
            note, Create(OpCodes.Ldarg_0), Create(OpCodes.Ldtoken, owner), Create(OpCodes.Ldarg_1), bridge.Call(Hook.NoteCall));
        return note;
    }
}
