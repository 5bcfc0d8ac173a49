// .NET draws the seeds of string hashing and of System.HashCode once per operating system process. Here both are combined with a number
// that belongs to the current thread: that of its hosted process, or zero for the simulator.
//
// Some tables outlive a process or are shared with the simulator, such as the schemes of Uri and the groups of a cached Regex. So each
// mutable hash table keeps the number with which it was created, and hashes its keys with that number on any thread:
//
//     ref int current = ref SimulatorHashSeed.Current();
//     int saved = current; current = table.$hashSeed; hash = comparer.GetHashCode(key); current = saved;

using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.InterceptionPatcher.Editing;

namespace SimGraph.Hosting.Patching;

/// <summary>Lets each hosted process have its own hash codes of strings and of <see cref="HashCode"/>.</summary>
internal sealed class HashSeedStubs(ModuleDefinition core)
{
    public const string FullName = $"System.{Name}";
    public const string Current = "Current";
    private const string Name = "SimulatorHashSeed";

    private readonly MethodDefinition _current = AddCurrent(core);

    /// <summary>Returns the first member that this version of the framework lacks, if any.</summary>
    public IReadOnlyList<string> Apply()
    {
        try
        {
            PatchSeed(TypeOf(core, "System.Marvin"), "<DefaultSeed>k__BackingField", OpCodes.Conv_U8);
            PatchSeed(TypeOf(core, "System.HashCode"), "s_seed", OpCodes.Nop);
            PatchTable(TypeOf(core, "System.Collections.Generic.Dictionary`2"), copies: "AddRange");
            PatchTable(TypeOf(core, "System.Collections.Generic.HashSet`1"), copies: "ConstructFrom");
            PatchTable(TypeOf(core, "System.Collections.Hashtable"));
            PatchTable(TypeOf(core, "System.Collections.Concurrent.ConcurrentDictionary`2"));
            return [];
        }
        catch (MissingMemberException missing)
        {
            return [missing.Message];
        }
    }

    private static MethodDefinition AddCurrent(ModuleDefinition core)
    {
        var value = new FieldDefinition("t_value", FieldAttributes.Private | FieldAttributes.Static, core.TypeSystem.Int32);
        value.CustomAttributes.Add(new CustomAttribute(core.GetType("System.ThreadStaticAttribute").GetConstructors().Single()));
        var reference = new ByReferenceType(value.FieldType);
        var current = new MethodDefinition(Current, MethodAttributes.Public | MethodAttributes.Static, reference);
        ILProcessor il = current.Body.GetILProcessor();
        il.Emit(OpCodes.Ldsflda, value);
        il.Emit(OpCodes.Ret);
        const TypeAttributes Static = TypeAttributes.Public | TypeAttributes.Abstract | TypeAttributes.Sealed;
        core.Types.Add(new TypeDefinition("System", Name, Static, core.TypeSystem.Object) { Fields = { value }, Methods = { current } });
        return current;
    }

    private static TypeDefinition TypeOf(ModuleDefinition module, string name) =>
        module.GetType(name) ?? throw new MissingMemberException(name);

    /// <summary>Changes each matching instruction of a type and its nested types.</summary>
    private static void Change(TypeDefinition type, string what, Func<Instruction, bool> matches, Action<ILProcessor, Instruction> change)
    {
        MethodDefinition[] methods = [.. type.NestedTypes.Prepend(type).SelectMany(static one => one.Methods)
            .Where(method => method.HasBody && method.Body.Instructions.Any(matches))];
        foreach (MethodBody body in methods.Length > 0 ? methods.Select(static method => method.Body)
            : throw new MissingMemberException($"the use of {what} in {type.FullName}"))
        {
            body.SimplifyMacros();
            Array.ForEach([.. body.Instructions.Where(matches)], instruction => change(body.GetILProcessor(), instruction));
            body.OptimizeMacros();
        }
    }

    private static void Follow(ILProcessor il, Instruction previous, params Instruction[] inserted) =>
        Array.ForEach([.. Enumerable.Reverse(inserted)], next => il.InsertAfter(previous, next));

    private static void Prepend(MethodDefinition method, params Instruction[] inserted)
    {
        Instruction first = method.Body.Instructions[0];
        Array.ForEach(inserted, next => method.Body.GetILProcessor().InsertBefore(first, next));
    }

