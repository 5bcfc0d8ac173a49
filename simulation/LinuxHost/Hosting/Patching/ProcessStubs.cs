using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.InterceptionPatcher.Editing;

namespace SimGraph.Hosting.Patching;

/// <summary>
/// Patches the methods of System.Private.CoreLib that reveal the operating system process: its environment variables, its assemblies and
/// the paths in its working folder. The simulator receives a <see cref="ProcessCall"/> and three objects, and returns an object.
/// </summary>
internal sealed class ProcessStubs(ModuleDefinition core, HookType hook)
{
    private const string Variables = "System.Environment";
    private const string Context = "System.Runtime.Loader.AssemblyLoadContext";
    private const string Loaded = "System.Reflection.RuntimeAssembly";
    private const string Libraries = "System.Runtime.InteropServices.NativeLibrary";

    private static readonly HashSet<string> PathCalls = new(StringComparer.Ordinal)
    {
        "Access", "ChDir", "ChMod", "INotifyAddWatch", "Link", "LStat", "MkDir", "Open", "OpenDir", "Rename", "RmDir", "Stat", "Unlink",
        "UTimensat",
    };

    private readonly List<string> _missing = [];

    /// <summary>Returns the members that this version of the framework lacks.</summary>
    public IReadOnlyList<string> Apply()
    {
        foreach ((string type, string[] names) in ProcessFields.All)
        {
            // The JIT compiler would treat the value of a read-only field as a constant.
            Array.ForEach(names, name => FindField(type, name)?.IsInitOnly = false);
        }

        Replace(ProcessCall.GetVariable, Find(Variables, "GetEnvironmentVariable", 1));
        Replace(ProcessCall.SetVariable, Find(Variables, "SetEnvironmentVariableCore", 2));
        Replace(ProcessCall.GetVariables, Find(Variables, "GetEnvironmentVariables", 0));
        Replace(ProcessCall.GetAssemblies, Find(Context, "GetLoadedAssemblies", 0));
        Replace(ProcessCall.LoadPath, Find(Context, "InternalLoadFromPath", 1));
        Replace(ProcessCall.LoadBytes, Find(Context, "InternalLoad", 2));
        Replace(ProcessCall.RaiseLoad, Find(Context, "OnAssemblyLoad", 1));
        ChooseContext(Find(Loaded, "InternalLoad", 5), Find("System.Reflection.Assembly", "GetExecutingAssembly", 1));
        Filter(ProcessCall.Loaded, Find(Loaded, "InternalLoad", 5), 3);
        Filter(ProcessCall.Defined, Find("System.Reflection.Emit.AssemblyBuilder", "DefineDynamicAssembly", 4));
        Filter(ProcessCall.Resolved, Find(Context, "ResolveUsingLoad", 1), 0, 1);
        Filter(ProcessCall.Location, Find(Loaded, "get_Location", 0), 0);
        Filter(ProcessCall.References, Find(Loaded, "GetReferencedAssemblies", 0), 0);
        Filter(ProcessCall.CodeBase, Find(Loaded, "GetCodeBase", 0), 0);
        Filter(ProcessCall.ModulePath, Find("System.Reflection.RuntimeModule", "GetFullyQualifiedName", 0), 0);
        MapArgument(ProcessCall.LibraryPath, Find(Libraries, "Load", 1));
        MapArgument(ProcessCall.LibraryPath, Find(Libraries, "TryLoad", 2));
        MapArgument(ProcessCall.RealPath, Find("System.Runtime.Loader.AssemblyDependencyResolver", ".ctor", 1));
        MapArgument(ProcessCall.FullPath, Find("System.IO.Path", "GetFullPathInternal", 1));
        Filter(ProcessCall.SourceFile, Find("System.Diagnostics.StackFrame", "GetFileName", 0));
        return _missing;
    }

