using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.Hosting.Patching;
using SimGraph.InterceptionPatcher.Accesses;
using SimGraph.InterceptionPatcher.Editing;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>Shows the simulator which services a test resolves, and with which arguments it calls them.</summary>
internal sealed class ServicePoints(ModuleDefinition module, HookType hook)
{
    private const string Injection = "Microsoft.Extensions.DependencyInjection";
    private const GenericParameterAttributes AllowsRefStruct = (GenericParameterAttributes)0x20;

    public void Insert()
    {
        if (!module.AssemblyReferences.Any(static used => TestFrameworks.MarksTests(used.Name)) || !MayResolveServices())
        {
            return;
        }

        foreach (MethodDefinition method in module.GetTypes().SelectMany(static type => type.Methods).Where(static one => one.HasBody))
        {
            if (CodeInsertion.Callees(method).Where(IsShown).ToArray() is [_, ..] calls)
            {
                method.Body.SimplifyMacros();
                Insertion.Apply(method.Body, Array.ConvertAll(calls, call => Surround(method.Body, call)));
                method.Body.UseShortForms();
            }
        }
    }

    private static bool Resolves(MethodReference method) =>
        method.Name is "GetService" or "GetRequiredService" && (method.HasThis || method.DeclaringType.Namespace == Injection);

    private static bool IsShown(Instruction call)
    {
        var method = (MethodReference)call.Operand;
        bool mayBeService = method is { HasThis: true, DeclaringType: { IsValueType: false, IsArray: false } }
            && method.DeclaringType.Namespace.Split('.')[0] is not ("System" or "Microsoft")
            && !TestFrameworks.Contains(method.DeclaringType.Scope.Name)
            && method.Name is not (['.' or '<', ..] or ['g' or 's', 'e', 't', '_', ..] or "Dispose" or "DisposeAsync");
        return CodeInsertion.StartOf(call) == call && (mayBeService || (Resolves(method) && !method.DeclaringType.IsValueType))
            && ParametersOf(method).Append(ResultOf(method)).All(CanBeBoxed);
    }

    private static IEnumerable<TypeReference> ParametersOf(MethodReference method) =>
        method.Parameters.Skip(method.HasThis ? 0 : 1).Select(parameter => StackTypes.Close(parameter.ParameterType, method));

    private static TypeReference ResultOf(MethodReference method) => StackTypes.Close(method.ReturnType, method);

    private static bool CanBeBoxed(TypeReference type) => type switch
    {
        ByReferenceType or PointerType or FunctionPointerType or SentinelType or { MetadataType: MetadataType.TypedByReference } => false,
        GenericParameter parameter => !parameter.Attributes.HasFlag(AllowsRefStruct),
        { IsValueType: true, IsPrimitive: false } =>
            TryResolve(type.Resolve)?.CustomAttributes.Any(static one => one.AttributeType.Name == "IsByRefLikeAttribute") == false,
        _ => true,
    };

    private static T? TryResolve<T>(Func<T> resolve)
        where T : class
    {
        try
        {
            return resolve();
        }
        catch (AssemblyResolutionException)
        {
            return null;
        }
    }

    private static VariableDefinition AddVariable(MethodBody body, TypeReference type)
    {
        body.Variables.Add(new VariableDefinition(type));
        return body.Variables[^1];
    }

    // The fixture may be in another assembly.
    private bool MayResolveServices() => module.AssemblyReferences
        .SelectMany(used => TryResolve(() => module.AssemblyResolver.Resolve(used))?.MainModule.AssemblyReferences ?? [])
        .Concat(module.AssemblyReferences)
        .Any(static used => used.Name.StartsWith(Injection, StringComparison.Ordinal));

    // Unless the simulator wants to see the call, nothing is allocated.
    private Insertion Surround(MethodBody body, Instruction call)
    {
        ILProcessor il = body.GetILProcessor();
        var method = (MethodReference)call.Operand;
        VariableDefinition[] arguments = [.. ParametersOf(method).Select(type => AddVariable(body, type))];
        VariableDefinition subject = AddVariable(body, module.TypeSystem.Object), isShown = AddVariable(body, module.TypeSystem.Int32);
        Instruction start = il.Create(OpCodes.Nop), end = il.Create(OpCodes.Nop);
        Instruction[] description = il.NewArray(
        [
            [il.Create(OpCodes.Ldtoken, method), BoxHandle(nameof(RuntimeMethodHandle))],
            [il.Create(OpCodes.Ldtoken, method.DeclaringType), BoxHandle(nameof(RuntimeTypeHandle))],
            .. arguments.Prepend(subject).Select(one => new[] { il.Create(OpCodes.Ldloc, one), il.Create(OpCodes.Box, one.VariableType) }),
        ]);
        Instruction[] before =
        [
            .. Enumerable.Reverse(arguments).Select(argument => il.Create(OpCodes.Stloc, argument)),
            il.Create(OpCodes.Dup), il.Create(OpCodes.Stloc, subject),
            .. il.Notify(hook, Resolves(method) ? ThreadCall.AskProvider : ThreadCall.AskService, il.Create(OpCodes.Ldloc, subject))[..^1],
            il.Create(OpCodes.Ldc_I4_1), il.Create(OpCodes.Ceq), il.Create(OpCodes.Stloc, isShown),
            il.Create(OpCodes.Ldloc, isShown), il.Create(OpCodes.Brfalse, start),
            .. il.Notify(hook, ThreadCall.CallService, description),
            start, .. arguments.Select(argument => il.Create(OpCodes.Ldloc, argument)),
        ];
        Instruction[] result = ResultOf(method).MetadataType == MetadataType.Void
            ? [il.Create(OpCodes.Ldnull)]
            : [il.Create(OpCodes.Dup), il.Create(OpCodes.Box, ResultOf(method))];
        Instruction[] after =
        [
            il.Create(OpCodes.Ldloc, isShown), il.Create(OpCodes.Brfalse, end),
            .. result, il.Create(OpCodes.Stloc, subject),
            .. il.Notify(hook, ThreadCall.ServiceReturned, il.Create(OpCodes.Ldloc, subject)),
            end,
        ];
        return new Insertion(call, before, after);
    }

    private Instruction BoxHandle(string name) =>
        Instruction.Create(OpCodes.Box, new TypeReference("System", name, module, module.TypeSystem.CoreLibrary, valueType: true));
}
