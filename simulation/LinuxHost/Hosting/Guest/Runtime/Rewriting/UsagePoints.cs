// Test frameworks read clocks and draw random numbers for every test, so system calls cannot show what a test depends on. The calls are
// therefore recognized where the program and its packages make them. The inserted code never switches threads.

using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.Hosting.Patching;
using SimGraph.InterceptionPatcher.Accesses;
using SimGraph.InterceptionPatcher.Editing;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>Inserts calls that show the simulator which clocks, random numbers, hash codes and static fields a test uses.</summary>
/// <param name="module">The module to change.</param>
/// <param name="hook">The hook type of the runtime.</param>
/// <param name="isPackage">Whether the module is not the program's own code. Its static fields are then not reported.</param>
/// <param name="own">Decides the same for the modules that it uses.</param>
internal sealed class UsagePoints(ModuleDefinition module, HookType hook, bool isPackage, OwnAssemblies own)
{
    private readonly Dictionary<IMetadataScope, bool> _isOwn = [];

    /// <param name="added">Instructions that are not the program's own.</param>
    public void Insert(IReadOnlySet<Instruction> added)
    {
        if (TestFrameworks.Contains(Path.GetFileNameWithoutExtension(module.Name)))
        {
            return;
        }

        foreach (MethodDefinition method in module.GetTypes().Where(static type => !CodeFacts.IsGenerated(type))
            .SelectMany(static type => type.Methods).Where(static one => one.HasBody))
        {
            method.Body.SimplifyMacros();
            ILProcessor il = method.Body.GetILProcessor();
            foreach (Instruction instruction in method.Body.Instructions.Where(one => !added.Contains(one)).ToArray())
            {
                if (instruction is { OpCode.Code: Code.Call or Code.Callvirt or Code.Newobj, Operand: MethodReference called })
                {
                    ShowCall(il, instruction, called);
                }
                else if (!isPackage && instruction.OpCode.Code is Code.Ldsfld or Code.Ldsflda or Code.Stsfld
                    && OwnField((FieldReference)instruction.Operand) is { } field)
                {
                    ShowField(il, instruction, field);
                }
            }

            method.Body.UseShortForms();
        }
    }

    private static bool UsesClock(MethodReference called, TypeReference owner) => (owner.Namespace, owner.Name) switch
    {
        ("System", "DateTime" or "DateTimeOffset") => called.Name is "get_Now" or "get_UtcNow" or "get_Today" or "ToLocalTime",
        ("System", "Environment") => called.Name is "get_TickCount" or "get_TickCount64",
        ("System", "TimeProvider") => called.Name is not ".ctor",
        ("System", "TimeZoneInfo") => UsesLocalTime(called, owner),
        ("System.Diagnostics", "Stopwatch") or ("System.Threading", "Timer" or "PeriodicTimer") or ("System.Timers", _) => true,
        ("System.Threading.RateLimiting" or "System.Runtime.Caching" or "Microsoft.Extensions.Caching.Memory", _) => true,
        ("System.Threading" or "System.Threading.Tasks" or "System.Collections.Concurrent", _) => called.Parameters.Any(
            parameter => parameter.ParameterType.Name == nameof(TimeSpan)
                || (parameter.ParameterType.MetadataType == MetadataType.Int32 && MayTakeMilliseconds(called, owner))),
        _ => false,
    };

    private static bool MaySetTimer(MethodReference called, TypeReference owner) =>
        owner.Namespace is "System.Threading" or "System.Threading.Tasks" or "System.Timers" || called.Name == "CreateTimer";

    private static bool UsesLocalTime(MethodReference called, TypeReference owner) => owner.Name == nameof(TimeZoneInfo)
        ? called.Name is "get_Local" or "ConvertTime" or "ConvertTimeFromUtc" or "ConvertTimeToUtc" or "ConvertTimeBySystemTimeZoneId"
        : called.Name is "get_Now" or "ToLocalTime" or "GetLocalNow";

    private static bool MayTakeMilliseconds(MethodReference called, TypeReference owner) =>
        owner.Name == nameof(CancellationTokenSource) || called.Name is "Delay" or "Sleep" or "Join" or "SpinUntil" or "TryTake"
        || called.Name.Contains("Wait", StringComparison.Ordinal) || called.Name.StartsWith("TryEnter", StringComparison.Ordinal);

    private static bool UsesRandomness(MethodReference called, TypeReference owner) => (owner.Namespace, owner.Name) switch
    {
        ("System", "Random") => called is { Name: "get_Shared" } or { Name: ".ctor", HasParameters: false },
        ("System", "Guid") => called.Name is "NewGuid" or "CreateVersion7",
        ("System.IO", _) => called.Name is "GetRandomFileName" or "GetTempFileName" or "CreateTempSubdirectory",
        ("System.Security.Cryptography", "RandomNumberGenerator" or "RNGCryptoServiceProvider" or "Aes" or "RSA" or "ECDsa") => true,
        _ => false,
    };