    /// <summary>Lets the simulator replace the paths of a system call, before the handler or the real system receives them.</summary>
    public void MapPaths(MethodDefinition stub, string call)
    {
        if (!PathCalls.Contains(call))
        {
            return;
        }

        FieldReference pointer = hook.Pointer(HookType.MapPath, stub.Module);
        foreach (ParameterDefinition path in stub.Parameters.Where(static one => one.ParameterType.FullName == "System.Byte*"))
        {
            var site = new CallSite(path.ParameterType);
            site.Parameters.Add(new ParameterDefinition(path.ParameterType));
            InsertFirst(stub, pointer, (il, _) =>
            [
                il.Create(OpCodes.Ldarg, path), il.Create(OpCodes.Ldsfld, pointer), il.Create(OpCodes.Calli, site),
                il.Create(OpCodes.Starg, path),
            ]);
        }
    }

    /// <summary>Inserts a prologue that runs once the pointer is set. It may jump to the original first instruction.</summary>
    private static void InsertFirst(MethodDefinition method, FieldReference pointer, Func<ILProcessor, Instruction, Instruction[]> prologue)
    {
        method.Body.SimplifyMacros();
        ILProcessor il = method.Body.GetILProcessor();
        Instruction first = method.Body.Instructions[0];
        Instruction[] inserted = [il.Create(OpCodes.Ldsfld, pointer), il.Create(OpCodes.Brfalse, first), .. prologue(il, first)];
        Array.ForEach(inserted, next => il.InsertBefore(first, next));
        method.Body.OptimizeMacros();
    }

    private static ParameterDefinition[] ArgumentsOf(MethodDefinition method) =>
        method.HasThis ? [method.Body.ThisParameter, .. method.Parameters] : [.. method.Parameters];

    /// <summary>A span is loaded as an array.</summary>
    private static Instruction[] Load(ParameterDefinition argument)
    {
        if (!argument.ParameterType.IsValueType)
        {
            return [Instruction.Create(OpCodes.Ldarg, argument)];
        }

        MethodDefinition copy = argument.ParameterType.Resolve().Methods.Single(static method => method.Name == "ToArray");
        var reference = new MethodReference(copy.Name, copy.ReturnType, argument.ParameterType) { HasThis = true };
        return [Instruction.Create(OpCodes.Ldarga, argument), Instruction.Create(OpCodes.Call, reference)];
    }

    /// <summary>The method returns the simulator's result, unless that is <see cref="DBNull"/>.</summary>
    private void Replace(ProcessCall call, MethodDefinition? method)
    {
        if (method is null || FindField("System.DBNull", nameof(DBNull.Value)) is not { } unanswered)
        {
            return;
        }

        var answer = new VariableDefinition(core.TypeSystem.Object);
        method.Body.Variables.Add(answer);
        InsertFirst(method, hook[HookType.Process], (il, first) =>
        [
            .. Ask(call, [.. ArgumentsOf(method).Select(Load)]),
            il.Create(OpCodes.Stloc, answer), il.Create(OpCodes.Ldloc, answer), il.Create(OpCodes.Ldsfld, unanswered),
            il.Create(OpCodes.Beq, first),
            .. method.ReturnType.MetadataType == MetadataType.Void ? []
                : (Instruction[])[il.Create(OpCodes.Ldloc, answer), il.Create(OpCodes.Castclass, method.ReturnType)],
            il.Create(OpCodes.Ret),
        ]);
    }

