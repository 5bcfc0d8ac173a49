using System.Runtime.InteropServices;
using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using static SimGraph.InterceptionPatcher.Editing.CodeInsertion;

namespace SimGraph.Hosting.Patching;

/// <summary>
/// Patches the methods through which a program can notice the garbage collector. The simulator receives a <see cref="CollectorCall"/> and
/// two objects, and returns whether it has replaced the method.
/// </summary>
internal sealed class CollectorStubs(ModuleDefinition module, HookType hook)
{
    public const string Pointer = "Collector";
    public const string Finalizer = "Finalize";

    private const string Collector = "System.GC";
    private const string Handle = "System.Runtime.InteropServices.GCHandle";

    /// <summary>Patches System.Private.CoreLib.</summary>
    /// <exception cref="MissingMethodException">This version of the framework lacks a method.</exception>
    public void PatchCore()
    {
        InsertFirst(module.Find(Handle, "InternalAlloc"), first =>
        [
            Instruction.Create(OpCodes.Ldarg_1), Instruction.Create(OpCodes.Ldc_I4, (int)GCHandleType.Normal),
            Instruction.Create(OpCodes.Bge, first), .. Ask(CollectorCall.ReferWeakly, OpCodes.Ldarg_0, OpCodes.Ldnull, first),
            Instruction.Create(OpCodes.Pop),
        ]);
        Notify(module.Find("System.Runtime.DependentHandle", ".ctor"), CollectorCall.ReferWeakly, OpCodes.Ldarg_1, OpCodes.Ldarg_2);
        MethodDefinition[] setters =
        [
            module.Find(Handle, "set_Target"), module.Find("System.WeakReference", "set_Target"),
            module.Find("System.WeakReference`1", "SetTarget"), module.Find("System.Runtime.InteropServices.WeakGCHandle`1", "SetTarget"),
        ];
        Array.ForEach(setters, setter => Notify(setter, CollectorCall.ReferWeakly, OpCodes.Ldarg_1, OpCodes.Ldnull));

        ReportInstances(module.Find("System.Runtime.InteropServices.SafeHandle", Finalizer).DeclaringType);
        ReportInstances(module.Find("System.Threading.Tasks.TaskExceptionHolder", Finalizer).DeclaringType);
        Notify(module.Find(Collector, "SuppressFinalize"), CollectorCall.SuppressFinalizer, OpCodes.Ldarg_0, OpCodes.Ldnull);
        Replace(module.Find(Collector, "_Collect"), CollectorCall.Collect);
        Replace(module.Find(Collector, "WaitForPendingFinalizers"), CollectorCall.WaitForFinalizers);

        // The number of these waits depends on the real heap, so they must take no steps.
        CallOf(module.Find(Collector, "GetTotalMemory", "Boolean"), "WaitForPendingFinalizers").Operand =
            module.Find(Collector, "_WaitForPendingFinalizers");
    }

    /// <summary>Patches an assembly of a program.</summary>
    public void PatchProgram()
    {
        foreach (TypeDefinition type in module.GetTypes().Where(static type => !type.IsValueType
            && type.Methods.Any(static method => method is { Name: Finalizer, IsVirtual: true, HasParameters: false })))
        {
            ReportInstances(type);
        }
    }

    private void ReportInstances(TypeDefinition type)
    {
        foreach (MethodDefinition constructor in type.GetConstructors().Where(static one => one is { IsStatic: false, HasBody: true }))
        {
            Notify(constructor, CollectorCall.CreateFinalizable, OpCodes.Ldarg_0, OpCodes.Ldnull);
        }
    }

    private void Notify(MethodDefinition method, CollectorCall call, OpCode subject, OpCode other) =>
        InsertFirst(method, first => [.. Ask(call, subject, other, first), Instruction.Create(OpCodes.Pop)]);

    private void Replace(MethodDefinition method, CollectorCall call) => InsertFirst(method, first =>
        [.. Ask(call, OpCodes.Ldnull, OpCodes.Ldnull, first), Instruction.Create(OpCodes.Brfalse, first), Instruction.Create(OpCodes.Ret)]);

    private Instruction[] Ask(CollectorCall call, OpCode subject, OpCode other, Instruction ifUnset)
    {
        TypeSystem types = module.TypeSystem;
        var site = new CallSite(types.Boolean) { Parameters = { new(types.Int32), new(types.Object), new(types.Object) } };
        FieldReference pointer = hook.Pointer(Pointer, module);
        return
        [
            Instruction.Create(OpCodes.Ldsfld, pointer), Instruction.Create(OpCodes.Brfalse, ifUnset),
            Instruction.Create(OpCodes.Ldc_I4, (int)call), Instruction.Create(subject), Instruction.Create(other),
            Instruction.Create(OpCodes.Ldsfld, pointer), Instruction.Create(OpCodes.Calli, site),
        ];
    }
}
