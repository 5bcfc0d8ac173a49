// A rewritten assembly must still run anywhere, for example as a program that a test starts. So it refers to no other assembly. A class of
// its own looks for the hooks by reflection, and calls them through function pointers if it has found them.
//
// Ordinary tests must stay fast. So the core library counts the runs in progress, and code calls no hook while there is none.

using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Simulation.Kernel.Interception;
using static Mono.Cecil.Cil.Instruction;

namespace SimGraph.InterceptionPatcher.Rewriting;

/// <summary>Lets the code of one module call the hooks of the patched core library.</summary>
internal sealed class HookBridge
{
    private const TypeAttributes StaticClass = TypeAttributes.Abstract | TypeAttributes.Sealed | TypeAttributes.BeforeFieldInit;
    private const string AddressOf = "AddressOf";

    private readonly ModuleDefinition _module;
    private readonly TypeDefinition _class;
    private readonly Dictionary<string, MethodDefinition> _methods = [];
    private readonly Dictionary<string, FieldDefinition> _counters = [];

    private HookBridge(ModuleDefinition module, TypeDefinition type)
    {
        (_module, _class) = (module, type);
        type.BaseType = module.TypeSystem.Object;
        module.Types.Add(type);
    }

    public ModuleDefinition Module => _module;

    public TypeDefinition Class => _class;

    public TypeReference TypeHandle => CoreType("System", "RuntimeTypeHandle", isValueType: true);

    /// <summary>Adds the hooks themselves to the core library.</summary>
    public static HookBridge InCore(ModuleDefinition core)
    {
        string[] name = PatchedFiles.HookType.Split('.');
        var bridge = new HookBridge(core, new(name[0], name[1], StaticClass | TypeAttributes.Public));
        foreach (Hook hook in Enum.GetValues<Hook>())
        {
            bridge._methods[$"{hook}"] = bridge.Declare(hook, MethodAttributes.Public);
            Append(bridge._methods[$"{hook}"], DefaultOf(bridge._methods[$"{hook}"].ReturnType));
        }

        // The runtime never moves a number in a static field of the core library.
        foreach (string counter in (string[])[PatchedFiles.RunsField, PatchedFiles.WatchersField])
        {
            var runs = new FieldDefinition(counter, FieldAttributes.Public | FieldAttributes.Static, core.TypeSystem.Int32);
            bridge._class.Fields.Add(bridge._counters[counter] = runs);
            MethodDefinition address = AddMethod(bridge._class, AddressOf + counter, core.TypeSystem.IntPtr);
            address.IsPublic = true;
            Append(address, Create(OpCodes.Ldsflda, runs), Create(OpCodes.Conv_U));
        }

        return bridge;
    }

    public static HookBridge In(ModuleDefinition module)
    {
        var bridge = new HookBridge(module, new(string.Empty, PatchedFiles.BridgeType, StaticClass));
        TypeReference generated = bridge.CoreType("System.Runtime.CompilerServices", "CompilerGeneratedAttribute");
        bridge._class.CustomAttributes.Add(new(new MethodReference(".ctor", module.TypeSystem.Void, generated) { HasThis = true }));
        return bridge;
    }

    /// <summary>Adds instructions to a method, and then <c>ret</c>.</summary>
    public static void Append(MethodDefinition method, params Instruction[] code) =>
        Array.ForEach([.. code, Create(OpCodes.Ret)], method.Body.Instructions.Add);

    public static MethodDefinition AddMethod(TypeDefinition owner, string name, TypeReference result, params TypeReference[] parameters)
    {
        var method = new MethodDefinition(name, MethodAttributes.Private | MethodAttributes.Static | MethodAttributes.HideBySig, result);
        Array.ForEach(parameters, type => method.Parameters.Add(new(type)));
        owner.Methods.Add(method);
        return method;
    }

    public Instruction Call(Hook hook) =>
        Create(OpCodes.Call, _methods.TryGetValue($"{hook}", out MethodDefinition? known) ? known : Add(hook));

