using System.Reflection;
using Microsoft.AspNetCore.Mvc.ModelBinding;
using SimGraph.Rules.Endpoints;

namespace SimGraph.WebRunner.Metadata;

/// <summary>A parameter or a property from which an input is read.</summary>
/// <param name="Name">Its name in a request.</param>
/// <param name="Type">Its type.</param>
/// <param name="Attributes">Its attributes.</param>
internal sealed record Declaration(string Name, Type Type, object[] Attributes)
{
    public bool IsOptional { get; init; }

    /// <summary>See <see cref="RouteInput.Member"/>.</summary>
    public string? Member { get; init; }

    /// <summary>The types of the objects around it, the outermost first.</summary>
    public Type[] Parents { get; init; } = [];

    /// <summary>Null unless it is bound from only one part of a request.</summary>
    public InputPlace? Source { get; init; }

    /// <summary>Null unless MVC binds it.</summary>
    public ModelMetadata? Model { get; init; }

    /// <summary>Selects the properties that MVC binds, as <c>[Bind]</c> does.</summary>
    public Func<ModelMetadata, bool>? Filter { get; init; }

    public Type PlainType => Nullable.GetUnderlyingType(Type) ?? Type;

    /// <summary>The type of its items if it is a collection, and otherwise its own.</summary>
    public Type ItemType => Type == typeof(string) ? Type : PlainType.GetInterfaces().Prepend(PlainType)
        .FirstOrDefault(static one =>
            one.IsGenericType && one.GetGenericTypeDefinition() == typeof(IEnumerable<>))?.GenericTypeArguments[0] ?? PlainType;

    public bool IsDictionary => ItemType != PlainType && ItemType.Name == typeof(KeyValuePair<,>).Name;

    /// <summary>The first item of a list, or the first value of a dictionary.</summary>
    public Declaration Item => new(Name, IsDictionary ? ItemType.GenericTypeArguments[1] : ItemType, [])
    {
        Member = Member is null ? null : $"{Member}.{RouteInput.FirstItem}{(IsDictionary ? ".Value" : null)}",
        Parents = Parents,
        Model = IsDictionary ? Model?.ElementMetadata?.Properties["Value"] : Model?.ElementMetadata,
    };

    public static Declaration Of(ParameterInfo parameter) =>
        new($"{parameter.Name}", parameter.ParameterType, parameter.GetCustomAttributes(inherit: true))
    {
        Member = parameter.Name,
        IsOptional = parameter.HasDefaultValue || new NullabilityInfoContext().Create(parameter).WriteState == NullabilityState.Nullable,
    };

    /// <summary>Describes a property or a field. That of a record has its attributes on the constructor.</summary>
    public static Declaration Of(MemberInfo member)
    {
        var context = new NullabilityInfoContext();
        NullabilityInfo type = member is PropertyInfo property ? context.Create(property) : context.Create((FieldInfo)member);
        object[] ofParameter = ParameterFor(member)?.GetCustomAttributes(inherit: true) ?? [];
        return new Declaration(member.Name, type.Type, [.. member.GetCustomAttributes(inherit: true), .. ofParameter])
        {
            Member = member.Name,
            IsOptional = type.ReadState == NullabilityState.Nullable,
        };
    }

    /// <summary>Returns the parameter of a constructor that sets a member, if any.</summary>
    public static ParameterInfo? ParameterFor(MemberInfo member) => member.ReflectedType!.GetConstructors()
        .SelectMany(static one => one.GetParameters())
        .FirstOrDefault(one => member.Name.Equals(one.Name, StringComparison.OrdinalIgnoreCase));

    /// <summary>Whether a property without a setter keeps a collection that a binder can fill, instead of computing one.</summary>
    public static bool IsFilledInPlace(MemberInfo member) => member is PropertyInfo { PropertyType: var type }
        && type.GetInterfaces().Append(type).Any(static one => one.Name == typeof(ICollection<>).Name) && !type.IsArray
        && Reflected.MemberOf(member.DeclaringType!, $"<{member.Name}>k__BackingField") is not null;

    public Declaration Inside(Declaration owner) => this with
    {
        Member = owner.Member is null || Member is null ? null : $"{owner.Member}.{Member}",
        Parents = [.. owner.Parents, owner.PlainType],
    };

    /// <summary>Lists the members that a custom binder should set. A flag may well be false.</summary>
    public IEnumerable<string> RequiredMembers() =>
        Members().Where(static one => !one.IsOptional && one.Type != typeof(bool)).DefaultIfEmpty(this).Select(static one => one.Member!);

    /// <summary>Lists the properties that have a public setter, or a parameter in a constructor.</summary>
    public IEnumerable<Declaration> Members() =>
        from member in PlainType.GetProperties(BindingFlags.Public | BindingFlags.Instance)
        where member.GetIndexParameters() is [] && (member.SetMethod is { IsPublic: true } || ParameterFor(member) is not null)
        select Of(member).Inside(this);
}