    /// <summary>The simulator receives the method's result and the arguments with these indexes, and returns the final result.</summary>
    private void Filter(ProcessCall call, MethodDefinition? method, params int[] arguments)
    {
        if (method is null)
        {
            return;
        }

        var result = new VariableDefinition(method.ReturnType);
        method.Body.Variables.Add(result);
        method.Body.SimplifyMacros();
        ILProcessor il = method.Body.GetILProcessor();
        foreach (Instruction end in method.Body.Instructions.Where(static instruction => instruction.OpCode == OpCodes.Ret).ToArray())
        {
            Instruction done = il.Create(OpCodes.Ldloc, result);
            il.Precede(
                end,
                [
                    il.Create(OpCodes.Stloc, result), il.Create(OpCodes.Ldsfld, hook[HookType.Process]), il.Create(OpCodes.Brfalse, done),
                    .. Ask(call, [[il.Create(OpCodes.Ldloc, result)], .. arguments.Select(index => Load(ArgumentsOf(method)[index]))]),
                    il.Create(OpCodes.Castclass, method.ReturnType), il.Create(OpCodes.Stloc, result), done,
                ]);
        }

        method.Body.OptimizeMacros();
    }

    /// <summary>The simulator replaces the method's first argument.</summary>
    private void MapArgument(ProcessCall call, MethodDefinition? method)
    {
        if (method?.Parameters[0] is { } argument)
        {
            InsertFirst(method, hook[HookType.Process], (il, _) =>
            [
                .. Ask(call, [Load(argument)]), il.Create(OpCodes.Castclass, argument.ParameterType), il.Create(OpCodes.Starg, argument),
            ]);
        }
    }

    private void ChooseContext(MethodDefinition? load, MethodDefinition? findCaller)
    {
        if (load is not { Parameters: [var name, var mark, var context, var requester, _] } || findCaller is null)
        {
            return;
        }

        // The mark that identifies the caller's stack frame may be a null reference.
        var caller = new VariableDefinition(core.TypeSystem.Object);
        load.Body.Variables.Add(caller);
        Instruction[] ask = Ask(ProcessCall.ChooseContext, [Load(name), Load(requester), [Instruction.Create(OpCodes.Ldloc, caller)]]);
        InsertFirst(load, hook[HookType.Process], (il, first) =>
        [
            il.Create(OpCodes.Ldarg, context), il.Create(OpCodes.Brtrue, first),
            il.Create(OpCodes.Ldnull), il.Create(OpCodes.Stloc, caller),
            il.Create(OpCodes.Ldarg, requester), il.Create(OpCodes.Brtrue, ask[0]),
            il.Create(OpCodes.Ldarg, mark), il.Create(OpCodes.Conv_U), il.Create(OpCodes.Brfalse, ask[0]),
            il.Create(OpCodes.Ldarg, mark), il.Create(OpCodes.Call, findCaller), il.Create(OpCodes.Stloc, caller),
            .. ask, il.Create(OpCodes.Castclass, context.ParameterType), il.Create(OpCodes.Starg, context),
        ]);
    }

    private Instruction[] Ask(ProcessCall call, Instruction[][] arguments)
    {
        var site = new CallSite(core.TypeSystem.Object);
        site.Parameters.Add(new ParameterDefinition(core.TypeSystem.Int32));
        List<Instruction> code = [Instruction.Create(OpCodes.Ldc_I4, (int)call)];
        for (int i = 0; i < 3; i++)
        {
            site.Parameters.Add(new ParameterDefinition(core.TypeSystem.Object));
            code.AddRange(i < arguments.Length ? arguments[i] : [Instruction.Create(OpCodes.Ldnull)]);
        }

        return [.. code, Instruction.Create(OpCodes.Ldsfld, hook[HookType.Process]), Instruction.Create(OpCodes.Calli, site)];
    }

    private MethodDefinition? Find(string type, string name, int parameters) => Single(
        core.GetType(type)?.Methods.Where(method => method.HasBody && method.Name == name && method.Parameters.Count == parameters),
        $"{type}.{name}");

    private FieldDefinition? FindField(string type, string name) =>
        Single(core.GetType(type)?.Fields.Where(field => field.IsStatic && field.Name == name), $"{type}.{name}");

    private T? Single<T>(IEnumerable<T>? members, string description)
        where T : class
    {
        if (members?.ToArray() is [var found])
        {
            return found;
        }

        _missing.Add(description);
        return null;
    }
}
