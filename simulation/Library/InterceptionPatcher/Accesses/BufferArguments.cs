// The framework copies with pointers and vectors, so its accesses to an array cannot be instrumented one by one. But its signatures follow
// conventions that say which range a method is given: a span, or an array with an index and a count. That range counts as read. What the
// method writes need not be guessed, because the detector compares the range before and after the call.

using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.InterceptionPatcher.Editing;
using SimGraph.Simulation.Interception.Races.Events;

namespace SimGraph.InterceptionPatcher.Accesses;

/// <summary>Reports the arrays, spans and memories that the program passes to a method of the framework.</summary>
internal sealed class BufferArguments
{
    private const int Receiver = FrameworkCalls.Receiver;

    private readonly MethodReference _called;
    private readonly MethodDefinition _definition;
    private readonly (int Parameter, BufferUse Use)[] _buffers;

    private BufferArguments(MethodReference called, MethodDefinition definition)
    {
        (_called, _definition) = (called, definition);
        int first = _called.HasThis && !definition.IsConstructor ? Receiver : 0;
        _buffers =
        [
            .. from parameter in Enumerable.Range(first, _called.Parameters.Count - first)
               let use = UseOf(parameter)
               where use is not null
               select (parameter, use.Value),
        ];
    }

    private enum Shape
    {
        Other,
        Array,
        Sequence,
        Span,
        Memory,
    }

    /// <summary>Whether the method begins at the end of its range, so that an index among its arguments is that end.</summary>
    private bool SearchesBackwards => _called.Name.Contains("Last", StringComparison.Ordinal);

    /// <summary>Returns null unless the instruction passes a buffer to the framework.</summary>
    public static BufferArguments? Of(Instruction call)
    {
        if (call is not { OpCode.Code: Code.Call or Code.Callvirt or Code.Newobj, Operand: MethodReference called }
            || CodeInsertion.StartOf(call) != call || !FrameworkCalls.MayUseObjectsOf(called.DeclaringType))
        {
            return null;
        }

        bool hasBuffer = called.Parameters.Select(static one => one.ParameterType).Append(called.DeclaringType)
            .Any(static type => ShapeOf(type) != Shape.Other);
        BufferArguments? arguments = hasBuffer && StackTypes.Resolve(called.Resolve) is { } definition ? new(called, definition) : null;
        return arguments is { _buffers: not [] } ? arguments : null;
    }

    public Insertion Report(Instruction call, MemoryHook hook, string? site)
    {
        TypeReference[] types = [.. _called.Parameters.Select(one => StackTypes.Close(one.ParameterType, _called))];
        VariableDefinition[] values = [.. types.Select(hook.Local)];
        List<Instruction> code = [];
        bool mayWrite = false;
        foreach ((int parameter, BufferUse use) in _buffers)
        {
            bool begins = !mayWrite && use.HasFlag(BufferUse.MayWrite);
            mayWrite |= begins;
            code.AddRange(Report(hook, parameter, begins ? use | BufferUse.BeginsCall : use, values, site));
        }

        Instruction[] after = mayWrite ? hook.Of(Instruction.Create(OpCodes.Ldnull), MemoryEvent.EndCall) : [];
        return new Insertion(call, hook.Below(types, [.. code]), after);
    }

    private static Shape ShapeOf(TypeReference type) => (type.Namespace, type.Name) switch
    {
        _ when type.IsArray => type is ArrayType { IsVector: true } ? Shape.Array : Shape.Other,
        ("System", nameof(Array)) => Shape.Array,
        ("System", "Span`1" or "ReadOnlySpan`1") => Shape.Span,
        ("System", "Memory`1" or "ReadOnlyMemory`1" or "ArraySegment`1") => Shape.Memory,
        ("System.Collections.Generic", "IEnumerable`1") => Shape.Sequence,
        _ => Shape.Other,
    };

    private static bool IsView(TypeReference type) =>
        type.IsByReference || type is IModifierType || ShapeOf(type) is Shape.Sequence or Shape.Span or Shape.Memory
        || type.Name.StartsWith("ReadOnly", StringComparison.Ordinal) || type.Name.Contains("Enumera", StringComparison.Ordinal)
        || type.Name is "ParallelQuery`1" or "IQueryable`1" or "MemoryHandle";

    private static bool HasWord(ParameterDefinition parameter, params string[] words) =>
        parameter.ParameterType.MetadataType is MetadataType.Int32 or MetadataType.Int64
        && Array.Exists(words, word => parameter.Name.Contains(word, StringComparison.OrdinalIgnoreCase));

    private static Instruction[] Load(VariableDefinition number) =>
        [Instruction.Create(OpCodes.Ldloc, number), Instruction.Create(OpCodes.Conv_I4)];

    private TypeReference TypeOf(int parameter) =>
        parameter == Receiver ? _called.DeclaringType : _called.Parameters[parameter].ParameterType;

    private BufferUse? UseOf(int parameter)
    {
        TypeReference type = TypeOf(parameter);
        Shape shape = ShapeOf(type);
        if (shape == Shape.Other || (parameter == Receiver && shape == Shape.Sequence))
        {
            return null;
        }

        // A call that only makes a view accesses nothing. Its array is reported anyway, so that the detector can trace a span back to it.
        if (IsView(_definition.IsConstructor ? _called.DeclaringType : _called.ReturnType))
        {
            return shape is Shape.Array or Shape.Memory ? BufferUse.None : null;
        }

        if (OnlyKeeps(parameter, shape) || MaySkipFirst(parameter, shape))
        {
            return null;
        }

        BufferUse use = MayStopEarly(parameter, shape) ? BufferUse.ReadsFirst : BufferUse.ReadsAll;
        if (shape == Shape.Sequence || type.Name.StartsWith("ReadOnly", StringComparison.Ordinal))
        {
            return use;
        }

        if (BeginsToReceive())
        {
            return BufferUse.WritesLater;
        }

        // A destination often reaches to the end of its array, of which the call fills only a part.
        use = IsDestination(parameter, shape) ? BufferUse.ReadsFirst : use;
        return use | BufferUse.MayWrite | (_called.DeclaringType.Name == nameof(Buffer) ? BufferUse.CountsBytes : BufferUse.None);
    }

