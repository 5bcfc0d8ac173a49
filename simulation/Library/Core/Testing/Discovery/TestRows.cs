using System.Collections;
using System.ComponentModel;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace SimGraph.Simulation.Testing.Discovery;

/// <summary>Reads the arguments of a test from its attributes, and from the static members that they name.</summary>
internal static class TestRows
{
    private const BindingFlags Statics = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Static | BindingFlags.FlattenHierarchy;

    private static readonly string[] Inline = ["InlineData", "TestCase", "DataRow", "Arguments"];
    private static readonly string[] OfMembers = ["MemberData", "ClassData", "TestCaseSource", "DynamicData", "MethodDataSource"];

    /// <summary>Returns the arguments of each case; one empty row for a test without parameters.</summary>
    /// <exception cref="NotSupportedException">Only the test framework can produce the rows.</exception>
    public static List<(object?[] Values, bool IsSkipped)> Of(FoundTest test)
    {
        ParameterInfo[] parameters = test.Method.GetParameters();
        IEnumerable<(object?[] Values, bool IsSkipped)> rows =
            test.Method.CustomAttributes.SelectMany(attribute => RowsOf(attribute, test)).DefaultIfEmpty(([], false));
        return [.. rows.Select(row => (Array.ConvertAll(parameters, parameter => ArgumentOf(parameter, row.Values)), row.IsSkipped))];
    }

    public static bool IsSource(Type attribute) => attribute.Is(Inline) || attribute.Is(OfMembers);

    private static IEnumerable<(object?[] Values, bool IsSkipped)> RowsOf(CustomAttributeData attribute, FoundTest test)
    {
        bool isSkipped = IsSource(attribute.AttributeType) && Skips.IsMarked(attribute.Create(), test.Class);
        if (attribute.Is(Inline))
        {
            return [(attribute.Arguments(), isSkipped)];
        }

        if (attribute.Is(OfMembers))
        {
            object? data = DataOf(attribute, test);
            return from item in data is IEnumerable many and not string ? many.Cast<object?>() : [data]
                   let row = RowOf(item, test.Method.GetParameters())
                   select (row, isSkipped || (item is not null && !row.Contains(item) && Skips.IsMarked(item, test.Class)));
        }

        return attribute.Is("Data") || attribute.AttributeType.GetInterfaces().Any(static one => one.Name.Contains("DataSource"))
            ? throw new NotSupportedException($"only the test framework can evaluate its {attribute.AttributeType.Name}")
            : [];
    }

    private static object? DataOf(CustomAttributeData attribute, FoundTest test)
    {
        object?[] arguments = attribute.Arguments();
        int place = Array.FindIndex(arguments, static argument => argument is string);
        Type owner = attribute.Named("MemberType") as Type ?? attribute.AttributeType.GenericTypeArguments.FirstOrDefault()
            ?? arguments.Take(attribute.Is("MemberData") ? 0 : 2).OfType<Type>().FirstOrDefault() ?? test.Class;
        if (place < 0)
        {
            return Activator.CreateInstance(owner);
        }

        string name = (string)arguments[place]!;
        object?[] rest = attribute.Named("Arguments") as object?[] ?? arguments[(place + 1)..];
        return owner.GetMember(name, Statics).FirstOrDefault() switch
        {
            PropertyInfo property => property.GetValue(null),
            FieldInfo field => field.GetValue(null),
            MethodInfo method => method.Invoke(null, [.. rest.TakeLast(method.GetParameters().Length)]),
            _ => throw new NotSupportedException($"its data {name} is no static member of {owner.Name}"),
        };
    }

    private static object?[] RowOf(object? item, ParameterInfo[] parameters) => item switch
    {
        object?[] row when row.GetType() == typeof(object[]) => row,
        _ when item is null || (parameters is [var only] && only.ParameterType.IsInstanceOfType(item)) => [item],
        ITuple tuple => [.. Enumerable.Range(0, tuple.Length).Select(index => tuple[index])],
        Delegate create => RowOf(create.DynamicInvoke(), parameters),
        _ => item.GetType().GetInterface("ITheoryDataRow")?.GetMethod("GetData")?.Invoke(item, null) as object?[]
            ?? item.GetType().GetProperty("Arguments")?.GetValue(item) as object?[] ?? [item],
    };

    private static object? ArgumentOf(ParameterInfo parameter, object?[] row)
    {
        Type type = Nullable.GetUnderlyingType(parameter.ParameterType) ?? parameter.ParameterType;
        object? value = row.ElementAtOrDefault(parameter.Position);
        if (parameter.IsDefined(typeof(ParamArrayAttribute)) && !type.IsInstanceOfType(value))
        {
            object?[] rest = [.. row.Skip(parameter.Position)];
            var items = Array.CreateInstance(type.GetElementType()!, rest.Length);
            rest.CopyTo(items, 0);
            return items;
        }

        return value switch
        {
            _ when parameter.Position >= row.Length => parameter.HasDefaultValue ? parameter.DefaultValue
                : type == typeof(CancellationToken) ? CancellationToken.None
                : throw new NotSupportedException($"only the test framework has values for its parameter '{parameter.Name}'"),
            _ when value is null || type.IsInstanceOfType(value) => value,
            string text => TypeDescriptor.GetConverter(type).ConvertFromInvariantString(text),
            _ => type.IsEnum ? Enum.ToObject(type, value) : Convert.ChangeType(value, type, CultureInfo.InvariantCulture),
        };
    }
}
