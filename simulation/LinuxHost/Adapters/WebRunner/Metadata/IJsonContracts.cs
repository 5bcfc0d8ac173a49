using SimGraph.Rules.Endpoints;

namespace SimGraph.WebRunner.Metadata;

/// <summary>How the application's serializer maps types to JSON.</summary>
internal interface IJsonContracts
{
    string Serialize(object value);

    /// <summary>An object, a list, or unknown for a type with its own converter. A dictionary is an object.</summary>
    InputKind KindOf(Type type);

    /// <summary>Lists the members that it reads.</summary>
    IEnumerable<Declaration> MembersOf(Type type);

    /// <summary>Lists the derived types that it can create, each with the name and the value of the member that selects it.</summary>
    IEnumerable<(Type Type, string Discriminator, object Value)> SubtypesOf(Type type);
}
