using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Processes;

/// <summary>Shows rewritten code, reflection and emitted code the static fields of the running process.</summary>
internal static class StaticDetours
{
    private const string FieldType = "System.Reflection.RtFieldInfo";

    private static StaticFields Fields => InterceptedRun.Current.Process;

    [Replaces(PatchedFiles.HookType, "FindField")]
    private static ref byte Find(RuntimeTypeHandle type, string field, long hash) => ref Fields.Find(type, field, hash);

    [Replaces(PatchedFiles.HookType, "DivertInitializer")]
    private static bool Divert(RuntimeTypeHandle type) => StaticFields.Diverts(type);

    [Replaces(PatchedFiles.HookType, "NoteCall")]
    private static void NoteCall(object? task, RuntimeTypeHandle caller, string place) => Fields.Calls.Add(task, caller, place);

    [Replaces(PatchedFiles.HookType, "NoteRead")]
    private static void NoteRead(RuntimeTypeHandle type, string field, int place) =>
        InterceptedRun.Current.Part<ScenarioReads>().Add(InterceptedRun.Current.Process, type, field, place);

    [Replaces(PatchedFiles.HookType, "IsInRun")]
    private static bool IsInRun() => true;

    [Detour("System.Runtime.CompilerServices.RuntimeHelpers", "RunClassConstructor")]
    private static bool Initialize(RuntimeTypeHandle type) => type.Value != 0 && Fields.Initialize(type);

    // A real static constructor runs once for all tests. That of .NET or of the simulator must see the real computer, and any other the
    // real fields.
    [Replaces("System.Runtime.CompilerServices.InitHelpers", "InitClassSlow")]
    private static void InitializeReally(nint methodTable)
    {
        var handle = RuntimeTypeHandle.FromIntPtr(methodTable);
        using (PatchedRuntime.Use(null))
        {
            if (!CallSites.IsOwn(Type.GetTypeFromHandle(handle)))
            {
                RuntimeHelpers.RunClassConstructor(handle);
                return;
            }
        }

        StaticFields.RunShared(() => RuntimeHelpers.RunClassConstructor(handle));
    }

    [Detour(FieldType, "GetValue")]
    private static bool GetValue(object field, out object? result) => Fields.TryGetValue((FieldInfo)field, out result);

    [Detour(FieldType, "SetValue")]
    private static bool SetValue(object field, object? owner, object? value) => Fields.TrySetValue((FieldInfo)field, value);

    [Detour("System.Reflection.Emit.DynamicILGenerator", "Emit")]
    [Detour("System.Reflection.Emit.RuntimeILGenerator", "Emit")]
    private static bool Emit(object generator, OpCode access, FieldInfo? field)
    {
        bool isAccess = access == OpCodes.Ldsfld || access == OpCodes.Ldsflda || access == OpCodes.Stsfld;
        if (!isAccess || field?.GetType().FullName != FieldType || field.DeclaringType is not { } owner || StaticClass.Of(owner) is null)
        {
            return false;
        }

        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        var code = (ILGenerator)generator;
        LocalBuilder? stored = access == OpCodes.Stsfld ? code.DeclareLocal(field.FieldType) : null;
        Label found = code.DefineLabel();
        if (stored is not null)
        {
            code.Emit(OpCodes.Stloc, stored);
        }

        code.Emit(OpCodes.Ldtoken, owner);
        code.Emit(OpCodes.Ldstr, field.Name);
        code.Emit(OpCodes.Ldc_I8, PatchedFiles.HashOf(field.Name));
        code.Emit(OpCodes.Call, RuntimeMembers.Method(RuntimeMembers.Type(PatchedFiles.HookType), "FindField"));
        code.Emit(OpCodes.Dup);
        code.Emit(OpCodes.Brtrue, found);
        code.Emit(OpCodes.Pop);
        code.Emit(OpCodes.Ldsflda, field);
        code.MarkLabel(found);
        if (stored is not null)
        {
            code.Emit(OpCodes.Ldloc, stored);
            code.Emit(OpCodes.Stobj, field.FieldType);
        }
        else if (access == OpCodes.Ldsfld)
        {
            code.Emit(OpCodes.Ldobj, field.FieldType);
        }

        return true;
    }

    // Each process generates its proxies and serializers again, so they must not stay in memory.
    [Detour("System.Reflection.Emit.AssemblyBuilder", "DefineDynamicAssembly")]
    private static void DefineAssembly(AssemblyName name, ref AssemblyBuilderAccess access) =>
        access = StaticFields.IsInSharedInitializer ? access : AssemblyBuilderAccess.RunAndCollect;
}
