using System.Collections.Concurrent;
using Mono.Cecil;

namespace SimGraph.Tests.Layers;

/// <summary>A reference in compiled code from one type of a project to another. Nested types and lambdas count as their owner.</summary>
internal sealed record TypeUse(SourceType User, SourceType Used)
{
    private static readonly ConcurrentDictionary<string, TypeUse[]> Projects = [];

    public static TypeUse[] AllIn(string project, string assembly) => Projects.GetOrAdd(project, Read, assembly);

    public override string ToString() => $"{User.Name} uses {Used.Name}";

    private static TypeUse[] Read(string project, string assembly)
    {
        ILookup<(string, string), SourceType> sources = SourceType.AllIn(project).ToLookup(static type => (type.Namespace, type.Name));
        using ModuleDefinition module = ModuleDefinition.ReadModule(Path.Join(AppContext.BaseDirectory, $"{assembly}.dll"));
        IEnumerable<TypeUse> uses =
            from type in module.GetTypes()
            from user in SourceOf(type)
            from used in MentionsIn(type).Distinct().SelectMany(TypesIn).Distinct().SelectMany(SourceOf)
            select new TypeUse(user, used);
        return [.. uses.Distinct()];

        IEnumerable<SourceType> SourceOf(TypeReference type) =>
            type.IsNested ? SourceOf(type.DeclaringType) : sources[(type.Namespace, type.Name.Split('`')[0])].Take(1);
    }

    private static IEnumerable<object?> MentionsIn(TypeDefinition type) =>
    [
        type.BaseType, .. type.Interfaces.Select(static one => one.InterfaceType), .. type.Fields.Select(static field => field.FieldType),
        .. type.Methods.SelectMany(static method => method.Parameters.Select(static one => one.ParameterType).Append(method.ReturnType)),
        .. type.Methods.Where(static method => method.HasBody).SelectMany(static method => method.Body.Instructions)
            .Select(static instruction => instruction.Operand).OfType<MemberReference>(),
    ];

    private static IEnumerable<TypeReference> TypesIn(object? mention) => mention switch
    {
        GenericParameter => [],
        GenericInstanceType generic => generic.GenericArguments.Append(generic.ElementType).SelectMany(TypesIn),
        TypeSpecification composed => TypesIn(composed.ElementType),
        TypeReference type => [type],
        GenericInstanceMethod generic => generic.GenericArguments.SelectMany(TypesIn).Concat(TypesIn(generic.ElementMethod)),
        MemberReference member => TypesIn(member.DeclaringType),
        _ => [],
    };
}
