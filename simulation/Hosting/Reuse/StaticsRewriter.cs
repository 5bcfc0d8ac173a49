// The runtime initializes a type once. To start a program again on code that is already loaded and compiled, the class constructor becomes
// an ordinary method, and each type with static state gets:
//
//     static void $Ensure() { if (!$ready) $Start(); }      called where the runtime would initialize the type
//     static void $Start()  { $ready = true; UsedStatics.Add(typeof(T)); $Initialize(); }
//     static void $Reset()  { each static field = default; }

using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Threads;

namespace SimGraph.Hosting.Reuse;

/// <summary>Makes the static fields of an assembly resettable.</summary>
internal sealed class StaticsRewriter(ModuleDefinition module, HookType hook)
{
    /// <summary>Part of the cache folder's name. Increment it whenever the generated code changes.</summary>
    public const int Format = 1;

    public const string Reset = "$Reset";
    public const string ResetThread = "$ResetThread";
    private const string Ensure = "$Ensure";

    // The statics of these assemblies are constants and caches that are expensive to refill. For the core library, see CoreState.
    private static readonly HashSet<string> Unchanged = new(StringComparer.Ordinal)
    {
        "System.Private.CoreLib", "System.Collections", "System.Collections.Concurrent", "System.Collections.Immutable", "System.Linq",
        "System.Linq.Expressions", "System.Memory", "System.Private.Uri", "System.Reflection.Metadata", "System.Runtime.Numerics",
        "System.Text.Encodings.Web", "System.Text.Json", "System.Text.RegularExpressions", "System.Formats.Asn1",
    };

    private readonly Dictionary<TypeDefinition, bool> _hasState = [];

    public static bool Applies(string assembly) => !Unchanged.Contains(assembly);

    /// <summary>Returns false if the module needed no change.</summary>
    /// <exception cref="NotSupportedException">The assembly has a module initializer.</exception>
    public bool Rewrite()
    {
        TypeDefinition[] types = [.. module.GetTypes()];
        if (types[0].GetStaticConstructor() is not null)
        {
            throw new NotSupportedException($"the module initializer of {module.Name} cannot be run again");
        }

        TypeDefinition[] stateful = [.. types.Where(HasState)];
        bool hasChanged = stateful.Length > 0;
        foreach (MethodDefinition method in types.SelectMany(static type => type.Methods).Where(static method => method.HasBody))
        {
            hasChanged |= InsertChecks(method);
        }

        Array.ForEach(stateful, AddMembers);
        return hasChanged;
    }

    private static bool IsState(FieldDefinition field) =>
        field is { IsStatic: true, IsLiteral: false } && !field.Attributes.HasFlag(FieldAttributes.HasFieldRVA);

    private static bool IsThreadStatic(FieldDefinition field) =>
        field.CustomAttributes.Any(static attribute => attribute.AttributeType.FullName == "System.ThreadStaticAttribute");

    private static bool IsInitializedByCalls(TypeDefinition type) => !type.IsBeforeFieldInit && type.GetStaticConstructor() is not null;

    private static TypeReference SelfOf(TypeDefinition type) =>
        type.HasGenericParameters ? type.MakeGenericInstanceType([.. type.GenericParameters]) : type;

    private static FieldReference ReferenceTo(FieldDefinition field) => new(field.Name, field.FieldType, SelfOf(field.DeclaringType));

    private bool HasState(TypeDefinition type)
    {
        if (!_hasState.TryGetValue(type, out bool hasState))
        {
            bool isCompilerCache = type.Name.StartsWith("<>", StringComparison.Ordinal) || type.Name == "<PrivateImplementationDetails>";
            bool initializesNativeLibrary = IsInitializedByCalls(type) && type.Methods.Any(static method => method.IsPInvokeImpl);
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
        bool checksOnEntry = !isInitializer && (method.IsStatic || method.IsConstructor || type.IsValueType)
            && HasState(type) && IsInitializedByCalls(type);
        Instruction[] accesses = [.. method.Body.Instructions.Where(UsesState)
            .Where(access => !(isInitializer || checksOnEntry) || ((FieldReference)access.Operand).DeclaringType != type)];
        if (accesses.Length == 0 && !checksOnEntry)
        {
            return false;
        }

        method.Body.SimplifyMacros();
        ILProcessor il = method.Body.GetILProcessor();
        foreach (Instruction access in accesses)
        {
            il.Precede(access, Call(((FieldReference)access.Operand).DeclaringType, Ensure));
        }

        if (checksOnEntry)
        {
            il.InsertBefore(method.Body.Instructions[0], Call(SelfOf(type), Ensure));
        }

        method.Body.OptimizeMacros();
        return true;
    }

    private void AddMembers(TypeDefinition type)
    {
        var ready = new FieldDefinition("$ready", FieldAttributes.Private | FieldAttributes.Static, module.TypeSystem.Boolean);
        type.Fields.Add(ready);
        FieldDefinition[] fields = [.. type.Fields.Where(IsState)];
        foreach (IGrouping<bool, FieldDefinition> group in fields.GroupBy(IsThreadStatic))
        {
            AddReset(type, group.Key ? ResetThread : Reset, group);
        }

        // Public only when necessary, so that reflection over public methods rarely finds the added method.
        bool isVisible = fields.Any(static field => !field.IsPrivate && !field.IsAssembly);
        ILProcessor il = AddMethod(type, Ensure, isVisible ? MethodAttributes.Public : MethodAttributes.Assembly);
        Instruction end = il.Create(OpCodes.Ret);
        il.Emit(OpCodes.Ldsfld, ReferenceTo(ready));
        il.Emit(OpCodes.Brtrue_S, end);
        il.Append(Call(SelfOf(type), AddStart(type, ready).Name));
        il.Append(end);
    }

    private MethodDefinition AddStart(TypeDefinition type, FieldDefinition ready)
    {
        ILProcessor il = AddMethod(type, "$Start", MethodAttributes.Private);
        il.Body.Method.NoInlining = true;
        il.Emit(OpCodes.Ldc_I4_1);
        il.Emit(OpCodes.Stsfld, ReferenceTo(ready));
        var handle = new TypeReference("System", nameof(RuntimeTypeHandle), module, module.TypeSystem.CoreLibrary, valueType: true);
        Instruction[] subject = [il.Create(OpCodes.Ldtoken, SelfOf(type)), il.Create(OpCodes.Box, handle)];
        Array.ForEach(il.Notify(hook, ThreadCall.UseStatics, subject), il.Append);
        if (type.GetStaticConstructor() is { } initializer)
        {
            initializer.Name = "$Initialize";
            initializer.Attributes = MethodAttributes.Private | MethodAttributes.Static;
            il.Append(Call(SelfOf(type), initializer.Name));
        }

        il.Emit(OpCodes.Ret);
        return il.Body.Method;
    }

    private void AddReset(TypeDefinition type, string name, IEnumerable<FieldDefinition> fields)
    {
        ILProcessor il = AddMethod(type, name, MethodAttributes.Private);
        foreach (FieldDefinition field in fields)
        {
            // The JIT compiler would treat the value of a read-only field as a constant.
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
