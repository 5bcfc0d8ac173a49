// Hashes a user's value by its content. The search compares these hashes in place of Equals, which compares the lists and arrays in a
// record by reference, and which may ignore a field.
//
// When in doubt, two values differ: that costs time, whereas merging them could hide a violation. A value whose content is out of reach is
// refused.

using System.Collections;
using System.Collections.Immutable;
using System.IO.Hashing;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace SimGraph.Simulation.States;

/// <summary>Computes one digest, which is valid within this process.</summary>
internal class ValueHasher
{
    private const int ValuesMax = 1 << 21;
    private const int BytesPerValue = 256;

    private static readonly ValueDigest Null = ValueDigest.Of("null");
    private static readonly ValueDigest Cycle = ValueDigest.Of("cycle");
    private static readonly ValueDigest Shared = ValueDigest.Of("shared");

#pragma warning disable RS0030 // A search is not simulated.
    /// <summary>The objects with an identity outside the states, each with a unique name. A step may compare with them.</summary>
    private static readonly ConditionalWeakTable<object, string> Constants = [];
#pragma warning restore RS0030

    private readonly List<object> _owners = [];
    private readonly bool _isMutable;

    /// <summary>Numbers the objects in the order of their first occurrence, if a step can notice that two fields share one.</summary>
    private Dictionary<object, (int Number, bool IsInSet)>? _numbers;
    private List<object>? _lazySequences;
    private int _openSets;
    private int _openHashOrderedSets;
    private int _openIterators;
    private bool _dependsOnOrder;

    /// <param name="isMutable">Whether the user's code may change the value.</param>
    protected ValueHasher(bool isMutable) => _isMutable = isMutable;

    /// <summary>The number of values that it has visited.</summary>
    public int Size { get; private set; }

    /// <exception cref="UsageException">The value cannot be compared.</exception>
    public static ValueDigest Of(object? value) => new ValueHasher(isMutable: false).HashWhole(value);

    /// <summary>For a value that a handler may change. Two fields that share a list then differ from two that have equal lists.</summary>
    /// <exception cref="UsageException">The value cannot be compared.</exception>
    public static ValueDigest OfMutable(object? value)
    {
        var hasher = new ValueHasher(isMutable: true);
        ValueDigest digest = hasher.HashWhole(value);
        hasher._lazySequences?.ForEach(hasher.RequireIndependent);
        return digest;
    }

    public virtual ValueDigest Hash(object? value)
    {
        if (_owners.Count > ValueShape.DepthMax || ++Size > ValuesMax)
        {
            throw ValueShape.Refusal("a value is too large to compare", _owners);
        }

        if (value is null)
        {
            return Null;
        }

        var shape = ValueShape.Of(value);
        return shape.Seed.Then(shape.Kind switch
        {
            ValueKind.Small => ValueDigest.Of(value.GetHashCode()),
            ValueKind.Scalar => value is long number
                ? ValueDigest.Of(number) : ValueDigest.Of(value as string ?? ValueText.ScalarOf(value)!),
            ValueKind.Setting => ValueDigest.Of(
                $"{(value as MemberInfo)?.DeclaringType} {value} {(value as StringComparer)?.GetHashCode()}"),
            ValueKind.Incomparable => IsUnset(value) ? Null : HashIncomparable(value),
            _ => EarlierOccurrenceOf(value, shape) ?? HashParts(value, shape),
        });
    }

#pragma warning disable RS0030 // Only the uniqueness of the name matters.
    protected static bool AddConstant(object value) => ValueShape.Of(value).HasIdentity && Constants.TryAdd(value, $"{Guid.NewGuid()}");

    private static string? NameOfConstant(object value) => Constants.TryGetValue(value, out string? name) ? name : null;
#pragma warning restore RS0030

    protected virtual ValueDigest HashIncomparable(object value) => throw ValueShape.Refusal(
        value is nint or nuint or Pointer
            ? "a handle or a pointer cannot be compared"
            : $"{ValueShape.Of(value).Name} cannot be compared, because its content is not in its fields",
        _owners is [] ? [value] : _owners);

    private static object? Read(object value, string property) => value.GetType().GetProperty(property)!.GetValue(value);

    /// <summary>Whether it is a null handle, or the execution context that the model has got from the search.</summary>
    private static bool IsUnset(object value) => value is (nint)0 or (nuint)0 || value == ExecutionContext.Capture();

    private ValueDigest HashWhole(object? value) => Hash(value) is var digest && _dependsOnOrder ? ValueDigest.Of(digest.Order) : digest;

    /// <summary>The items that a query has now say nothing about those that it has after a change of its source.</summary>
    private void RequireIndependent(object sequence)
    {
        var sources = new ValueHasher(isMutable: true);
        sources.HashFields(sequence, ValueShape.Of(sequence).InnerFields, default);
        bool IsShared(object source) => source != sequence && ValueShape.Of(source).IsMutable && _numbers?.ContainsKey(source) == true;
        if (sources._numbers?.Keys.FirstOrDefault(IsShared) is { } shared)
        {
            throw new UsageException(
                $"a query or an iterator ({ValueShape.Of(sequence).Name}) cannot be compared, because it reads a part of the state that "
                    + $"can change ({ValueShape.Of(shared).Name}); store its items, as with ToArray");
        }
    }