    /// <summary>Creates code that jumps to an instruction unless a run is in progress, on any thread.</summary>
    /// <param name="target">The instruction.</param>
    /// <param name="counter">The field of the core library that counts the runs which matter.</param>
    public Instruction[] UnlessAnyRun(Instruction target, string counter = PatchedFiles.RunsField)
    {
        FieldDefinition runs = _counters.GetValueOrDefault(counter) ?? (_counters[counter] = AddCounter(counter));
        Instruction[] test = [Create(OpCodes.Ldsfld, runs), Create(OpCodes.Brfalse_S, target)];
        return runs.Name == counter ? test
            : [.. test, Create(OpCodes.Ldsfld, runs), Create(OpCodes.Ldind_I4), Create(OpCodes.Brfalse_S, target)];
    }

    /// <summary>Returns a method of the bridge, which <paramref name="define"/> adds to it at the first use.</summary>
    public MethodDefinition MethodOf(string name, Func<TypeDefinition, MethodDefinition> define)
    {
        if (!_methods.TryGetValue(name, out MethodDefinition? method))
        {
            (_methods[name] = method = define(_class)).IsAssembly = true;
        }

        return method;
    }

    /// <summary>Returns a static field of the bridge, which is false at first, unless it has another type.</summary>
    public FieldDefinition MarkOf(string name, TypeReference? type = null)
    {
        if (_class.Fields.FirstOrDefault(one => one.Name == name) is not { } field)
        {
            _class.Fields.Add(field = new(name, FieldAttributes.Assembly | FieldAttributes.Static, type ?? _module.TypeSystem.Boolean));
        }

        return field;
    }

    /// <summary>Refers to a type through the module's own core library, which may be that of .NET Standard or .NET Framework.</summary>
    public TypeReference CoreType(string space, string name, bool isValueType = false) =>
        (_module.TypeSystem.CoreLibrary as ModuleDefinition)?.GetType(space, name)
        ?? new TypeReference(space, name, _module, _module.TypeSystem.CoreLibrary, isValueType);

    private static Instruction[] DefaultOf(TypeReference type) => type.MetadataType switch
    {
        MetadataType.Void => [],
        MetadataType.Object => [Create(OpCodes.Ldnull)],
        MetadataType.ByReference => [Create(OpCodes.Ldc_I4_0), Create(OpCodes.Conv_U)],
        _ => [Create(OpCodes.Ldc_I4_0)],
    };

    private MethodDefinition Declare(Hook hook, MethodAttributes access)
    {
        TypeSystem types = _module.TypeSystem;
        TypeReference[] signature = hook switch
        {
            Hook.FindField => [new ByReferenceType(types.Byte), TypeHandle, types.String, types.Int64],
            Hook.DivertInitializer => [types.Boolean, TypeHandle],
            Hook.IsInRun or Hook.HasRunEnded => [types.Boolean],
            Hook.LeaveSqlite => [types.Void],
            Hook.NoteCall => [types.Void, types.Object, TypeHandle, types.String],
            Hook.Create or Hook.Write => [types.Void, types.Object],
            Hook.ShiftThreadId => [types.Int32, types.Int32],
            Hook.ShiftHash => [types.Int32, types.Int32, types.Object, TypeHandle],
            Hook.CreateTable => [types.Void, TypeHandle],
            Hook.FindContext => [types.Object],
            Hook.FindExitCode => [new ByReferenceType(types.Byte)],
            Hook.DropTimer => [types.Void, types.Object, types.String],
            Hook.NoteRead => [types.Void, TypeHandle, types.String, types.Int32],
            Hook.Preempt => [types.Void, types.Int64, types.String, types.String],
            Hook.Access => [types.Void, types.Object, new ByReferenceType(types.Byte), types.IntPtr, types.Int32, types.String],
            Hook.Reach => [types.Void, TypeHandle, types.Int32],
            Hook.CallNative => [types.Boolean, TypeHandle, types.String, types.String, types.Object],
            _ => [types.Object, types.String, new ArrayType(types.Object), TypeHandle],
        };
        MethodDefinition method = AddMethod(_class, $"{hook}", signature[0], signature[1..]);
        method.Attributes = (method.Attributes & ~MethodAttributes.MemberAccessMask) | access;
        return method;
    }

