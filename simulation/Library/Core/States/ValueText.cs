using System.Collections;
using System.Collections.Immutable;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text;

namespace SimGraph.Simulation.States;

/// <summary>
/// Writes a user's state or message by its content, for people and scripts. Only collections whose order follows from hash codes are
/// sorted, as those differ between processes.
/// </summary>
internal sealed class ValueText
{
    private const int LengthMax = 1 << 22;

    private readonly StringBuilder _text = new();
    private readonly List<object> _owners = [];

    /// <summary>One line, such as <c>Promise { Ballot = 1, Votes = [0, 2] }</c>.</summary>
    /// <exception cref="UsageException">The value is too large.</exception>
    public static string Of(object? value) => new ValueText().Write(value)._text.ToString();

    /// <summary>Returns null for a value that has parts.</summary>
    public static string? ScalarOf(object value) => value switch
    {
        bool flag => flag ? "true" : "false",
        string or char or StringBuilder => Quote(value.ToString()!),
        MemberInfo member => member.ToString(),
#pragma warning disable RS0030 // Formats a user's value, and reads no clock.
        DateTime or DateTimeOffset or TimeOnly => ((IFormattable)value).ToString("O", CultureInfo.InvariantCulture),
#pragma warning restore RS0030
        IFormattable simple when value is Enum || ValueShape.IsOfFramework(value.GetType()) =>
            simple.ToString(null, CultureInfo.InvariantCulture),
        _ => null,
    };

    private static string Quote(string text) => '"' + string.Concat(text.Select(static letter =>
        letter is '"' or '\\' ? $"\\{letter}"
        : letter is >= ' ' and <= '~' || char.IsLetter(letter) ? $"{letter}"
        : $"\\u{(int)letter:X4}")) + '"';

    private ValueText Write(object? value)
    {
        if (_owners.Count > ValueShape.DepthMax || _text.Length > LengthMax)
        {
            throw ValueShape.Refusal("a value is too large to compare", _owners);
        }

        if (value is null)
        {
            _text.Append("null");
            return this;
        }

        if (ScalarOf(value) is { } scalar)
        {
            _text.Append(scalar);
        }
        else if (_owners.FindIndex(owner => ReferenceEquals(owner, value)) is >= 0 and var cycle)
        {
            _text.Append('^').Append(_owners.Count - cycle);
        }
        else
        {
            _owners.Add(value);
            WriteParts(value, ValueShape.Of(value));
            _owners.RemoveAt(_owners.Count - 1);
        }

        return this;
    }

    private void WriteParts(object value, ValueShape shape)
    {
        object? Get(string property) => value.GetType().GetProperty(property)!.GetValue(value);
        if (value is Delegate callback)
        {
            WriteItems(callback.GetInvocationList().Select(static one => (one.Method.Name, one.Target)), isSorted: false);
        }
        else if (shape.Kind == ValueKind.LazySequence && shape.IsRunning(value))
        {
            _text.Append("iterator at ");
            Write(((IEnumerator)value).Current);
        }
        else if (value is ITuple tuple && ValueShape.IsOfFramework(value.GetType()))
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

    private void WriteFieldsAndItems(object value, ValueShape shape)
    {
        _text.Append(shape is { HasItems: true, Fields: [] } ? null : shape.Name);
        for (int i = 0; i < shape.Fields.Length; i++)
        {
            _text.Append(i == 0 ? " { " : ", ").Append(ValueShape.NameOf(shape.Fields[i])).Append(" = ");
            Write(shape.Fields[i].GetValue(value))._text.Append(i == shape.Fields.Length - 1 ? " }" : null);
        }

        if (shape.GroupKey is { } key)
        {
            Write(key.GetValue(value))._text.Append(": ");
        }

        if (shape.HasItems)
        {
            WriteItems((IEnumerable)value, shape.Kind == ValueKind.HashOrderedSet);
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
}