    private ValueDigest? EarlierOccurrenceOf(object value, ValueShape shape)
    {
        for (int i = 0; i < _owners.Count; i++)
        {
            if (ReferenceEquals(_owners[i], value))
            {
                return Cycle.Then(ValueDigest.Of(_owners.Count - i));
            }
        }

        // The order of a set by hash codes would give an item with an identity another number in each run.
        bool isNumbered = (_isMutable && shape.IsMutable && value is not Array { Length: 0 })
            || (shape.HasIdentity && _openHashOrderedSets == 0);
        if (!isNumbered || (_numbers ??= new(ReferenceEqualityComparer.Instance)).TryAdd(value, (_numbers.Count, _openSets > 0)))
        {
            return null;
        }

        // The number of an item of a set depends on the order of that set.
        (int number, bool isInSet) = _numbers[value];
        _dependsOnOrder |= isInSet;
        return Shared.Then(ValueDigest.Of(number));
    }

    private ValueDigest HashParts(object value, ValueShape shape)
    {
        _owners.Add(value);
        ValueDigest digest = shape.Comparer is { } comparer ? Hash(comparer.GetValue(value)) : default;
        if (shape.HasIdentity && NameOfConstant(value) is { } name)
        {
            digest = digest.Then(ValueDigest.Of(name));
        }

        digest = shape.HasItems ? HashCollection(value, shape, digest) : HashObject(value, shape, digest);
        _owners.RemoveAt(_owners.Count - 1);
        return digest;
    }

    private ValueDigest HashObject(object value, ValueShape shape, ValueDigest digest)
    {
        if (value is Delegate callback)
        {
            return HashItems(callback.GetInvocationList().Select(static one => (one.Method, one.Target)), ValueKind.Sequence);
        }

        if (shape.Generic == typeof(ReadOnlyMemory<>))
        {
            return Hash(value.GetType().GetMethod(nameof(Memory<>.ToArray))!.Invoke(value, null));
        }

        return shape.Generic == typeof(PriorityQueue<,>)
            ? digest.Then(HashItems((IEnumerable)Read(value, nameof(PriorityQueue<,>.UnorderedItems))!, ValueKind.Sequence))
            : HashFields(value, shape.Fields, digest);
    }

    private ValueDigest HashCollection(object value, ValueShape shape, ValueDigest digest)
    {
        digest = HashFields(value, shape.Fields, shape.GroupKey is { } key ? digest.Then(Hash(key.GetValue(value))) : digest);
        if (shape.Kind == ValueKind.Fields || (shape.Kind == ValueKind.LazySequence && shape.IsRunning(value)))
        {
            return HashFields(value, shape.InnerFields, digest);
        }

        if (shape.Kind == ValueKind.LazySequence)
        {
            (_lazySequences ??= []).Add(value);
        }

        for (int dimension = 1; dimension < (value as Array)?.Rank; dimension++)
        {
            digest = digest.Then(ValueDigest.Of(((Array)value).GetLength(dimension)));
        }

        if (shape.Kind == ValueKind.Block)
        {
            return digest.Then(HashBlock((Array)value));
        }

        bool isDefault = shape.Generic == typeof(ImmutableArray<>) && Read(value, nameof(ImmutableArray<>.IsDefault)) is true;
        return digest.Then(isDefault ? Null : HashItems((IEnumerable)value, shape.Kind));
    }

    private ValueDigest HashBlock(Array array)
    {
        ReadOnlySpan<byte> bytes = MemoryMarshal.CreateSpan(ref MemoryMarshal.GetArrayDataReference(array), Buffer.ByteLength(array));
        Size += bytes.Length / BytesPerValue;
        return ValueDigest.Of(XxHash3.HashToUInt64(bytes));
    }

    private ValueDigest HashFields(object value, FieldInfo[] fields, ValueDigest digest)
    {
        int iterators = value is IEnumerator ? 1 : 0;
        _openIterators += iterators;
        foreach (FieldInfo field in fields)
        {
            digest = digest.Then(Hash(field.GetValue(value)));
        }

        _openIterators -= iterators;
        return digest;
    }

    private ValueDigest HashItems(IEnumerable items, ValueKind kind)
    {
        // What an iterator returns next depends on the order of its set.
        bool isSet = kind is ValueKind.Set or ValueKind.HashOrderedSet && _openIterators == 0;
        _openSets += isSet ? 1 : 0;
        _openHashOrderedSets += kind == ValueKind.HashOrderedSet ? 1 : 0;
        (ValueDigest sequence, ValueDigest set, int count) = (default, default, 0);
        foreach (object? item in items)
        {
            ValueDigest digest = Hash(item);
            (sequence, set, count) = (sequence.Then(digest), set.Plus(digest), count + 1);
        }

        _openSets -= isSet ? 1 : 0;
        _openHashOrderedSets -= kind == ValueKind.HashOrderedSet ? 1 : 0;
        bool hasOrder = kind == ValueKind.Set && count > 1;
        return !isSet ? sequence : hasOrder ? set with { Order = sequence.Order } : set;
    }
}
