using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.InterceptionPatcher.Editing;
using SimGraph.Simulation.Interception.Races.Events;

namespace SimGraph.InterceptionPatcher.Accesses;

/// <summary>Creates the code that reports a <see cref="MemoryEvent"/>. All code leaves the stack unchanged.</summary>
/// <remarks>It calls one method for each set of operands. Each engine supplies those, and they do nothing unless a run asks.</remarks>
internal abstract class MemoryHook(ModuleDefinition module)
{
    private readonly Dictionary<Operands, MethodReference> _methods = [];
    private readonly Dictionary<(string Type, int Position), VariableDefinition> _locals = [];
    private MethodBody? _body;

    [Flags]
    protected enum Operands
    {
        Subject = 1,
        Address = 2,
        Index = 4,
        Field = Subject | Address,
        Element = Subject | Index,
        Static = Address | Index,
    }

    /// <summary>The added instructions that take the address of a static field, which are not accesses of the program.</summary>
    public HashSet<Instruction> StaticAddresses { get; } = [];

    /// <summary>Selects the method for which code is created.</summary>
    public void Begin(MethodBody body)
    {
        _body = body;
        _locals.Clear();
    }

    /// <summary>Reports the object that <paramref name="load"/> pushes.</summary>
    public Instruction[] Of(Instruction load, MemoryEvent kind, string? site = null) => [load, .. Call(Operands.Subject, kind, site)];

    public Instruction[] OfObject(MemoryEvent kind, string? site = null) => Of(Dup(), kind, site);

    public Instruction[] OfAddress(MemoryEvent kind, string? site = null) => [Dup(), .. Call(Operands.Address, kind, site)];

    /// <summary>For an array and an index on top of the stack.</summary>
    public Instruction[] OfElement(MemoryEvent kind, string? site = null)
    {
        VariableDefinition index = Local(module.TypeSystem.IntPtr, position: -1);
        return
        [
            Instruction.Create(OpCodes.Conv_I), Instruction.Create(OpCodes.Stloc, index), Dup(), Instruction.Create(OpCodes.Ldloc, index),
            .. Call(Operands.Element, kind, site), Instruction.Create(OpCodes.Ldloc, index),
        ];
    }

    /// <summary>Reports the array that an instruction pushes, with the start and the length of a range as 32-bit numbers.</summary>
    public Instruction[] OfRange(Instruction array, Instruction[] start, Instruction[] count, BufferUse use, string? site) =>
    [
        array, .. start, Instruction.Create(OpCodes.Conv_I), Instruction.Create(OpCodes.Ldc_I4, EventOperands.StartShift),
        Instruction.Create(OpCodes.Shl), .. count, Instruction.Create(OpCodes.Conv_U), Instruction.Create(OpCodes.Or),
        .. Call(Operands.Element, With(MemoryEvent.PassArray, use), site),
    ];

    public Instruction[] OfSpan(Instruction address, TypeReference element, BufferUse use, string? site) =>
        [address, .. Call(Operands.Address, With(MemoryEvent.PassSpan, use), site, element, (int)BufferUse.ElementByte)];

    public Instruction[] OfMemory(Instruction address, BufferUse use, string? site) =>
        [address, .. Call(Operands.Address, With(MemoryEvent.PassMemory, use), site)];

    /// <summary>Precedes an instruction that uses a field. Returns no code for a field of a struct that is a value on the stack.</summary>
    public Instruction[] OfField(Instruction access, MemoryEvent kind, string? site = null)
    {
        var field = (FieldReference)access.Operand;
        TypeReference? whole = kind == MemoryEvent.Write && HasParts(field.FieldType) ? StackTypes.Close(field.FieldType, field) : null;
        if (access.OpCode.Code is Code.Ldsfld or Code.Ldsflda or Code.Stsfld)
        {
            Instruction address = Instruction.Create(OpCodes.Ldsflda, field);
            StaticAddresses.Add(address);

            // Inserted code loses the identity of its first instruction.
            return
            [
                Instruction.Create(OpCodes.Nop), address, Instruction.Create(OpCodes.Ldc_I4, EventOperands.StaticIndex),
                Instruction.Create(OpCodes.Conv_I), .. Call(Operands.Static, kind, site, whole),
            ];
        }

        bool isOfStruct = StackTypes.IsStruct(field.DeclaringType);
        if (field.FieldType.IsByReference || field.FieldType.IsFunctionPointer
            || (isOfStruct && access.OpCode.Code == Code.Ldfld && !StackTypes.PushesAddress(CodeInsertion.StartOf(access).Previous)))
        {
            return [];
        }

        Instruction[] code = isOfStruct ? [Dup(), Instruction.Create(OpCodes.Ldflda, field), .. Call(Operands.Address, kind, site, whole)]
            : [Dup(), Dup(), Instruction.Create(OpCodes.Ldflda, field), .. Call(Operands.Field, kind, site, whole)];
        return access.OpCode.Code == Code.Stfld ? Below([StackTypes.Close(field.FieldType, field)], code) : code;
    }

    /// <summary>Runs code while the receiver of a call, or the first argument of a static one, is on top of the stack.</summary>
    public Instruction[] AtFirstArgument(MethodReference called, params Instruction[] code) =>
        AtArgument(called, called.HasThis ? -1 : 0, code);

