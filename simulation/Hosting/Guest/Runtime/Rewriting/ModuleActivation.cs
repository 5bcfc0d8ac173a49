// The runtime runs a module initializer when it compiles the first method that belongs to the module or uses its code. That happens once,
// so in a reusable assembly each such method begins with a check instead. For each other module that has an initializer, the global type
// gets a flag, which is reset with the other static fields, and this method:
//
//     static void Use1() { if (!Use1Done) Use1Done = UsedStatics.UseModule(typeof(SomeTypeOfThatModule)); }

using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>Creates the calls that run the initializers of other modules.</summary>
/// <param name="module">The module that is being rewritten.</param>
/// <param name="hook">The hook type of the runtime.</param>
internal sealed class ModuleActivation(ModuleDefinition module, HookType hook)
{
    private readonly Dictionary<IMetadataScope, MethodDefinition?> _checks = [];

    public static bool HasInitializer(ModuleDefinition module) =>
        module.LookupToken(new MetadataToken(TokenType.TypeDef, 1)) is TypeDefinition global && global.GetStaticConstructor() is not null;

    /// <summary>The checks for the modules that a method uses, in the order of their first use.</summary>
    public IEnumerable<MethodReference> ChecksOf(MethodDefinition method) =>
        method.Body.Instructions.SelectMany(TypesActivatedBy).Select(CheckOf).OfType<MethodReference>().Distinct();

    private static IEnumerable<TypeReference> TypesActivatedBy(Instruction instruction) => instruction switch
    {
        { OpCode.Code: Code.Ldtoken } => [],
        { Operand: MethodReference called } => [.. PartsOf(called.DeclaringType), .. ArgumentsOf(called)],
        { OpCode.Code: Code.Ldsfld or Code.Ldsflda or Code.Stsfld, Operand: FieldReference field } => PartsOf(field.DeclaringType),
        { OpCode.Code: Code.Box or Code.Constrained, Operand: TypeReference type } => PartsOf(type),
        _ => [],
    };

    private static IEnumerable<TypeReference> PartsOf(TypeReference type) => [type.GetElementType(), .. ArgumentsOf(type)];

    private static IEnumerable<TypeReference> ArgumentsOf(MemberReference member) =>
        member is IGenericInstance generic ? generic.GenericArguments.SelectMany(PartsOf) : [];

    private MethodDefinition? CheckOf(TypeReference type)
    {
        if (type is GenericParameter or FunctionPointerType || type.Scope is not AssemblyNameReference other)
        {
            return null;
        }

        if (!_checks.TryGetValue(other, out MethodDefinition? check))
        {
            _checks[other] = check = HasInitializer(other) ? AddCheck(type) : null;
        }

        return check;
    }

    private bool HasInitializer(AssemblyNameReference other)
    {
        try
        {
            return StaticsRewriter.Applies(other.Name) && HasInitializer(module.AssemblyResolver.Resolve(other).MainModule);
        }
        catch (AssemblyResolutionException)
        {
            // An optional dependency that is missing.
            return false;
        }
    }

    private MethodDefinition AddCheck(TypeReference ofModule)
    {
        TypeDefinition global = module.Types[0];
        string name = $"{StaticsRewriter.Prefix}Use{_checks.Count}";
        var uses = new FieldDefinition($"{name}Done", FieldAttributes.Private | FieldAttributes.Static, module.TypeSystem.Boolean);
        var check = new MethodDefinition(name, MethodAttributes.Assembly | MethodAttributes.Static, module.TypeSystem.Void);
        global.Fields.Add(uses);
        global.Methods.Add(check);
        ILProcessor il = check.Body.GetILProcessor();
        Instruction end = il.Create(OpCodes.Ret);
        il.Emit(OpCodes.Ldsfld, uses);
        il.Emit(OpCodes.Brtrue_S, end);

        // Registers the flag for the next reset.
        il.Emit(OpCodes.Call, new MethodReference(StaticsRewriter.Ensure, module.TypeSystem.Void, global));
        StaticsRewriter.EmitUse(il, hook, CoreStateStubs.UseModule, ofModule);
        il.Emit(OpCodes.Stsfld, uses);
        il.Append(end);
        return check;
    }
}
