// In reality, each process has other hash codes of strings, so code that stores or sends one is wrong. Here, tables outlive runs, and a
// scenario shares objects with its machines. So .NET's codes stay as they are, and a run may shift one only where the code of a module
// takes it for a purpose of its own:
//
//     int shard = ShiftHash(key.GetHashCode(), typeof(Router)) % count;

using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.InterceptionPatcher.Editing;
using static Mono.Cecil.Cil.Instruction;

namespace SimGraph.InterceptionPatcher.Rewriting;

/// <summary>Lets a run vary the hash codes of strings that one module takes outside its own <c>GetHashCode</c> methods.</summary>
internal sealed class HashPoints(HookBridge bridge)
{
    private const string GetHash = nameof(GetHashCode);

    private readonly TypeSystem _types = bridge.Module.TypeSystem;

    public void Insert(MethodDefinition[] methods)
    {
        HashSet<MethodDefinition> ofKeys = FindMethodsOfKeys(methods);
        MethodDefinition[] hashing = Array.FindAll(methods, one => !ofKeys.Contains(one) && one.Body.Instructions.Any(TakesHash));
        Array.ForEach(hashing, Insert);

        // The run must know whether the scenario has such an object, which it may pass to several machines.
        foreach (MethodDefinition constructor in hashing.Select(static one => OwnerOf(one.DeclaringType)).Distinct()
            .SelectMany(static type => type.GetConstructors()).Where(static one => one is { IsStatic: false, HasBody: true }))
        {
            StaticFieldRewriter.Prepend(constructor, Create(OpCodes.Ldtoken, constructor.DeclaringType), bridge.Call(Hook.CreateTable));
        }
    }

    // Equal keys need equal codes in all processes. A key may compute its code in any of its methods, or in a static one of another class.
    private static HashSet<MethodDefinition> FindMethodsOfKeys(MethodDefinition[] methods)
    {
        static bool IsGetHash(MethodDefinition method) => method.Name.EndsWith(GetHash, StringComparison.Ordinal);
        HashSet<TypeDefinition> keys = [.. methods.Where(IsGetHash)
            .Where(static one => one.CustomAttributes.All(static attribute => attribute.AttributeType.Name != "CompilerGeneratedAttribute"))
            .Select(static one => one.DeclaringType).Where(static type => OwnerOf(type) == type)];
        HashSet<MethodDefinition> found = [.. methods.Where(one => IsGetHash(one) || keys.Contains(OwnerOf(one.DeclaringType)))];
        for (Stack<MethodDefinition> open = new(found); open.TryPop(out MethodDefinition? method);)
        {
            method.Body.Instructions.Select(static one => (one.Operand as MethodReference)?.GetElementMethod()).OfType<MethodDefinition>()
                .Where(called => called is { IsStatic: true, HasBody: true } && found.Add(called)).ToList().ForEach(open.Push);
        }

        return found;
    }

    // A lambda or an async method belongs to the class around it.
    private static TypeDefinition OwnerOf(TypeDefinition type) =>
        type is { Name: ['<', ..], DeclaringType: { } outer } ? OwnerOf(outer) : type;

    private static bool TakesHash(Instruction call) => call.Previous?.OpCode != OpCodes.Tail
        && (IsAlwaysRandom(call) || IsOfComparer(call) || SubjectOf(call) is not null);

    private static bool IsAlwaysRandom(Instruction call) =>
        call is { OpCode.Code: Code.Call or Code.Callvirt, Operand: MethodReference called }
        && (called.Name, called.DeclaringType.Namespace, called.DeclaringType.Name)
            is ("Combine" or "ToHashCode", "System", "HashCode") or (GetHash, "System", "String");

    private static bool IsOfComparer(Instruction call) => call.OpCode == OpCodes.Callvirt && call.Previous?.OpCode != OpCodes.Constrained
        && call.Operand is MethodReference { Name: GetHash, Parameters: [var key] } called
        && called.DeclaringType.Namespace is "System" or "System.Collections.Generic"
        && MayBeString(CallSignatures.Close(key.ParameterType, called));

