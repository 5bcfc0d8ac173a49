// An early stop gets copies of the test's arguments, and tokens that are never cancelled. A delegate, a disposable object, a span or an
// `in` parameter cannot be copied. Such a stop is not called early, and the summary says so.

using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using SimGraph.Hosting.Model.Faults;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Hooks;

namespace SimGraph.Hosting.Guest.Stops;

/// <summary>
/// Writes down the arguments of a stop, so that another run can pass equal ones before its test has created them. Call it unsimulated.
/// </summary>
/// <param name="owner">The stopped object, which cannot be copied.</param>
internal sealed class StopArguments(object owner)
{
    private int _values;

    private static int Limit => CheckLimits.StopArguments.Max;

    /// <summary>Returns the arguments except tokens; null if one of them cannot be copied, such as a delegate or a connection.</summary>
    public StopArgument?[]? TryWrite(object?[] arguments)
    {
        StopArgument?[] written = [.. arguments.Where(static one => one is not CancellationToken).Select(Write)];
        return _values > Limit ? null : written;
    }

    public static object? Read(StopArgument? argument, AssemblyLoadContext assemblies)
    {
        if (argument is null)
        {
            return null;
        }

        Type type = Type.GetType(argument.Type, assemblies.LoadFromAssemblyName, typeResolver: null, throwOnError: true)!;
        if (argument.Text is { } text)
        {
            return type == typeof(TimeSpan) ? TimeSpan.Parse(text, CultureInfo.InvariantCulture)
                : type.IsEnum ? Enum.Parse(type, text)
                : Convert.ChangeType(text, type, CultureInfo.InvariantCulture);
        }

        object?[] parts = [.. argument.Parts.Select(part => Read(part, assemblies))];
        if (type.IsArray)
        {
            Array array = Array.CreateInstanceFromArrayType(type, parts.Length);
            Array.Copy(parts, array, parts.Length);
            return array;
        }

        object value = RuntimeHelpers.GetUninitializedObject(type);
        foreach ((FieldInfo field, object? part) in Members.FieldsOf(type).Zip(parts).Where(static pair => pair.Second is not null))
        {
            field.SetValue(value, part);
        }

        return value;
    }

    /// <summary>Whether an argument, or a field of an options object, states a time, as a span or in milliseconds or seconds.</summary>
    public static bool ContainTime(object?[] arguments, TimeSpan time)
    {
        IEnumerable<object?> options =
            from argument in arguments.OfType<object>()
            where argument is not (string or Exception)
            from field in Members.FieldsOf(argument.GetType())
            select field.GetValue(argument);
        return arguments.Concat(options).Any(value => value switch
        {
            TimeSpan span => span == time,
            int number => TimeSpan.FromMilliseconds(number) == time || TimeSpan.FromSeconds(number) == time,
            _ => false,
        });
    }

    // Null also stands for the default of a value that means nothing in another run, such as a token or an address.
    private StopArgument? Write(object? value)
    {
        if (value is null or CancellationToken or nint or nuint or Pointer || ++_values > Limit)
        {
            return null;
        }

        Type type = value.GetType();
        string name = type.AssemblyQualifiedName!;
        if (type.IsPrimitive || type.IsEnum || value is string or TimeSpan)
        {
            return new StopArgument(name) { Text = Convert.ToString(value, CultureInfo.InvariantCulture) };
        }

        // The fields of an exception that has been thrown describe its stack, which a copy does not need.
        if (value is Exception)
        {
            IEnumerable<object?> data = Members.FieldsOf(type).Select(field => field.GetValue(value));
            return new StopArgument(name) { Parts = [.. data.Select(one => one is IConvertible or Exception ? Write(one) : null)] };
        }

        if (value == owner || value is Delegate or IDisposable or IAsyncDisposable or MemberInfo or Array { Rank: > 1 })
        {
            _values = Limit + 1;
            return null;
        }

        IEnumerable<object?> parts = (value as Array)?.Cast<object?>() ?? Members.FieldsOf(type).Select(field => field.GetValue(value));
        return new StopArgument(name) { Parts = [.. parts.Take(Limit + 1).Select(Write)] };
    }
}