    public Instruction[] AtArgument(MethodReference called, int parameter, Instruction[] code) =>
        Below(called.Parameters.Skip(parameter + 1).Select(one => StackTypes.Close(one.ParameterType, called)), code);

    /// <summary>Runs code while the topmost values, which have these types, are set aside.</summary>
    public Instruction[] Below(IEnumerable<TypeReference> types, Instruction[] code)
    {
        VariableDefinition[] values = [.. types.Select(Local)];
        return
        [
            .. Enumerable.Reverse(values).Select(static value => Instruction.Create(OpCodes.Stloc, value)), .. code,
            .. values.SelectMany(Take),
        ];
    }

    /// <summary>Loads a local and clears it, because unoptimized code would keep its object alive until the method returns.</summary>
    public static Instruction[] Take(VariableDefinition local) =>
        local.VariableType is { IsPrimitive: false, IsByReference: false, IsPointer: false } type
            ? [Instruction.Create(OpCodes.Ldloc, local), Instruction.Create(OpCodes.Ldloca, local),
                Instruction.Create(OpCodes.Initobj, type)]
            : [Instruction.Create(OpCodes.Ldloc, local)];

    public VariableDefinition Local(TypeReference type, int position)
    {
        (string, int) key = ($"{type.FullName} {(type as GenericParameter)?.Type}", position);
        if (!_locals.TryGetValue(key, out VariableDefinition? local))
        {
            _body!.Variables.Add(_locals[key] = local = new VariableDefinition(type));
        }

        return local;
    }

    protected ModuleDefinition Module => module;

    /// <summary>Returns the method that takes these operands, the event and its site.</summary>
    protected abstract MethodReference MethodOf(Operands operands);

    /// <summary>Creates such a method. It passes zero for each operand that it lacks.</summary>
    /// <param name="operands">Its parameters.</param>
    /// <param name="unlessAsked">Creates code that jumps to an instruction unless a run wants the events.</param>
    /// <param name="call">Calls the engine.</param>
    protected MethodDefinition Define(Operands operands, Func<Instruction, Instruction[]> unlessAsked, params Instruction[] call)
    {
        var method = new MethodDefinition($"On{operands}", MethodAttributes.Public | MethodAttributes.Static, module.TypeSystem.Void);
        AddParameters(method, operands);
        int next = 0;
        Instruction end = Instruction.Create(OpCodes.Ret);
        Instruction[] body =
        [
            .. unlessAsked(end), operands.HasFlag(Operands.Subject) ? Argument() : Instruction.Create(OpCodes.Ldnull),
            .. ArgumentOrZero(Operands.Address), .. ArgumentOrZero(Operands.Index), Argument(), Argument(), .. call, end,
        ];
        Array.ForEach(body, method.Body.Instructions.Add);
        return method;

        Instruction Argument() => Instruction.Create(OpCodes.Ldarg, method.Parameters[next++]);

        Instruction[] ArgumentOrZero(Operands one) =>
            operands.HasFlag(one) ? [Argument()] : [Instruction.Create(OpCodes.Ldc_I4_0), Instruction.Create(OpCodes.Conv_U)];
    }

    private static Instruction Dup() => Instruction.Create(OpCodes.Dup);

    // A program cannot reach the fields of the framework's other structs.
    private static bool HasParts(TypeReference type) => type.IsValueType
        && (type.Namespace.Split('.')[0] != "System" || type.Name.StartsWith(nameof(ValueTuple), StringComparison.Ordinal));

    private static MemoryEvent With(MemoryEvent kind, BufferUse use) => kind + ((int)use << EventOperands.SizeShift);

    private static Instruction[] AddSize(TypeReference type, int unit) =>
    [
        Instruction.Create(OpCodes.Sizeof, type), Instruction.Create(OpCodes.Ldc_I4, unit << EventOperands.SizeShift),
        Instruction.Create(OpCodes.Mul), Instruction.Create(OpCodes.Or),
    ];

    private Instruction[] Call(Operands operands, MemoryEvent kind, string? site, TypeReference? whole = null, int unit = 1)
    {
        if (!_methods.TryGetValue(operands, out MethodReference? method))
        {
            _methods[operands] = method = MethodOf(operands);
        }

        return
        [
            Instruction.Create(OpCodes.Ldc_I4, (int)kind),
            .. whole is null ? [] : AddSize(whole, unit),
            site is null ? Instruction.Create(OpCodes.Ldnull) : Instruction.Create(OpCodes.Ldstr, site),
            Instruction.Create(OpCodes.Call, method),
        ];
    }

    protected void AddParameters(IMethodSignature method, Operands operands)
    {
        TypeSystem types = module.TypeSystem;
        TypeReference?[] all =
        [
            operands.HasFlag(Operands.Subject) ? types.Object : null,
            operands.HasFlag(Operands.Address) ? new ByReferenceType(types.Byte) : null,
            operands.HasFlag(Operands.Index) ? types.IntPtr : null, types.Int32, types.String,
        ];
        foreach (TypeReference type in all.OfType<TypeReference>())
        {
            method.Parameters.Add(new ParameterDefinition(type));
        }
    }
}
