// The runtime initializes a type once. To start a program again on code that is already loaded and compiled, the class constructor becomes
// an ordinary method, and each type with static state gets:
//
//     static void Ensure() { if (!ready) Start(); }      called where the runtime would initialize the type
//     static void Start()  { ready = UsedStatics.UseType(typeof(T)); }      which calls the former class constructor
//     static void Reset()  { each static field = default; }
//
// A module initializer is the class constructor of the global type, which every method of the module checks.

using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.Hosting.Patching;
using SimGraph.InterceptionPatcher.Accesses;
using SimGraph.InterceptionPatcher.Editing;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>Makes the static fields of an assembly resettable.</summary>
internal sealed class StaticsRewriter(ModuleDefinition module, HookType hook)
{
    /// <summary>Begins the name of each added member, which a program's reflection does not see.</summary>
    public const string Prefix = "$Hosted";
    public const string Initialize = $"{Prefix}Initialize";
    public const string Reset = $"{Prefix}Reset";
    public const string ResetThread = $"{Prefix}ResetThread";
    public const string Ensure = $"{Prefix}Ensure";

    // The statics of these assemblies are constants and caches that are expensive to refill. The core library has ProcessFields.
    private static readonly HashSet<string> Unchanged = new(StringComparer.Ordinal)
    {
        "System.Private.CoreLib", "System.Collections", "System.Collections.Concurrent", "System.Collections.Immutable", "System.Linq",
        "System.Linq.Expressions", "System.Memory", "System.Private.Uri", "System.Reflection.Metadata", "System.Runtime.Numerics",
        "System.Text.Encodings.Web", "System.Text.Json", "System.Text.RegularExpressions", "System.Formats.Asn1",
    };

    private readonly Dictionary<TypeDefinition, bool> _hasState = [];
    private readonly ModuleActivation _activation = new(module, hook);
    private readonly bool _hasInitializer = ModuleActivation.HasInitializer(module);

    /// <summary>Whether an empty class constructor remains for reflection. Compiling each takes a little time.</summary>
    public bool ShowsInitializers { get; init; }

    public static bool Applies(string assembly) => !Unchanged.Contains(assembly);

    /// <summary>Returns false if the module needed no change.</summary>
    public bool Rewrite()
    {
        TypeDefinition[] types = [.. module.GetTypes()];
        List<TypeDefinition> stateful = [.. types[1..].Where(HasState)];
        bool hasChanged = new FieldAccessors(module, hook).Wrap();

        // The runtime supplies the code of a method with UnsafeAccessorAttribute.
        foreach (MethodDefinition method in types.SelectMany(static type => type.Methods)
            .Where(static method => method is { HasBody: true, Body.Instructions.Count: > 0 }).ToArray())
        {
            hasChanged |= InsertChecks(method);
        }

        // Decided last, because ModuleActivation adds fields to the global type.
        if (_hasInitializer || types[0].Fields.Any(IsState))
        {
            stateful.Add(types[0]);
        }

        stateful.ForEach(AddMembers);
        return hasChanged || stateful.Count > 0;
    }

    /// <summary>Emits a call of the simulator with a type, which leaves a Boolean on the stack.</summary>
    public static void EmitUse(ILProcessor il, HookType hook, string pointer, TypeReference type)
    {
        ModuleDefinition module = il.Body.Method.Module;
        var handle = new TypeReference("System", nameof(RuntimeTypeHandle), module, module.TypeSystem.CoreLibrary, valueType: true);
        var site = new CallSite(module.TypeSystem.Boolean) { Parameters = { new ParameterDefinition(module.TypeSystem.Object) } };
        il.Emit(OpCodes.Ldtoken, type);

        // Unlike boxing the handle, this allocates nothing that the program could measure.
        var result = new TypeReference("System", nameof(Type), module, module.TypeSystem.CoreLibrary);
        il.Emit(OpCodes.Call, new MethodReference(nameof(Type.GetTypeFromHandle), result, result) { Parameters = { new(handle) } });
        il.Emit(OpCodes.Ldsfld, hook.Pointer(pointer, module));
        il.Emit(OpCodes.Calli, site);
    }

    private static bool IsState(FieldDefinition field) =>
        field is { IsStatic: true, IsLiteral: false } && !field.Attributes.HasFlag(FieldAttributes.HasFieldRVA);

    private static bool IsInitializedByCalls(TypeDefinition type) => !type.IsBeforeFieldInit && type.GetStaticConstructor() is not null;

    public static TypeReference SelfOf(TypeDefinition type) =>
        type.HasGenericParameters ? type.MakeGenericInstanceType([.. type.GenericParameters]) : type;

    private static FieldReference ReferenceTo(FieldDefinition field) => new(field.Name, field.FieldType, SelfOf(field.DeclaringType));

    private bool HasState(TypeDefinition type)
    {
        if (!_hasState.TryGetValue(type, out bool hasState))
        {
            bool isCompilerCache = type.Name.StartsWith("<>", StringComparison.Ordinal) || type.Name == "<PrivateImplementationDetails>";
            bool initializesNativeLibrary = IsInitializedByCalls(type) && type.FullName.StartsWith("Interop", StringComparison.Ordinal)
                && type.Module.Name.StartsWith("System.", StringComparison.Ordinal) && type.Methods.Any(static one => one.IsPInvokeImpl);
            _hasState[type] = hasState = Applies(type.Module.Assembly.Name.Name) && !isCompilerCache && !initializesNativeLibrary
                && (type.Fields.Any(IsState) || IsInitializedByCalls(type));
        }

        return hasState;
    }

