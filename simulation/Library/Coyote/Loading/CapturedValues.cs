// A captured set or dictionary of the user's types is refused.

using System.Collections;
using System.Reflection;
using System.Runtime.CompilerServices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Coyote.Loading;

/// <summary>
/// Passes a function with its captured variables to rewritten code. An object of the user's own types is copied field by field, because
/// its rewritten type is another one. Every other object is shared.
/// </summary>
internal sealed class CapturedValues(RewrittenCopies copies)
{
    private const BindingFlags Fields = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.DeclaredOnly;

    private readonly Dictionary<object, object> _copies = new(ReferenceEqualityComparer.Instance);
    private readonly List<(string Name, object Value, int Size)> _shared = [];

    /// <summary>A line for each captured collection that has changed, which a later schedule may not expect.</summary>
    internal IEnumerable<string> Changes => _shared.Where(static one => CollectionSize.Of(one.Value) != one.Size).Select(static one =>
        $"The function captures '{one.Name}', which keeps its items from one schedule to the next. If the test expects a new one, "
        + "create it inside the function.").Distinct();

    /// <param name="value">The original.</param>
    /// <param name="name">The variable that holds it, for errors.</param>
    /// <exception cref="ArgumentException">The value cannot be copied.</exception>
    internal object? Copy(object? value, string name)
    {
        if (value is null || _copies.TryGetValue(value, out _))
        {
            return value is null ? null : _copies[value];
        }

        Type type = copies.CounterpartOf(value.GetType());
        return value switch
        {
            Delegate function => Delegate.Combine([.. function.GetInvocationList().Select(one => CopyFunction(one, type, name))]),
            Type other => copies.CounterpartOf(other),
            _ when type == value.GetType() => Share(value, name),
            Array { Rank: 1 } items => CopyItems(items, Array.CreateInstanceFromArrayType(type, items.Length), name),

            // The hashes that such a collection has stored would be wrong for the copies.
            IEnumerable and not IList when type.Assembly == value.GetType().Assembly => throw Refusal(name, value),
            _ => Share(CopyFields(value, type, name), name),
        };
    }

    /// <summary>Lets the test see the numbers, strings and other shared values that the function has assigned.</summary>
    internal void CopyBack()
    {
        foreach ((object original, object copy) in _copies)
        {
            foreach ((FieldInfo from, FieldInfo to) in FieldsOf(copy.GetType()).Zip(FieldsOf(original.GetType())))
            {
                object? value = from.GetValue(copy);
                if (!to.IsInitOnly && value is not Delegate && (value is null || to.FieldType.IsInstanceOfType(value)))
                {
                    to.SetValue(original, value);
                }
            }
        }
    }

    private static IEnumerable<FieldInfo> FieldsOf(Type? type) => type is null ? []
        : type.GetFields(Fields).OrderBy(static field => field.Name, StringComparer.Ordinal).Concat(FieldsOf(type.BaseType));

    private static ArgumentException Refusal(string name, object value) => new(
        $"The function of a Coyote test captures '{name}', a {value.GetType()}, which cannot be passed to rewritten code. "
        + "Create it inside the function.");

    private object Share(object value, string name)
    {
        _shared.Add((name, value, CollectionSize.Of(value)));
        return value;
    }

    private Delegate CopyFunction(Delegate function, Type type, string name)
    {
        MethodInfo original = function.Method;
        Type owner = copies.CounterpartOf(original.DeclaringType ?? throw Refusal(name, function));
        MethodInfo open = original.IsGenericMethod ? original.GetGenericMethodDefinition() : original;
        MethodInfo method = Array.Find(owner.GetMethods(Fields | BindingFlags.Static), one => one.ToString() == open.ToString())
            ?? throw Refusal(name, function);
        if (original.IsGenericMethod)
        {
            method = method.MakeGenericMethod([.. original.GetGenericArguments().Select(copies.CounterpartOf)]);
        }

        return function.Target is null ? method.CreateDelegate(type) : method.CreateDelegate(type, Copy(function.Target, "this"));
    }

    private Array CopyItems(Array items, Array copy, string name)
    {
        _copies[items] = copy;
        for (int index = 0; index < items.Length; index++)
        {
            copy.SetValue(Copy(items.GetValue(index), name), index);
        }

        return copy;
    }

    private object CopyFields(object value, Type type, string name)
    {
        object copy = _copies[value] = RuntimeHelpers.GetUninitializedObject(type);
        foreach ((FieldInfo from, FieldInfo to) in FieldsOf(value.GetType()).Zip(FieldsOf(type)))
        {
            string inner = from.Name.StartsWith("<>", StringComparison.Ordinal) ? name : from.Name.TrimStart('<').Split('>')[0];
            object? field = Copy(from.GetValue(value), inner);

            // Coyote replaces the types of some fields, such as those of a TaskCompletionSource.
            to.SetValue(copy, field is null || to.FieldType.IsInstanceOfType(field) ? field : throw Refusal(inner, field));
        }

        return copy;
    }
}
