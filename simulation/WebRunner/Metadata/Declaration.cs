using System.Reflection;
using System.Text.Json.Serialization.Metadata;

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

    public static Declaration Of(JsonPropertyInfo member) => new(
        member.Name,
        member.PropertyType,
        [.. member.AttributeProvider?.GetCustomAttributes(inherit: true) ?? [],
            .. member.AssociatedParameter?.AttributeProvider?.GetCustomAttributes(inherit: true) ?? []])
    {
        IsOptional = member.IsGetNullable && !member.IsRequired,
    };

    /// <summary>Lists the properties that a query or a form can set. Those of a record have their attributes on its constructor.</summary>
    public IEnumerable<Declaration> Members() =>
        from member in Type.GetProperties(BindingFlags.Public | BindingFlags.Instance)
        where member.CanWrite && ItemType == Type
        let parameter = Type.GetConstructors().SelectMany(static one => one.GetParameters()).FirstOrDefault(one => one.Name == member.Name)
        select new Declaration(member.Name, member.PropertyType,
            [.. member.GetCustomAttributes(inherit: true), .. parameter?.GetCustomAttributes(inherit: true) ?? []])
        {
            IsOptional = new NullabilityInfoContext().Create(member).WriteState == NullabilityState.Nullable,
        };
}