    private bool UsesState(Instruction instruction)
    {
        try
        {
            return instruction.OpCode.Code is Code.Ldsfld or Code.Ldsflda or Code.Stsfld
                && ((FieldReference)instruction.Operand).DeclaringType.Resolve() is { } type && HasState(type);
        }
        catch (AssemblyResolutionException)
        {
            // An optional dependency that is missing: the instruction cannot run.
            return false;
        }
    }

    private bool InsertChecks(MethodDefinition method)
    {
        TypeDefinition type = method.DeclaringType;
        bool isInitializer = method is { IsStatic: true, IsConstructor: true };
        bool needsNoInstance = method.IsStatic || method.IsConstructor || type.IsValueType;
        bool checksOnEntry = !isInitializer && needsNoInstance && HasState(type) && IsInitializedByCalls(type);
        Instruction[] accesses = [.. method.Body.Instructions.Where(UsesState)
            .Where(access => !(isInitializer || checksOnEntry) || ((FieldReference)access.Operand).DeclaringType != type)];
        Instruction[] entry =
        [
            .. _hasInitializer && needsNoInstance ? [Call(module.Types[0], Ensure)] : Array.Empty<Instruction>(),
            .. _activation.ChecksOf(method).Select(static check => Instruction.Create(OpCodes.Call, check)),
            .. checksOnEntry ? [Call(SelfOf(type), Ensure)] : Array.Empty<Instruction>(),
        ];
        if (accesses.Length == 0 && entry.Length == 0)
        {
            return false;
        }

        method.Body.SimplifyMacros();
        ILProcessor il = method.Body.GetILProcessor();
        foreach (Instruction access in accesses)
        {
            il.Precede(access, Call(((FieldReference)access.Operand).DeclaringType, Ensure));
        }

        Instruction first = method.Body.Instructions[0];
        Array.ForEach(entry, check => il.InsertBefore(first, check));
        method.Body.UseShortForms();
        return true;
    }

    private void AddMembers(TypeDefinition type)
    {
        var ready = new FieldDefinition($"{Prefix}Ready", FieldAttributes.Private | FieldAttributes.Static, module.TypeSystem.Boolean);
        type.Fields.Add(ready);
        FieldDefinition[] fields = [.. type.Fields.Where(IsState)];
        foreach (IGrouping<bool, FieldDefinition> group in fields.GroupBy(CodeFacts.IsThreadStatic))
        {
            AddReset(type, group.Key ? ResetThread : Reset, group);
        }

        ILProcessor il = AddMethod(type, Ensure, MethodAttributes.Public);
        Instruction end = il.Create(OpCodes.Ret);
        il.Emit(OpCodes.Ldsfld, ReferenceTo(ready));
        il.Emit(OpCodes.Brtrue_S, end);
        il.Append(Call(SelfOf(type), AddStart(type, ready).Name));
        il.Append(end);
    }

    private MethodDefinition AddStart(TypeDefinition type, FieldDefinition ready)
    {
        ILProcessor il = AddMethod(type, $"{Prefix}Start", MethodAttributes.Private);
        il.Body.Method.NoInlining = true;
        EmitUse(il, hook, type == module.Types[0] ? CoreStateStubs.UseModule : CoreStateStubs.UseType, SelfOf(type));
        il.Emit(OpCodes.Stsfld, ReferenceTo(ready));
        if (type.GetStaticConstructor() is { } initializer)
        {
            ShowInitializer(type, initializer);
            initializer.Name = Initialize;
            initializer.Attributes = MethodAttributes.Private | MethodAttributes.Static;
        }

        il.Emit(OpCodes.Ret);
        return il.Body.Method;
    }

    // Invoking a class constructor by reflection only calls RunClassConstructor, which reaches the simulator.
    private void ShowInitializer(TypeDefinition type, MethodDefinition original)
    {
        if (ShowsInitializers && type != module.Types[0])
        {
            var empty = new MethodDefinition(original.Name, original.Attributes, original.ReturnType);
            empty.ImplAttributes = original.ImplAttributes;
            Array.ForEach([.. original.CustomAttributes], empty.CustomAttributes.Add);
            empty.Body.GetILProcessor().Emit(OpCodes.Ret);
            type.Methods.Insert(type.Methods.IndexOf(original), empty);
        }
    }

    private void AddReset(TypeDefinition type, string name, IEnumerable<FieldDefinition> fields)
    {
        ILProcessor il = AddMethod(type, name, MethodAttributes.Private);
        foreach (FieldDefinition field in fields)
        {
            // The JIT compiler would treat the value of a read-only field as a constant.
            field.Attributes |= field.IsInitOnly ? CoreStateStubs.WasInitOnly : 0;
            field.IsInitOnly = false;
            TypeReference stored = field.FieldType is IModifierType modified ? modified.ElementType : field.FieldType;
            il.Emit(OpCodes.Ldsflda, ReferenceTo(field));
            il.Emit(OpCodes.Initobj, stored.IsPointer || stored.IsFunctionPointer ? module.TypeSystem.IntPtr : stored);
        }

        il.Emit(OpCodes.Ret);
    }

    private ILProcessor AddMethod(TypeDefinition type, string name, MethodAttributes access)
    {
        var method = new MethodDefinition(name, access | MethodAttributes.Static, module.TypeSystem.Void);
        type.Methods.Add(method);
        return method.Body.GetILProcessor();
    }

    private Instruction Call(TypeReference type, string name) =>
        Instruction.Create(OpCodes.Call, new MethodReference(name, module.TypeSystem.Void, type));
}
