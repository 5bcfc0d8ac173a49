// Writes a user's state or message by its content. The search compares these texts in place of Equals, which compares the lists and arrays
// in a record by reference, and which may ignore a field.
//
// When in doubt, two values differ: that costs time, whereas merging them could hide a violation. So the order of a HashSet or a Dictionary
// counts, because a step can observe it. Only collections whose order follows from hash codes are sorted, as those differ between
// processes.

using System.Collections;
using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text;

namespace SimGraph.Simulation.States;

internal sealed class ValueText
{
    private const int DepthMax = 600;
    private const int LengthMax = 1 << 22;

    private static readonly ConcurrentDictionary<Type, Shape> Shapes = [];

    private readonly StringBuilder _text = new();
    private readonly List<object> _owners = [];
    private readonly bool _namesAllTypes;

    /// <summary>Numbers the mutable objects in the order of their first occurrence; null if sharing does not matter.</summary>
    private Dictionary<object, int>? _mutables;

    private ValueText(bool namesAllTypes) => _namesAllTypes = namesAllTypes;

    /// <summary>One line for people and scripts, such as <c>Promise { Ballot = 1, Votes = [0, 2] }</c>.</summary>
    /// <exception cref="UsageException">The value cannot be compared.</exception>
    public static string Of(object? value) => new ValueText(namesAllTypes: false).Write(value)._text.ToString();

    /// <summary>A text that is equal only for values of the same types and content. It is valid within this process.</summary>
    /// <exception cref="UsageException">The value cannot be compared.</exception>
    public static string KeyOf(object? value) => new ValueText(namesAllTypes: true).Write(value)._text.ToString();

    /// <summary>
    /// Like <see cref="KeyOf"/>, for a value that a handler may change. Two fields that share a list then behave differently from two
    /// that have equal lists.
    /// </summary>
    public static string KeyOfMutable(object? value) =>
        new ValueText(namesAllTypes: true) { _mutables = new(ReferenceEqualityComparer.Instance) }.Write(value)._text.ToString();

    /// <summary>The name in the source, also for the field behind a property or a parameter of a primary constructor.</summary>
    public static string NameOf(FieldInfo field) => field.Name.TrimStart('<').Split('>')[0];

    private static string? ScalarOf(object value) => value switch
    {
        bool flag => flag ? "true" : "false",
        string or char or StringBuilder => Quote(value.ToString()!),
        MemberInfo member => member.ToString(),
#pragma warning disable RS0030 // Formats a user's value, and reads no clock.
        DateTime or DateTimeOffset or TimeOnly => ((IFormattable)value).ToString("O", CultureInfo.InvariantCulture),
#pragma warning restore RS0030
        IFormattable simple when value is Enum || IsOfFramework(value.GetType()) => simple.ToString(null, CultureInfo.InvariantCulture),
        _ => null,
    };

    private static string Quote(string text) => '"' + string.Concat(text.Select(static letter =>
        letter is '"' or '\\' ? $"\\{letter}"
        : letter is >= ' ' and <= '~' || char.IsLetter(letter) ? $"{letter}"
        : $"\\u{(int)letter:X4}")) + '"';

    private static bool IsOfFramework(Type type) => type.Namespace?.Split('.')[0] == nameof(System);

    private static Shape ShapeOf(Type type)
    {
        const BindingFlags Own = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;
        if (type.IsDefined(typeof(InlineArrayAttribute)) || type.IsDefined(typeof(UnsafeValueTypeAttribute)))
        {
            throw new UsageException($"the inline array {type.Name} cannot be compared; use an array");
        }

        // The fields of the framework's collections include spare capacity and counts of changes, so their items stand for them.
        List<FieldInfo> fields = [];
        bool hasItems = false;
        Type? generic = type.IsGenericType ? type.GetGenericTypeDefinition() : null;
        for (Type? level = type; level is not null && generic != typeof(ProtocolNode<>) && !hasItems; level = level.BaseType)
        {
            hasItems = level.IsAssignableTo(typeof(IEnumerable))
                && (level.IsArray || IsOfFramework(level) || level.IsDefined(typeof(CompilerGeneratedAttribute)));
            fields.InsertRange(0, hasItems ? [] : level.GetFields(Own).OrderBy(static field => field.MetadataToken));
        }

        return new Shape(NameOf(type), [.. fields], hasItems)
        {
            Generic = generic,
            IsMutable = !type.IsValueType && (fields.Exists(static field => !field.IsInitOnly)
                || (hasItems && type.Namespace != typeof(ImmutableArray).Namespace)),
            IsSorted = generic == typeof(ImmutableHashSet<>) || generic == typeof(ImmutableDictionary<,>)
                || generic == typeof(ConcurrentDictionary<,>),
            GroupKey = hasItems ? type.GetInterface(typeof(IGrouping<,>).Name)?.GetProperty(nameof(IGrouping<,>.Key)) : null,
        };
    }

