using System.Reflection;
using SimGraph.Rules.Endpoints;
using static SimGraph.WebRunner.Metadata.Reflected;

namespace SimGraph.WebRunner.Metadata;

/// <summary>The contracts of Newtonsoft.Json.</summary>
/// <param name="settings">The application's <c>JsonSerializerSettings</c>.</param>
internal sealed class NewtonsoftContracts(object settings) : IJsonContracts
{
    private object Serializer => field ??= Type.GetType("Newtonsoft.Json.JsonSerializer, Newtonsoft.Json", throwOnError: true)!
        .GetMethod("Create", [settings.GetType()])!.Invoke(null, [settings])!;

    public string Serialize(object value)
    {
        using var text = new StringWriter();
        Serializer.GetType().GetMethod("Serialize", [typeof(TextWriter), typeof(object)])!.Invoke(Serializer, [text, value]);
        return text.ToString();
    }

    public InputKind KindOf(Type type) => ContractOf(type)?.GetType().Name switch
    {
        "JsonArrayContract" => InputKind.List,
        "JsonObjectContract" or "JsonDictionaryContract" when type != typeof(object) && !IsWrappedValue(type) => InputKind.Object,
        _ => InputKind.Unknown,
    };

    public IEnumerable<Declaration> MembersOf(Type type) =>
        from property in ItemsOf(ContractOf(type), "Properties")
        let member = MemberOf(type, $"{Read(property, "UnderlyingName")}")
        where member is not null && Read(property, "Ignored") is false
        where Read(property, "Writable") is true || Declaration.ParameterFor(member) is not null || Declaration.IsFilledInPlace(member)
        select Declaration.Of(member) with { Name = $"{Read(property, "PropertyName")}" };

    public IEnumerable<(Type Type, string Discriminator, object Value)> SubtypesOf(Type type) =>
        from derived in type.IsAbstract && $"{Read(settings, "TypeNameHandling")}" != "None" ? NamedConstants.TypesOf(type.Assembly) : []
        where derived is { IsAbstract: false, ContainsGenericParameters: false } && derived.IsAssignableTo(type)
        select (derived, "$type", (object)$"{derived.FullName}, {derived.Assembly.GetName().Name}");

    // A strongly typed ID has the contract of an object, although its converter reads a plain value.
    private bool IsWrappedValue(Type type) => Read(ContractOf(type), "Converter") is not null && MembersOf(type).Count() <= 1;

    private object? ContractOf(Type type)
    {
        var resolver = (PropertyInfo)MemberOf(Serializer.GetType(), "ContractResolver")!;
        return resolver.PropertyType.GetMethod("ResolveContract")!.Invoke(resolver.GetValue(Serializer), [type]);
    }
}
