// Each hooked method begins with this code, in which Call is a thread-static delegate:
//
//     if (SimulationHook.Call?.Invoke(call, first, second, third) is { } answer) return (TResult)answer;

using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Hosting.Patching;
using SimGraph.Simulation.Kernel.Interception;
using static Mono.Cecil.Cil.Instruction;

namespace SimGraph.InterceptionPatcher;

/// <summary>Adds a hook to the core library, and its calls to methods.</summary>
internal sealed class HookStubs
{
    private const int ArgumentsOfHook = 3;

    private readonly FieldDefinition _hook;
    private readonly MethodReference _invoke;

    public HookStubs(ModuleDefinition core, string field)
    {
        TypeReference any = core.TypeSystem.Object;
        TypeDefinition open = core.GetType("System.Func`5");
        var function = new GenericInstanceType(open) { GenericArguments = { core.TypeSystem.Int32, any, any, any, any } };
        _invoke = new MethodReference("Invoke", open.GenericParameters[^1], function) { HasThis = true };
        open.GenericParameters.SkipLast(1).ToList().ForEach(parameter => _invoke.Parameters.Add(new ParameterDefinition(parameter)));
        _hook = new FieldDefinition(field, FieldAttributes.Public | FieldAttributes.Static, function)
        {
            CustomAttributes = { new CustomAttribute(core.Find("System.ThreadStaticAttribute", ".ctor")) },
        };
        if (core.GetType(PatchedFiles.HookType) is null)
        {
            string[] name = PatchedFiles.HookType.Split('.');
            core.Types.Add(new(name[0], name[1], TypeAttributes.Public | TypeAttributes.Abstract | TypeAttributes.Sealed, any));
        }

        core.GetType(PatchedFiles.HookType).Fields.Add(_hook);
    }

    /// <summary>Patches the method, and its overloads unless the parameters select one.</summary>
    /// <exception cref="MissingMethodException">The module lacks the method.</exception>
    public void Insert(ModuleDefinition module, HookedMethod hooked)
    {
        MethodDefinition first = module.Find(hooked.Type, hooked.Name, hooked.Parameters);
        foreach (MethodDefinition method in first.DeclaringType.Methods.Where(one => one.Name == first.Name && one.HasBody))
        {
            if (hooked.Parameters is [] ? method.HasThis == first.HasThis : method == first)
            {
                CodeInsertion.InsertFirst(method, _ => CodeOf(method, hooked));
            }
        }
    }

    /// <summary>
    /// Gives strings and <c>HashCode</c> the same hashes in every process. Otherwise a seed would not repeat its run if a package loops
    /// over a hashed collection. Tables outlive runs, so this applies to the whole process.
    /// </summary>
    /// <exception cref="MissingMethodException">The core library lacks a method.</exception>
    public static void FixHashSeeds(ModuleDefinition core)
    {
        const int Seed = 0x5EED;
        void Return(MethodDefinition method, Instruction value) => CodeInsertion.InsertFirst(method, _ => [value, Create(OpCodes.Ret)]);
        Return(core.Find("System.Marvin", "GenerateSeed"), Create(OpCodes.Ldc_I8, (long)Seed));
        Return(core.Find("System.HashCode", "GenerateGlobalSeed"), Create(OpCodes.Ldc_I4, Seed));
    }

    // A pointer is passed as a number. A span cannot be boxed, so the address of its parameter is passed.
    private static Instruction[] Load(MethodDefinition method, int position)
    {
        ParameterDefinition parameter = !method.HasThis ? method.Parameters[position]
            : position == 0 ? method.Body.ThisParameter : method.Parameters[position - 1];
        TypeReference type = parameter.ParameterType, address = method.Module.TypeSystem.IntPtr;
        return type switch
        {
            { Name: "Span`1" } => [Create(OpCodes.Ldarga, parameter), Create(OpCodes.Conv_U), Create(OpCodes.Box, address)],
            { IsPointer: true } => [Create(OpCodes.Ldarg, parameter), Create(OpCodes.Box, address)],
            { IsValueType: true } or { IsGenericParameter: true } => [Create(OpCodes.Ldarg, parameter), Create(OpCodes.Box, type)],
            _ => [Create(OpCodes.Ldarg, parameter)],
        };
    }

    private Instruction[] CodeOf(MethodDefinition method, HookedMethod hooked)
    {
        Instruction declined = Create(OpCodes.Pop);
        return
        [
            Create(OpCodes.Ldsfld, method.Module.ImportReference(_hook)), Create(OpCodes.Dup), Create(OpCodes.Brfalse, declined),
            Create(OpCodes.Ldc_I4, (int)(object)hooked.Call),
            .. hooked.Arguments.SelectMany(position => Load(method, position)),
            .. Enumerable.Range(0, ArgumentsOfHook - hooked.Arguments.Length).Select(static _ => Create(OpCodes.Ldnull)),
            Create(OpCodes.Callvirt, method.Module.ImportReference(_invoke)), Create(OpCodes.Dup), Create(OpCodes.Brfalse, declined),
            method.ReturnType.MetadataType == MetadataType.Void ? Create(OpCodes.Pop) : Create(OpCodes.Unbox_Any, method.ReturnType),
            Create(OpCodes.Ret), declined,
        ];
    }
}
