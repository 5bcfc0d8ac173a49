using System.Collections.ObjectModel;
using System.Reflection;

namespace SimGraph.Simulation.Testing.Discovery;

/// <summary>Reads the attributes of test frameworks.</summary>
internal static class AttributeNames
{
    public static bool Is(this CustomAttributeData attribute, params ReadOnlySpan<string> names) => attribute.AttributeType.Is(names);

    /// <summary>Whether the attribute or one of its base classes has one of the names, which lack the suffix "Attribute".</summary>
    public static bool Is(this Type attribute, params ReadOnlySpan<string> names)
    {
        for (Type? type = attribute; type is not null; type = type.BaseType)
        {
            if (names.Contains(type.Name.Split("Attribute")[0]))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns the arguments as the source code has them: the items of a final array of objects count singly.</summary>
    public static object?[] Arguments(this CustomAttributeData attribute)
    {
        object?[] values = [.. attribute.ConstructorArguments.Select(ValueOf)];
        return attribute.Constructor.GetParameters() is [.., var last] && last.ParameterType == typeof(object[])
            ? [.. values[..^1], .. (object?[]?)values[^1] ?? [null]]
            : values;
    }

    public static object? Named(this CustomAttributeData attribute, string name) =>
        attribute.NamedArguments.Where(one => one.MemberName == name).Select(static one => ValueOf(one.TypedValue)).FirstOrDefault();

    public static object Create(this CustomAttributeData attribute)
    {
        object created = attribute.Constructor.Invoke([.. attribute.ConstructorArguments.Select(ValueOf)]);
        foreach (CustomAttributeNamedArgument named in attribute.NamedArguments)
        {
            (named.MemberInfo as PropertyInfo)?.SetValue(created, ValueOf(named.TypedValue));
        }

        return created;
    }

    private static object? ValueOf(CustomAttributeTypedArgument argument)
    {
        if (argument.Value is not ReadOnlyCollection<CustomAttributeTypedArgument> items)
        {
            return argument is { ArgumentType.IsEnum: true, Value: { } number }
                ? Enum.ToObject(argument.ArgumentType, number) : argument.Value;
        }

        var array = Array.CreateInstance(argument.ArgumentType.GetElementType()!, items.Count);
        for (int i = 0; i < items.Count; i++)
        {
            array.SetValue(ValueOf(items[i]), i);
        }

        return array;
    }
}