    // A nested type repeats the type parameters of the type that contains it.
    private static TypeReference Within(TypeDefinition user, TypeDefinition type) =>
        type.HasGenericParameters ? type.MakeGenericInstanceType([.. user.GenericParameters.Take(type.GenericParameters.Count)]) : type;

    private static FieldReference Within(TypeDefinition user, FieldDefinition field) =>
        new(field.Name, field.FieldType, Within(user, field.DeclaringType));

    private static Instruction[] LoadTable(MethodDefinition method, TypeDefinition table)
    {
        TypeDefinition user = method.DeclaringType;
        if (method.IsStatic ? method.Parameters is [var first, ..] && first.ParameterType.GetElementType() == table : user == table)
        {
            return [Instruction.Create(OpCodes.Ldarg_0)];
        }

        FieldDefinition owner = user.Fields.FirstOrDefault(field => method.HasThis && field.FieldType.GetElementType() == table)
            ?? throw new MissingMemberException($"the table of {method.FullName}");
        return [Instruction.Create(OpCodes.Ldarg_0), Instruction.Create(OpCodes.Ldfld, Within(user, owner))];
    }

    private void PatchSeed(TypeDefinition type, string field, OpCode widen) => Change(
        type,
        field,
        read => read.OpCode == OpCodes.Ldsfld && ((FieldReference)read.Operand).Name == field,
        (il, read) => Follow(
            il, read, il.Create(OpCodes.Call, _current), il.Create(OpCodes.Ldind_I4), il.Create(widen), il.Create(OpCodes.Xor)));

    /// <param name="table">The type of the hash table.</param>
    /// <param name="copies">The method that fills an empty table with the hash codes that another one has stored.</param>
    private void PatchTable(TypeDefinition table, string? copies = null)
    {
        MethodReference current = table.Module.ImportReference(_current);
        var seed = new FieldDefinition("$hashSeed", FieldAttributes.Private | FieldAttributes.NotSerialized, table.Module.TypeSystem.Int32);
        table.Fields.Add(seed);
        Change(table, nameof(GetHashCode), IsHashCall, (il, call) =>
        {
            VariableDefinition slot = new(current.ReturnType), saved = new(seed.FieldType);
            il.Body.Variables.Add(slot);
            il.Body.Variables.Add(saved);
            Follow(il, call, il.Create(OpCodes.Ldloc, slot), il.Create(OpCodes.Ldloc, saved), il.Create(OpCodes.Stind_I4));
            il.Precede(call,
            [
                il.Create(OpCodes.Call, current), il.Create(OpCodes.Dup), il.Create(OpCodes.Stloc, slot), il.Create(OpCodes.Dup),
                il.Create(OpCodes.Ldind_I4), il.Create(OpCodes.Stloc, saved), .. LoadTable(il.Body.Method, table),
                il.Create(OpCodes.Ldfld, Within(il.Body.Method.DeclaringType, seed)), il.Create(OpCodes.Stind_I4),
            ]);
        });

        foreach (MethodDefinition constructor in table.GetConstructors().Where(static one => !one.IsStatic))
        {
            Prepend(
                constructor, Instruction.Create(OpCodes.Ldarg_0), Instruction.Create(OpCodes.Call, current),
                Instruction.Create(OpCodes.Ldind_I4), Instruction.Create(OpCodes.Stfld, Within(table, seed)));
        }

        if (copies is not null)
        {
            CopySeed(table.Methods.FirstOrDefault(one => one.Name == copies) ?? throw new MissingMemberException(table.Name, copies), seed);
        }

        bool IsHashCall(Instruction call) =>
            call.Operand is MethodReference { Name: nameof(GetHashCode) } called && called.DeclaringType.GetElementType() != table;
    }

    private static void CopySeed(MethodDefinition method, FieldDefinition seed)
    {
        TypeDefinition table = method.DeclaringType;
        Instruction[] Source() => [Instruction.Create(OpCodes.Ldarg_1), Instruction.Create(OpCodes.Isinst, Within(table, table))];
        Prepend(method,
        [
            .. Source(), Instruction.Create(OpCodes.Brfalse, method.Body.Instructions[0]), Instruction.Create(OpCodes.Ldarg_0), .. Source(),
            Instruction.Create(OpCodes.Ldfld, Within(table, seed)), Instruction.Create(OpCodes.Stfld, Within(table, seed)),
        ]);
    }
}