    // The framework takes a span or a memory that it only reads as a read-only one. The type of an array does not tell.
    private bool IsDestination(int parameter, Shape shape)
    {
        if (parameter == Receiver)
        {
            return false;
        }

        bool followsSource = _called.HasThis || parameter > 0;
        return shape == Shape.Span || _definition.Parameters[parameter].ParameterType.Name == "Memory`1"
            || (followsSource && _called.Name.EndsWith("CopyTo", StringComparison.Ordinal));
    }

    private bool BeginsToReceive()
    {
        string name = _called.Name.Replace("Begin", null, StringComparison.Ordinal);
        bool receives = name.StartsWith("Read", StringComparison.Ordinal) || name.StartsWith("Receive", StringComparison.Ordinal);
        return receives && _called.ReturnType.Name.Split('`')[0] is nameof(Task) or nameof(ValueTask) or nameof(IAsyncResult);
    }

    // The constructor of a stream, a pool and a setter only store the reference, whereas a new collection copies its sequence or span.
    private bool OnlyKeeps(int parameter, Shape shape)
    {
        if (parameter == Receiver)
        {
            return _called.Name is not ("CopyTo" or "TryCopyTo" or "Clone" or "ToArray" or "ToString" or "Fill" or "Clear");
        }

        if (_definition.IsConstructor)
        {
            return shape is Shape.Array or Shape.Memory && _called.DeclaringType.MetadataType != MetadataType.String;
        }

        bool isParams = _definition.Parameters[parameter].CustomAttributes
            .Any(static one => one.AttributeType.Name == nameof(ParamArrayAttribute));
        return isParams || _called.DeclaringType.Name == "ArrayPool`1" || _called.Name is "ByteLength" or "GetByte" or "SetByte"
            || _called.Name.StartsWith("set", StringComparison.OrdinalIgnoreCase);
    }

    // Not even the first element is certain for LastIndexOf(span, item), ElementAt(sequence, index) or Count(sequence).
    private bool MaySkipFirst(int parameter, Shape shape)
    {
        if (shape == Shape.Array || !MayStopEarly(parameter, shape))
        {
            return false;
        }

        if (SearchesBackwards || shape != Shape.Sequence)
        {
            return SearchesBackwards;
        }

        bool onlyCounts = _called is { HasThis: false, Parameters.Count: 1, ReturnType.IsPrimitive: true };
        return onlyCounts || _definition.Parameters.Any(static one => one.Name == "index");
    }

    // ReadInt32(span) and ToInt32(array, index) need only the first bytes, and First(array) only the first element.
    private bool MayStopEarly(int parameter, Shape shape)
    {
        TypeReference result = _called.ReturnType;
        if (shape == Shape.Sequence)
        {
            return result.MetadataType == MetadataType.Boolean || result.IsGenericParameter
                || _called.Name.EndsWith("Count", StringComparison.Ordinal);
        }

        if (shape == Shape.Array)
        {
            (int? start, int? count) = RangeOf(parameter);
            return start is not null && (count is null || SearchesBackwards);
        }

        bool hasDestination = _called.Parameters.Any(static one => one.ParameterType.Name == "Span`1");
        return !hasDestination && (result.IsPrimitive || result.IsGenericParameter);
    }

    // The index follows its array, and the count follows the index or all arrays, as in Copy(source, index, destination, index, length).
    private (int? Start, int? Count) RangeOf(int parameter)
    {
        if (parameter == Receiver || ShapeOf(TypeOf(parameter)) != Shape.Array)
        {
            return default;
        }

        ParameterDefinition[] later = [.. _definition.Parameters.Skip(parameter + 1)];
        return (
            Array.Find(later, static one => HasWord(one, "index", "offset", "start"))?.Index,
            Array.Find(later, static one => HasWord(one, "count", "length", "size", "bytes"))?.Index);
    }

    private Instruction[] Report(MemoryHook hook, int parameter, BufferUse use, VariableDefinition[] values, string? site)
    {
        TypeReference type = TypeOf(parameter);
        if (ShapeOf(type) is Shape.Span or Shape.Memory)
        {
            Instruction address = parameter == Receiver ? Instruction.Create(OpCodes.Dup)
                : Instruction.Create(OpCodes.Ldloca, values[parameter]);
            var closed = (GenericInstanceType)(parameter == Receiver ? type : values[parameter].VariableType);
            return ShapeOf(type) == Shape.Span ? hook.OfSpan(address, closed.GenericArguments[0], use, site)
                : hook.OfMemory(address, use, site);
        }

        (int? start, int? count) = RangeOf(parameter);
        return hook.OfRange(
            parameter == Receiver ? Instruction.Create(OpCodes.Dup) : Instruction.Create(OpCodes.Ldloc, values[parameter]),
            start is null ? [Instruction.Create(OpCodes.Ldc_I4, 0)] : Load(values[start.Value]),
            count is null ? [Instruction.Create(OpCodes.Ldc_I4, int.MaxValue)] : Load(values[count.Value]), use, site);
    }
}