    // Dictionary and HashSet enumerate in the order of insertion. Packages mostly use the other tables as caches.
    private bool UsesHashOrder(MethodReference called, TypeReference owner, MethodDefinition caller) =>
        called.Name == nameof(GetHashCode) || owner is { Namespace: "System", Name: nameof(HashCode) }
            ? !isPackage && !caller.Name.EndsWith(nameof(GetHashCode), StringComparison.Ordinal)
            : owner.Name.Split('`')[0] is "ConcurrentDictionary" or "Hashtable" or "ImmutableDictionary" or "ImmutableHashSet"
                    or "FrozenDictionary" or "FrozenSet"
                && (!isPackage || called.Name is "GetEnumerator" or "get_Keys" or "get_Values" or "ToArray");

    private void ShowCall(ILProcessor il, Instruction call, MethodReference called)
    {
        TypeReference owner = called.DeclaringType;
        ThreadCall? usage = UsesClock(called, owner) ? ThreadCall.UseClock
            : UsesRandomness(called, owner) ? ThreadCall.UseRandomness
            : UsesHashOrder(called, owner, il.Body.Method) ? ThreadCall.UseHashOrder : null;
        if (usage == ThreadCall.UseClock && MaySetTimer(called, owner) && call.Previous?.OpCode.Code != Code.Tail)
        {
            Instruction[] returned = il.Notify(hook, ThreadCall.ReturnFromTimer, il.Create(OpCodes.Ldnull));
            Array.ForEach([.. Enumerable.Reverse(returned)], next => il.InsertAfter(call, next));
        }

        if (usage is { } kind)
        {
            bool isLocal = !isPackage && UsesLocalTime(called, owner);
            il.Precede(call, il.Notify(hook, kind, isLocal ? il.Create(OpCodes.Ldstr, called.Name) : il.Create(OpCodes.Ldnull)));
        }
        else if (called.Name is "get_IsFaulted" or "get_Status" && owner.FullName == "System.Threading.Tasks.Task"
            && call.Previous?.OpCode.OpCodeType != OpCodeType.Prefix)
        {
            il.Precede(call, ShowTop(il, ThreadCall.InspectTask));
        }
    }

    private void ShowField(ILProcessor il, Instruction access, FieldDefinition field)
    {
        // The name of a backing field is "<Property>k__BackingField".
        string name = $"{field.DeclaringType.FullName.Replace('/', '.')}.{field.Name.TrimStart('<').Split('>')[0]}";
        bool reads = access.OpCode.Code == Code.Ldsfld || field.IsInitOnly;
        bool loadsObject = access.OpCode.Code == Code.Ldsfld && !field.FieldType.IsValueType && field.FieldType.MetadataType
            is MetadataType.Class or MetadataType.Object or MetadataType.Array or MetadataType.GenericInstance;
        Instruction[] inserted =
        [
            .. il.Notify(hook, reads ? ThreadCall.ReadStatic : ThreadCall.WriteStatic, il.Create(OpCodes.Ldstr, name)),
            .. loadsObject ? ShowTop(il, ThreadCall.StaticObject) : [],
        ];
        Array.ForEach([.. Enumerable.Reverse(inserted)], next => il.InsertAfter(access, next));
    }

    /// <summary>Passes the object on top of the stack to the simulator, and leaves it there.</summary>
    private Instruction[] ShowTop(ILProcessor il, ThreadCall call)
    {
        var top = new VariableDefinition(module.TypeSystem.Object);
        il.Body.Variables.Add(top);
        return [il.Create(OpCodes.Dup), il.Create(OpCodes.Stloc, top), .. il.Notify(hook, call, MemoryHook.Take(top))];
    }

    /// <summary>Returns null for the fields of packages and of the framework, and for the compiler's caches.</summary>
    private FieldDefinition? OwnField(FieldReference reference)
    {
        TypeReference owner = reference.DeclaringType;
        if (owner.Name.StartsWith('<') || owner.FullName == HookType.FullName || !_isOwn.GetValueOrDefault(owner.Scope, true))
        {
            return null;
        }

        try
        {
            return reference.Resolve() is { } field
                && (_isOwn[owner.Scope] = field.Module == module || own.Contains(field.Module.FileName)) ? field : null;
        }
        catch (AssemblyResolutionException)
        {
            // An optional dependency that is missing: the instruction cannot run.
            _isOwn[owner.Scope] = false;
            return null;
        }
    }
}
