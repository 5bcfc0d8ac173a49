using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;

namespace SimGraph.HostedPrograms;

/// <summary>Uses types for the first time in ways that execute none of the program's own field instructions.</summary>
internal static class IndirectStatics
{
    private const string CounterName = "SimGraph.HostedPrograms.IndirectStatics+Counter`1";

    // Each use has a type of its own. Its count is 7 only if the type has been initialized in this process.
    public static void Print()
    {
        Console.WriteLine($"accessors: {Count(null)++} {Of<string>.Typed(null)++} {OfStruct(default)++}");
        Console.WriteLine($"named accessors: {Named(null)++} {Of<Uri>.Named(null)++} {Of<Uri>.Paired<long>(null)++}");
        Console.WriteLine($"accessor of another assembly: {DefaultOptions(null) is not null}");
        Console.WriteLine($"direct: {ReadDirectly()} {WriteDirectly()}");
        Console.WriteLine($"by token: {ReadByToken(FieldOf<Version>())} {ReadByToken(typeof(Plain).GetField(nameof(Plain.Count))!)}");
        _ = RuntimeHelpers.GetUninitializedObject(typeof(Derived));
    }

    [UnsafeAccessor(UnsafeAccessorKind.StaticField)]
    private static extern ref int Count(Counter<byte>? owner);

    [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = nameof(Value.Count))]
    private static extern ref int OfStruct(in Value owner);

    [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = "Count")]
    private static extern ref int Named([UnsafeAccessorType($"{CounterName}[[System.Char]]")] object? owner);

    [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = "<Default>k__BackingField")]
    private static extern ref readonly System.IO.Pipelines.PipeOptions DefaultOptions(
        [UnsafeAccessorType("System.IO.Pipelines.PipeOptions, System.IO.Pipelines")] object? owner);

    private static FieldInfo FieldOf<T>() => typeof(Counter<T>).GetField(nameof(Counter<>.Count))!;

    private static object? ReadDirectly()
    {
        var owner = new Counter<short>();
        return FieldOf<short>().GetValueDirect(__makeref(owner));
    }

    private static int WriteDirectly()
    {
        var owner = new Counter<ushort>();
        FieldOf<ushort>().SetValueDirect(__makeref(owner), 8);
        return Counter<ushort>.Count;
    }

    private static int ReadByToken(FieldInfo field)
    {
        var method = new DynamicMethod("Read", typeof(int), [], typeof(IndirectStatics), skipVisibility: true);
        DynamicILInfo code = method.GetDynamicILInfo();
        Type owner = field.DeclaringType!;
        int token = owner.IsGenericType ? code.GetTokenFor(field.FieldHandle, owner.TypeHandle) : code.GetTokenFor(field.FieldHandle);
        code.SetLocalSignature(SignatureHelper.GetLocalVarSigHelper().GetSignature());
        code.SetCode([(byte)OpCodes.Ldsfld.Value, .. BitConverter.GetBytes(token), (byte)OpCodes.Ret.Value], maxStackSize: 1);
        return method.CreateDelegate<Func<int>>()();
    }

    private struct Value
    {
        public static int Count = 7;
    }

    private static class Plain
    {
        public static int Count = 7;
    }

    private static class Of<T>
    {
        [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = "Count")]
        public static extern ref int Typed(Counter<T>? owner);

        [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = "Count")]
        public static extern ref int Named([UnsafeAccessorType($"{CounterName}[[!0]]")] object? owner);

        [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = "Count")]
        public static extern ref int Paired<TSecond>([UnsafeAccessorType($"{CounterName}[[System.Tuple`2[[!0],[!!0]]]]")] object? owner)
            where TSecond : struct, IComparable<TSecond>;
    }

    private sealed class Counter<T>
    {
        public static int Count = 7;
    }

    private class Base
    {
        static Base() => Console.WriteLine("uninitialized object: base");
    }

    private sealed class Derived : Base
    {
        static Derived() => Console.WriteLine("uninitialized object: derived");
    }
}
