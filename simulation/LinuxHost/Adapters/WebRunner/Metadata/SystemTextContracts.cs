using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using SimGraph.Rules.Endpoints;

namespace SimGraph.WebRunner.Metadata;

/// <summary>The contracts of System.Text.Json.</summary>
internal sealed class SystemTextContracts(JsonSerializerOptions options) : IJsonContracts
{
    // A generated resolver knows only some types, and lacks their attributes in .NET 8. Any other may rename members.
    private readonly JsonSerializerOptions _json = new(options)
    {
        TypeInfoResolver = JsonTypeInfoResolver.Combine(
            options.TypeInfoResolverChain.Where(static one => one is not JsonSerializerContext)
                .Append(new DefaultJsonTypeInfoResolver()).ToArray()),
    };

    public string Serialize(object value) => JsonSerializer.Serialize(value, _json);

    public InputKind KindOf(Type type) => _json.GetTypeInfo(type).Kind switch
    {
        JsonTypeInfoKind.Enumerable => InputKind.List,
        JsonTypeInfoKind.None => InputKind.Unknown,
        _ => InputKind.Object,
    };

    public IEnumerable<Declaration> MembersOf(Type type) =>
        from property in _json.GetTypeInfo(type).Properties
        let member = property.AttributeProvider is MemberInfo declared ? Reflected.MemberOf(type, declared.Name) : null
        where !property.IsExtensionData && (property.Set is not null || IsReadWithoutSetter(type, property, member))
        select member is null
            ? new Declaration(property.Name, property.PropertyType, [])
            : Declaration.Of(member) with { Name = property.Name };

    public IEnumerable<(Type Type, string Discriminator, object Value)> SubtypesOf(Type type)
    {
        JsonPolymorphismOptions? polymorphism = _json.GetTypeInfo(type).PolymorphismOptions;
        return
            from derived in polymorphism?.DerivedTypes ?? []
            where derived is { TypeDiscriminator: not null, DerivedType.IsAbstract: false }
            select (derived.DerivedType, polymorphism!.TypeDiscriminatorPropertyName, derived.TypeDiscriminator!);
    }

    private bool IsReadWithoutSetter(Type type, JsonPropertyInfo property, MemberInfo? member)
    {
        // An ignored property has no getter either.
        if (member is null || property.Get is null)
        {
            return false;
        }

        JsonTypeInfo owner = _json.GetTypeInfo(type);
        JsonObjectCreationHandling handling =
            property.ObjectCreationHandling ?? owner.PreferredPropertyObjectCreationHandling ?? _json.PreferredObjectCreationHandling;
        return (owner.CreateObject is null && Declaration.ParameterFor(member) is not null)
            || (handling == JsonObjectCreationHandling.Populate && Declaration.IsFilledInPlace(member));
    }
}
