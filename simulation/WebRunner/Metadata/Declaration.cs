using System.Reflection;

namespace SimGraph.WebRunner.Metadata;

/// <summary>A parameter or a property from which an input is read.</summary>
internal sealed record Declaration(string Name, Type Type, object[] Attributes)
{
    public bool IsOptional { get; init; }

    /// <summary>The type of its items if it is a collection, and otherwise its own.</summary>
    public Type ItemType => Type == typeof(string) ? Type : Type.GetInterfaces().Prepend(Type)
        .FirstOrDefault(static one =>
            one.IsGenericType && one.GetGenericTypeDefinition() == typeof(IEnumerable<>))?.GenericTypeArguments[0] ?? Type;

    public static Declaration Of(ParameterInfo parameter) =>
        new($"{parameter.Name}", parameter.ParameterType, parameter.GetCustomAttributes(inherit: true))
    {
        IsOptional = parameter.HasDefaultValue || new NullabilityInfoContext().Create(parameter).WriteState == NullabilityState.Nullable,
    };

    /// <summary>Returns null unless a request can set the property. That of a record has its attributes on the constructor.</summary>
    public static Declaration? Of(PropertyInfo member, string name)
    {
        ParameterInfo? parameter = member.ReflectedType!.GetConstructors().SelectMany(static one => one.GetParameters())
            .FirstOrDefault(one => member.Name.Equals(one.Name, StringComparison.OrdinalIgnoreCase));
        object[] attributes = [.. member.GetCustomAttributes(inherit: true), .. parameter?.GetCustomAttributes(inherit: true) ?? []];
        return member.SetMethod is not { IsPublic: true } && parameter is null
            ? null
            : new Declaration(name, member.PropertyType, attributes)
        {
            IsOptional = new NullabilityInfoContext().Create(member).ReadState == NullabilityState.Nullable,
        };
    }

    /// <summary>Lists the properties that a query or a form can set.</summary>
    public IEnumerable<Declaration> Members() => ItemType != Type
        ? []
        : Type.GetProperties(BindingFlags.Public | BindingFlags.Instance).Select(static member => Of(member, member.Name))
            .OfType<Declaration>();
}