    // static R Hook(arguments) => *Runs == 0 ? default : address(arguments);
    private MethodDefinition Add(Hook hook)
    {
        FieldDefinition address = AddAddress($"{hook}");
        MethodDefinition method = _methods[$"{hook}"] = Declare(hook, MethodAttributes.Assembly);
        var site = new CallSite(method.ReturnType);
        method.Parameters.ToList().ForEach(one => site.Parameters.Add(new(one.ParameterType)));
        Instruction idle = Create(OpCodes.Nop);
        Append(method, [.. UnlessAnyRun(idle), .. method.Parameters.Select(static one => Create(OpCodes.Ldarg, one)),
            Create(OpCodes.Ldsfld, address), Create(OpCodes.Calli, site)]);
        Append(method, [idle, .. DefaultOf(method.ReturnType)]);
        return method;
    }

    // static readonly int* Runs = Find("AddressOfRuns") is not 0 and var found ? found() : null;
    private FieldDefinition AddCounter(string counter)
    {
        Instruction missing = Create(OpCodes.Nop);
        return AddAddress(
            AddressOf + counter, Create(OpCodes.Dup), Create(OpCodes.Brfalse_S, missing),
            Create(OpCodes.Calli, new CallSite(_module.TypeSystem.IntPtr)), missing);
    }

    // Adds a field, which the static constructor fills with the address of a method of the core library, or with what code makes of it.
    private FieldDefinition AddAddress(string name, params Instruction[] convert)
    {
        var address = new FieldDefinition(
            name, FieldAttributes.Assembly | FieldAttributes.Static | FieldAttributes.InitOnly, _module.TypeSystem.IntPtr);
        _class.Fields.Add(address);
        MethodDefinition initializer = MethodOf(".cctor", DefineInitializer);
        initializer.IsPrivate = true;
        StaticFieldRewriter.Prepend(
            initializer,
            [Create(OpCodes.Ldstr, name), Create(OpCodes.Call, MethodOf("Find", DefineFind)), .. convert, Create(OpCodes.Stsfld, address)]);
        return address;
    }

    private MethodDefinition DefineInitializer(TypeDefinition owner)
    {
        MethodDefinition initializer = AddMethod(owner, ".cctor", _module.TypeSystem.Void);
        initializer.IsSpecialName = initializer.IsRuntimeSpecialName = true;
        Append(initializer);
        return initializer;
    }

    // static nint Find(string name) => Type.GetType(HookType)?.GetMethod(name).MethodHandle.GetFunctionPointer() ?? 0;
    private MethodDefinition DefineFind(TypeDefinition owner)
    {
        TypeSystem types = _module.TypeSystem;
        TypeReference type = CoreType("System", "Type"), handle = CoreType("System", "RuntimeMethodHandle", isValueType: true);
        MethodDefinition find = AddMethod(owner, "Find", types.IntPtr, types.String);
        var local = new VariableDefinition(handle);
        find.Body.Variables.Add(local);
        Instruction found = Create(OpCodes.Ldarg_0);
        Append(
            find,
            Create(OpCodes.Ldstr, PatchedFiles.HookType),
            Create(OpCodes.Call, new MethodReference("GetType", type, type) { Parameters = { new(types.String) } }),
            Create(OpCodes.Dup), Create(OpCodes.Brtrue, found), Create(OpCodes.Pop), Create(OpCodes.Ldc_I4_0), Create(OpCodes.Conv_I));
        Append(
            find,
            found,
            Create(OpCodes.Callvirt, new MethodReference(
                "GetMethod", CoreType("System.Reflection", "MethodInfo"), type) { HasThis = true, Parameters = { new(types.String) } }),
            Create(OpCodes.Callvirt,
                new MethodReference("get_MethodHandle", handle, CoreType("System.Reflection", "MethodBase")) { HasThis = true }),
            Create(OpCodes.Stloc, local), Create(OpCodes.Ldloca, local),
            Create(OpCodes.Call, new MethodReference("GetFunctionPointer", types.IntPtr, handle) { HasThis = true }));
        return find;
    }
}
