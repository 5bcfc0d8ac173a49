using System.Collections;
using System.Globalization;
using System.Reflection;

namespace SimGraph.Hosting.Driver.Systems.Aspire.Inspection;

/// <summary>An object of any version of Aspire, or null. A property that its version lacks reads as null.</summary>
internal readonly struct AspireObject(object? value)
{
    private const BindingFlags Members = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    public object? Value => value;

    public string? Text => value is null ? null : Convert.ToString(value, CultureInfo.InvariantCulture);

    public int? Number => value as int?;

    public AspireObject[] Items => [.. (value as IEnumerable)?.Cast<object>().Select(static item => new AspireObject(item)) ?? []];

    /// <summary>Its class, and then the base classes.</summary>
    public IEnumerable<Type> Classes
    {
        get
        {
            for (Type? type = value?.GetType(); type is not null; type = type.BaseType)
            {
                yield return type;
            }
        }
    }

    private IEnumerable<Type> Types => Classes.Concat(value?.GetType().GetInterfaces() ?? []);

    public AspireObject this[string property] => new(Find(property)?.GetValue(value));

    /// <summary>Calls the public constructor that takes the most of these named arguments, and needs no others.</summary>
    public static AspireObject Create(Type type, params (string Name, object? Value)[] arguments)
    {
        var named = arguments.ToDictionary(StringComparer.OrdinalIgnoreCase);
        ConstructorInfo constructor = type.GetConstructors()
            .Where(one => one.GetParameters().All(parameter => parameter.IsOptional || named.ContainsKey(parameter.Name!)))
            .MaxBy(one => one.GetParameters().Count(parameter => named.ContainsKey(parameter.Name!)))
            ?? throw new MissingMethodException(type.Name, ConstructorInfo.ConstructorName);
        return new(constructor.Invoke([.. constructor.GetParameters().Select(one => named.GetValueOrDefault(one.Name!, Type.Missing))]));
    }

    public bool Is(string type) => Types.Any(one => one.Name == type);

    /// <summary>Returns the annotations of a resource that have a class or an interface.</summary>
    public AspireObject[] All(string type) => Array.FindAll(this["Annotations"].Items, annotation => annotation.Is(type));

    public AspireObject Last(string type) => All(type).LastOrDefault();

    /// <summary>Does nothing if this version cannot set the property.</summary>
    public AspireObject Set(string property, object? content)
    {
        Find(property)?.SetMethod?.Invoke(value, [content]);
        return this;
    }

    public AspireObject Call(string method, params object?[] arguments)
    {
        MethodInfo found = Types.SelectMany(static type => type.GetMethods(Members))
            .FirstOrDefault(one => one.Name == method && one.GetParameters().Length == arguments.Length)
            ?? throw new MissingMethodException(value?.GetType().Name, method);
        return new(found.Invoke(value, arguments));
    }

    private PropertyInfo? Find(string name) =>
        Types.Select(type => type.GetProperty(name, Members | BindingFlags.DeclaredOnly)).FirstOrDefault(static one => one is not null);
}
