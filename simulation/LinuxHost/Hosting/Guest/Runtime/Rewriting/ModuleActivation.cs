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
    public List<MethodReference> ChecksOf(MethodDefinition method)
    {
        List<MethodReference> checks = [];
        foreach (Instruction instruction in method.Body.Instructions)
        {
            switch (instruction.OpCode.Code, instruction.Operand)
            {
                case (not Code.Ldtoken, MethodReference called):
                    AddChecks(called.DeclaringType, checks);
                    AddChecks(called, checks);
                    break;
                case (Code.Ldsfld or Code.Ldsflda or Code.Stsfld, FieldReference field):
                    AddChecks(field.DeclaringType, checks);
                    break;
                case (Code.Box or Code.Constrained, TypeReference type):
                    AddChecks(type, checks);
                    break;
            }
        }

        return checks;
    }

    private void AddChecks(MemberReference used, List<MethodReference> checks)
    {
        if (used is TypeReference type && CheckOf(type.GetElementType()) is { } check && !checks.Contains(check))
        {
            checks.Add(check);
        }

        if (used is IGenericInstance generic)
        {
            foreach (TypeReference argument in generic.GenericArguments)
            {
                AddChecks(argument, checks);
            }
        }
    }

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