    private static string NameOf(Type type) =>
        (type.DeclaringType is { } outer ? $"{NameOf(outer)}." : string.Empty) + type.Name.Split('`')[0];

    private ValueText Write(object? value)
    {
        if (_owners.Count > DepthMax || _text.Length > LengthMax)
        {
            IEnumerable<string> path = _owners.Select(static owner => NameOf(owner.GetType())).Distinct().Take(4);
            throw new UsageException(
                $"a value is too large to compare ({string.Join(" > ", path)}); a state or message must hold only the protocol's data");
        }

        if (value is null)
        {
            _text.Append("null");
            return this;
        }

        if (_namesAllTypes && value is not (int or bool or string))
        {
            _text.Append(CultureInfo.InvariantCulture, $"<{value.GetType().TypeHandle.Value:x}>");
        }

        if (ScalarOf(value) is { } scalar)
        {
            _text.Append(scalar);
        }
        else if (_owners.FindIndex(owner => ReferenceEquals(owner, value)) is >= 0 and var cycle)
        {
            _text.Append('^').Append(_owners.Count - cycle);
        }
        else if (EarlierNumberOf(value) is { } number)
        {
            _text.Append('@').Append(number);
        }
        else
        {
            _owners.Add(value);
            WriteParts(value, Shapes.GetOrAdd(value.GetType(), ShapeOf));
            _owners.RemoveAt(_owners.Count - 1);
        }

        return this;
    }

    /// <summary>Returns null unless the value is a mutable object that has occurred before.</summary>
    private int? EarlierNumberOf(object value) =>
        _mutables is null || value is Array { Length: 0 } || !Shapes.GetOrAdd(value.GetType(), ShapeOf).IsMutable
        || _mutables.TryAdd(value, _mutables.Count) ? null : _mutables[value];

    private void WriteParts(object value, Shape shape)
    {
        object? Get(string property) => value.GetType().GetProperty(property)!.GetValue(value);
        if (value is Delegate callback)
        {
            WriteItems(callback.GetInvocationList().Select(static one => (one.Method.Name, one.Target)), isSorted: false);
        }
        else if (value is ITuple tuple && IsOfFramework(value.GetType()))
        {
            WriteItems(Enumerable.Range(0, tuple.Length).Select(index => tuple[index]), isSorted: false, "()");
        }
        else if (shape.Generic == typeof(KeyValuePair<,>))
        {
            Write(Get(nameof(KeyValuePair<,>.Key)))._text.Append(": ");
            Write(Get(nameof(KeyValuePair<,>.Value)));
        }
        else if (shape.Generic == typeof(ImmutableArray<>) && Get(nameof(ImmutableArray<>.IsDefault)) is true)
        {
            _text.Append("default");
        }
        else if (shape.Generic == typeof(ReadOnlyMemory<>) || shape.Generic == typeof(Memory<>))
        {
            Write(value.GetType().GetMethod(nameof(Memory<>.ToArray))!.Invoke(value, null));
        }
        else if (shape.Generic == typeof(PriorityQueue<,>))
        {
            Write(Get(nameof(PriorityQueue<,>.UnorderedItems)));
        }
        else
        {
            WriteFieldsAndItems(value, shape);
        }
    }

    private void WriteFieldsAndItems(object value, Shape shape)
    {
        _text.Append(shape is { HasItems: true, Fields: [] } ? null : shape.Name);
        for (int i = 0; i < shape.Fields.Length; i++)
        {
            _text.Append(i == 0 ? " { " : ", ").Append(shape.FieldNames[i]).Append(" = ");
            Write(shape.Fields[i].GetValue(value))._text.Append(i == shape.Fields.Length - 1 ? " }" : null);
        }

        if (shape.GroupKey is { } key)
        {
            Write(key.GetValue(value))._text.Append(": ");
        }

        if (shape.HasItems)
        {
            WriteItems((IEnumerable)value, shape.IsSorted);
        }
    }

    private void WriteItems(IEnumerable items, bool isSorted, string brackets = "[]")
    {
        int start = _text.Append(brackets[0]).Length;
        List<string> toSort = [];
        foreach (object? item in items)
        {
            _text.Append(_text.Length > start ? ", " : null);
            Write(item);
            if (isSorted)
            {
                toSort.Add(_text.ToString(start, _text.Length - start));
                _text.Length = start;
            }
        }

        _text.AppendJoin(", ", toSort.Order(StringComparer.Ordinal)).Append(brackets[1]);
    }

    private sealed record Shape(string Name, FieldInfo[] Fields, bool HasItems)
    {
        public string[] FieldNames { get; } = Array.ConvertAll(Fields, NameOf);

        public Type? Generic { get; init; }

        public bool IsMutable { get; init; }

        public bool IsSorted { get; init; }

        public PropertyInfo? GroupKey { get; init; }
    }
}