    // Returns the type of the value whose own GetHashCode is called, if that may be a string.
    private static TypeReference? SubjectOf(Instruction call) =>
        call is not { OpCode.Code: Code.Callvirt, Operand: MethodReference { Name: GetHash, DeclaringType: var any } }
            || any.FullName != "System.Object" ? null
        : call.Previous?.OpCode != OpCodes.Constrained ? any
        : MayBeString((TypeReference)call.Previous.Operand) ? (TypeReference)call.Previous.Operand : null;

    private static bool MayBeString(TypeReference type) => type.MetadataType is MetadataType.String or MetadataType.Object
        || type is GenericParameter { HasNotNullableValueTypeConstraint: false, AllowByRefLikeConstraint: false };

    // The arguments of the call pass through variables, so that the hook can get them too.
    private void Insert(MethodDefinition method)
    {
        method.Body.SimplifyMacros();
        ILProcessor code = method.Body.GetILProcessor();
        (VariableDefinition subject, VariableDefinition comparer) = (new(_types.Object), new(_types.Object));
        Array.ForEach([subject, comparer], method.Body.Variables.Add);
        foreach (Instruction call in method.Body.Instructions.Where(TakesHash).ToArray())
        {
            Instruction[] before = KeepArguments(call, method, subject, comparer);
            Instruction[] after =
            [
                before is [] ? Create(OpCodes.Ldstr, string.Empty) : Create(OpCodes.Ldloc, subject),
                IsOfComparer(call) ? Create(OpCodes.Ldloc, comparer) : Create(OpCodes.Ldnull),
                Create(OpCodes.Ldtoken, OwnerOf(method.DeclaringType)), Create(OpCodes.Call, bridge.MethodOf("ShiftHashHere", DefineShift)),
            ];
            Array.ForEach([.. Enumerable.Reverse(after)], next => code.InsertAfter(call, next));
            if (before is not [])
            {
                code.Precede(call, before);
            }
        }

        method.Body.UseShortForms();
    }

    // Outside runs, a number that is used as a key must not be boxed.
    private Instruction[] KeepArguments(Instruction call, MethodDefinition method, VariableDefinition subject, VariableDefinition comparer)
    {
        Instruction[] AsString(TypeReference type) =>
            [Create(OpCodes.Box, type), Create(OpCodes.Isinst, _types.String), Create(OpCodes.Stloc, subject)];
        if (IsOfComparer(call) && call.Operand is MethodReference called)
        {
            var key = new VariableDefinition(CallSignatures.Close(called.Parameters[0].ParameterType, called));
            method.Body.Variables.Add(key);
            return [Create(OpCodes.Stloc, key), Create(OpCodes.Dup), Create(OpCodes.Stloc, comparer), Create(OpCodes.Ldloc, key),
                Create(OpCodes.Dup), .. AsString(key.VariableType)];
        }

        return SubjectOf(call) is not { } type ? []
            : call.Previous.OpCode == OpCodes.Constrained ? [Create(OpCodes.Dup), Create(OpCodes.Ldobj, type), .. AsString(type)]
            : [Create(OpCodes.Dup), .. AsString(_types.Object)];
    }

    // static int ShiftHashHere(int hash, object text, object comparer, RuntimeTypeHandle owner) =>
    //     text is null ? hash : hash + ShiftHash(hash, comparer, owner);
    private MethodDefinition DefineShift(TypeDefinition owner)
    {
        MethodDefinition shift =
            HookBridge.AddMethod(owner, "ShiftHashHere", _types.Int32, _types.Int32, _types.Object, _types.Object, bridge.TypeHandle);
        Instruction end = Create(OpCodes.Nop);
        HookBridge.Append(
            shift, Create(OpCodes.Ldarg_0), Create(OpCodes.Ldarg_1), Create(OpCodes.Brfalse_S, end), Create(OpCodes.Ldarg_0),
            Create(OpCodes.Ldarg_2), Create(OpCodes.Ldarg_3), bridge.Call(Hook.ShiftHash), Create(OpCodes.Add), end);
        return shift;
    }
}
