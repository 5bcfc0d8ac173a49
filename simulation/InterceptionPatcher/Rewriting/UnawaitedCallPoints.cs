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
        bool IsUnawaited(Instruction call) => (ResultOf(call)?.Name.Split('`')[0], UseOf(call)) switch
        {
            (null, _) or (_, null or { Operand: MethodReference { Name: "GetAwaiter" } }) => false,
            ("Task", { OpCode.Code: Code.Ret }) => method.Name.StartsWith('<') && CodeInsertion.StartOf(call).OpCode != OpCodes.Tail,
            ("Task", var use) => use == call.Next || use.OpCode == OpCodes.Pop,
            ("ValueTask", var use) => use.OpCode == OpCodes.Pop,
            _ => false,
        };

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
            if (call.Operand is MethodReference { ReturnType.IsValueType: true } called)
            {
                code.InsertAfter(call, Create(OpCodes.Box, Closed(called.ReturnType, called)));
            }

            code.InsertAfter(call, Create(OpCodes.Dup));
        }

        method.Body.UseShortForms();
    }

    // A property only shows a task that exists already.
    private static TypeReference? ResultOf(Instruction call) =>
        call is { OpCode.Code: Code.Call or Code.Callvirt, Operand: MethodReference called }
        && called.ReturnType is { Namespace: "System.Threading.Tasks", IsByReference: false }
        && !called.Name.StartsWith("get_", StringComparison.Ordinal) ? called.ReturnType : null;

    private static Instruction? UseOf(Instruction call) =>
        call.Next?.Next is { Operand: MethodReference { Name: "ConfigureAwait" } } configured ? configured.Next : call.Next;

    // The signature of a generic method, or of one in a generic class, has only the positions of its type arguments.
    private static TypeReference Closed(TypeReference type, MethodReference called)
    {
        switch (type)
        {
            case GenericParameter parameter:
                object owner = parameter.Type == GenericParameterType.Method ? called : called.DeclaringType;
                return (owner as IGenericInstance)?.GenericArguments[parameter.Position] ?? type;
            case GenericInstanceType generic:
                var closed = new GenericInstanceType(generic.ElementType);
                generic.GenericArguments.ToList().ForEach(one => closed.GenericArguments.Add(Closed(one, called)));
                return closed;
            case ArrayType array:
                return array.ContainsGenericParameter ? new ArrayType(Closed(array.ElementType, called), array.Rank) : array;
            default:
                return type;
        }
    }

    private MethodDefinition DefineCall(TypeDefinition owner)
    {
        TypeSystem types = bridge.Module.TypeSystem;
        MethodDefinition note = HookBridge.AddMethod(owner, "NoteCallHere", types.Void, types.Object, types.String);
        HookBridge.Append(
            note, Create(OpCodes.Ldarg_0), Create(OpCodes.Ldtoken, owner), Create(OpCodes.Ldarg_1), bridge.Call(Hook.NoteCall));
        return note;
    }
}
